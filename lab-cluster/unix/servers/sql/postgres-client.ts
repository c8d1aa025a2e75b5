// The client's side of PostgreSQL's protocol: the login, and the messages of the server.
import type { Task } from '../../../base/sim/sim.ts';
import type { DatabaseLogin } from '../../network.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import { bigEndian, numberOf, type PacketReader } from './packets.ts';

const PROTOCOL_3 = 196_608;
const WANTS_PASSWORD = 3;

/** Returns why the server refuses. */
export function* logInToPostgres(
  connection: OpenFile,
  reader: PacketReader,
  { user, database, password }: Omit<DatabaseLogin, 'product'>,
): Task<Bytes | undefined> {
  const body = `${bigEndian(PROTOCOL_3, 4)}user\0${user}\0database\0${database}\0\0`;
  yield* connection.write(bigEndian(body.length + 4, 4) + body);
  for (;;) {
    const message = yield* postgresMessage(reader);
    if (message === undefined) return 'server closed the connection unexpectedly';
    if (message.type === 'E') return errorOf(message.body);
    if (message.type === 'Z') return undefined;
    if (message.type !== 'R' || numberOf(message.body.slice(0, 4), 'big') !== WANTS_PASSWORD) continue;
    if (password === '') return 'fe_sendauth: no password supplied';
    yield* connection.write(`p${bigEndian(password.length + 5, 4)}${password}\0`);
  }
}

export function* postgresMessage(
  reader: PacketReader,
): Task<{ readonly type: Bytes; readonly body: Bytes } | undefined> {
  const head = yield* reader.take(5);
  const body = head === undefined ? undefined : yield* reader.take(numberOf(head.slice(1), 'big') - 4);
  return head === undefined || body === undefined ? undefined : { type: head.charAt(0), body };
}

export function errorOf(body: Bytes): Bytes {
  return fieldOf(body, 'M') ?? '';
}

export function fieldOf(body: Bytes, letter: Bytes): Bytes | undefined {
  return body
    .split('\0')
    .find((field) => field.startsWith(letter))
    ?.slice(1);
}
