// Sends commands to this server. A node executes them with the permissions of the logged-in user.
import { element, request } from './page.js';

const DATABASES = 16;
const encoder = new TextEncoder();
const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Shows bytes as text if they are UTF-8, and otherwise with escapes. */
export function show(bytes) {
  try {
    return strict.decode(bytes);
  } catch {
    return Array.from(bytes, byte => byte >= 32 && byte < 127 || byte === 10 ? String.fromCharCode(byte) : `\\x${byte.toString(16).padStart(2, '0')}`).join('');
  }
}

export const databaseOptions = () => Array.from({ length: DATABASES }, (_, number) => element('option', `database ${number}`, { value: number }));

/** Sends strings and byte arrays of the text protocol, and returns the replies as bytes. */
export async function send(parts) {
  const response = await request('v1/commands', { method: 'POST', headers: { 'Content-Type': 'application/x-ringkv' }, body: new Blob(parts) });
  return new Uint8Array(await response.arrayBuffer());
}

class Reader {
  at = 0;

  constructor(bytes) {
    this.bytes = bytes;
  }

  line() {
    const end = this.bytes.indexOf(10, this.at);
    if (end < 0) throw new Error('A reply is incomplete.');
    return show(this.take(end - this.at, 1)).trimEnd();
  }

  take(length, skipped) {
    this.at += length + skipped;
    return this.bytes.subarray(this.at - length - skipped, this.at - skipped);
  }

  resp() {
    const line = this.line();
    const number = Number(line.slice(1));
    switch (line[0]) {
      case '$': return number < 0 ? null : this.take(number, 2);
      case '*': return number < 0 ? null : Array.from({ length: number }, () => this.resp());
      case ':': return number;
      case '-': return new Error(line.slice(1));
      default: return line.slice(1);
    }
  }

  /** Reads the reply to a CALL: RESP in a block, or an error line. */
  reply() {
    const line = this.line();
    const length = /^OK .*?\blen=(\d+)/.exec(line)?.[1];
    return length ? new Reader(this.take(Number(length), 2)).resp() : new Error(line.replace(/^.*? : /, ''));
  }
}

/** Runs Redis commands, each an array of strings, numbers or bytes. A failed one gives an Error in its place. */
export async function callAll(database, commands) {
  const replies = new Reader(await send(commands.flatMap(words => {
    const block = new Blob([`*${words.length}\r\n`, ...words.flatMap(word => {
      const bytes = word instanceof Uint8Array ? word : encoder.encode(word);
      return [`$${bytes.length}\r\n`, bytes, '\r\n'];
    })]);
    return [`CALL --db=${database} --length=${block.size}\n`, block, '\n'];
  })));
  return commands.map(() => replies.reply());
}

export async function call(database, ...words) {
  const [reply] = await callAll(database, [words]);
  if (reply instanceof Error) throw reply;
  return reply;
}
