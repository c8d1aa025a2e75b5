// redis-cli: sends commands to a Redis server, from its arguments or from its input.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes, Process } from '../../program.ts';
import { UNSUPPORTED } from '../../servers/redis/missing-commands.ts';
import { encodeReply, type Reply, RespReader } from '../../servers/redis/protocol.ts';
import { openConnection, type OpenConnection } from '../../sockets/descriptors.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { LineReader } from '../../text/line-reader.ts';
import { leadingNumber } from '../../text/numbers.ts';
import { parseOptions } from '../../text/options.ts';
import { defineTool } from '../../tool.ts';
import { noteIgnored } from '../../unsimulated.ts';

const DEFAULT_PORT = 6379;

export const redisCli = defineTool({
  names: ['redis-cli'],
  folder: '/usr/bin',
  *run(process) {
    if (/^(?:-v|--version)$/.test(process.argv[1] ?? '')) {
      yield* process.print(`redis-cli ${process.environment.get('REDIS_VERSION') ?? '8.2.1'}\n`);
      return 0;
    }
    const long = { pass: 'a', raw: 'R', 'no-raw': 'F', 'no-auth-warning': 'w', scan: 'S' };
    const options = parseOptions(process.argv, {
      letters: 'h:p:a:n:u:r:i:RFwSxe',
      ignored: 'enux',
      long,
      stopsAtOperand: true,
    });
    yield* noteIgnored(process, options.ignored);
    if (options.has('a') && !options.has('w')) {
      yield* process.complain(
        "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n",
      );
    }
    const host = options.value('h') ?? '127.0.0.1';
    const port = Number(options.value('p') ?? DEFAULT_PORT);
    if (!(port >= 0 && port <= 65_535)) {
      yield* process.complain('Invalid server port.\n');
      return 1;
    }
    // As C does, a text that is no number counts as 0.
    const numberOf = (letter: string, unset: number): number =>
      leadingNumber(options.value(letter) ?? String(unset)) ?? 0;
    const [rounds, pauseS] = [numberOf('r', 1), numberOf('i', 0)];
    const found = yield* resolveHost(process, host);
    const opened = found.ok ? yield* openConnection(process, found.address, port) : undefined;
    if (opened?.ok !== true) {
      const why = opened === undefined ? 'Name or service not known' : errorText(opened.error);
      yield* process.complain(`Could not connect to Redis at ${host}:${port}: ${why}\n`);
      return 1;
    }
    const isTerminal = process.descriptors.get(1)?.isTerminal === true;
    const client = new Client(process, opened.value, options.has('F') || (isTerminal && !options.has('R')));
    const password = options.value('a') ?? process.environment.get('REDISCLI_AUTH');
    if (password !== undefined) yield* client.send(['AUTH', password]);
    const words = options.has('S') ? ['KEYS', '*'] : options.operands;
    if (words.length === 0) return yield* client.converse(`${host}:${port}> `);
    for (let left = rounds < 0 ? Number.POSITIVE_INFINITY : Math.floor(rounds); left > 0; left--) {
      const reply = yield* client.send(words);
      if (!(yield* client.show(reply))) return 1;
      if (/^p?subscribe$/i.test(words[0] ?? '')) return yield* client.listen(words.length - 2);
      if (left > 1) yield* process.sleep(pauseS * 1000);
    }
    return 0;
  },
});

class Client {
  readonly #process: Process;
  readonly #connection: OpenConnection['connection'];
  readonly #reader: RespReader;
  readonly #isFormatted: boolean;

  constructor(process: Process, { connection }: OpenConnection, isFormatted: boolean) {
    this.#process = process;
    this.#connection = connection;
    this.#reader = new RespReader(connection);
    this.#isFormatted = isFormatted;
  }

  /** Undefined: the connection has ended. */
  *send(words: readonly Bytes[]): Task<{ readonly reply: Reply } | undefined> {
    yield* this.#connection.write(encodeReply(words));
    return yield* this.#reader.reply();
  }

  /** False: there is no answer. */
  *show(answer: { readonly reply: Reply } | undefined): Task<boolean> {
    if (answer === undefined) {
      yield* this.#process.complain('Error: Server closed the connection\n');
      return false;
    }
    const { reply } = answer;
    if (typeof reply === 'object' && 'error' in reply && reply.error.startsWith(UNSUPPORTED))
      this.#process.record({ type: 'feature', text: reply.error.slice(UNSUPPORTED.length) });
    yield* this.#process.print(`${this.#isFormatted ? formatted(reply, '') : plain(reply)}\n`);
    return true;
  }

  /** Shows what arrives until the connection ends. `subscriptions`: further answers to the command. */
  *listen(subscriptions: number): Task<number> {
    for (let left = subscriptions; left > 0; left--) yield* this.show(yield* this.#reader.reply());
    if (this.#isFormatted) yield* this.#process.print('Reading messages... (press Ctrl-C to quit)\n');
    while (yield* this.show(yield* this.#reader.reply()));
    return 1;
  }

  /** Reads commands line by line. On a terminal it shows a prompt. */
  *converse(prompt: Bytes): Task<number> {
    const lines = new LineReader(() => this.#process.read());
    const shown = this.#process.descriptors.get(0)?.isTerminal === true ? prompt : '';
    for (;;) {
      if (shown !== '') yield* this.#process.print(shown);
      const line = yield* lines.next();
      if (line === undefined || /^(?:quit|exit)$/i.test(line.trim())) return 0;
      const words = [...line.matchAll(/"((?:\\.|[^"\\])*)"|'([^']*)'|(\S+)/g)].map(
        ([, double, single, word]) => double ?? single ?? word ?? '',
      );
      if (words.length > 0 && !(yield* this.show(yield* this.send(words)))) return 1;
      if (/^p?subscribe$/i.test(words[0] ?? '')) return yield* this.listen(words.length - 2);
    }
  }
}

function plain(reply: Reply): Bytes {
  if (reply === undefined) return '';
  if (typeof reply === 'string' || typeof reply === 'number') return String(reply).replace(/\r?\n$/, '');
  if ('status' in reply) return reply.status;
  if ('error' in reply) return `${reply.error}\n`;
  return reply.map(plain).join('\n');
}

function formatted(reply: Reply, indent: Bytes): Bytes {
  if (reply === undefined) return '(nil)';
  if (typeof reply === 'number') return `(integer) ${reply}`;
  if (typeof reply === 'string') {
    if (reply.includes('\r\n')) return reply;
    return `"${reply
      .replace(/["\\]/g, '\\$&')
      .replaceAll('\n', '\\n')
      .replace(/[^ -~]/g, (each) => `\\x${each.charCodeAt(0).toString(16).padStart(2, '0')}`)}"`;
  }
  if ('status' in reply) return reply.status;
  if ('error' in reply) return `(error) ${reply.error}`;
  if (reply.length === 0) return '(empty array)';
  const width = String(reply.length).length;
  return reply
    .map(
      (item, index) =>
        `${index === 0 ? '' : indent}${String(index + 1).padStart(width)}) ${formatted(item, `${indent}${' '.repeat(width + 2)}`)}`,
    )
    .join('\n');
}
