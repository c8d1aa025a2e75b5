// postgres: speaks version 3 of PostgreSQL's protocol, so that other clients than psql can use it too.
import type { Task } from '../../../base/sim/sim.ts';
import type { Connection } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { serveConnections } from '../../sockets/serve-connections.ts';
import { defineServer } from '../../tool.ts';
import { noteWebClient, refusedLogin } from '../database-faults.ts';
import { optionValue, portNumber } from '../option-values.ts';
import { bigEndian, numberOf, PacketReader } from './packets.ts';
import { postgresMessage } from './postgres-client.ts';
import { runInitialScripts } from './initial-scripts.ts';
import { type ErrorDetails, SqlError } from './errors.ts';
import { runStatement, splitStatements, type SqlResult, type SqlSession } from './statement.ts';
import { TableStore } from './tables.ts';
import { textOf, type TypeKind } from './values.ts';
import { limitText } from '../../unsimulated.ts';

const NEWEST = '18.0';
const DEFAULT_PORT = 5432;
const MAX_FIRST_BYTES = 10_000;
const ENCRYPTION_REQUEST = 80_877_103;

export const postgres = defineServer({
  names: ['postgres'],
  folder: '/usr/local/bin',
  *run(process) {
    const { environment } = process;
    if (/^(?:-V|--version)$/.test(process.argv[1] ?? '')) {
      yield* process.print(`postgres (PostgreSQL) ${postgresVersion(process)}\n`);
      return 0;
    }
    const user = environment.get('POSTGRES_USER') ?? 'postgres';
    const folder = optionValue(process.argv, 'D') ?? environment.get('PGDATA') ?? '/var/lib/postgresql/data';
    const store = new TableStore(
      process,
      folder,
      [...new Set(['postgres', environment.get('POSTGRES_DB') ?? user])],
      'postgres',
    );
    const database = environment.get('POSTGRES_DB') ?? user;
    yield* runInitialScripts(process, {
      dialect: 'postgres',
      store,
      user,
      database,
      valueOf: (name) => valueOf(name, process, user, database),
    });
    // Bitnami's image keeps the user postgres besides the owner of the database.
    const ofPostgres = environment.get('POSTGRES_POSTGRES_PASSWORD');
    if (ofPostgres !== undefined) store.users.set('postgres', ofPostgres);
    const port = portNumber(optionValue(process.argv, 'p') ?? environment.get('PGPORT'), DEFAULT_PORT);
    const password =
      environment.get('POSTGRES_HOST_AUTH_METHOD') === 'trust' ? undefined : environment.get('POSTGRES_PASSWORD');
    return yield* serveConnections(process, {
      ports: [port],
      serve: (worker, connection) => new PostgresSession(worker, connection, store).run(user, password),
    });
  },
});

class PostgresSession {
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

  *run(owner: Bytes, password: Bytes | undefined): Task<void> {
    const settings = yield* this.#begin();
    if (settings === undefined) return;
    const user = settings.get('user') ?? '';
    const database = settings.get('database') ?? user;
    const { carries } = this.#connection;
    const isKnown = user === owner || this.#store.users.has(user);
    // As in the official image, connections from the container itself need no password.
    if (password !== undefined && !this.#connection.remote.startsWith('127.')) {
      yield* this.#send('R', bigEndian(3, 4));
      const answer = yield* postgresMessage(this.#reader);
      const expected = this.#store.users.get(user) ?? (user === owner ? password : undefined);
      if (answer?.body.replace(/\0$/, '') !== expected) {
        carries?.onFault(refusedLogin('PostgreSQL', user, { isKnown, hasPassword: (answer?.body.length ?? 0) > 1 }));
        yield* this.#fail('28P01', `password authentication failed for user "${user}"`, { severity: 'FATAL' });
        return;
      }
    }
    if (!isKnown) {
      carries?.onFault(refusedLogin('PostgreSQL', user, { isKnown, hasPassword: true }));
      return yield* this.#fail('28000', `role "${user}" does not exist`, { severity: 'FATAL' });
    }
    if (!this.#store.names.includes(database)) {
      carries?.onFault({ type: 'database', product: 'PostgreSQL', name: database });
      return yield* this.#fail('3D000', `database "${database}" does not exist`, { severity: 'FATAL' });
    }
    carries?.onFault(undefined);
    const status = [
      `server_version\0${postgresVersion(this.#worker)}\0`,
      'client_encoding\0UTF8\0',
      'DateStyle\0ISO, MDY\0',
    ]
      .map((text) => packet('S', text))
      .join('');
    yield* this.#connection.write(
      packet('R', bigEndian(0, 4)) + status + packet('K', bigEndian(this.#worker.pid, 4) + bigEndian(1, 4)) + READY,
    );
    yield* this.#answer({
      dialect: 'postgres',
      store: this.#store,
      user,
      database,
      valueOf: (name) => valueOf(name, this.#worker, user, database),
    });
  }

  /** The first packet has no type. A client may ask for encryption before. */
  *#begin(): Task<ReadonlyMap<Bytes, Bytes> | undefined> {
    for (;;) {
      const length = yield* this.#reader.take(4);
      noteWebClient(this.#connection, 'PostgreSQL', length);
      const size = length === undefined ? 0 : numberOf(length, 'big') - 4;
      // A client of another protocol: its first letters are a large number.
      const body = size <= 0 || size > MAX_FIRST_BYTES ? undefined : yield* this.#reader.take(size);
      if (body === undefined) return undefined;
      if (numberOf(body.slice(0, 4), 'big') === ENCRYPTION_REQUEST) {
        yield* this.#connection.write('N');
        continue;
      }
      const words = body.slice(4).split('\0');
      return new Map(
        words.flatMap((word, index) =>
          index % 2 === 0 && word !== '' ? [[word, words[index + 1] ?? ''] as const] : [],
        ),
      );
    }
  }

  *#answer(session: SqlSession): Task<void> {
    for (;;) {
      const message = yield* postgresMessage(this.#reader);
      if (message === undefined || message.type === 'X') return;
      if (message.type !== 'Q') {
        // `S` ends a group of messages, of which only the first one gets an error.
        if (message.type === 'P') yield* this.#fail('0A000', limitText({ only: 'simple queries' }));
        if (message.type === 'S') yield* this.#connection.write(READY);
        continue;
      }
      yield* this.#worker.work(50);
      try {
        for (const statement of splitStatements(message.body.replace(/\0$/, ''))) {
          const result = runStatement(session, statement);
          if (result.notice !== undefined) yield* this.#send('N', `SNOTICE\0VNOTICE\0C00000\0M${result.notice}\0\0`);
          yield* this.#connection.write(resultPackets(result));
        }
      } catch (error) {
        if (!(error instanceof SqlError)) throw error;
        yield* this.#fail(error.code, error.message, { details: error.details });
      }
      yield* this.#connection.write(READY);
    }
  }

  *#fail(
    code: Bytes,
    message: Bytes,
    { severity = 'ERROR', details = {} }: { readonly severity?: string; readonly details?: ErrorDetails } = {},
  ): Task<void> {
    const { detail, at } = details;
    const more = (detail === undefined ? '' : `D${detail}\0`) + (at === undefined ? '' : `P${at + 1}\0`);
    yield* this.#send('E', `S${severity}\0V${severity}\0C${code}\0M${message}\0${more}\0`);
  }

  *#send(type: Bytes, body: Bytes): Task<void> {
    yield* this.#connection.write(packet(type, body));
  }
}

const READY = packet('Z', 'I');

function packet(type: Bytes, body: Bytes): Bytes {
  return type + bigEndian(body.length + 4, 4) + body;
}

/** The numbers of the types in PostgreSQL's own tables, with their sizes in bytes. */
const FIELD_TYPES: Readonly<Record<TypeKind, readonly [id: number, size: number]>> = {
  bool: [16, 1],
  date: [1082, 4],
  decimal: [1700, -1],
  float: [701, 8],
  int: [23, 4],
  text: [25, -1],
  time: [1114, 8],
};

function resultPackets({ fields, rows = [], tag }: SqlResult): Bytes {
  const heads = fields?.map(({ name, type }) => {
    const [id, size] = FIELD_TYPES[type.kind];
    return `${name}\0${bigEndian(0, 6)}${bigEndian(id, 4)}${bigEndian(size, 2)}${bigEndian(-1, 4)}${bigEndian(0, 2)}`;
  });
  const head = heads === undefined ? '' : packet('T', bigEndian(heads.length, 2) + heads.join(''));
  const lines = rows.map((row) => {
    const cells = (fields ?? []).map(({ type }, index) => textOf(row[index] ?? null, type, 'postgres'));
    return packet(
      'D',
      bigEndian(cells.length, 2) +
        cells.map((cell) => (cell === null ? bigEndian(-1, 4) : bigEndian(cell.length, 4) + cell)).join(''),
    );
  });
  return `${head}${lines.join('')}${packet('C', `${tag}\0`)}`;
}

export function postgresVersion({ environment }: Process): Bytes {
  return environment.get('PG_VERSION') ?? NEWEST;
}

function valueOf(name: Bytes, process: Process, user: Bytes, database: Bytes): Bytes | undefined {
  const { system } = process;
  const values: Readonly<Record<string, () => Bytes>> = {
    current_database: () => database,
    current_date: () => sqlTime(system.clock).slice(0, 10),
    current_timestamp: () => sqlTime(system.clock),
    current_user: () => user,
    now: () => sqlTime(system.clock),
    max_connections: () => '100',
    pg_is_in_recovery: () => 'f',
    server_version: () => postgresVersion(process),
    session_user: () => user,
    version: () => `PostgreSQL ${postgresVersion(process)} on x86_64-pc-linux-gnu (simulated by kubelab)`,
  };
  return Object.hasOwn(values, name) ? values[name]?.() : undefined;
}

function sqlTime({ calendar, nowUs }: Process['system']['clock']): Bytes {
  return `${new Date(calendar.dateUs(nowUs) / 1000).toISOString().slice(0, 23).replace('T', ' ')}+00`;
}
