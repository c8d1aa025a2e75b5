// Tests that valid SQL which our servers lack is reported as our limit, and that a mistake stays a mistake.
import { expect, test } from 'vitest';
import { runCommand } from '../../testing.ts';
import { servers } from '../registry.ts';

const CLIENTS = { postgres: 'psql -U postgres -c', mysqld: 'mysql -pa shop -e' };

function errorOf(server: keyof typeof CLIENTS, statement: string): string {
  const client = CLIENTS[server];
  return runCommand(['sh', '-c', `${server} & sleep 1; ${client} 'create table t (a int)'; ${client} '${statement}'`], {
    tools: servers,
    environment: { MYSQL_ROOT_PASSWORD: 'a', MYSQL_DATABASE: 'shop', POSTGRES_PASSWORD: 'a' },
    files: { '/var/lib/mysql/.keep': '', '/var/lib/postgresql/data/.keep': '' },
  }).stderr;
}

test.each([
  ['postgres', 'select row_number() over (order by a) from t'],
  ['postgres', 'select array[1, 2]'],
  ['postgres', 'select distinct on (a) a from t'],
  ['postgres', 'select * from t fetch first 1 rows only'],
  ['postgres', 'select * from pg_stat_replication'],
  ['mysqld', 'insert into t set a = 1'],
  ['mysqld', 'select date_add(now(), interval 1 day)'],
  ['mysqld', 'select @a := 1'],
  ['mysqld', 'select plugin from mysql.user'],
] as const)('%s reports our limit for: %s', (server, statement) => {
  expect(errorOf(server, statement)).toContain('kubelab does not simulate');
});

test.each([
  ['postgres', 'select * from t wher a = 1', 'syntax error at or near "a"'],
  ['postgres', 'insert into t set a = 1', 'syntax error at or near "set"'],
  ['postgres', 'select * from absent', 'relation "absent" does not exist'],
  ['mysqld', 'select distinct on (a) a from t', 'You have an error in your SQL syntax'],
  ['mysqld', 'select b from t', "Unknown column 'b'"],
] as const)('%s reports a mistake for: %s', (server, statement, message) => {
  expect(errorOf(server, statement)).toContain(message);
});
