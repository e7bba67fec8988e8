// A row for each node and coordinator.
import { cluster, isUp, rateAt, swatch } from './cluster.js';
import { button, byId, bytes, cell, count, duration, element } from './page.js';
import { marked, showRing } from './ring.js';

const STATES = {
  UP: ['● up', 'good'], DOWN: ['✕ down', 'bad'], DRAINING: ['◐ draining', 'warn'],
  JOINING: ['○ joining', 'warn'], REMOVED: ['– removed', 'warn'],
};
const UNREACHABLE = ['▲ unreachable', 'warn'];

const usage = (used, all) => cell([element('meter', null, { value: used / all, high: 0.85, optimum: 0 }), `${bytes(used)} of ${bytes(all)}`]);
const heap = (member, used) => used ? usage(used, member.process['heap-max']) : cell();
const detail = text => element('small', ` ${text}`, { class: 'soft' });

function processCells(member) {
  const uptime = member?.process?.uptime;
  return [cell(member?.process?.version), cell(uptime && duration(parseInt(uptime)), 'number')];
}

function nodeRow(node) {
  const member = cluster.members.find(one => one.role === 'node' && one.id === node.id);
  const [state, kind] = isUp(node.id) || !['UP', 'DRAINING'].includes(node.state) ? STATES[node.state] ?? [node.state, 'warn'] : UNREACHABLE;
  const sample = member?.process && member.history.at(-1);
  const dies = button('If it dies', () => {
    marked.dead = marked.dead === node.id ? null : node.id;
    showServers();
    showRing();
  }, { 'aria-pressed': marked.dead === node.id, id: `dies-${node.id}` });
  const moves = detail(node.comes || node.goes ? `+${count(node.comes)} −${count(node.goes)} slots` : '');
  const row = element('tr', [
    cell([swatch(node.id), node.id, detail(node.zone === '-' ? '' : node.zone.replace(/\/$/, ''))]),
    element('td', [state + (node.store === 'doubtful' ? ', may have lost writes' : ''), moves], { class: kind, title: member?.error ?? '' }),
    cell(node.address),
    ...processCells(member),
    cell(sample && count(rateAt(member.history, member.history.length - 1)), 'number'),
    cell(count(node.primaries), 'number'),
    heap(member, sample?.['heap-bytes']),
    sample ? usage(sample['disk-bytes'], sample['disk-bytes'] + sample['disk-free-bytes']) : cell(),
    cell(isUp(node.id) ? dies : null),
  ]);
  row.addEventListener('pointerenter', () => { marked.hovered = node.id; showRing(); });
  return row;
}

/** Only the leader reports the moves. */
function coordinatorRow(member) {
  const [state, kind] = member.error ? UNREACHABLE : [member.moves ? '● leader' : '● follower', 'good'];
  return element('tr', [
    cell([member.id, detail('coordinator')]), element('td', state, { class: kind, title: member.error ?? '' }), cell(member.address),
    ...processCells(member), cell(), cell(), heap(member, member.process?.['heap-used']), cell(), cell(),
  ]);
}

function showSummary() {
  const nodes = cluster.nodes.filter(node => node.state !== 'REMOVED');
  const up = nodes.filter(node => isUp(node.id)).length;
  const { 'under-replicated': underReplicated = 0, unavailable = 0 } = cluster.status;
  byId('summary').replaceChildren(...[
    [`${up} of ${nodes.length}`, 'nodes up', up < nodes.length && 'warn'],
    [count(underReplicated), 'under-replicated slots', underReplicated && 'warn'],
    [count(unavailable), 'unavailable slots', unavailable && 'bad'],
  ].map(([figure, name, kind]) => element('span', [element('strong', figure), ` ${name}`], { class: kind || 'soft' })));
}

export function showServers() {
  showSummary();
  const focused = document.activeElement?.id;
  byId('servers').tBodies[0].replaceChildren(
    ...cluster.nodes.map(nodeRow), ...cluster.members.filter(one => one.role === 'coordinator').map(coordinatorRow));
  if (focused?.startsWith('dies-')) byId(focused)?.focus();
}

byId('servers').addEventListener('pointerleave', () => { marked.hovered = null; showRing(); });
