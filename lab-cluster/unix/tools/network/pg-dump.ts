// pg_dump, createdb and dropdb, which use psql for their work.
import type { Bytes } from '../../program.ts';
import { outputOf } from '../../servers/command-output.ts';
import { parseOptions } from '../../text/options.ts';
import { defineTool } from '../../tool.ts';
import { noteIgnored } from '../../unsimulated.ts';

const long = { host: 'h', port: 'p', username: 'U', dbname: 'd', file: 'f', 'no-password': 'w' };

/** Simplified: only the plain format of pg_dump. */
export const pgDump = defineTool({
  names: ['pg_dump', 'createdb', 'dropdb'],
  folder: '/usr/bin',
  *run(process) {
    const name = (process.argv[0] ?? '').replace(/^.*\//, '');
    const options = parseOptions(process.argv, { letters: 'h:p:U:d:f:wW', ignored: 'W', long });
    yield* noteIgnored(process, options.ignored);
    const [operand = options.value('d')] = options.operands;
    const connection = ['h', 'p', 'U'].flatMap((letter) => {
      const value = options.value(letter);
      return value === undefined ? [] : [`-${letter}`, value];
    });
    const isDump = name === 'pg_dump';
    const command: Bytes = isDump ? '\\dump' : `${name === 'createdb' ? 'CREATE' : 'DROP'} DATABASE ${operand}`;
    const database = isDump ? (operand === undefined ? [] : ['-d', operand]) : ['-d', 'postgres'];
    const { code, output } = yield* outputOf(process, ['psql', ...connection, ...database, '-tA', '-c', command]);
    if (code !== 0) {
      yield* process.complain(output.replace(/^psql: error:/, `${name}: error:`));
      return 1;
    }
    if (!isDump) return 0;
    const text = `--\n-- PostgreSQL database dump\n--\n\n${output}--\n-- PostgreSQL database dump complete\n--\n`;
    const file = options.value('f');
    if (file === undefined) yield* process.print(text);
    else process.files.writeFile(file, text);
    return 0;
  },
});
