// The state of the cluster, as the last poll has found it.
import { element, getJson } from './page.js';

export const HISTORY_MS = 600000;
const EVENTS_MAX = 200;
const COLOURS = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#d55e00', '#b8a800', '#8a63d2'];

export const cluster = { status: null, nodes: [], slots: [], members: [], showsKeys: true, unreachable: new Set(), canFailOver: true };
let epoch = null;
let polledAt = null;

export const colourOf = node => COLOURS[cluster.nodes.findIndex(one => one.id === node) % COLOURS.length] ?? '#808080';

export const isUp = node => !cluster.unreachable.has(node)
  && cluster.nodes.some(one => one.id === node && (one.state === 'UP' || one.state === 'DRAINING'));

export function swatch(node) {
  const made = element('span', null, { class: 'swatch' });
  made.style.background = colourOf(node);
  return made;
}

async function readSlots() {
  const view = await getJson('v1/slots');
  cluster.slots = [];
  for (const list of view.lists) {
    for (const range of list.slots.split(',')) {
      const [from, to = from] = range.split('-').map(Number);
      for (let slot = from; slot <= to; slot++) cluster.slots[slot] = list;
    }
  }
  epoch = view.epoch;
}

/** Adds the new items to the known ones, oldest first. Each gets `at`, its time on this browser's clock. */
function merge(known = [], added = [], offset) {
  const id = item => `${item.number} ${item['at-ms']}`;
  const seen = new Set(known.map(id));
  return [...known, ...added.filter(item => !seen.has(id(item))).map(item => ({ ...item, at: item['at-ms'] + offset })).reverse()];
}

async function readMembers() {
  const began = Date.now();
  const reply = await getJson(polledAt === null ? 'v1/members' : `v1/members?seconds=${Math.ceil((began - polledAt) / 1000) + 5}`);
  polledAt = began;
  cluster.showsKeys = reply['shows-keys'];
  cluster.members = reply.members.map(member => {
    const known = cluster.members.find(one => one.id === member.id && one.role === member.role);
    const offset = member.process ? began - member.process.clock : 0;
    return {
      ...member,
      offset,
      history: merge(known?.history, member.history, offset).filter(sample => sample.at > began - HISTORY_MS),
      events: merge(known?.events, member.events, offset).slice(-EVENTS_MAX),
    };
  });
}

export async function readCluster() {
  const [status, { nodes }] = await Promise.all([getJson('v1/status'), getJson('v1/nodes'), readMembers()]);
  if (status.epoch !== epoch) await readSlots();
  Object.assign(cluster, { status, nodes });
  // A node reports unreachable peers before a coordinator marks them DOWN.
  cluster.unreachable = new Set(status.reasons.filter(one => one.text?.includes('does not answer')).map(one => one.node));
  cluster.canFailOver = !status.reasons.some(one => one.failover === 'waits');
}

/** The requests per second up to a sample. A counter that has fallen belongs to a new process. */
export function rateAt(history, index) {
  const [before, sample] = [history[index - 1], history[index]];
  return before && sample.requests >= before.requests && sample['at-ms'] > before['at-ms']
    ? (sample.requests - before.requests) * 1000 / (sample['at-ms'] - before['at-ms']) : 0;
}
