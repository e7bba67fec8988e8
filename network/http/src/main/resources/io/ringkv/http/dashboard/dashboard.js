// Switches between the pages, and polls the cluster.
import { showActivity } from './activity.js';
import { readCluster } from './cluster.js';
import { showBanner, showHealth } from './health.js';
import { openIndexes } from './indexes.js';
import { openKeys } from './keys.js';
import { byId } from './page.js';
import './prompt.js';
import { showRing } from './ring.js';
import { showServers } from './servers.js';
import { showTotals } from './totals.js';

const PAGES = ['overview', 'keys', 'indexes', 'commands'];

function showPage() {
  const page = PAGES.find(one => location.hash === `#${one}`) ?? 'overview';
  for (const one of PAGES) byId(`${one}-page`).hidden = one !== page;
  for (const link of document.querySelectorAll('nav a')) link.ariaCurrent = link.hash === `#${page}` ? 'page' : null;
  if (page === 'keys') openKeys();
  if (page === 'indexes') openIndexes();
}

async function poll() {
  try {
    await readCluster();
    [showHealth, showTotals, showServers, showRing, showActivity].forEach(show => show());
  } catch (problem) {
    const isSilent = problem instanceof TypeError || problem.name === 'TimeoutError';
    showBanner('warn', `? ${isSilent ? 'This process does not respond. Retrying.' : problem.message}`);
  }
  setTimeout(poll, document.hidden ? 15000 : 2000);
}

addEventListener('hashchange', showPage);
showPage();
poll();
