// The events, hot keys and slow requests of all servers.
import { cluster } from './cluster.js';
import { cell, count, fill } from './page.js';

const ROWS = 10;
const FOLD_MS = 60000;

/** A node's own report of a change that a coordinator reports too. */
const REPEATED_BY_NODE = /^(shard \d+: )?(epoch \d+: primary of|registered with a coordinator)/;

/** Without it, the events of a node's shards fold into one. */
const SHARD_SUFFIX = /(?<=^[\w.-]+)@\d+/;

const time = at => cell(new Date(at).toLocaleTimeString('en-GB'), 'soft');
const all = list => cluster.members.flatMap(member => (member[list] ?? []).map(item => ({ ...item, member })));

/** Folds events that differ only in numbers. Several coordinators may report an epoch, which counts once. */
function folded() {
  const groups = [];
  const latest = new Map();
  const epochs = new Set();
  for (const event of all('events').filter(one => !REPEATED_BY_NODE.test(one.text)).sort((a, b) => b.at - a.at)) {
    const [prefix = '', epoch] = /^epoch (\d+): /.exec(event.text) ?? [];
    if (epoch && epochs.has(event.text)) continue;
    epochs.add(event.text);
    const text = event.text.slice(prefix.length).replace(SHARD_SUFFIX, '');
    const pattern = `${epoch ? '' : event.member.id} ${text.replace(/\b\d+\b/g, '#')}`;
    const group = latest.get(pattern);
    if (group && group.first - event.at < FOLD_MS) {
      Object.assign(group, { first: event.at, times: group.times + 1 });
    } else {
      groups.push({ text, at: event.at, first: event.at, times: 1, by: event.member.id });
      latest.set(pattern, groups.at(-1));
    }
  }
  return groups;
}

function hotKeys() {
  const keys = new Map();
  for (const { id, db, 'per-second': rate } of all('hot-keys')) {
    const name = db ? `${id} in database ${db}` : id;
    keys.set(name, (keys.get(name) ?? 0) + rate);
  }
  return [...keys].sort((a, b) => b[1] - a[1]);
}

export function showActivity() {
  const none = cluster.showsKeys ? undefined : 'This needs the permission +slowlog|get.';
  fill('events', folded().slice(0, ROWS).map(({ text, at, times, by }) =>
    [time(at), cell(by, 'soft'), cell(text, 'text'), cell(times > 1 ? `×${times}` : '', 'number soft')]), none);
  fill('hot', hotKeys().slice(0, ROWS).map(([name, rate]) => [cell(name, 'text'), cell(`${count(rate)}/s`, 'number')]), none);
  const slow = all('slow').map(one => ({ ...one, at: one['at-ms'] + one.member.offset })).sort((a, b) => b.at - a.at);
  fill('slow', slow.slice(0, ROWS).map(one => [time(one.at), cell(one.member.id, 'soft'),
    cell(`${one.kind} ${one.id ?? ''}`, 'text'), cell(one.status, 'soft'), cell(`${(one['took-us'] / 1000).toFixed(1)} ms`, 'number')]), none);
}
