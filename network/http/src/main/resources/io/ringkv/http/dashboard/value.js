// Shows the value of one key, page by page.
import { call, show } from './commands.js';
import { byId, cell, count, duration, element, onSubmit, typeBadge } from './page.js';

const PAGE = 50;
const STRING_PAGE = 65536;

const pairs = words => Array.from({ length: words.length / 2 }, (_, i) => [show(words[2 * i]), show(words[2 * i + 1])]);
const scan = (command, rows) => async (run, cursor = '0') => {
  const [next, words] = await run(command, cursor, 'COUNT', PAGE);
  return [rows(words), show(next) === '0' ? null : next];
};
const range = (command, rows, ...options) => async (run, from = 0) => {
  const found = rows(await run(command, from, from + PAGE - 1, ...options), from);
  return [found, found.length < PAGE ? null : from + PAGE];
};

/** For each type: the command for its length, if any, and a function that returns rows and the next position. */
const TYPES = {
  string: ['STRLEN', async (run, from = 0) => {
    const part = await run('GETRANGE', from, from + STRING_PAGE - 1);
    if (part.length < STRING_PAGE) return [[[show(part)]], null];
    // The last character may be incomplete, so it goes to the next page.
    const end = Math.max(STRING_PAGE - 4, part.findLastIndex(byte => (byte & 0xc0) !== 0x80));
    return [[[show(part.subarray(0, end))]], from + end];
  }],
  hash: ['HLEN', scan('HSCAN', pairs)],
  set: ['SCARD', scan('SSCAN', words => words.map(word => [show(word)]))],
  list: ['LLEN', range('LRANGE', (words, from) => words.map((word, i) => [from + i, show(word)]))],
  zset: ['ZCARD', range('ZRANGE', pairs, 'WITHSCORES')],
  stream: ['XLEN', async (run, from = '-') => {
    const entries = await run('XRANGE', from, '+', 'COUNT', PAGE);
    const rows = entries.map(([id, fields]) => [show(id), pairs(fields).map(pair => pair.join(': ')).join('\n')]);
    return [rows, rows.length < PAGE ? null : `(${rows.at(-1)[0]}`];
  }],
  // The server formats the text, because JSON.parse would round large integers.
  'ReJSON-RL': [null, async run => [[[show(await run('JSON.GET', 'INDENT', '  ', 'NEWLINE', '\n', 'SPACE', ' '))]], null]],
  'MBbloom--': ['BF.CARD', async run => {
    const info = await run('BF.INFO');
    return [info.flatMap((name, i) => i % 2 ? [] : [[name, info[i + 1] ?? 'none']]), null];
  }],
};

const COLUMNS = { hash: ['field', 'value'], set: ['member'], list: ['index', 'element'], zset: ['member', 'score'], stream: ['id', 'fields'] };

let shown = null;

/** Runs a step for the key that is shown, and reports its failure. */
async function attempt(step) {
  const current = shown;
  try {
    await step(current, (command, ...rest) => call(current.database, command, current.key, ...rest));
  } catch (problem) {
    if (shown === current) byId('value-status').textContent = problem.message;
  }
}

async function addPage(current, run) {
  byId('more-elements').hidden = true;
  const [rows, next] = await current.page(run, current.next);
  if (shown !== current) return;
  current.next = next;
  byId('elements').tBodies[0].append(...rows.map(row => element('tr', row.map(text => cell(text, 'text')))));
  byId('more-elements').hidden = next === null;
}

export function showValue(database, key, onChange) {
  shown = { database, key, onChange };
  byId('no-value').hidden = true;
  byId('value').hidden = false;
  byId('value').scrollIntoView({ block: 'nearest' });
  byId('value-status').textContent = 'Loading …';
  byId('elements').tHead.replaceChildren();
  byId('value-key').textContent = show(key);
  byId('elements').tBodies[0].replaceChildren();
  byId('more-elements').hidden = true;
  attempt(async (current, run) => {
    const type = await run('TYPE');
    if (!TYPES[type]) throw new Error('The key does not exist.');
    const [lengthCommand, page] = TYPES[type];
    const [length, ttl] = await Promise.all([lengthCommand && run(lengthCommand), run('TTL')]);
    if (shown !== current) return;
    byId('value-status').replaceChildren(typeBadge(type), ` ${lengthCommand ? `length ${count(length)}, ` : ''}${ttl < 0 ? 'no expiry' : `expires in ${duration(ttl)}`}`);
    byId('elements').tHead.append(element('tr', (COLUMNS[type] ?? []).map(name => element('th', name))));
    await addPage(Object.assign(current, { page }), run);
  });
}

const change = (...command) => attempt(async ({ database, key, onChange }, run) => {
  await run(...command);
  showValue(database, key, onChange);
  onChange();
});

byId('more-elements').addEventListener('click', () => attempt(addPage));
onSubmit('expire', () => byId('ttl').value === '' ? change('PERSIST') : change('EXPIRE', byId('ttl').value));
byId('delete').addEventListener('click', () => confirm(`Delete ${show(shown.key)}?`) && change('DEL'));
