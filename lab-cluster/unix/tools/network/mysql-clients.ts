// mysql and mysqladmin, the clients of MySQL.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, Process } from '../../program.ts';
import { connectMysql, type MysqlClient, MysqlError, type QueryResult } from '../../servers/sql/mysql-client.ts';
import { MYSQL_PORT, mysqlVersion } from '../../servers/sql/mysql.ts';
import { splitStatements } from '../../servers/sql/statement.ts';
import { type Options, parseOptions } from '../../text/options.ts';
import { defineTool } from '../../tool.ts';
import { mysqlTable } from './sql-table.ts';
import { UNSUPPORTED } from '../../servers/sql/errors.ts';
import { noteIgnored } from '../../unsimulated.ts';

const PING = 14;

/** `-p` takes its value only without a space. */
const spec = {
  letters: 'h:P:u:p::e:D:NBstfv',
  ignored: 'fv',
  long: {
    host: 'h',
    port: 'P',
    user: 'u',
    password: 'p',
    execute: 'e',
    database: 'D',
    'skip-column-names': 'N',
    batch: 'B',
    silent: 's',
    table: 't',
  },
};

export const mysqlAdmin = defineTool({
  names: ['mysqladmin', 'mariadb-admin'],
  folder: '/usr/bin',
  *run(process) {
    const options = parseOptions(process.argv, spec);
    yield* noteIgnored(process, options.ignored);
    const [command = ''] = options.operands;
    try {
      const session = yield* connect(process, options, '');
      if (command !== 'ping' && command !== 'status') {
        yield* process.notSimulated(`\`mysqladmin ${command}\``, 'mysqladmin: ');
        return 1;
      }
      const reply = yield* session.command(command === 'ping' ? PING : 9, '');
      yield* process.print(command === 'ping' ? 'mysqld is alive\n' : `${reply}\n`);
      return 0;
    } catch (error) {
      if (!(error instanceof MysqlError)) throw error;
      // A server that refuses the password is alive.
      if (command === 'ping' && error.message.startsWith('1045')) {
        yield* process.print('mysqld is alive\n');
        return 0;
      }
      const { host } = addressOf(process, options);
      yield* process.complain(
        `mysqladmin: connect to server at '${host}' failed\nerror: '${error.message.replace(/^\d+ \(\w+\): /, '')}'\n`,
      );
      return 1;
    }
  },
});

export const mysqlDump = defineTool({
  names: ['mysqldump', 'mariadb-dump'],
  folder: '/usr/bin',
  *run(process) {
    const options = parseOptions(process.argv, {
      letters: `${spec.letters}AO`,
      long: { ...spec.long, 'all-databases': 'A', databases: 'B', 'single-transaction': 'O' },
    });
    yield* noteIgnored(process, options.ignored);
    const [first = '', ...rest] = options.operands;
    try {
      const session = yield* connect(process, options, '');
      const found = options.has('A')
        ? ((yield* session.query('SHOW DATABASES'))?.rows ?? []).map(([name]) => name ?? '')
        : [first, ...(options.has('B') ? rest : [])];
      const databases = found.filter((name) => name !== 'information_schema');
      yield* process.print(
        `-- MySQL dump ${mysqlVersion(process)}\n--\n-- Host: ${addressOf(process, options).host}    Database: ${first}\n\n`,
      );
      for (const database of databases) {
        if (options.has('A') || options.has('B'))
          yield* process.print(`CREATE DATABASE IF NOT EXISTS \`${database}\`;\n\nUSE \`${database}\`;\n\n`);
        const tables =
          options.has('B') || rest.length === 0
            ? ((yield* session.query(`SHOW TABLES FROM \`${database}\``))?.rows ?? []).map(([name]) => name ?? '')
            : rest;
        yield* session.query(`USE \`${database}\``);
        for (const table of tables) yield* dumpTable(process, session, table);
      }
      yield* process.print('-- Dump completed\n');
      return 0;
    } catch (error) {
      if (!(error instanceof MysqlError)) throw error;
      yield* process.complain(
        `mysqldump: Got error: ${error.message.replace(/^(\d+) \(\w+\)/, '$1')} when trying to connect\n`,
      );
      return 2;
    }
  },
});

function* dumpTable(process: Process, session: MysqlClient, table: Bytes): Task<void> {
  const definition = (yield* session.query(`SHOW CREATE TABLE \`${table}\``))?.rows[0]?.[1] ?? '';
  const result = yield* session.query(`SELECT * FROM \`${table}\``);
  const textOf = (cell: Bytes | null, isNumber: boolean): Bytes =>
    cell === null ? 'NULL' : isNumber ? cell : `'${cell.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;
  const rows = (result?.rows ?? []).map(
    (row) => `(${row.map((cell, index) => textOf(cell, result?.numeric[index] === true)).join(',')})`,
  );
  yield* process.print(
    `DROP TABLE IF EXISTS \`${table}\`;\n${definition};\n\n${rows.length === 0 ? '' : `INSERT INTO \`${table}\` VALUES ${rows.join(',')};\n\n`}`,
  );
}

export const mysqlClient = defineTool({
  names: ['mysql', 'mariadb'],
  folder: '/usr/bin',
  *run(process) {
    if (process.argv.some((word) => /^(?:-V|--version)$/.test(word))) {
      yield* process.print(`mysql  Ver ${mysqlVersion(process)} for Linux on x86_64 (MySQL Community Server - GPL)\n`);
      return 0;
    }
    const options = parseOptions(process.argv, spec);
    yield* noteIgnored(process, options.ignored);
    const isTerminal = process.descriptors.get(0)?.isTerminal === true;
    try {
      const session = yield* connect(process, options, options.value('D') ?? options.operands[0] ?? '');
      const given = options.value('e');
      if (given !== undefined) return yield* runAll(process, session, given, options);
      let pending = '';
      for (;;) {
        if (isTerminal) yield* process.print(pending.trim() === '' ? 'mysql> ' : '    -> ');
        const part = yield* process.read();
        pending += part;
        if (/^\s*(?:exit|quit|\\q)\b/.test(pending)) return 0;
        if ((part === '' || /;\s*$/.test(pending)) && pending.trim() !== '') {
          const code = yield* runAll(process, session, pending, options);
          if (code !== 0 && !isTerminal) return code;
          pending = '';
        }
        if (part === '') return 0;
      }
    } catch (error) {
      if (!(error instanceof MysqlError)) throw error;
      yield* process.complain(`ERROR ${error.message}\n`);
      return 1;
    }
  },
});

function* runAll(process: Process, session: MysqlClient, text: Bytes, options: Options): Task<number> {
  const asTable =
    options.has('t') || (process.descriptors.get(1)?.isTerminal === true && !options.has('B') && !options.has('s'));
  for (const statement of splitStatements(text)) {
    let result: QueryResult | undefined;
    try {
      result = yield* session.query(statement);
    } catch (error) {
      if (!(error instanceof MysqlError)) throw error;
      if (error.message.startsWith(`${UNSUPPORTED.mysql} `))
        process.record({ type: 'feature', text: error.message.replace(/^.*?: /, '') });
      yield* process.complain(`ERROR ${error.message.replace(/^(\d+ \(\w+\)):/, '$1 at line 1:')}\n`);
      return 1;
    }
    const isTerminal = process.descriptors.get(0)?.isTerminal === true && !options.has('e');
    const count = result?.rows.length ?? session.changed;
    const counted = `${count} row${count === 1 ? '' : 's'}`;
    if (result === undefined) {
      if (isTerminal) yield* process.print(`Query OK, ${counted} affected (0.00 sec)\n\n`);
      continue;
    }
    const { columns, rows } = result;
    const time = isTerminal ? `${rows.length === 0 ? 'Empty set' : `${counted} in set`} (0.00 sec)\n\n` : '';
    if (asTable) yield* process.print((rows.length === 0 ? '' : mysqlTable(result)) + time);
    else if (rows.length > 0) {
      const lines = [...(options.has('N') ? [] : [columns]), ...rows];
      yield* process.print(lines.map((row) => `${row.map((cell) => cell ?? 'NULL').join('\t')}\n`).join(''));
    }
  }
  return 0;
}

function addressOf({ environment }: Process, options: Options): { readonly host: Bytes; readonly port: number } {
  return {
    host: options.value('h') ?? environment.get('MYSQL_HOST') ?? 'localhost',
    port: Number(options.value('P') ?? MYSQL_PORT),
  };
}

function* connect(process: Process, options: Options, database: Bytes): Task<MysqlClient> {
  const name = (process.argv[0] ?? '').replace(/^.*\//, '');
  // The clients of MariaDB print no warning.
  if ((options.value('p') ?? '') !== '' && !name.startsWith('mariadb'))
    yield* process.complain(`${name}: [Warning] Using a password on the command line interface can be insecure.\n`);
  const password = options.value('p') ?? process.environment.get('MYSQL_PWD') ?? '';
  return yield* connectMysql(process, {
    ...addressOf(process, options),
    user: options.value('u') ?? 'root',
    password,
    database,
  });
}
