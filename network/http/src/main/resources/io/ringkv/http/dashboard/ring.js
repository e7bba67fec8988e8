// The slots of database 0, clockwise from the top. The outer band has the primaries, the inner ones the other replicas.
import { cluster, colourOf, isUp, swatch } from './cluster.js';
import { byId, count, element, getJson, onSubmit } from './page.js';

const SLOTS = 16384;
const DATABASES = 16;
const RADIUS = 360;
const PRIMARY_BAND = 64;
const REPLICA_BANDS = 64;
const MARGIN = 16;

/** The node under the pointer, the one whose failure is shown, and the slot of the key that was looked up. */
export const marked = { hovered: null, dead: null, slot: null };

const angleOf = slot => 2 * Math.PI * (slot / SLOTS - 0.25);

/** Whether the slots are unavailable, or would be if the marked node failed. */
function waits(list) {
  if (!cluster.canFailOver && (list.primary === marked.dead || !isUp(list.primary))) return true;
  return list.nodes.filter(node => node !== marked.dead && isUp(node)).length <= list.nodes.length / 2;
}

function arc(context, from, to, outer, width, colour) {
  context.beginPath();
  context.arc(RADIUS, RADIUS, outer - width / 2, angleOf(from), angleOf(to));
  Object.assign(context, { lineWidth: width, strokeStyle: colour });
  context.stroke();
}

function drawRun(context, from, to, list, ink) {
  const replicas = list.nodes.filter(node => node !== list.primary);
  const band = REPLICA_BANDS / Math.max(2, replicas.length);
  [list.primary, ...replicas].forEach((node, i) => {
    const isDim = !isUp(node) || node === marked.dead || (marked.hovered !== null && node !== marked.hovered);
    context.globalAlpha = isDim ? 0.12 : i === 0 ? 1 : 0.55;
    if (i === 0) arc(context, from, to, RADIUS - MARGIN, PRIMARY_BAND, colourOf(node));
    else arc(context, from, to, RADIUS - MARGIN - PRIMARY_BAND - 6 - (i - 1) * band, band - 4, colourOf(node));
  });
  context.globalAlpha = 1;
  if (waits(list)) arc(context, from, to, RADIUS, MARGIN - 4, ink);
}

export function showRing() {
  const context = byId('ring').getContext('2d');
  const style = getComputedStyle(document.body);
  context.clearRect(0, 0, 2 * RADIUS, 2 * RADIUS);
  let waiting = 0;
  for (let from = 0, to = 1; from < SLOTS; from = to++) {
    const list = cluster.slots[from];
    while (to < SLOTS && cluster.slots[to] === list) to++;
    if (list) drawRun(context, from, to, list, style.getPropertyValue('--bad'));
    waiting += list && waits(list) ? to - from : 0;
  }
  if (marked.slot !== null) arc(context, marked.slot - 20, marked.slot + 20, RADIUS, RADIUS / 2, style.color);
  Object.assign(context, { fillStyle: style.color, textAlign: 'center', font: '36px system-ui' });
  context.fillText(`${count(SLOTS)} slots`, RADIUS, RADIUS + 12);

  const until = cluster.canFailOver ? 'until enough of their nodes are up' : 'until a coordinator is available for a failover';
  const outcome = waiting > 0 ? `the keys of ${count(waiting)} slots wait ${until}: the red rim.` : 'the other nodes take over, and every key stays available.';
  byId('ring-hint').textContent = marked.dead !== null ? `If ${marked.dead} dies, ${outcome}`
    : waiting > 0 ? `Now ${outcome}` : 'The outer band shows the primary of each slot, and the inner bands its replicas.';
  byId('databases').replaceChildren(...Array.from({ length: DATABASES - 1 }, (_, i) => {
    const primary = cluster.slots[SLOTS + i]?.primary;
    return element('span', [swatch(primary), `${i + 1}: ${primary ?? '?'}`]);
  }));
}

function showSlot(slot, key) {
  const list = cluster.slots[slot];
  const facts = [key !== undefined && ['key', key], ['slot', slot], list && ['primary', list.primary],
    list && ['replicas', list.nodes.join(', ')], list?.next.length && ['moves to', list.next.join(', ')]].filter(Boolean);
  byId('slot').replaceChildren(...facts.flatMap(([name, value]) => [element('dt', name), element('dd', value)]));
}

byId('ring').addEventListener('pointermove', ({ target, offsetX, offsetY }) => {
  const turn = Math.atan2(offsetY - target.clientHeight / 2, offsetX - target.clientWidth / 2) / (2 * Math.PI);
  showSlot(Math.floor((turn + 1.25) % 1 * SLOTS));
});

onSubmit('find', async () => {
  const key = byId('key').value;
  try {
    marked.slot = (await getJson(`v1/slot?key=${encodeURIComponent(key)}`)).slot;
    showSlot(marked.slot, key);
    showRing();
  } catch (problem) {
    byId('slot').replaceChildren(element('dt', 'error'), element('dd', problem.message));
  }
});
