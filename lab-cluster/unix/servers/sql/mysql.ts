// mysqld: speaks MySQL's protocol, so that other clients than mysql can use it too.
import type { Task } from '../../../base/sim/sim.ts';
import { fromByteArray } from '../../../base/text/byte-text.ts';
import { digestOf } from '../../../base/text/digest.ts';
import type { Connection } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { serveConnections } from '../../sockets/serve-connections.ts';
import { defineServer } from '../../tool.ts';
import { noteWebClient, refusedLogin } from '../database-faults.ts';
import { optionValue, portNumber } from '../option-values.ts';
import { littleEndian, numberOf, PacketReader } from './packets.ts';
import { runInitialScripts } from './initial-scripts.ts';
import { SqlError } from './errors.ts';
import { runStatement, splitStatements, type SqlResult, type SqlSession } from './statement.ts';
import { TableStore } from './tables.ts';
import { textOf, type TypeKind } from './values.ts';
import { limitText } from '../../unsimulated.ts';

const NEWEST = '8.4.6';
export const MYSQL_PORT = 3306;
/** Protocol 4.1, connection with a database, long passwords, plugins. */
const CAPABILITIES = 0x0008_a20f;
/** An unknown database, and an unknown table. */
const MISSING_DATA_CODES = [1049, 1146];
/** In place of the password of a user who does not exist. */
const NO_USER = '\0';
const SALT_LENGTH = 20;
const USUAL_FOLDER = '/var/lib/mysql';

export const mysql = defineServer({
  names: ['mysqld', 'mariadbd'],
  folder: '/usr/sbin',
  *run(process) {
    const { environment } = process;
    const database = environment.get('MYSQL_DATABASE') ?? environment.get('MARIADB_DATABASE');
    const store = new TableStore(
      process,
      optionValue(process.argv, 'datadir') ?? USUAL_FOLDER,
      ['information_schema', 'mysql', 'performance_schema', 'sys', ...(database === undefined ? [] : [database])],
      'mysql',
    );
    yield* runInitialScripts(process, {
      dialect: 'mysql',
      store,
      user: 'root',
      database: database ?? 'mysql',
      valueOf: (name) => variable(name, process, 'root@localhost'),
    });
    const port = portNumber(optionValue(process.argv, 'port'), MYSQL_PORT);
    return yield* serveConnections(process, {
      ports: [port],
      serve: (worker, connection) => new MysqlSession(worker, connection, store).run(),
    });
  },
});

class MysqlSession {
  readonly #worker: Process;
  readonly #connection: Connection;
  readonly #store: TableStore;
  readonly #reader: PacketReader;

  constructor(worker: Process, connection: Connection, store: TableStore) {
    this.#worker = worker;
    this.#connection = connection;
    this.#store = store;
    this.#reader = new PacketReader(connection);
  }

  *run(): Task<void> {
    const { rng } = this.#worker.system;
    const salt = Array.from({ length: SALT_LENGTH }, () => String.fromCharCode(33 + rng.below(90))).join('');
    yield* this.#send(0, greeting(mysqlVersion(this.#worker), salt, this.#worker.pid));
    const answer = yield* this.#packet();
    if (answer === undefined) return;
    const login = parseLogin(answer.body);
    const host = this.#connection.remote.replace(/:\d+$/, '').replace('127.0.0.1', 'localhost');
    const { carries } = this.#connection;
    const password = this.#store.users.get(login.user) ?? passwordOf(login.user, this.#worker.environment);
    if (login.token !== passwordToken(password, salt)) {
      carries?.onFault(
        refusedLogin('MySQL', login.user, { isKnown: password !== NO_USER, hasPassword: login.token !== '' }),
      );
      const using = login.token === '' ? 'NO' : 'YES';
      return yield* this.#fail(
        2,
        1045,
        '28000',
        `Access denied for user '${login.user}'@'${host}' (using password: ${using})`,
      );
    }
    if (login.database !== '' && !this.#store.names.includes(login.database)) {
      carries?.onFault({ type: 'database', product: 'MySQL', name: login.database });
      return yield* this.#fail(2, 1049, '42000', `Unknown database '${login.database}'`);
    }
    carries?.onFault(undefined);
    yield* this.#send(2, okPacket(0));
    const valueOf = (name: Bytes): Bytes | undefined => variable(name, this.#worker, `${login.user}@${host}`);
    yield* this.#answer({ dialect: 'mysql', store: this.#store, user: login.user, database: login.database, valueOf });
  }

  *#answer(session: SqlSession): Task<void> {
    for (;;) {
      const command = yield* this.#packet();
      const type = command?.body.charCodeAt(0);
      if (command === undefined || type === 1) return;
      const text = command.body.slice(1);
      yield* this.#worker.work(50);
      if (type === 14) yield* this.#send(1, okPacket(0));
      else if (type === 9)
        yield* this.#send(
          1,
          `Uptime: ${Math.floor(this.#worker.system.clock.nowUs / 1_000_000)}  Threads: 1  Questions: 1`,
        );
      else if (type === 2 || type === 3) yield* this.#run(session, type === 2 ? `use ${text}` : text);
      else yield* this.#fail(1, 1047, '08S01', limitText({ only: 'simple queries' }));
    }
  }

  *#run(session: SqlSession, text: Bytes): Task<void> {
    try {
      const [statement = ''] = splitStatements(text);
      const packets = resultPackets(runStatement(session, statement));
      for (const [index, body] of packets.entries()) yield* this.#send(index + 1, body);
    } catch (error) {
      if (!(error instanceof SqlError)) throw error;
      const [code, state = 'HY000'] = error.code.split(' ');
      yield* this.#fail(1, Number(code), state, error.message);
    }
  }

  *#packet(): Task<{ readonly body: Bytes } | undefined> {
    const head = yield* this.#reader.take(4);
    noteWebClient(this.#connection, 'MySQL', head);
    const body = head === undefined ? undefined : yield* this.#reader.take(numberOf(head.slice(0, 3), 'little'));
    return body === undefined ? undefined : { body };
  }

  *#fail(sequence: number, code: number, state: Bytes, message: Bytes): Task<void> {
    // Simplified: no replication. A server that has an id is probably meant to take part in one.
    const mayBeReplica = MISSING_DATA_CODES.includes(code) && configuredServerId(this.#worker) !== undefined;
    const note = mayBeReplica ? ` (${limitText('replication')}: ask the server that you wrote to)` : '';
    yield* this.#send(sequence, `\xff${littleEndian(code, 2)}#${state}${message}${note}`);
  }

  *#send(sequence: number, body: Bytes): Task<void> {
    yield* this.#connection.write(littleEndian(body.length, 3) + String.fromCharCode(sequence & 255) + body);
  }
}

export function mysqlVersion({ environment }: Process): Bytes {
  const maria = environment.get('MARIADB_VERSION');
  return maria === undefined ? (environment.get('MYSQL_VERSION') ?? NEWEST) : `${maria}-MariaDB`;
}

function greeting(version: Bytes, salt: Bytes, thread: number): Bytes {
  const low = littleEndian(CAPABILITIES & 65_535, 2);
  const high = littleEndian(CAPABILITIES >>> 16, 2);
  const end = `${'\0'.repeat(10)}${salt.slice(8)}\0mysql_native_password\0`;
  return `\x0a${version}\0${littleEndian(thread, 4)}${salt.slice(0, 8)}\0${low}\x21\x02\0${high}${String.fromCharCode(SALT_LENGTH + 1)}${end}`;
}

function parseLogin(body: Bytes): { readonly user: Bytes; readonly token: Bytes; readonly database: Bytes } {
  const userEnd = body.indexOf('\0', 32);
  const length = body.charCodeAt(userEnd + 1);
  const hasDatabase = (numberOf(body.slice(0, 4), 'little') & 8) !== 0;
  const rest = body.slice(userEnd + 2 + length);
  return {
    user: body.slice(32, userEnd),
    token: body.slice(userEnd + 2, userEnd + 2 + length),
    database: hasDatabase ? (rest.split('\0')[0] ?? '') : '',
  };
}

function passwordOf(user: Bytes, environment: ReadonlyMap<Bytes, Bytes>): Bytes {
  if (user === 'root') return environment.get('MYSQL_ROOT_PASSWORD') ?? environment.get('MARIADB_ROOT_PASSWORD') ?? '';
  for (const prefix of ['MYSQL', 'MARIADB']) {
    if (user === environment.get(`${prefix}_USER`)) return environment.get(`${prefix}_PASSWORD`) ?? '';
  }
  return NO_USER;
}

/** What a client sends in place of the password. Models the plugin mysql_native_password. */
export function passwordToken(password: Bytes, salt: Bytes): Bytes {
  if (password === '') return '';
  const once = digest(password);
  const mask = digest(salt + digest(once));
  return once.replace(/./gs, (character, index: number) =>
    String.fromCharCode(character.charCodeAt(0) ^ mask.charCodeAt(index)),
  );
}

function digest(bytes: Bytes): Bytes {
  return fromByteArray(digestOf('sha1', bytes));
}

function okPacket(changed: number): Bytes {
  return `\0${lengthOf(changed)}\0\x02\0\0\0`;
}

/** A number in as few bytes as it needs. */
function lengthOf(value: number): Bytes {
  if (value < 251) return String.fromCharCode(value);
  return value < 65_536 ? `\xfc${littleEndian(value, 2)}` : `\xfd${littleEndian(value, 3)}`;
}

/** The types of columns in the protocol. */
const FIELD_TYPES: Readonly<Record<TypeKind, number>> = {
  bool: 3,
  date: 10,
  decimal: 246,
  float: 5,
  int: 3,
  text: 253,
  time: 12,
};

function resultPackets({ fields, rows = [], changed }: SqlResult): readonly Bytes[] {
  if (fields === undefined) return [okPacket(changed)];
  const text = (value: Bytes): Bytes => lengthOf(value.length) + value;
  const heads = fields.map(
    ({ name, type }) =>
      `${text('def')}${text('')}${text('')}${text('')}${text(name)}${text(name)}\x0c\x21\0\0\x01\0\0${String.fromCharCode(FIELD_TYPES[type.kind])}\0\0\0\0\0`,
  );
  const end = '\xfe\0\0\x02\0';
  const lines = rows.map((row) =>
    fields
      .map(({ type }, index) => textOf(row[index] ?? null, type, 'mysql'))
      .map((cell) => (cell === null ? '\xfb' : text(cell)))
      .join(''),
  );
  return [lengthOf(fields.length), ...heads, end, ...lines, end];
}

/** The server_id of the command line, or else of the last option file that has one. */
function configuredServerId({ argv, files }: Process): Bytes | undefined {
  const folder = '/etc/mysql/conf.d';
  const names = files.list(folder);
  const texts = (names.ok ? names.value : []).map((name) => files.readFile(`${folder}/${name}`));
  return (
    optionValue(argv, 'server-id') ??
    texts.flatMap((text) => (text.ok ? (/^\s*server[-_]id\s*=\s*(\d+)/m.exec(text.value)?.[1] ?? []) : [])).at(-1)
  );
}

function variable(name: Bytes, process: Process, user: Bytes): Bytes | undefined {
  const { clock, hostname } = process.system;
  const values: Readonly<Record<string, () => Bytes>> = {
    '@@hostname': () => hostname,
    '@@server_id': () => configuredServerId(process) ?? '1',
    '@@version': () => mysqlVersion(process),
    '@@version_comment': () => 'MySQL Community Server - GPL (simulated by kubelab)',
    current_timestamp: () => values['now']?.() ?? '',
    current_date: () => (values['now']?.() ?? '').slice(0, 10),
    curdate: () => (values['now']?.() ?? '').slice(0, 10),
    current_user: () => user,
    now: () => new Date(clock.calendar.dateUs(clock.nowUs) / 1000).toISOString().slice(0, 19).replace('T', ' '),
    user: () => user,
    version: () => mysqlVersion(process),
  };
  return Object.hasOwn(values, name) ? values[name]?.() : undefined;
}
