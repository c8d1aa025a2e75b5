// Logs in to a database as a client library would, and hangs up. The server itself reports a refusal to the
// connection's observers.
import type { Task } from '../../base/sim/sim.ts';
import type { Connection, DatabaseLogin } from '../network.ts';
import { encodeReply, type Reply, RespReader } from './redis/protocol.ts';
import { MysqlClient, MysqlError } from './sql/mysql-client.ts';
import { PacketReader } from './sql/packets.ts';
import { logInToPostgres } from './sql/postgres-client.ts';

export function* logIn(connection: Connection, login: DatabaseLogin): Task<void> {
  switch (login.product) {
    case 'PostgreSQL':
      return void (yield* logInToPostgres(connection, new PacketReader(connection), login));
    case 'MySQL':
      return yield* logInToMysql(connection, login);
    case 'MongoDB':
      // Only a command that reads data needs a login.
      return void (yield* command(connection, [
        login.user,
        login.password,
        login.database || 'test',
        'db.getCollectionNames()',
      ]));
    case 'Redis':
      return void (yield* command(connection, redisLogin(login)));
  }
}

function* logInToMysql(connection: Connection, { user, password, database }: DatabaseLogin): Task<void> {
  try {
    yield* new MysqlClient({ connection, close: () => undefined }).login(user, password, database);
  } catch (error) {
    if (!(error instanceof MysqlError)) throw error;
  }
}

function redisLogin({ user, password }: DatabaseLogin): readonly string[] {
  if (password === '') return ['PING'];
  return user === '' ? ['AUTH', password] : ['AUTH', user, password];
}

function* command(connection: Connection, words: readonly string[]): Task<Reply> {
  yield* connection.write(encodeReply(words));
  return (yield* new RespReader(connection).reply())?.reply;
}
