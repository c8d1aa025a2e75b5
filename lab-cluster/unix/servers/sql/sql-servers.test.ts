// Tests MySQL and PostgreSQL with their clients.
import { expect, test } from 'vitest';
import { runCommand } from '../../testing.ts';
import { servers } from '../registry.ts';

function sh(script: string, environment: Readonly<Record<string, string>>): ReturnType<typeof runCommand> {
  const files = { '/var/lib/mysql/.keep': '', '/var/lib/postgresql/data/.keep': '' };
  const result = runCommand(['sh', '-c', script], { tools: servers, environment, files });
  return { ...result, stderr: result.stderr.replace(/^mysql\w*: \[Warning\] Using a password.*\n/gm, '') };
}

const mysql = (script: string): ReturnType<typeof runCommand> =>
  sh(`mysqld & sleep 0.1; ${script}`, { MYSQL_ROOT_PASSWORD: 'secret', MYSQL_DATABASE: 'shop' });
const postgres = (script: string): ReturnType<typeof runCommand> =>
  sh(`postgres & sleep 0.1; ${script}`, { POSTGRES_PASSWORD: 'secret', PGUSER: 'postgres' });

test('MySQL keeps tables', () => {
  const statements = `CREATE TABLE shop.items (id INT, name VARCHAR(20)); INSERT INTO shop.items VALUES (1, 'tea'), (2, 'cups; blue');
    SELECT name FROM shop.items WHERE id = 2; SELECT COUNT(*) FROM shop.items`;
  expect(mysql(`mysql -uroot -psecret -e "${statements}"`).stdout).toBe('name\ncups; blue\nCOUNT(*)\n2\n');
  expect(mysql('mysql -psecret -N shop -e "SHOW DATABASES"').stdout).toBe(
    'information_schema\nmysql\nperformance_schema\nshop\nsys\n',
  );
});

test('MySQL checks the password, but is alive without it', () => {
  const { stdout, stderr, exitCode } = mysql('mysqladmin ping; mysql -pwrong -e "SELECT 1"');
  expect(stdout).toBe('mysqld is alive\n');
  expect(stderr).toBe("ERROR 1045 (28000): Access denied for user 'root'@'localhost' (using password: YES)\n");
  expect(exitCode).toBe(1);
  expect(sh('mysqladmin -h 127.0.0.1 ping', {}).exitCode).toBe(1);
});

test('MySQL has the server ID of its option files', () => {
  const configure = "mkdir -p /etc/mysql/conf.d; printf '[mysqld]\\nserver-id=101\\n' > /etc/mysql/conf.d/id.cnf";
  expect(mysql(`${configure}; mysql -psecret -N -e 'SELECT @@server_id'`).stdout).toBe('101\n');
});

test('PostgreSQL keeps tables, also after a restart', () => {
  const create =
    'psql -U postgres -c "CREATE TABLE items (id int, name text)" -c "INSERT INTO items VALUES (1, \'tea\')"';
  const script = `${create}; kill $!; wait $!; postgres & sleep 0.1; psql -U postgres -c "SELECT * FROM items"; psql -tAc "SELECT name FROM items"`;
  expect(postgres(script).stdout).toBe(
    'CREATE TABLE\nINSERT 0 1\n id | name \n----+------\n  1 | tea\n(1 row)\n\ntea\n',
  );
});

test('psql connects as the user that runs it, unless an option or PGUSER names another one', () => {
  const { stderr, exitCode } = postgres('unset PGUSER; psql -c "SELECT 1"');
  expect(stderr).toContain('FATAL:  role "root" does not exist');
  expect(exitCode).toBe(2);
});

test('pg_isready says whether the server accepts connections', () => {
  expect(postgres('pg_isready -h localhost')).toMatchObject({
    stdout: 'localhost:5432 - accepting connections\n',
    exitCode: 0,
  });
  expect(sh('pg_isready -h localhost', {})).toMatchObject({ stdout: 'localhost:5432 - no response\n', exitCode: 2 });
});

test('both number the rows of one statement, and go on after them', () => {
  const fill = "INSERT INTO t (n) VALUES ('a'), ('b'); INSERT INTO t (n) VALUES ('c'); SELECT id FROM t";
  expect(
    mysql(`mysql -psecret -N shop -e "CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, n TEXT); ${fill}"`).stdout,
  ).toBe('1\n2\n3\n');
  const script = `psql -c "CREATE TABLE t (id serial, n text)" > /dev/null; psql -tAc "${fill}"`;
  expect(postgres(script).stdout).toMatch(/1\n2\n3\n$/);
});

test('both name a missing table in their own words', () => {
  expect(mysql('mysql -psecret shop -e "SELECT * FROM nope"').stderr).toBe(
    "ERROR 1146 (42S02) at line 1: Table 'shop.nope' doesn't exist\n",
  );
  expect(postgres('psql -c "SELECT * FROM nope"').stderr).toContain('relation "nope" does not exist');
});

test('both say what they do not simulate', () => {
  expect(postgres('psql -c "VACUUM FULL"').stderr).toBe(
    'ERROR:  kubelab does not simulate this statement: VACUUM FULL\n',
  );
  expect(mysql('mysql -psecret -e "OPTIMIZE TABLE a"').stderr).toBe(
    'ERROR 1235 (42000) at line 1: kubelab does not simulate this statement: OPTIMIZE TABLE a\n',
  );
});

test('a new server runs the scripts of its image’s folder once', () => {
  const items =
    "-- stock; of the shop\nCREATE TABLE items (id serial, name text);\nINSERT INTO items (name) VALUES ('tea'), ('cups; blue');\n";
  const files = { '/docker-entrypoint-initdb.d/1.sql': items, '/var/lib/postgresql/data/.keep': '' };
  const script = `postgres > /dev/null & sleep 0.1; kill $!; wait $!; postgres & sleep 0.1; psql -U postgres -tAc 'SELECT name FROM items'`;
  const { stdout, stderr } = runCommand(['sh', '-c', script], {
    tools: servers,
    environment: { POSTGRES_PASSWORD: 'x' },
    files,
  });
  expect({ stdout, stderr }).toEqual({ stdout: 'tea\ncups; blue\n', stderr: '' });
});

const shop = `CREATE TABLE items (id serial PRIMARY KEY, name varchar(10) NOT NULL UNIQUE, price numeric(6,2) DEFAULT 1.5, stock int CHECK (stock >= 0));
  CREATE TABLE orders (id serial PRIMARY KEY, item_id int REFERENCES items(id), count int);
  INSERT INTO items (name, price, stock) VALUES ('tea', 4, 10), ('cup', 9.5, NULL); INSERT INTO items (name) VALUES ('pot');
  INSERT INTO orders (item_id, count) VALUES (1, 2), (1, 3), (2, 1);`;

function query(statement: string): { readonly stdout: string; readonly stderr: string } {
  const { stdout, stderr } = postgres(`psql -q -c "${shop}" > /dev/null; psql <<'END'\n${statement}\nEND`);
  return { stdout, stderr };
}

test.each([
  ['select 1', ' ?column? \n----------\n        1\n(1 row)\n\n'],
  [
    'SELECT i.name, sum(o.count) AS total FROM items i LEFT JOIN orders o ON o.item_id = i.id GROUP BY i.name ORDER BY total DESC NULLS LAST, 1 LIMIT 2',
    ' name | total \n------+-------\n tea  |     5\n cup  |     1\n(2 rows)\n\n',
  ],
  [
    "SELECT name, price * 2 FROM items WHERE name LIKE '%p%' AND stock IS NULL ORDER BY name",
    ' name | ?column? \n------+----------\n cup  |    19.00\n pot  |     3.00\n(2 rows)\n\n',
  ],
  [
    'SELECT count(*), avg(count), 7 / 2 AS half FROM orders',
    ' count |        avg         | half \n-------+--------------------+------\n     3 | 2.0000000000000000 |    3\n(1 row)\n\n',
  ],
  [
    "SELECT name FROM items WHERE id IN (SELECT item_id FROM orders) AND name <> 'cup'",
    ' name \n------\n tea\n(1 row)\n\n',
  ],
  ["INSERT INTO items (name) VALUES ('jar') RETURNING id", ' id \n----\n  4\n(1 row)\n\nINSERT 0 1\n'],
  [
    'BEGIN; DELETE FROM orders; ROLLBACK; SELECT count(*) FROM orders',
    'BEGIN\nDELETE 3\nROLLBACK\n count \n-------\n     3\n(1 row)\n\n',
  ],
])('PostgreSQL answers %s', (statement, stdout) => {
  expect(query(statement)).toEqual({ stdout, stderr: '' });
});

test.each([
  ['SELECT * FORM items', 'syntax error at or near "FORM"\nLINE 1: SELECT * FORM items\n                 ^'],
  ['SELECT nme FROM items', 'column "nme" does not exist\nLINE 1: SELECT nme FROM items\n               ^'],
  [
    'INSERT INTO items (price) VALUES (1)',
    'null value in column "name" of relation "items" violates not-null constraint\nDETAIL:  Failing row contains (4, null, 1.00, null).',
  ],
  [
    "INSERT INTO items (name) VALUES ('tea')",
    'duplicate key value violates unique constraint "items_name_key"\nDETAIL:  Key (name)=(tea) already exists.',
  ],
  [
    "INSERT INTO items (name, stock) VALUES ('x', -1)",
    'new row for relation "items" violates check constraint "items_stock_check"\nDETAIL:  Failing row contains (4, x, 1.50, -1).',
  ],
  [
    'INSERT INTO orders (item_id) VALUES (9)',
    'insert or update on table "orders" violates foreign key constraint "orders_item_id_fkey"\nDETAIL:  Key (item_id)=(9) is not present in table "items".',
  ],
  ["INSERT INTO items (name) VALUES ('much too long')", 'value too long for type character varying(10)'],
  [
    'SELECT name, count(*) FROM items',
    'column "items.name" must appear in the GROUP BY clause or be used in an aggregate function\nLINE 1: SELECT name, count(*) FROM items\n               ^',
  ],
])('PostgreSQL refuses %s', (statement, message) => {
  expect(query(statement).stderr).toBe(`ERROR:  ${message}\n`);
});

test('psql describes a table', () => {
  expect(query('\\d items').stdout).toBe(`                                   Table "public.items"
 Column |         Type          | Collation | Nullable |              Default              
--------+-----------------------+-----------+----------+-----------------------------------
 id     | integer               |           | not null | nextval('items_id_seq'::regclass)
 name   | character varying(10) |           | not null | 
 price  | numeric(6,2)          |           |          | 1.5
 stock  | integer               |           |          | 
Indexes:
    "items_pkey" PRIMARY KEY, btree (id)
    "items_name_key" UNIQUE CONSTRAINT, btree (name)
Check constraints:
    "items_stock_check" CHECK (stock >= 0)

`);
});

const mysqlShop = `CREATE TABLE items (id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(10) NOT NULL, price DECIMAL(6,2) DEFAULT 1.5) ENGINE=InnoDB;
  INSERT INTO items (name, price) VALUES ('tea', 4), ('cup', 9.5);`;

test.each([
  [
    'SELECT id, name, price + 1 FROM items ORDER BY price DESC',
    '+----+------+-----------+\n| id | name | price + 1 |\n+----+------+-----------+\n|  2 | cup  |     10.50 |\n|  1 | tea  |      5.00 |\n+----+------+-----------+\n',
    '',
  ],
  [
    'DESCRIBE items',
    '+-------+--------------+------+-----+---------+----------------+\n| Field | Type         | Null | Key | Default | Extra          |\n+-------+--------------+------+-----+---------+----------------+\n| id    | int          | NO   | PRI | NULL    | auto_increment |\n| name  | varchar(10)  | NO   |     | NULL    |                |\n| price | decimal(6,2) | YES  |     | 1.5     |                |\n+-------+--------------+------+-----+---------+----------------+\n',
    '',
  ],
  ['SELECT nme FROM items', '', "ERROR 1054 (42S22) at line 1: Unknown column 'nme' in 'field list'\n"],
  [
    'INSERT INTO items (price) VALUES (1)',
    '',
    "ERROR 1364 (HY000) at line 1: Field 'name' doesn't have a default value\n",
  ],
  [
    "INSERT INTO items VALUES (1, 'x', 1)",
    '',
    "ERROR 1062 (23000) at line 1: Duplicate entry '1' for key 'items.PRIMARY'\n",
  ],
  [
    'SELECT * FORM items',
    '',
    "ERROR 1064 (42000) at line 1: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'FORM items' at line 1\n",
  ],
])('MySQL answers %s', (statement, stdout, stderr) => {
  const result = mysql(`mysql -psecret shop -e "${mysqlShop}"; mysql -psecret -t shop -e "${statement}"`);
  expect({ stdout: result.stdout, stderr: result.stderr }).toEqual({ stdout, stderr });
});

test('dumps make the same tables again', () => {
  const rows = "INSERT INTO t VALUES (1, 'a''b'), (2, NULL); SELECT * FROM t";
  const inMysql = `mysql -psecret shop -e "CREATE TABLE t (id int PRIMARY KEY, n varchar(5)); ${rows}" > /dev/null
    mysqldump -psecret shop > /tmp/dump; mysql -psecret -e "CREATE DATABASE copy"; mysql -psecret copy < /tmp/dump; mysql -psecret -N copy -e "SELECT * FROM t"`;
  expect(mysql(inMysql).stdout).toBe("1\ta'b\n2\tNULL\n");
  const inPostgres = `psql -c "CREATE TABLE t (id serial PRIMARY KEY, n varchar(5)); ${rows}" > /dev/null
    pg_dump postgres > /tmp/dump; createdb copy; psql -q copy < /tmp/dump; psql -tA copy -c "SELECT * FROM t"`;
  expect(postgres(inPostgres).stdout).toContain("1|a'b\n2|\n");
});

test('databases end the connection of a web client', () => {
  expect(mysql('curl -sS localhost:3306').stderr).toBe('curl: (1) Received HTTP/0.9 when not allowed\n');
  expect(postgres('curl -sS localhost:5432').stderr).toBe('curl: (52) Empty reply from server\n');
});

test('PostgreSQL adds a column only if it is missing, and drops one only if it exists', () => {
  const add = "ALTER TABLE items ADD COLUMN IF NOT EXISTS name text NOT NULL DEFAULT 'tea'";
  const statements = [
    'CREATE TABLE items (id int)',
    'INSERT INTO items VALUES (1)',
    add,
    add,
    'ALTER TABLE items DROP COLUMN IF EXISTS old',
  ];
  const script = `psql -q ${statements.map((each) => `-c "${each}"`).join(' ')} >/dev/null; psql -tAc "SELECT * FROM items"`;
  expect(postgres(script)).toMatchObject({ stdout: '1|tea\n', stderr: '' });
});
