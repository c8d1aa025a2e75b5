// head: prints the first lines or bytes of files.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import { expandNumberOption, parseSize } from '../../text/numbers.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

interface Amount {
  readonly unit: 'lines' | 'bytes';
  readonly count: number;
  /** Prints everything except this much at the end. */
  readonly isExcept: boolean;
}

const run = textTool({
  options: {
    letters: 'n:c:qv',
    long: { bytes: 'c', lines: 'n', quiet: 'q', silent: 'q', verbose: 'v' },
    prepare: (words) => expandNumberOption(words, /^-(\d.*)$/),
  },
  usage: '[OPTIONS] [FILE]...',
  folderError: '%s: Input/output error',
  *run(io, options) {
    const last = options.given.findLast(({ letter }) => letter === 'n' || letter === 'c');
    const amount = readAmount(options.has('c') ? 'bytes' : 'lines', last?.value ?? '10', io.isGnu);
    const paths = options.operands.length === 0 ? ['-'] : options.operands;
    const showsNames = !options.has('q') && (options.has('v') || paths.length > 1);
    for (const [index, path] of paths.entries()) {
      const file = yield* io.openOrReport(path);
      if (file === undefined) continue;
      if (showsNames) io.print(`${index > 0 ? '\n' : ''}==> ${path === '-' ? 'standard input' : path} <==\n`);
      yield* amount.isExcept ? printExcept(io, file, amount) : printFirst(io, file, amount);
    }
    return Number(io.hasFailed);
  },
});

export const head = defineTool({ names: ['head'], run });

function readAmount(unit: Amount['unit'], text: Bytes, isGnu: boolean): Amount {
  const isExcept = text.startsWith('-');
  return { unit, count: parseSize(isExcept ? text.slice(1) : text, isGnu), isExcept };
}

function* printFirst(io: ToolIo, file: OpenFile, { unit, count }: Amount): Task<void> {
  if (unit === 'bytes') {
    for (let left = count; left > 0;) {
      const bytes = yield* io.read(file, Math.min(left, 65_536));
      if (bytes === '') return;
      io.print(bytes);
      left -= bytes.length;
    }
    return;
  }
  const lines = io.lines(file);
  for (let left = count; left > 0; left--) {
    const line = yield* lines.next();
    if (line === undefined) return;
    io.print(lines.hadSeparator ? `${line}\n` : line);
  }
}

/** Keeps as much as may be the end, and prints what is before. */
function* printExcept(io: ToolIo, file: OpenFile, { unit, count }: Amount): Task<void> {
  if (unit === 'bytes') {
    const all = yield* io.readAll(file);
    io.print(all.slice(0, Math.max(0, all.length - count)));
    return;
  }
  const lines = io.lines(file);
  const kept: Bytes[] = [];
  for (let at = 0; ; at++) {
    const line = yield* lines.next();
    if (line === undefined) return;
    const whole = lines.hadSeparator ? `${line}\n` : line;
    if (at >= count) io.print(count === 0 ? whole : (kept[at % count] ?? ''));
    kept[at % Math.max(count, 1)] = whole;
  }
}
