// The protocol of Redis (RESP 2), between its server, redis-cli and other clients.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import { LineReader } from '../../text/line-reader.ts';

/** A string, a number, nothing, a list, a status such as OK, or an error. */
export type Reply =
  Bytes | number | undefined | readonly Reply[] | { readonly status: Bytes } | { readonly error: Bytes };

export const OK: Reply = { status: 'OK' };

export function encodeReply(reply: Reply): Bytes {
  if (reply === undefined) return '$-1\r\n';
  if (typeof reply === 'number') return `:${reply}\r\n`;
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`;
  if ('status' in reply) return `+${reply.status}\r\n`;
  if ('error' in reply) return `-${reply.error}\r\n`;
  return `*${reply.length}\r\n${reply.map(encodeReply).join('')}`;
}

/** Reads replies, or commands, which are lists of strings. */
export class RespReader {
  readonly #lines: LineReader;

  constructor(connection: OpenFile) {
    this.#lines = new LineReader(() => connection.read());
  }

  /** A command. Also one that is typed as plain text, as with nc. Undefined: the end. */
  *command(): Task<readonly Bytes[] | undefined> {
    const line = yield* this.#line();
    if (line === undefined) return undefined;
    if (!line.startsWith('*')) return line.trim().split(/\s+/);
    const words = yield* this.#list(Number(line.slice(1)));
    return words.map((word) => (typeof word === 'string' ? word : ''));
  }

  /** Undefined: the connection has ended. */
  *reply(): Task<{ readonly reply: Reply } | undefined> {
    const line = yield* this.#line();
    if (line === undefined) return undefined;
    const rest = line.slice(1);
    switch (line.charAt(0)) {
      case '+':
        return { reply: { status: rest } };
      case '-':
        return { reply: { error: rest } };
      case ':':
        return { reply: Number(rest) };
      case '*':
        return { reply: yield* this.#list(Number(rest)) };
      default:
        return { reply: rest === '-1' ? undefined : yield* this.#string(Number(rest)) };
    }
  }

  *#list(length: number): Task<readonly Reply[]> {
    const items: Reply[] = [];
    while (items.length < length) {
      const item = yield* this.reply();
      if (item === undefined) break;
      items.push(item.reply);
    }
    return items;
  }

  /** Typed commands may end without `\r`. */
  *#line(): Task<Bytes | undefined> {
    return (yield* this.#lines.next())?.replace(/\r$/, '');
  }

  /** A string may contain line ends. `\r\n` follows it. */
  *#string(length: number): Task<Bytes> {
    let text = (yield* this.#lines.next()) ?? '';
    while (text.length < length) {
      const more = yield* this.#lines.next();
      if (more === undefined) break;
      text += `\n${more}`;
    }
    return text.slice(0, length);
  }
}
