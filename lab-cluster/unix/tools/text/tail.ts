// tail: prints the last lines or bytes of files, and with -f what is added to them.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import { expandNumberOption, parseSize } from '../../text/numbers.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { checkLines } from '../../size-limits.ts';

interface Amount {
  readonly unit: 'lines' | 'bytes';
  readonly count: number;
  /** Prints from this line or byte on, instead of the last ones. */
  readonly isFromStart: boolean;
}

interface Followed {
  readonly path: Bytes;
  file: OpenFile | undefined;
  inode: number | undefined;
  sizeBytes: number;
}

const run = textTool({
  options: {
    letters: 'n:c:qvfFs:',
    long: {
      bytes: 'c',
      follow: 'f',
      lines: 'n',
      quiet: 'q',
      retry: 'F',
      silent: 'q',
      'sleep-interval': 's',
      verbose: 'v',
    },
    prepare: (words) => expandNumberOption(words, /^(-\d.*|\+\d.*)$/),
  },
  usage: '[OPTIONS] [FILE]...',
  *run(io, options) {
    const last = options.given.findLast(({ letter }) => letter === 'n' || letter === 'c');
    const text = last?.value ?? '10';
    const unit = options.has('c') ? 'bytes' : 'lines';
    const amount: Amount = {
      unit,
      count: parseSize(text.replace(/^[+-]/, ''), io.isGnu),
      isFromStart: text.startsWith('+'),
    };
    const paths = options.operands.length === 0 ? ['-'] : options.operands;
    const followed = yield* openFiles(io, paths, options.has('F'));
    if (followed.length === 0) throw new ToolFailure(io.isGnu ? '' : 'no files');
    const showsNames = options.has('v') || (paths.length > 1 && followed.length > 1 && !options.has('q'));
    for (const [index, one] of followed.entries()) {
      if (one.file === undefined) continue;
      if (showsNames)
        io.print(`${index > 0 ? '\n' : ''}==> ${options.operands.length === 0 ? 'standard input' : one.path} <==\n`);
      yield* amount.isFromStart ? printFrom(io, one.file, amount) : printLast(io, one.file, amount);
    }
    if (options.has('f') || options.has('F')) yield* follow(io, followed, options, showsNames);
    return Number(io.hasFailed);
  },
});

export const tail = defineTool({ names: ['tail'], run });

function* openFiles(io: ToolIo, paths: readonly Bytes[], retries: boolean): Task<readonly Followed[]> {
  const followed: Followed[] = [];
  for (const path of paths) {
    const file = io.open(path);
    if (file.ok || retries) followed.push({ path, file: file.ok ? file.value : undefined, ...identity(io, path) });
    const facts = io.isGnu && path !== '-' ? io.process.files.facts(path) : undefined;
    const isFolder = facts?.ok === true && facts.value.type === 'folder';
    if (isFolder) yield* io.process.complain(`tail: error reading '${path}': Is a directory\n`);
    if (isFolder || !file.ok) io.hasFailed = true;
    if (file.ok) continue;
    yield* io.complain(`can't open '${path}': ${errorText(file.error)}`);
  }
  return followed;
}

function* printFrom(io: ToolIo, file: OpenFile, { unit, count }: Amount): Task<void> {
  let left = Math.max(0, count - 1);
  for (;;) {
    let bytes = yield* io.read(file);
    if (bytes === '') return;
    if (unit === 'bytes') {
      const skipped = Math.min(left, bytes.length);
      left -= skipped;
      bytes = bytes.slice(skipped);
    }
    for (; unit === 'lines' && left > 0 && bytes !== '';) {
      const end = bytes.indexOf('\n');
      if (end !== -1) left -= 1;
      bytes = end === -1 ? '' : bytes.slice(end + 1);
    }
    io.print(bytes);
  }
}

/** Keeps only as much of the stream as may be its end. */
function* printLast(io: ToolIo, file: OpenFile, { unit, count }: Amount): Task<void> {
  if (unit === 'bytes') {
    let kept = '';
    for (;;) {
      const bytes = yield* io.read(file);
      if (bytes === '') break;
      kept = (kept + bytes).slice(-Math.max(count, 1));
    }
    io.print(count === 0 ? '' : kept);
    return;
  }
  const lines = io.lines(file);
  const kept: Bytes[] = [];
  let at = 0;
  for (; ; at++) {
    const line = yield* lines.next();
    if (line === undefined) break;
    checkLines(kept.length);
    if (count > 0) kept[at % count] = lines.hadSeparator ? `${line}\n` : line;
  }
  const start = Math.max(0, at - count);
  for (let index = start; index < at; index++) io.print(kept[index % count] ?? '');
}

/** Looks for new content again and again, until a signal ends the process. */
function* follow(io: ToolIo, followed: readonly Followed[], options: Options, showsNames: boolean): Task<never> {
  const waitMs = Number(options.value('s') ?? 1) * 1000 || 1000;
  let shown = followed.at(-1);
  for (;;) {
    yield* io.flush();
    yield* io.process.sleep(waitMs);
    for (const one of followed) {
      const isNew = yield* reopen(io, one, options.has('F'));
      for (;;) {
        const bytes = one.file === undefined ? '' : yield* io.read(one.file);
        if (bytes === '') break;
        if (showsNames && (shown !== one || isNew)) io.print(`\n==> ${one.path} <==\n`);
        shown = one;
        io.print(bytes);
      }
    }
  }
}

/** Starts again at the beginning of a file that became shorter and, with -F, of a new file under the same name. */
function* reopen(io: ToolIo, one: Followed, retries: boolean): Task<boolean> {
  if (one.path === '-') return false;
  const before = { ...one };
  Object.assign(one, identity(io, one.path));
  if (retries && (one.inode !== before.inode || one.file === undefined)) {
    const file = io.open(one.path);
    one.file = file.ok ? file.value : undefined;
    const change = before.file === undefined ? 'appeared' : 'been replaced';
    if (file.ok) yield* io.complain(`${one.path} has ${change}; following end of new file`);
    else if (before.file !== undefined)
      yield* io.complain(`${one.path} has become inaccessible: ${errorText(file.error)}`);
    return file.ok;
  }
  if (one.inode === before.inode && one.sizeBytes < before.sizeBytes) one.file?.seek?.(0);
  return false;
}

function identity(io: ToolIo, path: Bytes): { readonly inode: number | undefined; readonly sizeBytes: number } {
  const facts = io.process.files.facts(path);
  return facts.ok ? { inode: facts.value.inode, sizeBytes: facts.value.sizeBytes } : { inode: undefined, sizeBytes: 0 };
}
