// A row for each node and coordinator.
import { cluster, isUp, rateAt, swatch } from './cluster.js';
import { button, byId, bytes, cell, count, duration, element } from './page.js';
import { marked, showRing } from './ring.js';

const STATES = {
  UP: ['● up', 'good'], DOWN: ['✕ down', 'bad'], DRAINING: ['◐ draining', 'warn'],
  JOINING: ['○ joining', 'warn'], REMOVED: ['– removed', 'warn'],
};
const UNREACHABLE = ['▲ unreachable', 'warn'];

const usage = (used, all, text) => cell([element('meter', null, { value: used / all, high: 0.85, optimum: 0 }), text]);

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
  const row = element('tr', [
    cell([swatch(node.id), node.id]),
    element('td', state + (node.store === 'doubtful' ? ', may have lost writes' : ''), { class: kind, title: member?.error ?? '' }),
    cell(node.address),
    cell(node.zone === '-' ? '' : node.zone),
    ...processCells(member),
    cell(sample && count(rateAt(member.history, member.history.length - 1)), 'number'),
    cell(count(node.primaries), 'number'),
    cell(node.comes || node.goes ? `+${node.comes} −${node.goes}` : '', 'number'),
    ...sample ? [
      usage(sample['heap-bytes'], member.process['heap-max'], `${bytes(sample['heap-bytes'])} of ${bytes(member.process['heap-max'])}`),
      usage(sample['disk-bytes'], sample['disk-bytes'] + sample['disk-free-bytes'], `${bytes(sample['disk-bytes'])}, ${bytes(sample['disk-free-bytes'])} free`),
    ] : [cell(), cell()],
    cell(isUp(node.id) ? dies : null),
  ]);
  row.addEventListener('pointerenter', () => { marked.hovered = node.id; showRing(); });
  return row;
}

/** Only the leader reports the moves. */
function coordinatorRow(member) {
  const [state, kind] = member.error ? UNREACHABLE : [member.moves ? '● leader' : '● follower', 'good'];
  return element('tr', [
    cell(`${member.id}, coordinator`), element('td', state, { class: kind, title: member.error ?? '' }), cell(member.address), cell(),
    ...processCells(member), cell(), cell(), cell(), cell(member.process && `up to ${bytes(member.process['heap-max'])}`), cell(), cell(),
  ]);
}

export function showServers() {
  const focused = document.activeElement?.id;
  byId('servers').tBodies[0].replaceChildren(
    ...cluster.nodes.map(nodeRow), ...cluster.members.filter(one => one.role === 'coordinator').map(coordinatorRow));
  if (focused?.startsWith('dies-')) byId(focused)?.focus();
}

byId('servers').addEventListener('pointerleave', () => { marked.hovered = null; showRing(); });
