// Lists the search indexes, and runs a query on one.
import { call, callAll, show } from './commands.js';
import { button, byId, bytes, cell, count, element, fill, onSubmit } from './page.js';

const HITS = 20;
const VALUE_CHARACTERS = 200;

let selected = null;
let refresh = null;

const text = value => value instanceof Uint8Array ? show(value) : String(value);

/** RESP2 has maps as flat arrays. */
const pairs = flat => flat.flatMap((name, i) => i % 2 ? [] : [[text(name), flat[i + 1]]]);

function state(info) {
  if (info.indexing) return `building, ${Math.floor(100 * text(info.percent_indexed))} %`;
  const errors = Object.fromEntries(pairs(info['Index Errors']));
  return info.hash_indexing_failures
    ? `${count(info.hash_indexing_failures)} keys are invalid, such as ${text(errors['last indexing error key'])}: ${text(errors['last indexing error'])}`
    : 'ready';
}

function describe(name, reply) {
  const link = cell(button(show(name), () => select(name), { class: 'link' }), 'text');
  if (reply instanceof Error) return [link, cell(''), cell(''), cell(''), cell(''), cell(reply.message, 'bad')];
  const info = Object.fromEntries(pairs(reply));
  const definition = Object.fromEntries(pairs(info.index_definition));
  return [
    link,
    cell(`${text(definition.key_type)} ${definition.prefixes.map(prefix => `${show(prefix)}*`).join(' ')}`, 'text'),
    cell(info.attributes.map(field => `${text(field[3])} ${text(field[5])}`).join(', '), 'text'),
    cell(count(info.num_docs), 'number'),
    cell(bytes(text(info.inverted_sz_mb) * 2 ** 20), 'number'),
    cell(state(info), 'text'),
  ];
}

export async function openIndexes() {
  try {
    const names = await call(0, 'FT._LIST');
    const replies = await callAll(0, names.map(name => ['FT.INFO', name]));
    const rows = names.map((name, i) => describe(name, replies[i]));
    fill('indexes', rows, 'none; FT.CREATE makes one');
    clearTimeout(refresh);
    const isBuilding = rows.some(row => row.at(-1).textContent.startsWith('building'));
    if (isBuilding && !byId('indexes-page').hidden) refresh = setTimeout(openIndexes, 1000);
  } catch (problem) {
    fill('indexes', [], problem.message);
  }
}

function select(name) {
  selected = name;
  byId('query-index').textContent = show(name);
  byId('query-card').hidden = false;
  search();
}

function shortened(value) {
  const whole = text(value);
  return whole.length > VALUE_CHARACTERS ? `${whole.slice(0, VALUE_CHARACTERS)} …` : whole;
}

async function search() {
  const index = selected;
  byId('query-status').textContent = 'Searching …';
  const reply = await call(0, 'FT.SEARCH', index, byId('query').value || '*', 'LIMIT', 0, HITS, 'DIALECT', 2).catch(problem => problem);
  if (selected !== index) return;
  const [total, ...hits] = reply instanceof Error ? [0] : reply;
  byId('query-status').textContent = reply instanceof Error ? reply.message : `Matching keys: ${count(total)}`;
  fill('hits', pairs(hits).map(([key, values]) => [
    cell(key, 'text'),
    cell(pairs(values).map(([name, value]) => element('div', [element('span', `${name} `, { class: 'soft' }), shortened(value)])), 'text'),
  ]), '');
}

onSubmit('query-form', search);
