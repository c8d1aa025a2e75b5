// A connection to a MySQL server, for its clients and for applications that keep their data there.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, Process } from '../../program.ts';
import { openConnection, type OpenConnection } from '../../sockets/descriptors.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { passwordToken } from './mysql.ts';
import { littleEndian, numberOf, PacketReader } from './packets.ts';

const QUERY = 3;
/** Whole numbers, floating-point numbers and decimals. */
const NUMBER_TYPES: ReadonlySet<number> = new Set([3, 5, 246]);

/** An error of the connection or server, in the client's words. */
export class MysqlError extends Error {}

export interface MysqlLogin {
  readonly host: Bytes;
  readonly port: number;
  readonly user: Bytes;
  readonly password: Bytes;
  readonly database: Bytes;
}

export function* connectMysql(
  process: Process,
  { host, port, user, password, database }: MysqlLogin,
): Task<MysqlClient> {
  const found = yield* resolveHost(process, host);
  if (!found.ok) throw new MysqlError(`2005 (HY000): Unknown MySQL server host '${host}' (-2)`);
  const opened = yield* openConnection(process, found.address, port);
  if (!opened.ok) {
    throw new MysqlError(
      host === 'localhost'
        ? "2002 (HY000): Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)"
        : `2003 (HY000): Can't connect to MySQL server on '${host}:${port}' (${opened.error === 'ETIMEDOUT' ? 110 : 111})`,
    );
  }
  const session = new MysqlClient(opened.value);
  yield* session.login(user, password, database);
  return session;
}

export interface QueryResult {
  readonly columns: readonly Bytes[];
  /** The columns with numbers, which are aligned at the right. */
  readonly numeric: readonly boolean[];
  readonly rows: readonly (readonly (Bytes | null)[])[];
}

export class MysqlClient {
  readonly #connection: OpenConnection['connection'];
  readonly #reader: PacketReader;

  /** Ends the connection. */
  readonly close: () => void;

  constructor({ connection, close }: OpenConnection) {
    this.#connection = connection;
    this.close = close;
    this.#reader = new PacketReader(connection);
  }

  *login(user: Bytes, password: Bytes, database: Bytes): Task<void> {
    const greeting = yield* this.#receive();
    const at = greeting.indexOf('\0') + 5;
    const salt = greeting.slice(at, at + 8) + greeting.slice(at + 27, at + 39);
    const token = passwordToken(password, salt);
    const capabilities = 0x0008_a205 | (database === '' ? 0 : 8);
    const named = database === '' ? '' : `${database}\0`;
    const head = `${littleEndian(capabilities, 4)}${littleEndian(1 << 24, 4)}\x21${'\0'.repeat(23)}`;
    yield* this.#send(1, `${head}${user}\0${String.fromCharCode(token.length)}${token}${named}mysql_native_password\0`);
    yield* this.#receive();
  }

  *command(type: number, text: Bytes): Task<Bytes> {
    yield* this.#send(0, String.fromCharCode(type) + text);
    return yield* this.#receive();
  }

  /** How many rows the last statement changed. */
  changed = 0;

  /** Undefined: the statement has no rows. */
  *query(statement: Bytes): Task<QueryResult | undefined> {
    const first = yield* this.command(QUERY, statement);
    if (first.startsWith('\0')) {
      const size = { 0xfc: 2, 0xfd: 3 }[first.charCodeAt(1)];
      this.changed = size === undefined ? first.charCodeAt(1) : numberOf(first.slice(2, 2 + size), 'little');
      return undefined;
    }
    const columns: Bytes[] = [];
    const numeric: boolean[] = [];
    for (let left = first.charCodeAt(0); left > 0; left--) {
      const field = yield* this.#receive();
      columns.push(textsOf(field)[4] ?? '');
      numeric.push(NUMBER_TYPES.has(field.charCodeAt(field.length - 6)));
    }
    yield* this.#receive();
    const rows: (readonly (Bytes | null)[])[] = [];
    for (;;) {
      const packet = yield* this.#receive();
      if (packet.startsWith('\xfe') && packet.length < 9) return { columns, numeric, rows };
      rows.push(textsOf(packet, columns.length));
    }
  }

  *#send(sequence: number, body: Bytes): Task<void> {
    yield* this.#connection.write(littleEndian(body.length, 3) + String.fromCharCode(sequence) + body);
  }

  *#receive(): Task<Bytes> {
    const head = yield* this.#reader.take(4);
    const body = head === undefined ? undefined : yield* this.#reader.take(numberOf(head.slice(0, 3), 'little'));
    if (body === undefined) throw new MysqlError('2013 (HY000): Lost connection to MySQL server during query');
    if (body.startsWith('\xff'))
      throw new MysqlError(`${numberOf(body.slice(1, 3), 'little')} (${body.slice(4, 9)}): ${body.slice(9)}`);
    return body;
  }
}

/** The strings of a packet, each after its length. */
function textsOf(packet: Bytes, most = 6): readonly (Bytes | null)[] | readonly Bytes[] {
  const texts: (Bytes | null)[] = [];
  for (let at = 0; at < packet.length && texts.length < most;) {
    const first = packet.charCodeAt(at);
    const size = first === 0xfc ? 2 : first === 0xfd ? 3 : 0;
    const length = size === 0 ? first : numberOf(packet.slice(at + 1, at + 1 + size), 'little');
    at += 1 + size;
    texts.push(first === 0xfb ? null : packet.slice(at, at + length));
    if (first !== 0xfb) at += length;
  }
  return texts;
}
