// What all views share. Strings from the cluster become text nodes, never markup.
export const byId = id => document.getElementById(id);

export function element(name, content, attributes = {}) {
  const made = document.createElement(name);
  made.append(...[content ?? []].flat());
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  return made;
}

export const cell = (content, kind = '') => element('td', content, { class: kind });

export const typeBadge = type => element('span', type, { class: 'badge', 'data-type': type });

export function button(text, action, attributes = {}) {
  const made = element('button', text, { type: 'button', ...attributes });
  made.addEventListener('click', action);
  return made;
}

export function onSubmit(id, action) {
  byId(id).addEventListener('submit', event => {
    event.preventDefault();
    action();
  });
}

/** Each row is an array of cells. */
export function fill(id, rows, ifNone = 'none') {
  const all = rows.length ? rows : [[cell(ifNone, 'soft')]];
  byId(id).tBodies[0].replaceChildren(...all.map(cells => element('tr', cells)));
}

export async function request(path, options = {}) {
  const response = await fetch(path, { signal: AbortSignal.timeout(20000), ...options });
  if (response.status === 401) throw new Error('Log in to see the cluster: load this page again.');
  if (response.ok) return response;
  const text = await response.text();
  throw new Error(response.headers.get('Content-Type').includes('json') ? JSON.parse(text).title : text);
}

export const getJson = async path => (await request(path)).json();

export const count = value => Math.round(value).toLocaleString('en');

export function bytes(value) {
  let unit = 0;
  for (; value >= 1024 && unit < 5; unit++) value /= 1024;
  return `${value.toFixed(value < 10 && unit ? 1 : 0)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'][unit]}`;
}

export const duration = seconds => seconds < 90 ? `${Math.ceil(seconds)} s`
  : seconds < 5400 ? `${Math.round(seconds / 60)} min`
    : seconds < 172800 ? `${(seconds / 3600).toFixed(1)} h` : `${Math.round(seconds / 86400)} d`;
