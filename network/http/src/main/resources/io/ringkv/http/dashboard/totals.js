// The totals of all nodes, with their recent history.
import { HISTORY_MS, cluster, rateAt } from './cluster.js';
import { byId, bytes, count, duration, element } from './page.js';

const SVG = 'http://www.w3.org/2000/svg';
const STEP_MS = 3000;
const SPAN_MS_MIN = 60000;

/** A node whose last sample is older than this no longer counts. */
const STALE_MS = 10000;

const sum = values => values.reduce((all, value) => all + value, 0);
const field = name => (history, index) => history[index][name];
const TOTALS = [
  { name: 'requests/s', of: rateAt, format: count },
  { name: 'worst p99 latency', of: field('p99-us'), format: us => `${(us / 1000).toFixed(1)} ms`, combine: values => Math.max(0, ...values) },
  { name: 'keys', of: field('keys-primary'), format: count },
  { name: 'heap', of: field('heap-bytes'), format: bytes },
  { name: 'disk', of: field('disk-bytes'), format: bytes },
  { name: 'clients', of: field('clients'), format: count },
];

/** For each point in time, the history and the index of each node's latest sample. */
function samplesOver(span) {
  const now = Date.now();
  const points = [];
  for (let age = span; age >= 0; age -= STEP_MS) {
    points.push(cluster.members.flatMap(({ history }) => {
      const index = history.findLastIndex(sample => age === 0 || sample.at <= now - age);
      return index >= 0 && now - age - history[index].at < STALE_MS ? [[history, index]] : [];
    }));
  }
  return points;
}

function chart(values, peak) {
  const drawing = document.createElementNS(SVG, 'svg');
  drawing.setAttribute('viewBox', `0 0 ${values.length - 1} 100`);
  drawing.setAttribute('preserveAspectRatio', 'none');
  drawing.setAttribute('aria-hidden', 'true');
  // The ends lie outside the picture, so that only the top of the area has a line.
  const tops = [values[0], ...values, values.at(-1)].map((value, i) => `${i - 1},${98 - 92 * value / (peak || 1)}`);
  const area = document.createElementNS(SVG, 'polyline');
  area.setAttribute('points', `-1,110 ${tops.join(' ')} ${values.length},110`);
  drawing.append(area);
  return drawing;
}

export function showTotals() {
  const oldest = Math.min(...cluster.members.map(member => member.history[0]?.at ?? Infinity));
  const span = Math.floor(Math.min(HISTORY_MS, Math.max(SPAN_MS_MIN, Date.now() - oldest)) / STEP_MS) * STEP_MS;
  const points = samplesOver(span);
  byId('totals').replaceChildren(...TOTALS.map(({ name, of, format, combine = sum }) => {
    const values = points.map(samples => combine(samples.map(sample => of(...sample))));
    const peak = Math.max(...values);
    return element('figure', [
      element('figcaption', name),
      element('strong', points.at(-1).length ? format(values.at(-1)) : '–'),
      chart(values, peak),
      element('small', [element('span', `last ${duration(span / 1000)}`), element('span', `peak ${format(peak)}`)]),
    ], { class: 'card' });
  }));
}
