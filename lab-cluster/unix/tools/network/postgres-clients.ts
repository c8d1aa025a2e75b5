// psql and pg_isready, the clients of PostgreSQL.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes, Process } from '../../program.ts';
import { bigEndian, numberOf, PacketReader } from '../../servers/sql/packets.ts';
import { errorOf, fieldOf, logInToPostgres, postgresMessage } from '../../servers/sql/postgres-client.ts';
import { postgresVersion } from '../../servers/sql/postgres.ts';
import { withDeadline } from '../../sockets/deadline.ts';
import { openConnection, type OpenConnection } from '../../sockets/descriptors.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { Options, parseOptions } from '../../text/options.ts';
import { defineTool } from '../../tool.ts';
import { Accounts } from '../shared/accounts.ts';
import { psqlTable, type TableStyle } from './sql-table.ts';
import { UNSUPPORTED } from '../../servers/sql/errors.ts';
import { noteIgnored } from '../../unsimulated.ts';

const DEFAULT_PORT = '5432';

interface Target {
  readonly host: Bytes;
  readonly port: Bytes;
  readonly user: Bytes;
  readonly database: Bytes;
  readonly password: Bytes;
}

function targetOf({ environment, files, uid }: Process, options: Options): Target {
  const [database, operandUser] = options.operands;
  const url = /^postgres(?:ql)?:\/\/(?:([^:@]*)(?::([^@]*))?@)?([^:/]+)(?::(\d+))?(?:\/(\w+))?/.exec(
    options.value('d') ?? database ?? '',
  );
  const user =
    url?.[1] ?? options.value('U') ?? operandUser ?? environment.get('PGUSER') ?? new Accounts(files).userName(uid);
  return {
    host: url?.[3] ?? options.value('h') ?? environment.get('PGHOST') ?? 'localhost',
    port: url?.[4] ?? options.value('p') ?? environment.get('PGPORT') ?? DEFAULT_PORT,
    user,
    database:
      url === null ? (options.value('d') ?? database ?? environment.get('PGDATABASE') ?? user) : (url[5] ?? user),
    password: url?.[2] ?? environment.get('PGPASSWORD') ?? '',
  };
}

/** It matters only after an error, so its note waits for one. */
const STOP_OPTION = '-v ON_ERROR_STOP';

const long = {
  host: 'h',
  port: 'p',
  username: 'U',
  dbname: 'd',
  command: 'c',
  file: 'f',
  'tuples-only': 't',
  'no-align': 'A',
  quiet: 'q',
  timeout: 'T',
  list: 'l',
  'no-password': 'w',
};

export const pgIsReady = defineTool({
  names: ['pg_isready'],
  folder: '/usr/bin',
  *run(process) {
    const written = parseOptions(process.argv, { letters: 'h:p:U:d:t:q', long: { ...long, timeout: 't' } });
    const options = withoutEmptyValues(written);
    const [surplus] = options.operands;
    if (surplus !== undefined) {
      yield* process.complain(`pg_isready: error: too many command-line arguments (first is "${surplus}")\n`);
      return 3;
    }
    const { host, port } = targetOf(process, options);
    const found = yield* resolveHost(process, host);
    const timeoutMs = Number(options.value('t') ?? 3) * 1000;
    const opened = found.ok
      ? yield* withDeadline(process.system, timeoutMs, openConnection(process, found.address, Number(port)))
      : undefined;
    const shown = options.value('h') === undefined ? '/var/run/postgresql' : host;
    if (!options.has('q'))
      yield* process.print(`${shown}:${port} - ${opened?.ok === true ? 'accepting connections' : 'no response'}\n`);
    return opened?.ok === true ? 0 : 2;
  },
});

/** libpq uses its default for an empty setting. */
function withoutEmptyValues({ given, operands }: Options): Options {
  return new Options(
    given.filter(({ letter, value }) => letter === 'q' || value !== ''),
    operands,
  );
}

export const psql = defineTool({
  names: ['psql'],
  folder: '/usr/bin',
  *run(process) {
    if (/^(?:-V|--version)$/.test(process.argv[1] ?? '')) {
      yield* process.print(`psql (PostgreSQL) ${postgresVersion(process)}\n`);
      return 0;
    }
    const options = parseOptions(process.argv, { letters: 'h:p:U:d:c:f:tAqlwWv:XF:', ignored: 'FW', long });
    const variables = options.values('v').map((each) => `-v ${each.replace(/=.*/s, '')}`);
    yield* noteIgnored(process, [...options.ignored, ...variables.filter((each) => each !== STOP_OPTION)]);
    const target = targetOf(process, options);
    const found = yield* resolveHost(process, target.host);
    const isLocal = target.host === 'localhost' && options.value('h') === undefined;
    if (!found.ok) {
      yield* process.complain(
        `psql: error: could not translate host name "${target.host}" to address: Name or service not known\n`,
      );
      return 2;
    }
    const opened = yield* openConnection(process, found.address, Number(target.port));
    const where = isLocal
      ? `connection to server on socket "/var/run/postgresql/.s.PGSQL.${target.port}" failed`
      : `connection to server at "${target.host}" (${found.address}), port ${target.port} failed`;
    if (!opened.ok && isLocal) {
      const question = '\tIs the server running locally and accepting connections on that socket?\n';
      yield* process.complain(`psql: error: ${where}: No such file or directory\n${question}`);
      return 2;
    }
    if (!opened.ok) {
      const question = '\tIs the server running on that host and accepting TCP/IP connections?\n';
      yield* process.complain(`psql: error: ${where}: ${errorText(opened.error)}\n${question}`);
      return 2;
    }
    const session = new PsqlSession(process, opened.value, { isBare: options.has('t'), isAligned: !options.has('A') });
    const refusal = yield* session.login(target);
    if (refusal !== undefined) {
      yield* process.complain(`psql: error: ${where}: FATAL:  ${refusal}\n`);
      return 2;
    }
    const commands = options.has('l') ? ['\\l'] : options.values('c');
    if (commands.length === 0)
      return yield* session.converse(target.database, options.value('f'), variables.includes(STOP_OPTION));
    let isOk = true;
    for (const command of commands) isOk = yield* session.run(command);
    return Number(!isOk);
  },
});

class PsqlSession {
  readonly #process: Process;
  readonly #connection: OpenConnection['connection'];
  readonly #reader: PacketReader;
  readonly #style: TableStyle;

  constructor(process: Process, { connection }: OpenConnection, style: TableStyle) {
    this.#process = process;
    this.#connection = connection;
    this.#reader = new PacketReader(connection);
    this.#style = style;
  }

  /** Returns why the server refuses. */
  login(target: Target): Task<Bytes | undefined> {
    return logInToPostgres(this.#connection, this.#reader, target);
  }

  /** Reads statements from a file or standard input, which may be a terminal. */
  *converse(database: Bytes, path: Bytes | undefined, shouldStop: boolean): Task<number> {
    const isTerminal = path === undefined && this.#process.descriptors.get(0)?.isTerminal === true;
    const file = path === undefined ? undefined : this.#process.files.readFile(path);
    if (file?.ok === false) {
      yield* this.#process.complain(`psql: error: ${path}: ${errorText(file.error)}\n`);
      return 1;
    }
    let pending: Bytes = file?.value ?? '';
    if (isTerminal) yield* this.#process.print(`psql (${postgresVersion(this.#process)})\nType "help" for help.\n\n`);
    for (;;) {
      if (isTerminal) yield* this.#process.print(`${database}${pending.trim() === '' ? '=' : '-'}# `);
      const part = file === undefined ? yield* this.#process.read() : '';
      pending += part;
      if (/^\s*\\q/.test(pending)) return 0;
      const isWhole = /;\s*$|^\s*\\\w+[^\n]*\n?$/.test(pending);
      if ((isWhole || part === '') && pending.trim() !== '') {
        if (!(yield* this.run(pending)) && shouldStop) yield* noteIgnored(this.#process, [STOP_OPTION]);
        pending = '';
      }
      if (part === '') return 0;
    }
  }

  /** False: the server reported an error. */
  *run(text: Bytes): Task<boolean> {
    const query = text.trim();
    yield* this.#connection.write(`Q${bigEndian(query.length + 5, 4)}${query}\0`);
    let columns: readonly PsqlColumn[] = [];
    let rows: (readonly (Bytes | null)[])[] = [];
    let isOk = true;
    for (;;) {
      const message = yield* postgresMessage(this.#reader);
      if (message === undefined || message.type === 'Z') return isOk && message !== undefined;
      const { type, body } = message;
      if (type === 'T') columns = columnsOf(body);
      else if (type === 'D') rows.push(cellsOf(body));
      else if (type === 'C') {
        const tag = body.slice(0, -1);
        const table = {
          columns: columns.map(({ name }) => name),
          numeric: columns.map(({ isNumber }) => isNumber),
          rows,
        };
        if (query.startsWith('\\d') && columns.length > 0 && rows.length === 0)
          yield* this.#process.complain('Did not find any relations.\n');
        else if (columns.length > 0)
          yield* this.#process.print(psqlTable({ ...table, ...describedTable(query, tag) }, this.#style));
        if (columns.length === 0 || /^(?:INSERT|UPDATE|DELETE)/.test(tag))
          yield* this.#process.print(tag === '' ? '' : `${tag}\n`);
        if (query.startsWith('\\d') && tag === '')
          yield* this.#process.complain(`Did not find any relation named "${query.split(/\s+/)[1]}".\n`);
        columns = [];
        rows = [];
      } else if (type === 'E' || type === 'N') {
        if (type === 'E') isOk = false;
        if (fieldOf(body, 'C') === UNSUPPORTED.postgres) this.#process.record({ type: 'feature', text: errorOf(body) });
        yield* this.#process.complain(problemText(body, query));
      }
    }
  }
}

/** The error, the line of the query with a mark below the place, and more about it. */
function problemText(body: Bytes, query: Bytes): Bytes {
  const place = fieldOf(body, 'P');
  const [detail, hint] = [fieldOf(body, 'D'), fieldOf(body, 'H')];
  const lines = [`${fieldOf(body, 'S')}:  ${errorOf(body)}`];
  if (place !== undefined) {
    const before = query.slice(0, Number(place) - 1).split('\n');
    const head = `LINE ${before.length}: `;
    lines.push(
      head + (query.split('\n')[before.length - 1] ?? ''),
      `${' '.repeat(head.length + (before.at(-1)?.length ?? 0))}^`,
    );
  }
  if (detail !== undefined) lines.push(`DETAIL:  ${detail}`);
  if (hint !== undefined) lines.push(`HINT:  ${hint}`);
  return `${lines.join('\n')}\n`;
}

const TITLES: Readonly<Record<string, string>> = {
  '\\l': 'List of databases',
  '\\du': 'List of roles',
  '\\dt': 'List of relations',
  '\\d': 'List of relations',
};

/** The title and the last lines of what psql's own commands print. */
function describedTable(query: Bytes, tag: Bytes): { readonly title?: Bytes; readonly footer?: Bytes } {
  const [command = '', name] = query.split(/\s+/);
  if (!command.startsWith('\\')) return {};
  if (name !== undefined) return { title: `Table "public.${name.replace(/^public\./, '')}"`, footer: tag };
  return { title: TITLES[command.replace('+', '')] ?? '' };
}

interface PsqlColumn {
  readonly name: Bytes;
  readonly isNumber: boolean;
}

/** The types of whole, floating-point and decimal numbers in PostgreSQL's protocol. */
const NUMBER_TYPES: ReadonlySet<number> = new Set([20, 21, 23, 700, 701, 1700]);

function columnsOf(body: Bytes): readonly PsqlColumn[] {
  const columns: PsqlColumn[] = [];
  for (let at = 2; at < body.length;) {
    const end = body.indexOf('\0', at);
    columns.push({
      name: body.slice(at, end),
      isNumber: NUMBER_TYPES.has(numberOf(body.slice(end + 7, end + 11), 'big')),
    });
    at = end + 19;
  }
  return columns;
}

function cellsOf(body: Bytes): readonly (Bytes | null)[] {
  const cells: (Bytes | null)[] = [];
  for (let at = 2; at < body.length;) {
    const length = numberOf(body.slice(at, at + 4), 'big') | 0;
    cells.push(length < 0 ? null : body.slice(at + 4, at + 4 + length));
    at += 4 + Math.max(0, length);
  }
  return cells;
}
