// The page polls this process's HTTP API. All strings from the cluster become text nodes, never markup.
const HASHED = 16384;
const SIDE = 128;
const HISTORY = 60;
const COLOURS = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#d55e00', '#b8a800', '#8a63d2'];
const STATES = {
  UP: ['●', 'good', 'up'], DOWN: ['✕', 'bad', 'down'], DRAINING: ['◐', 'warn', 'draining'],
  JOINING: ['○', 'warn', 'joining'], REMOVED: ['–', 'warn', 'removed'],
};
const HEALTH = {
  HEALTHY: ['●', 'good', 'Healthy: every key is served and has all its replicas.'],
  DEGRADED: ['▲', 'warn', 'Degraded: every key is served, with the problems below. kv doctor says what to do.'],
  UNAVAILABLE: ['✕', 'bad', 'Unavailable: some keys are served by no node. Start the missing nodes; kv doctor names them.'],
};

const byId = id => document.getElementById(id);
const state = { nodes: [], slots: [], unreachable: new Set(), canFailOver: true, shown: '', hovered: null, dead: null, found: null, figures: new Map(), last: null, moves: [], peakTransfers: 0 };

function element(name, text, attributes = {}) {
  const made = document.createElement(name);
  if (text !== undefined) made.textContent = text;
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  return made;
}

function swatch(node) {
  const made = element('span', undefined, { class: 'swatch' });
  made.style.background = colourOf(node);
  return made;
}

async function getJson(path) {
  const response = await fetch(path, { signal: AbortSignal.timeout(8000) });
  const body = await response.json();
  if (response.status === 401) throw new Error('Log in to see the cluster: load this page again.');
  if (!response.ok) throw new Error(`Request refused: ${body.title}`);
  return body;
}

const colourOf = node => COLOURS[state.nodes.findIndex(one => one.id === node) % COLOURS.length] ?? '#808080';
const isUp = node => state.nodes.some(one => one.id === node && (one.state === 'UP' || one.state === 'DRAINING') && !state.unreachable.has(node));

// ---- health

function showHealth(mark, kind, text) {
  byId('health').className = kind;
  byId('health-mark').textContent = mark;
  byId('health-text').textContent = text;
}

async function readStatus() {
  const status = await getJson('v1/status');
  showHealth(...(HEALTH[status.health] ?? ['?', 'warn', status.health]));
  document.title = `${status.name || 'RingKV'}: ${String(status.health).toLowerCase()}`;
  // A node reports unreachable peers before a coordinator marks them DOWN.
  state.unreachable = new Set(status.reasons.filter(one => one.text?.includes('does not answer')).map(one => one.node));
  state.canFailOver = !status.reasons.some(one => one.failover === 'waits');
  byId('reasons').replaceChildren(...status.reasons.map(one =>
    element('li', [one.node, one.slots && `${one.slots} slots`, one.text].filter(Boolean).join(': '))));
}

// ---- nodes

async function readNodes() {
  const { nodes } = await getJson('v1/nodes');
  state.nodes = nodes;
  showNodes();
}

/** Redraws only on a change, so that clicks and focus are not lost. */
function showNodes() {
  const shown = JSON.stringify([state.nodes, state.dead, [...state.unreachable]]);
  if (shown !== state.shown) {
    state.shown = shown;
    byId('nodes').tBodies[0].replaceChildren(...state.nodes.map(nodeRow));
  }
}

function nodeRow(node) {
  const [mark, kind, word] = isUp(node.id) || !['UP', 'DRAINING'].includes(node.state)
    ? STATES[node.state] ?? ['?', 'warn', node.state] : ['▲', 'warn', 'unreachable'];
  const row = element('tr');
  const name = element('td');
  name.append(swatch(node.id), node.id);
  const dies = element('button', 'If it dies', { type: 'button', 'aria-pressed': state.dead === node.id });
  dies.addEventListener('click', () => {
    state.dead = state.dead === node.id ? null : node.id;
    showNodes();
    draw();
    byId('nodes').querySelector(`[data-node="${node.id}"]`)?.focus();
  });
  dies.dataset.node = node.id;
  const last = element('td');
  if (isUp(node.id)) last.append(dies);
  const moves = node.comes || node.goes ? `+${node.comes} −${node.goes}` : '';
  row.append(name, element('td', `${mark} ${word}${node.store === 'doubtful' ? ', may have lost writes' : ''}`, { class: kind }),
    element('td', node.address), element('td', node.zone === '-' ? '' : node.zone),
    element('td', node.primaries, { class: 'number' }), element('td', node.slots, { class: 'number' }),
    element('td', moves, { class: 'number' }), last);
  row.addEventListener('pointerenter', () => { state.hovered = node.id; draw(); });
  row.addEventListener('pointerleave', () => { state.hovered = null; draw(); });
  return row;
}

// ---- slots

async function readSlots() {
  const view = await getJson('v1/slots');
  state.slots = [];
  for (const list of view.lists) {
    for (const range of list.slots.split(',')) {
      const [from, to = from] = range.split('-').map(Number);
      for (let slot = from; slot <= to; slot++) state.slots[slot] = list;
    }
  }
}

/** Whether the slot is unavailable, or would be if the node `dead` failed. */
function waits(list, dead) {
  if (!state.canFailOver && (list.primary === dead || !isUp(list.primary))) return true;
  const left = list.nodes.filter(node => node !== dead && isUp(node)).length;
  return left <= list.nodes.length / 2;
}

function colourOfSlot(slot) {
  const list = state.slots[slot];
  if (!list) return '#808080';
  if (waits(list, state.dead)) return null;
  return colourOf(list.primary);
}

function draw() {
  const context = byId('slots').getContext('2d');
  context.clearRect(0, 0, SIDE, SIDE);
  let waiting = 0;
  for (let slot = 0; slot < HASHED; slot++) {
    const list = state.slots[slot];
    const colour = colourOfSlot(slot);
    const x = slot % SIDE, y = Math.floor(slot / SIDE);
    waiting += colour === null ? 1 : 0;
    context.globalAlpha = state.hovered !== null && !list?.nodes.includes(state.hovered) ? 0.15
      : state.hovered !== null && list.primary !== state.hovered ? 0.5 : 1;
    context.fillStyle = colour ?? ((x + y) % 2 ? '#000000' : '#ffffff');
    context.fillRect(x, y, 1, 1);
  }
  context.globalAlpha = 1;
  if (state.found !== null && state.found < HASHED) {
    const x = state.found % SIDE, y = Math.floor(state.found / SIDE);
    context.strokeStyle = getComputedStyle(document.body).color;
    context.strokeRect(x - 2.5, y - 2.5, 6, 6);
  }
  const until = state.canFailOver ? 'until enough of their nodes are up' : 'until a coordinator is available for a failover';
  byId('slot-hint').textContent = state.dead === null
    ? waiting === 0 ? 'Each cell is one of the 16,384 slots of database 0, in the colour of its primary.'
      : `The keys of ${waiting} slots wait ${until}: the black and white cells.`
    : waiting === 0 ? `If ${state.dead} dies, the other nodes take over, and every key stays available.`
      : `If ${state.dead} dies, the keys of ${waiting} slots wait ${until}: the black and white cells.`;
  byId('databases').replaceChildren(...Array.from({ length: 15 }, (_, i) => {
    const list = state.slots[HASHED + i];
    const cell = element('span');
    cell.append(swatch(list?.primary), `${i + 1}: ${list ? list.primary : '?'}`);
    return cell;
  }));
}

function showSlot(slot, key) {
  const list = state.slots[slot];
  const facts = [key !== undefined && ['key', key], ['slot', slot], list && ['primary', list.primary],
    list && ['replicas', list.nodes.join(', ')], list?.next.length && ['moves to', list.next.join(', ')]].filter(Boolean);
  byId('slot').replaceChildren(...facts.flatMap(([name, value]) => [element('dt', name), element('dd', value)]));
}

byId('slots').addEventListener('pointermove', event => {
  const box = event.target.getBoundingClientRect();
  const x = Math.floor((event.clientX - box.left) / box.width * SIDE), y = Math.floor((event.clientY - box.top) / box.height * SIDE);
  if (x >= 0 && x < SIDE && y >= 0 && y < SIDE) showSlot(y * SIDE + x);
});

byId('find').addEventListener('submit', async event => {
  event.preventDefault();
  const key = byId('key').value;
  if (key === '') return;
  try {
    state.found = (await getJson(`v1/slot?key=${encodeURIComponent(key)}`)).slot;
    showSlot(state.found, key);
    draw();
  } catch (problem) {
    byId('slot').replaceChildren(element('dt', 'error'), element('dd', problem.message));
  }
});

// ---- metrics of this process

function parse(text) {
  const values = new Map();
  for (const line of text.split('\n')) {
    const end = line.lastIndexOf(' ');
    if (line.startsWith('ringkv_')) values.set(line.slice(0, end), Number(line.slice(end + 1)));
  }
  return values;
}

const sum = (values, name, has = '') => {
  let all = 0;
  for (const [key, value] of values) if (key.startsWith(`${name}{`) && key.includes(has)) all += value;
  return all;
};

/** The p99 request latency between two scrapes, in milliseconds. */
function p99(now, before) {
  const buckets = new Map();
  for (const [key, value] of now) {
    const bound = /^ringkv_request_duration_seconds_bucket\{.*le="([^"]+)"/.exec(key)?.[1];
    if (bound) buckets.set(bound, (buckets.get(bound) ?? 0) + value - (before.get(key) ?? 0));
  }
  const all = buckets.get('+Inf') ?? 0;
  if (all === 0) return undefined;
  const [bound] = [...buckets].filter(([, count]) => count >= 0.99 * all).sort((a, b) => a[1] - b[1] || a[0] - b[0])[0];
  return bound === '+Inf' ? Infinity : Number(bound) * 1000;
}

const bytes = value => {
  let unit = 0;
  for (; value >= 1024 && unit < 5; unit++) value /= 1024;
  return `${value.toFixed(value < 10 && unit ? 1 : 0)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'][unit]}`;
};

function figure(name, text, value) {
  let shown = state.figures.get(name);
  if (!shown) {
    const box = element('figure');
    shown = { text: element('strong'), line: document.createElementNS('http://www.w3.org/2000/svg', 'polyline'), past: [] };
    const drawing = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
    drawing.setAttribute('viewBox', `0 0 ${HISTORY} 20`);
    drawing.setAttribute('preserveAspectRatio', 'none');
    drawing.setAttribute('aria-hidden', 'true');
    drawing.append(shown.line);
    box.append(element('figcaption', name), shown.text, drawing);
    byId('figures').append(box);
    state.figures.set(name, shown);
  }
  shown.text.textContent = text;
  shown.past = [...shown.past, Number.isFinite(value) ? value : 0].slice(-HISTORY);
  const most = Math.max(...shown.past, 1e-9);
  shown.line.setAttribute('points', shown.past.map((one, i) => `${i + HISTORY - shown.past.length},${19 - 18 * one / most}`).join(' '));
}

async function readFigures() {
  const response = await fetch('metrics', { signal: AbortSignal.timeout(8000) });
  const now = parse(await response.text());
  const at = performance.now() / 1000;
  const { values: before, at: then } = state.last ?? { values: now, at: at - 1 };
  state.last = { values: now, at };
  const rate = (name, has) => (sum(now, name, has) - sum(before, name, has)) / (at - then);
  if (sum(now, 'ringkv_slots') > 0) {
    const reads = rate('ringkv_requests_total', 'command="get"');
    const all = rate('ringkv_requests_total');
    const slow = p99(now, before);
    figure('reads/s', reads.toFixed(0), reads);
    figure('other requests/s', (all - reads).toFixed(0), all - reads);
    figure('p99 latency', slow === undefined ? '–' : slow === Infinity ? 'over 5 s' : `${slow} ms`, slow ?? 0);
    const free = now.get('ringkv_disk_free_bytes');
    figure('disk free', bytes(free), free);
  }
  const busy = 100 * (now.get('ringkv_loop_busy_seconds_total') - before.get('ringkv_loop_busy_seconds_total')) / (at - then);
  figure('event loop busy', `${busy.toFixed(0)} %`, busy);
  const clients = sum(now, 'ringkv_connections', 'kind="client"') + now.get('ringkv_http_connections');
  figure('clients', clients, clients);
}

async function readSlow() {
  const { requests } = await getJson('v1/slowlog');
  const rows = requests.slice(0, 10).map(one => {
    const row = element('tr');
    const { kind, id = '', 'at-ms': at, 'took-us': took, ...more } = one;
    row.append(element('td', new Date(at).toLocaleTimeString()), element('td', `${(took / 1000).toFixed(1)} ms`, { class: 'number' }),
      element('td', kind), element('td', id), element('td', Object.entries(more).map(pair => pair.join(' ')).join(', ')));
    return row;
  });
  const none = element('tr');
  none.append(element('td', 'none'));
  byId('slow').tBodies[0].replaceChildren(...(rows.length ? rows : [none]));
}

async function readEvents() {
  const { events } = await getJson('v1/events');
  byId('events').tBodies[0].replaceChildren(...events.slice(0, 10).map(one => {
    const row = element('tr');
    row.append(element('td', new Date(one['at-ms']).toLocaleTimeString()), element('td', one.text));
    return row;
  }));
}

// ---- moves

const duration = seconds => seconds < 90 ? `${Math.ceil(seconds)} s`
  : seconds < 5400 ? `${Math.round(seconds / 60)} min` : `${(seconds / 3600).toFixed(1)} h`;

/** The time left at the rate of the last minute, or else at the rate that the throttle allows. */
function timeLeft(plan) {
  const now = { at: performance.now() / 1000, copies: plan.copies };
  state.moves = [...state.moves.filter(one => one.at > now.at - 60 && one.copies >= now.copies), now];
  const [first] = state.moves;
  if (first.copies > now.copies) return `about ${duration(now.copies * (now.at - first.at) / (first.copies - now.copies))} left`;
  return plan.seconds > 0 ? `at least ${duration(plan.seconds)} left` : 'no time estimate yet';
}

/** Only coordinators know the moves that have not begun yet. */
async function readMoves() {
  const coordinates = state.last.values.has('ringkv_coordinator_has_leader');
  const plan = coordinates ? await getJson('v1/moves').catch(() => null) : null;
  const copies = plan?.copies ?? state.nodes.reduce((all, node) => all + node.comes, 0);
  state.peakTransfers = copies === 0 ? 0 : Math.max(state.peakTransfers, copies);
  byId('moves').hidden = copies === 0;
  byId('moves-done').hidden = !plan;
  if (copies === 0) return;
  byId('moves-done').value = 1 - copies / state.peakTransfers;
  byId('moves-text').textContent = !plan
    ? `${copies} slot transfers are in flight. A coordinator's dashboard and kv rebalance status show the time left.`
    : `${copies} slot transfers${plan.bytes ? ` with about ${bytes(plan.bytes)}` : ''} are pending; ${
      plan.moves === 'running' ? timeLeft(plan) : `moves are ${plan.moves}, until kv rebalance start`}.`;
}

// ---- polling

async function poll() {
  try {
    await Promise.all([readStatus(), readNodes(), readSlots(), readFigures(), readSlow(), readEvents()]);
    draw();
    await readMoves();
  } catch (problem) {
    showHealth('?', 'warn', problem instanceof TypeError || problem.name === 'TimeoutError'
      ? 'This process does not respond. Retrying.' : problem.message);
  }
  setTimeout(poll, document.hidden ? 10000 : 1500);
}

poll();
