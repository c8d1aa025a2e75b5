// grep, egrep and fgrep: print the lines that match a pattern.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import { errorText } from '../../files/error-text.ts';
import { compilePattern, matches } from '../../shell/expand/pattern.ts';
import type { LineReader } from '../../text/line-reader.ts';
import { createLinePattern, type LinePattern } from '../../text/line-pattern.ts';
import { parseCount } from '../../text/numbers.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { perlPattern } from '../gnu/perl-pattern.ts';

const run = textTool({
  options: {
    letters: 'HhnlLoqvsrRiwxFEzce:f:m:A:B:C:=::',
    ignored: 'ITb',
    gnuLetters: 'PGaIUbT1:2:3:',
    long: {
      'after-context': 'A',
      'before-context': 'B',
      color: '=',
      context: 'C',
      count: 'c',
      'basic-regexp': 'G',
      'exclude-dir': '3',
      exclude: '2',
      'extended-regexp': 'E',
      file: 'f',
      'files-with-matches': 'l',
      'files-without-match': 'L',
      'fixed-strings': 'F',
      'ignore-case': 'i',
      include: '1',
      'invert-match': 'v',
      'line-number': 'n',
      'line-regexp': 'x',
      'max-count': 'm',
      'no-filename': 'h',
      'no-messages': 's',
      'null-data': 'z',
      'only-matching': 'o',
      'perl-regexp': 'P',
      quiet: 'q',
      recursive: 'r',
      regexp: 'e',
      silent: 'q',
      text: 'a',
      'with-filename': 'H',
      'word-regexp': 'w',
    },
    // `-2` means two lines of context, unless it is the value of the option before.
    prepare: (words) =>
      words.map((word, index) =>
        /^-[a-zA-Z]*[mABCef]$/.test(words[index - 1] ?? '') ? word : word.replace(/^-(\d+)$/, '-C$1'),
      ),
  },
  usage: '[-HhnlLoqvsrRiwxFEzc] [-m N] [-A|B|C N] { PATTERN | -e PATTERN... | -f FILE... } [FILE]...',
  errorCode: 2,
  *run(io, options) {
    const search = new Search(io, options);
    yield* search.readPatterns();
    return yield* search.run();
  },
});

export const grep = defineTool({ names: ['grep', 'egrep', 'fgrep'], run });

/** One run of grep over all its files. */
class Search {
  readonly #io: ToolIo;
  readonly #options: Options;
  readonly #operands: Bytes[];
  #patterns: readonly LinePattern[] = [];
  readonly #before: number;
  readonly #after: number;
  readonly #limit: number;
  readonly #hasColors: boolean;
  #hasMatch = false;
  #hasError = false;
  #showsNames = false;
  #hasPrinted = false;

  constructor(io: ToolIo, options: Options) {
    this.#io = io;
    this.#options = options;
    this.#operands = [...options.operands];
    const count = (letter: string): number | undefined => {
      const value = options.value(letter);
      if (value !== undefined && !/^\d+$/.test(value)) throw new ToolFailure(`invalid number '${value}'`);
      return value === undefined ? undefined : parseCount(value);
    };
    const around = count('C');
    this.#before = around ?? count('B') ?? 0;
    this.#after = around ?? count('A') ?? 0;
    this.#limit = count('m') ?? Infinity;
    const colors = options.value('=');
    const isTerminal = io.process.descriptors.get(1)?.isTerminal === true;
    this.#hasColors = io.isGnu && colors !== undefined && (colors === 'always' || (isTerminal && colors !== 'never'));
  }

  *readPatterns(): Task<void> {
    const io = this.#io;
    const options = this.#options;
    const texts: Bytes[] = [];
    for (const { letter, value } of options.given) {
      if (letter === 'e') texts.push(...value.split('\n'));
      if (letter !== 'f') continue;
      const file = io.open(value);
      if (!file.ok) throw new ToolFailure(`${value}: ${errorText(file.error)}`);
      const content = yield* io.readAll(file.value);
      if (content !== '') texts.push(...content.replace(/\n$/, '').split('\n'));
    }
    if (!options.has('e') && !options.has('f')) {
      const operand = this.#operands.shift();
      if (operand === undefined) throw new UsageFailure('');
      texts.push(...operand.split('\n'));
    }
    const kind =
      io.name === 'fgrep' || options.has('F')
        ? 'fixed'
        : io.name === 'egrep' || options.has('E')
          ? 'extended'
          : 'basic';
    const { isGnu } = io;
    const traits = {
      isGnu,
      kind,
      ignoreCase: options.has('i'),
      wholeWords: options.has('w'),
      wholeLines: options.has('x'),
    } as const;
    // busybox tries the last pattern first. This decides what -o prints.
    this.#patterns = texts
      .reverse()
      .map((text) => (isGnu && options.has('P') ? perlPattern(text, traits) : createLinePattern(text, traits)));
  }

  *run(): Task<number> {
    const options = this.#options;
    const operands = this.#operands;
    const isRecursive = options.has('r') || options.has('R');
    if (operands.length === 0) operands.push(isRecursive && this.#io.isGnu ? '.' : '-');
    this.#showsNames = options.has('H') || (operands.length > 1 && !options.has('h'));
    for (const path of operands) {
      if (isRecursive && (yield* this.#searchFolder(path))) continue;
      yield* this.#searchPath(path);
      if (this.#hasMatch && options.has('q')) return 0;
    }
    if (this.#hasError && !(options.has('q') && this.#hasMatch)) return 2;
    return this.#hasMatch ? 0 : 1;
  }

  /** False if the path is no folder. */
  *#searchFolder(path: Bytes): Task<boolean> {
    const { files } = this.#io.process;
    const names = files.list(path);
    if (!names.ok) return false;
    if (!this.#options.has('h')) this.#showsNames = true;
    for (const name of names.value) {
      const inside = path.endsWith('/') ? `${path}${name}` : `${path}/${name}`;
      const facts = files.linkFacts(inside);
      if (!this.#isIncluded(name, facts.ok && facts.value.type === 'folder')) continue;
      if (facts.ok && facts.value.type === 'folder') yield* this.#searchFolder(inside);
      else if (facts.ok && (facts.value.type === 'file' || this.#options.has('R'))) yield* this.#searchPath(inside);
      if (this.#hasMatch && this.#options.has('q')) break;
    }
    return true;
  }

  /** Whether -r looks at a file or folder: --include, --exclude and --exclude-dir. */
  #isIncluded(name: Bytes, isFolder: boolean): boolean {
    const matchesOne = (letter: string): boolean =>
      this.#options.values(letter).some((pattern) => matches(compilePattern(pattern), name));
    if (isFolder) return !matchesOne('3');
    return !matchesOne('2') && (!this.#options.has('1') || matchesOne('1'));
  }

  *#searchPath(path: Bytes): Task<void> {
    const io = this.#io;
    const options = this.#options;
    const facts = io.isGnu && path !== '-' ? io.process.files.facts(path) : undefined;
    if (facts?.ok === true && facts.value.type === 'folder') {
      this.#hasError = true;
      if (!options.has('s')) yield* io.complain(`${path}: Is a directory`);
      return undefined;
    }
    const file = io.open(path);
    if (file.ok) return yield* this.#searchFile(file.value, path === '-' ? '(standard input)' : path);
    if (file.error === 'EISDIR') return undefined;
    this.#hasError = true;
    if (!options.has('s')) yield* io.complain(`${path}: ${errorText(file.error)}`);
    return undefined;
  }

  *#searchFile(file: OpenFile, name: Bytes): Task<void> {
    const io = this.#io;
    const options = this.#options;
    const limit = this.#limit;
    const isQuiet = options.has('q') || options.has('l') || options.has('L') || options.has('c');
    const lines = io.lines(file, options.has('z') ? '\0' : '\n');
    const printer = new ContextPrinter(this.#before, this.#after, {
      line: (number, mark, line) => this.#printLine(name, number, mark, line),
      gap: () => io.print('--\n'),
    });
    printer.hasPrinted = this.#hasPrinted;
    let count = 0;
    for (let number = 1; count < limit; number++) {
      const line = yield* lines.next();
      if (line === undefined) break;
      const found = this.#patterns.find((pattern) => pattern.test(line));
      if ((found !== undefined) === options.has('v')) {
        if (!isQuiet) printer.other(number, line);
        continue;
      }
      count += 1;
      if (options.has('q') || options.has('l') || options.has('L')) break;
      if (options.has('c')) continue;
      if (io.isGnu && !options.has('a') && line.includes('\0')) {
        yield* io.complain(`${name}: binary file matches`);
        break;
      }
      if (options.has('o')) this.#printParts(name, number, line, found, printer);
      else printer.match(number, line);
    }
    if (count === limit && options.has('C') && !isQuiet) yield* this.#printRest(lines, printer);
    this.#hasPrinted = printer.hasPrinted;
    this.#summarize(name, count);
  }

  /** After the last match that -m allows, busybox prints the following lines for -C, and not for -A. */
  *#printRest(lines: LineReader, printer: ContextPrinter): Task<void> {
    while (printer.remainingAfter > 0) {
      const line = yield* lines.next();
      if (line === undefined) return;
      printer.other(printer.lastPrinted + 1, line);
    }
  }

  /** Prints what -c, -l and -L ask for. */
  #summarize(name: Bytes, count: number): void {
    const io = this.#io;
    const options = this.#options;
    const listsOthers = options.has('L');
    if (listsOthers ? count === 0 : count > 0) this.#hasMatch = true;
    if (options.has('q') && (count > 0 || !options.has('c'))) return;
    if (options.has('c') && !options.has('l') && !listsOthers)
      io.print(`${this.#showsNames ? `${name}:` : ''}${count}\n`);
    if (listsOthers ? count === 0 : options.has('l') && count > 0) io.print(`${name}\n`);
  }

  #printParts(
    name: Bytes,
    number: number,
    line: Bytes,
    pattern: LinePattern | undefined,
    printer: ContextPrinter,
  ): void {
    printer.skipTo(number);
    const parts = pattern === undefined ? [] : this.#io.isGnu ? this.#partsOfAll(line) : pattern.parts(line);
    for (const part of parts) this.#printLine(name, number, ':', this.#hasColors ? colored('01;31', part) : part);
  }

  /** GNU's grep prints the matches of all patterns. Of those that overlap, the first and longest counts. */
  #partsOfAll(line: Bytes): readonly Bytes[] {
    const ranges = this.#patterns
      .flatMap((pattern) => pattern.ranges(line))
      .sort((a, b) => a.start - b.start || b.end - a.end);
    const parts: Bytes[] = [];
    let at = 0;
    for (const { start, end } of ranges) {
      if (start < at) continue;
      parts.push(line.slice(start, end));
      at = end;
    }
    return parts;
  }

  #printLine(name: Bytes, number: number, mark: ':' | '-', line: Bytes): void {
    const end = this.#options.has('z') ? '\0' : '\n';
    if (!this.#hasColors) {
      this.#io.print(
        `${this.#showsNames ? name + mark : ''}${this.#options.has('n') ? number + mark : ''}${line}${end}`,
      );
      return;
    }
    const colorfulMark = colored('36', mark);
    const place =
      (this.#showsNames ? colored('35', name) + colorfulMark : '') +
      (this.#options.has('n') ? colored('32', `${number}`) + colorfulMark : '');
    this.#io.print(`${place}${mark === ':' && !this.#options.has('o') ? this.#highlight(line) : line}${end}`);
  }

  #highlight(line: Bytes): Bytes {
    const parts: Bytes[] = [];
    let at = 0;
    for (const { start, end } of this.#patterns.find((pattern) => pattern.test(line))?.ranges(line) ?? []) {
      parts.push(line.slice(at, start), colored('01;31', line.slice(start, end)));
      at = end;
    }
    return parts.join('') + line.slice(at);
  }
}

function colored(color: string, text: Bytes): Bytes {
  return `\x1b[${color}m\x1b[K${text}\x1b[m\x1b[K`;
}

interface ContextOutput {
  line(number: number, mark: ':' | '-', line: Bytes): void;
  gap(): void;
}

/** Decides which lines around a match are printed, and where `--` separates them. */
class ContextPrinter {
  hasPrinted = false;
  readonly #before: number;
  readonly #after: number;
  readonly #output: ContextOutput;
  readonly #waiting: Bytes[] = [];
  lastPrinted = -1;
  remainingAfter = 0;

  constructor(before: number, after: number, output: ContextOutput) {
    this.#before = before;
    this.#after = after;
    this.#output = output;
  }

  match(number: number, line: Bytes): void {
    this.skipTo(number);
    this.#output.line(number, ':', line);
  }

  other(number: number, line: Bytes): void {
    if (this.remainingAfter > 0) {
      this.remainingAfter -= 1;
      this.lastPrinted = number;
      this.#output.line(number, '-', line);
    } else if (this.#before > 0) {
      this.#waiting.push(line);
      if (this.#waiting.length > this.#before) this.#waiting.shift();
    }
  }

  /** Prints what belongs before the match in line `number`. */
  skipTo(number: number): void {
    const first = number - this.#waiting.length;
    if (this.hasPrinted && (this.#before > 0 || this.#after > 0) && first > this.lastPrinted + 1) this.#output.gap();
    for (const [index, line] of this.#waiting.entries()) this.#output.line(first + index, '-', line);
    this.#waiting.length = 0;
    this.remainingAfter = this.#after;
    this.lastPrinted = number;
    this.hasPrinted = true;
  }
}
