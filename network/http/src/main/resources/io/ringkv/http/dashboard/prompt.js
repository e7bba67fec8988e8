// The command prompt. It shows replies as netcat does.
import { databaseOptions, send, show } from './commands.js';
import { byId, element, onSubmit } from './page.js';

const KEPT_MAX = 200;
const input = byId('lines');
const typed = [];
let recalled = 0;

/** These Redis commands are also verbs of the text protocol, with another syntax. An option selects the verb. */
const SHARED_NAME = /^(?=[ \t]*(get|exists|expire|persist|incr|append|copy|rename|eval|script|watch|scan)[ \t]+(?![ \t]|--))/gim;

/** Each entry has a connection of its own, so a transaction must be sent whole. */
const hasOpenTransaction = lines => /multi|watch/i.test([...lines.matchAll(/^\s*(?:call +)?(multi|watch|exec|discard)\b/gim)].at(-1)?.[1] ?? '');

function asRequests(lines) {
  if (/^\s*(call +)?auth\b.*\s*$/i.test(lines)) throw new Error('AUTH would end with this entry. To use another user, log in from a private window.');
  // A value that follows as a block must stay as it is.
  return lines.includes('-length=') ? lines : lines.replace(SHARED_NAME, 'CALL ');
}

async function run() {
  const lines = input.value;
  if (lines.trim() === '') return;
  if (hasOpenTransaction(lines)) {
    input.value = `${lines.trimEnd()}\n`;
    return;
  }
  recalled = typed.push(lines);
  input.value = '';
  const reply = element('pre', '…');
  const log = byId('replies');
  log.append(element('pre', lines.replace(/^/gm, '> '), { class: 'soft' }), reply);
  while (log.children.length > KEPT_MAX) log.firstChild.remove();
  const database = byId('prompt-database').value;
  try {
    const sent = asRequests(lines);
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
