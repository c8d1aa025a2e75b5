// diff: compares files or folders line by line. busybox's knows only the unified format.
import type { Task } from '../../../../base/sim/sim.ts';
import { errorText } from '../../../files/error-text.ts';
import type { Bytes } from '../../../program.ts';
import { lowerCase } from '../../../text/line-pattern.ts';
import { parseCount } from '../../../text/numbers.ts';
import type { Options } from '../../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../../text/tool-io.ts';
import { defineTool } from '../../../tool.ts';
import { formatTime } from '../../shared/time-text.ts';
import { type ComparedTexts, compareTexts, type Comparison } from './compared-texts.ts';
import { contextDiff, normalDiff, sideBySide } from './gnu-formats.ts';
import { unifiedDiff } from './unified.ts';
import { checkWidth } from '../../../size-limits.ts';

const run = textTool({
  options: {
    letters: 'abBdiNqrTstwL:S:U:uyW:cC:=e:::',
    ignored: 'STet',
    long: {
      brief: 'q',
      color: ':',
      context: 'c',
      'ignore-space-change': 'b',
      'report-identical-files': 's',
      'side-by-side': 'y',
      'suppress-common-lines': '=',
      text: 'a',
      width: 'W',
      'ignore-all-space': 'w',
      'ignore-blank-lines': 'B',
      'ignore-case': 'i',
      label: 'L',
      'new-file': 'N',
      recursive: 'r',
      unified: 'u',
    },
  },
  usage: '[-abBdiNqrTstw] [-L LABEL] [-S FILE] [-U LINES] FILE1 FILE2',
  errorCode: 2,
  *run(io, options) {
    const [first, second, ...more] = options.operands;
    if (first === undefined || second === undefined || more.length > 0)
      throw new UsageFailure('', io.isGnu ? undefined : 1);
    const differ = new Differ(io, options);
    if (io.isGnu && !(yield* differ.reportMissing([first, second]))) return 2;
    const [isFolder, isSecondFolder] = [differ.isFolder(first), differ.isFolder(second)];
    if (isFolder && isSecondFolder) yield* differ.compareFolders(first, second);
    else {
      // A file is compared with the one of the same name in a folder.
      const inside = (folder: Bytes, file: Bytes): Bytes => `${folder}/${file.replace(/^.*\//, '')}`;
      yield* differ.compareFiles(
        isFolder ? inside(first, second) : first,
        isSecondFolder ? inside(second, first) : second,
      );
    }
    return differ.exitCode;
  },
});

export const diff = defineTool({ names: ['diff'], run });

class Differ {
  exitCode = 0;
  readonly #io: ToolIo;
  readonly #options: Options;
  readonly #comparison: Comparison;

  constructor(io: ToolIo, options: Options) {
    this.#io = io;
    this.#options = options;
    this.#comparison = {
      context: parseCount(options.value('U') ?? options.value('C') ?? '3'),
      normalize: (line) => this.#normalize(line),
      ignoresBlankLines: options.has('B'),
    };
  }

  isFolder(path: Bytes): boolean {
    if (path === '-') return false;
    const facts = this.#io.process.files.facts(path);
    if (!facts.ok && !this.#options.has('N')) throw new ToolFailure(`can't stat '${path}': ${errorText(facts.error)}`);
    return facts.ok && facts.value.type === 'folder';
  }

  /** GNU's diff names both files if both are missing. */
  *reportMissing(paths: readonly Bytes[]): Task<boolean> {
    if (this.#options.has('N')) return true;
    let isComplete = true;
    for (const path of paths) {
      const facts = path === '-' ? undefined : this.#io.process.files.facts(path);
      if (facts?.ok !== false) continue;
      isComplete = false;
      yield* this.#io.complain(`${path}: ${errorText(facts.error)}`);
    }
    return isComplete;
  }

  *compareFolders(first: Bytes, second: Bytes): Task<void> {
    const io = this.#io;
    const options = this.#options;
    const [left, right] = [this.#list(first), this.#list(second)];
    for (const name of [...new Set([...left, ...right])].sort()) {
      const [a, b] = [`${first}/${name}`, `${second}/${name}`];
      const only = !left.includes(name) ? second : !right.includes(name) ? first : undefined;
      if (only !== undefined && !options.has('N')) {
        io.print(`Only in ${only}: ${name}\n`);
        this.exitCode = 1;
      } else if (only === undefined && this.isFolder(a) && this.isFolder(b)) {
        if (options.has('r')) yield* this.compareFolders(a, b);
        else io.print(`Common subdirectories: ${a} and ${b}\n`);
      } else yield* this.compareFiles(a, b, true);
    }
  }

  *compareFiles(first: Bytes, second: Bytes, isInFolder = false): Task<void> {
    const io = this.#io;
    const options = this.#options;
    const [before, after] = [yield* this.#read(first), yield* this.#read(second)];
    const areBinary =
      !options.has('a') &&
      (before ?? '')
        .slice(0, 4096)
        .concat((after ?? '').slice(0, 4096))
        .includes('\0');
    const isBrief = options.has('q') || areBinary;
    const compared = compareTexts(areBinary ? '' : (before ?? ''), areBinary ? '' : (after ?? ''), this.#comparison);
    if (areBinary ? before === after : compared.edits.length === 0) {
      if (options.has('y') && !options.has('=')) io.print(this.#format(compared));
      if (options.has('s') && (io.isGnu || first !== second)) io.print(`Files ${first} and ${second} are identical\n`);
      return;
    }
    this.exitCode = 1;
    if (isBrief) io.print(`${areBinary && io.isGnu ? 'Binary files' : 'Files'} ${first} and ${second} differ\n`);
    else if (!io.isGnu)
      io.print(
        this.#headers(
          ['---', '+++'],
          [before === undefined ? '/dev/null' : first, after === undefined ? '/dev/null' : second],
        ) + unifiedDiff(compared, this.#comparison.context),
      );
    else {
      if (isInFolder) io.print(`diff ${this.#givenOptions()}${first} ${second}\n`);
      if (this.#isUnified) io.print(this.#headers(['---', '+++'], [first, second]));
      else if (this.#hasContext) io.print(this.#headers(['***', '---'], [first, second]));
      io.print(this.#format(compared));
    }
  }

  get #isUnified(): boolean {
    return this.#options.has('u') || this.#options.has('U');
  }

  get #hasContext(): boolean {
    return this.#options.has('c') || this.#options.has('C');
  }

  #format(texts: ComparedTexts): Bytes {
    const options = this.#options;
    const comparison = this.#comparison;
    if (options.has('y')) {
      const width = parseCount(options.value('W') ?? '130', 1);
      checkWidth(width);
      return sideBySide(texts, width, options.has('='));
    }
    if (this.#isUnified) return unifiedDiff(texts, comparison.context);
    return this.#hasContext ? contextDiff(texts, comparison.context) : normalDiff(texts);
  }

  /** The options before the names of two files in folders. */
  #givenOptions(): Bytes {
    return this.#io.process.argv
      .slice(1)
      .filter((word) => word.startsWith('-'))
      .map((word) => `${word} `)
      .join('');
  }

  /** The two lines that name the files, which GNU's diff gives with their times. */
  #headers(marks: readonly [string, string], paths: readonly [Bytes, Bytes]): Bytes {
    const labels = this.#options.values('L');
    return paths.map((path, index) => `${marks[index]} ${labels[index] ?? path + this.#timeOf(path)}\n`).join('');
  }

  #timeOf(path: Bytes): Bytes {
    const { process, isGnu } = this.#io;
    if (!isGnu) return '';
    const facts = path === '-' ? undefined : process.files.facts(path);
    const { clock } = process.system;
    const seconds =
      facts?.ok === true
        ? facts.value.modifiedAt
        : facts === undefined
          ? clock.calendar.dateUs(clock.nowUs) / 1_000_000
          : 0;
    return `\t${formatTime(this.#isUnified ? '%Y-%m-%d %H:%M:%S.%N %z' : '%a %b %e %H:%M:%S %Y', seconds)}`;
  }

  *#read(path: Bytes): Task<Bytes | undefined> {
    const file = this.#io.open(path);
    if (!file.ok && this.#options.has('N')) return undefined;
    return yield* this.#io.readAll(this.#io.openOrFail(path, (name, error) => `can't stat '${name}': ${error}`));
  }

  #list(path: Bytes): readonly Bytes[] {
    const names = this.#io.process.files.list(path);
    return names.ok ? names.value : [];
  }

  #normalize(line: Bytes): Bytes {
    const options = this.#options;
    let normal = options.has('i') ? lowerCase(line) : line;
    if (options.has('b')) normal = normal.replace(/\s+/g, ' ').trimEnd();
    return options.has('w') ? normal.replace(/\s+/g, '') : normal;
  }
}
