// The command prompt. It shows replies as netcat does.
import { databaseOptions, send, show } from './commands.js';
import { byId, element, onSubmit } from './page.js';

const KEPT_MAX = 200;
const input = byId('lines');
const typed = [];
let recalled = 0;

async function run() {
  const lines = input.value;
  if (lines.trim() === '') return;
  recalled = typed.push(lines);
  input.value = '';
  const reply = element('pre', '…');
  const log = byId('replies');
  log.append(element('pre', lines.replace(/^/gm, '> '), { class: 'soft' }), reply);
  while (log.children.length > KEPT_MAX) log.firstChild.remove();
  const database = byId('prompt-database').value;
  try {
    // MULTI queues only Redis commands, and some of their names are also verbs of the text protocol.
    const sent = /^\s*multi\b/i.test(lines) ? lines.replace(/^(?!\s*(call\b|$))/gim, 'CALL ') : lines;
    const text = show(await send(database === '0' ? [sent] : [`SELECT ${database}\n`, sent]));
    reply.textContent = database === '0' ? text : text.replace(/^OK.*\n/, '');
    if (/^\s*select \d+\s*$/i.test(lines) && !text.includes('ERR')) byId('prompt-database').value = Number(/\d+/.exec(lines)[0]);
  } catch (problem) {
    reply.textContent = `ERR ${problem.message}`;
  }
  reply.className = reply.textContent.startsWith('ERR') ? 'bad' : '';
  log.scrollTop = log.scrollHeight;
}

byId('prompt-database').append(...databaseOptions());
onSubmit('prompt', run);
input.addEventListener('keydown', event => {
  const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (event.key === 'Enter' && !event.shiftKey) {
    run();
  } else if (step && !input.value.includes('\n')) {
    recalled = Math.max(0, Math.min(typed.length, recalled + step));
    input.value = typed[recalled] ?? '';
  } else {
    return;
  }
  event.preventDefault();
});
