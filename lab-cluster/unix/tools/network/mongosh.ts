// mongosh and the older mongo: send what people type to a MongoDB server, and print its answers.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes, Process } from '../../program.ts';
import { MONGO_PORT } from '../../servers/mongo/mongod.ts';
import { encodeReply, type Reply, RespReader } from '../../servers/redis/protocol.ts';
import { openConnection, type OpenConnection } from '../../sockets/descriptors.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { LineReader } from '../../text/line-reader.ts';
import { parseOptions } from '../../text/options.ts';
import { defineTool } from '../../tool.ts';

const long = {
  authenticationDatabase: 'D',
  eval: 'e',
  file: 'f',
  host: 'h',
  norc: 'n',
  password: 'p',
  port: 'P',
  quiet: 'q',
  username: 'u',
  version: 'V',
};
/** `mongodb://user:password@host:port/database`. All but the host may be left out. */
const ADDRESS = /^(?:mongodb(?:\+srv)?:\/\/)?(?:([^:@/]*):([^@/]*)@)?([^:/?,]+)(?::(\d+))?[^/?]*(?:\/([\w-]*))?/;
/** Its own commands, in the language of the server. */
const COMMANDS: Readonly<Record<string, string>> = {
  'show collections': 'db.getCollectionNames()',
  'show databases': 'db.adminCommand({ listDatabases: 1 })',
  'show dbs': 'db.adminCommand({ listDatabases: 1 })',
  'show tables': 'db.getCollectionNames()',
};

export const mongosh = defineTool({
  names: ['mongosh', 'mongo'],
  folder: '/usr/bin',
  *run(process) {
    const options = parseOptions(process.argv, { letters: 'D:e:f:h:np:P:qu:V', long });
    if (options.has('V')) {
      yield* process.print('2.5.8\n');
      return 0;
    }
    const paths = [...options.operands];
    const operand = /\.(?:js|mongodb)$/.test(paths[0] ?? '') ? '' : (paths.shift() ?? '');
    paths.push(...options.values('f'));
    // A word without a dot, colon or slash is the name of a database.
    const url = (/[.:/]/.test(operand) && ADDRESS.exec(operand)) || [];
    const [givenHost = '127.0.0.1', givenPort] = (options.value('h') ?? url[3] ?? '127.0.0.1').split(':');
    const port = Number(options.value('P') ?? givenPort ?? url[4] ?? MONGO_PORT);
    const found = yield* resolveHost(process, givenHost);
    const opened = found.ok ? yield* openConnection(process, found.address, port) : undefined;
    if (opened?.ok !== true) {
      const code =
        opened === undefined
          ? `getaddrinfo ENOTFOUND ${givenHost}`
          : `connect ${opened.error} ${found.ok ? found.address : ''}:${port}`;
      yield* process.complain(
        `MongoNetworkError: ${code}${opened === undefined ? '' : ` (${errorText(opened.error)})`}\n`,
      );
      return 1;
    }
    const database = url[5] || (url.length === 0 && operand !== '' ? operand : 'test');
    const login = [options.value('u') ?? url[1] ?? '', options.value('p') ?? url[2] ?? ''] as const;
    const client = new Client(process, opened.value, { login, database });
    const script = options.value('e');
    if (script !== undefined && !(yield* client.run(script))) return 1;
    for (const path of paths) if (!(yield* client.runFile(path))) return 1;
    return script === undefined && paths.length === 0 ? yield* client.converse() : 0;
  },
});

class Client {
  readonly #process: Process;
  readonly #connection: OpenConnection['connection'];
  readonly #reader: RespReader;
  readonly #login: readonly [user: Bytes, password: Bytes];
  #database: Bytes;

  constructor(
    process: Process,
    { connection }: OpenConnection,
    { login, database }: { readonly login: readonly [Bytes, Bytes]; readonly database: Bytes },
  ) {
    this.#process = process;
    this.#connection = connection;
    this.#reader = new RespReader(connection);
    this.#login = login;
    this.#database = database;
  }

  *runFile(path: Bytes): Task<boolean> {
    const content = this.#process.files.readFile(path);
    if (content.ok) return yield* this.run(content.value, 'file');
    yield* this.#process.complain(
      `Error: ${content.error}: ${errorText(content.error).toLowerCase()}, open '${path}'\n`,
    );
    return false;
  }

  /** False: the server reported an error. */
  *run(text: Bytes, origin?: 'file'): Task<boolean> {
    const typed = text.trim().replace(/;$/, '');
    const [, next] = /^use\s+([\w-]+)$/.exec(typed) ?? [];
    if (next !== undefined) {
      yield* this.#process.print(next === this.#database ? `already on db ${next}\n` : `switched to db ${next}\n`);
      this.#database = next;
      return true;
    }
    const command = COMMANDS[typed];
    yield* this.#connection.write(
      encodeReply([...this.#login, this.#database, command ?? typed, ...(origin === undefined ? [] : [origin])]),
    );
    const answer = yield* this.#reader.reply();
    const reply: Reply = answer === undefined ? { error: 'MongoNetworkError: connection closed' } : answer.reply;
    if (typeof reply === 'object' && ('error' in reply || 'status' in reply)) {
      if ('status' in reply) this.#process.record({ type: 'feature', text: reply.status });
      yield* this.#process.complain(`${'error' in reply ? reply.error : reply.status}\n`);
      return false;
    }
    const output = typeof reply === 'string' ? reply : '';
    const names = [...output.matchAll(/'([^']*)'/g)].map(([, name = '']) => name);
    if (command !== undefined) yield* this.#process.print(names.map((name) => `${name}\n`).join(''));
    else if (output !== '') yield* this.#process.print(`${output}\n`);
    return true;
  }

  /** Reads one statement a line. */
  *converse(): Task<number> {
    const lines = new LineReader(() => this.#process.read());
    const isTerminal = this.#process.descriptors.get(0)?.isTerminal === true;
    for (;;) {
      if (isTerminal) yield* this.#process.print(`${this.#database}> `);
      const line = yield* lines.next();
      if (line === undefined || /^\s*(?:exit|quit)\b/.test(line)) return 0;
      if (line.trim() !== '') yield* this.run(line);
    }
  }
}
