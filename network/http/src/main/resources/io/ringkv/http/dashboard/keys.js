// Lists keys, and finds the big ones.
import { call, callAll, databaseOptions, show } from './commands.js';
import { button, byId, bytes, cell, count, duration, fill, onSubmit, typeBadge } from './page.js';
import { showValue } from './value.js';

const PAGE = 100;
const BIGGEST = 20;

/** A newer search ends the one before it. */
let search = null;

const known = (reply, format) => reply instanceof Error || reply === null ? '' : format(reply);

async function nextPage(current) {
  const [cursor, keys] = await call(current.database, 'SCAN', current.cursor, 'COUNT', PAGE, ...current.filter);
  current.cursor = show(cursor);
  return keys;
}

async function describe(database, keys) {
  const replies = await callAll(database, keys.flatMap(key => [['TYPE', key], ['TTL', key], ['MEMORY', 'USAGE', key]]));
  return keys.map((key, i) => ({ key, type: replies[3 * i], ttl: replies[3 * i + 1], size: replies[3 * i + 2] }));
}

function select(link, database, key) {
  for (const row of byId('keys').rows) row.classList.toggle('selected', row.contains(link));
  showValue(database, key, () => start(list));
}

function showKeys({ database, found }) {
  fill('keys', found.map(({ key, type, ttl, size }) => [
    cell(known(type, typeBadge)),
    cell(button(show(key), event => select(event.target, database, key), { class: 'link' }), 'text'),
    cell(known(ttl, seconds => seconds < 0 ? '' : duration(seconds)), 'number'),
    cell(known(size, bytes), 'number'),
  ]), '');
}

async function list(current) {
  const keys = [];
  do keys.push(...await nextPage(current)); while (keys.length < PAGE && current.cursor !== '0' && search === current);
  current.found.push(...await describe(current.database, keys));
  return `${count(current.found.length)} keys${current.cursor === '0' ? '' : ' so far'}`;
}

async function findBiggest(current) {
  let scanned = 0;
  let biggest = [];
  do {
    const keys = await nextPage(current);
    const sizes = await callAll(current.database, keys.map(key => ['MEMORY', 'USAGE', key]));
    scanned += keys.length;
    const measured = keys.map((key, i) => ({ key, size: sizes[i] })).filter(one => typeof one.size === 'number');
    biggest = [...biggest, ...measured].sort((a, b) => b.size - a.size).slice(0, BIGGEST);
    if (search !== current) return '';
    showKeys({ ...current, found: biggest.map(one => ({ ...one, type: null, ttl: null })) });
    byId('search-status').textContent = `The biggest of ${count(scanned)} keys so far; Search stops this.`;
  } while (current.cursor !== '0');
  current.found = await describe(current.database, biggest.map(one => one.key));
  return `The biggest of ${count(scanned)} keys`;
}

async function run(step, current) {
  byId('search-status').textContent = 'Searching …';
  byId('more-keys').hidden = true;
  const status = await step(current).catch(problem => problem.message);
  if (search !== current) return;
  byId('search-status').textContent = status;
  byId('more-keys').hidden = step !== list || current.cursor === '0';
  showKeys(current);
}

function start(step) {
  const [pattern, type] = [byId('pattern').value, byId('type').value];
  const filter = [...pattern ? ['MATCH', pattern] : [], ...type ? ['TYPE', type] : []];
  search = { database: byId('database').value, filter, cursor: '0', found: [] };
  run(step, search);
}

export function openKeys() {
  if (search === null) start(list);
}

byId('database').append(...databaseOptions());
onSubmit('search', () => start(list));
for (const id of ['database', 'type']) byId(id).addEventListener('change', () => start(list));
byId('biggest').addEventListener('click', () => start(findBiggest));
byId('more-keys').addEventListener('click', () => run(list, search));
