// Switches between the pages, and polls the cluster.
import { showActivity } from './activity.js';
import { cluster, isUp, readCluster } from './cluster.js';
import { showBanner, showHealth } from './health.js';
import { openKeys } from './keys.js';
import { byId, element } from './page.js';
import './prompt.js';
import { showRing } from './ring.js';
import { showServers } from './servers.js';
import { showTotals } from './totals.js';

const PAGES = ['overview', 'keys', 'commands'];
const HTTP_PORT_OFFSET = 2000;

/** Null until it is known. */
let isNode = null;

function linkToNode(page) {
  const [, host, port] = /^(.*):(\d+)$/.exec(cluster.nodes.find(node => isUp(node.id))?.address ?? '') ?? [];
  const address = `${host}:${Number(port) + HTTP_PORT_OFFSET}`;
  byId('no-keys').replaceChildren('This is a coordinator, which holds no keys. Use the console of a node',
    ...host ? [', by default at ', element('a', address, { href: `//${address}/#${page}` })] : [], '.');
}

function showPage() {
  const page = PAGES.find(one => location.hash === `#${one}`) ?? 'overview';
  for (const one of PAGES) byId(`${one}-page`).hidden = one !== page || (one !== 'overview' && !isNode);
  for (const link of document.querySelectorAll('nav a')) link.ariaCurrent = link.hash === `#${page}` ? 'page' : null;
  byId('no-keys').hidden = page === 'overview' || isNode !== false;
  if (isNode === false) linkToNode(page);
  if (isNode && page === 'keys') openKeys();
}

async function poll() {
  try {
    await readCluster();
    // Only a node has this route, which takes no GET.
    isNode ??= (await fetch('v1/commands')).status !== 404;
    [showPage, showHealth, showTotals, showServers, showRing, showActivity].forEach(show => show());
  } catch (problem) {
    const isSilent = problem instanceof TypeError || problem.name === 'TimeoutError';
    showBanner('warn', `? ${isSilent ? 'This process does not respond. Retrying.' : problem.message}`);
  }
  setTimeout(poll, document.hidden ? 15000 : 2000);
}

addEventListener('hashchange', showPage);
showPage();
poll();
