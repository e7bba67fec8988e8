// The health of the cluster, and the progress of its moves.
import { cluster, isUp } from './cluster.js';
import { byId, bytes, count, duration, element } from './page.js';

const CROSS_SLOT = {
  strict: 'cross-slot is strict: every command is atomic, and pipelines take effect in order.',
  relaxed: 'cross-slot is relaxed: plain commands and pipelines are atomic and ordered only within each slot.',
};
const HEALTH = {
  HEALTHY: ['good', '● Healthy: every key is served and has all its replicas.'],
  DEGRADED: ['warn', '▲ Degraded: every key is served, with the problems below. kv doctor says what to do.'],
  UNAVAILABLE: ['bad', '✕ Unavailable: some keys are served by no node. Start the missing nodes; kv doctor names them.'],
};

let recent = [];
let peak = 0;

export function showBanner(kind, text) {
  Object.assign(byId('health'), { className: kind, textContent: text });
}

/** The time left at the rate of the last minute, or else at the rate that the throttle allows. */
function timeLeft(plan) {
  const now = { at: performance.now() / 1000, copies: plan.copies };
  recent = [...recent.filter(one => one.at > now.at - 60 && one.copies >= now.copies), now];
  const [first] = recent;
  if (first.copies > now.copies) return `about ${duration(now.copies * (now.at - first.at) / (first.copies - now.copies))} left`;
  return plan.seconds > 0 ? `at least ${duration(plan.seconds)} left` : 'no time estimate yet';
}

/** Returns whether moves are running. */
function showMoves() {
  const plan = cluster.members.find(member => member.moves)?.moves;
  const copies = plan?.copies ?? 0;
  peak = copies === 0 ? 0 : Math.max(peak, copies);
  byId('moves').hidden = copies === 0;
  if (copies === 0) return false;
  byId('moves-done').value = 1 - copies / peak;
  byId('moves-text').textContent = `${count(copies)} slot transfers${plan.bytes ? ` with about ${bytes(plan.bytes)}` : ''} are pending; ${
    plan.moves === 'running' ? timeLeft(plan) : `moves are ${plan.moves}, until kv rebalance start`}.`;
  return plan.moves === 'running';
}

/** Whether a reason for a degraded cluster is one that the running moves remove. */
function isCausedByMoves(reason) {
  const node = cluster.nodes.find(one => one.id === reason.node);
  return node ? node.state !== 'UP' && isUp(node.id) : Boolean(reason.slots);
}

export function showHealth() {
  const { health, name, reasons } = cluster.status;
  const isMoving = showMoves() && health !== 'UNAVAILABLE' && reasons.every(reason => reason.kind === 'NOTE' || isCausedByMoves(reason));
  if (isMoving) showBanner('good', `◐ Moving slots, ${Math.floor(100 * byId('moves-done').value)} % done: every key is served.`);
  else showBanner(...HEALTH[health] ?? ['warn', health]);
  document.title = `${name || 'RingKV'}: ${isMoving ? 'moving' : health.toLowerCase()}`;
  // A node's own status lacks this note of the coordinator.
  const moves = cluster.members.find(member => member.moves)?.moves;
  const text = moves?.colocation;
  byId('cross-slot').textContent = CROSS_SLOT[moves?.['cross-slot']] ?? '';
  const notes = text && !reasons.some(one => one.text === text) ? [{ text }] : [];
  byId('reasons').replaceChildren(...[...reasons, ...notes].map(one =>
    element('li', [one.node, one.slots && `${count(one.slots)} slots`, one.text].filter(Boolean).join(': '))));
}
