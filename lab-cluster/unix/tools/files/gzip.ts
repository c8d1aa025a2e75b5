// gzip, gunzip and zcat: compress and decompress files.
import type { Task } from '../../../base/sim/sim.ts';
import { compress, decompress, GZIP_START } from '../../compress/gzip-format.ts';
import { DamagedData } from '../../compress/inflate.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { openInput } from '../shared/open-input.ts';

export const gzip = defineTool({
  names: ['gzip', 'gunzip', 'zcat'],
  run: textTool({
    options: {
      letters: 'cfkdtvnql123456789r',
      ignored: 'lrv',
      long: { stdout: 'c', force: 'f', keep: 'k', decompress: 'd', test: 't' },
    },
    usage: '[-cfkdt] [FILE]...',
    gnuErrorCode: 1,
    *run(io, options) {
      let exitCode = 0;
      for (const path of options.operands.length === 0 ? ['-'] : options.operands) {
        const problem = yield* convert(io, path, options);
        if (problem === undefined) continue;
        yield* complain(io, problem);
        // GNU's gzip has another exit code for warnings.
        exitCode = io.isGnu && /suffix|File exists/.test(problem) ? 2 : 1;
      }
      return exitCode;
    },
  }),
});

/** Under each of its names, GNU's gzip calls itself gzip. */
function* complain(io: ToolIo, problem: Bytes): Task<void> {
  if (!io.isGnu) return yield* io.complain(problem);
  const text = problem
    .replace('suffix - ignored', 'suffix -- ignored')
    .replace(/^can't open '(.*)': File exists$/, '$1 already exists;\tnot overwritten')
    .replace(/^(?:invalid magic|no gzip\/bzip2\/xz magic)$/, 'stdin: not in gzip format');
  return yield* io.process.complain(`${text.startsWith('stdin') ? '\n' : ''}gzip: ${text}\n`);
}

/** Returns what went wrong. */
function* convert(io: ToolIo, path: Bytes, options: Options): Task<Bytes | undefined> {
  const { files } = io.process;
  const isReading = io.name !== 'gzip' || options.has('d') || options.has('t');
  const toOutput = io.name === 'zcat' || options.has('c') || path === '-';
  const input = openInput(io, path);
  if (!input.ok) return `${path}: ${errorText(input.error)}`;
  const target = isReading ? path.replace(/\.gz$/, '').replace(/\.tgz$/, '.tar') : `${path}.gz`;
  if (!toOutput && !options.has('t')) {
    if (isReading && target === path) return `${path}: unknown suffix - ignored`;
    if (files.linkFacts(target).ok && !options.has('f')) return `can't open '${target}': File exists`;
  }
  const content = yield* io.readAll(input.value);
  if (io.name === 'zcat' && !content.startsWith(GZIP_START)) return 'no gzip/bzip2/xz magic';
  const parts: Bytes[] = [];
  try {
    for (const part of isReading ? decompress(content) : compress(content)) {
      yield* io.process.work(1 + (part.length >> 8));
      if (toOutput && !options.has('t')) {
        io.print(part);
        if (io.isFull) yield* io.flush();
      } else parts.push(part);
    }
  } catch (error) {
    if (error instanceof DamagedData) return error.message;
    throw error;
  }
  if (toOutput || options.has('t')) return undefined;
  const written = files.writeFile(target, parts.join(''));
  if (!written.ok) return `can't open '${target}': ${errorText(written.error)}`;
  const facts = files.facts(path);
  if (facts.ok) {
    files.changeMode(target, facts.value.mode);
    files.changeTimes(target, facts.value);
  }
  if (!options.has('k')) files.remove(path);
  return undefined;
}
