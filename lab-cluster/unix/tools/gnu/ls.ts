// ls of the GNU system: lists files and folders.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Errno, FileFacts } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { Accounts } from '../shared/accounts.ts';
import type { Cell } from '../shared/columns.ts';
import { modeText } from '../shared/mode-text.ts';
import { joinPath } from '../shared/paths.ts';
import { diskBytes, gnuSize } from '../shared/sizes.ts';
import { formatTime } from '../shared/time-text.ts';
import { compareWith } from '../text/sort/compare.ts';
import { colorOf, showsColors } from './name-colors.ts';
import { packColumns } from './packed-columns.ts';

interface Entry {
  readonly name: Bytes;
  readonly path: Bytes;
  readonly facts: FileFacts;
}

const HALF_A_YEAR_S = 15_778_476;
const TIME_STYLES: Readonly<Record<string, string>> = {
  'full-iso': '%Y-%m-%d %H:%M:%S.%N %z',
  'long-iso': '%Y-%m-%d %H:%M',
};
const SORTS: Readonly<Record<string, string>> = {
  none: 'U',
  size: 'S',
  time: 't',
  version: 'v',
  extension: 'X',
  name: '',
};
const compareVersions = compareWith(new Set(['V']));

export const gnuLs = textTool({
  options: {
    // `=`, `/`, `:` and digits stand for long options without a letter.
    letters: '1AaCxdLHRFgGplinohrstuvcSXUQmNkT:w:I:=::0::2:3:45',
    ignored: 'I',
    long: {
      all: 'a',
      'almost-all': 'A',
      classify: 'F',
      color: '=',
      directory: 'd',
      'full-time': '4',
      'group-directories-first': '5',
      'human-readable': 'h',
      ignore: 'I',
      inode: 'i',
      'no-group': 'G',
      'numeric-uid-gid': 'n',
      'quote-name': 'Q',
      recursive: 'R',
      reverse: 'r',
      size: 's',
      sort: '2',
      'time-style': '3',
      width: 'w',
    },
  },
  usage: '[OPTION]... [FILE]...',
  errorCode: 2,
  run: (io, options) => new Listing(io, options).run(),
});

class Listing {
  readonly #io: ToolIo;
  readonly #options: Options;
  readonly #accounts: Accounts;
  readonly #isLong: boolean;
  readonly #isTerminal: boolean;
  readonly #hasColors: boolean;
  readonly #nowS: number;
  #hasUsedColor = false;
  #exitCode = 0;

  constructor(io: ToolIo, options: Options) {
    const { clock } = io.process.system;
    this.#io = io;
    this.#options = options;
    this.#accounts = new Accounts(io.process.files);
    this.#isLong = ['l', 'n', 'g', 'o', '4'].some((letter) => options.has(letter));
    this.#isTerminal = io.process.descriptors.get(1)?.isTerminal === true;
    this.#hasColors = this.#wantsColors() && showsColors(io.process.environment.get('TERM'));
    this.#nowS = clock.calendar.dateUs(clock.nowUs) / 1_000_000;
  }

  *run(): Task<number> {
    const { operands } = this.#options;
    const entries: Entry[] = [];
    for (const path of operands.length === 0 ? ['.'] : operands) {
      const entry = yield* this.#entry(path, path, !this.#isLong && !this.#options.has('F') && !this.#options.has('d'));
      if (entry !== undefined) entries.push(entry);
    }
    const isFolder = ({ facts }: Entry): boolean => facts.type === 'folder' && !this.#options.has('d');
    const files = this.#sort(entries.filter((entry) => !isFolder(entry)));
    const folders = this.#sort(entries.filter(isFolder));
    this.#printEntries(files);
    const showsNames = operands.length > 1 || this.#options.has('R');
    for (const [index, folder] of folders.entries())
      yield* this.#listFolder(folder, showsNames, index === 0 && files.length === 0);
    return this.#exitCode;
  }

  #wantsColors(): boolean {
    const when = this.#options.value('=');
    if (when === undefined || /^(?:never|no|none)$/.test(when)) return false;
    if (/^(?:auto|tty|if-tty)$/.test(when)) return this.#io.process.descriptors.get(1)?.isTerminal === true;
    if (!/^(?:|always|yes|force)$/.test(when)) throw new UsageFailure(`invalid argument '${when}' for '--color'`);
    return true;
  }

  *#listFolder({ path }: Entry, showsName: boolean, isFirst: boolean): Task<void> {
    const io = this.#io;
    const names = io.process.files.list(path);
    if (!names.ok) return yield* this.#fail(`cannot open directory '${path}'`, names.error, 2);
    if (showsName) io.print(`${isFirst ? '' : '\n'}${path}:\n`);
    yield* io.process.work(1 + names.value.length);
    const showsAll = this.#options.has('a');
    const shown = names.value.filter((name) => showsAll || this.#options.has('A') || !name.startsWith('.'));
    const entries: Entry[] = [];
    for (const name of showsAll ? ['.', '..', ...shown] : shown) {
      const entry = yield* this.#entry(name, joinPath(path, name), false);
      if (entry !== undefined) entries.push(entry);
    }
    const sorted = this.#sort(entries);
    if (this.#isLong || this.#options.has('s'))
      io.print(`total ${this.#blocks(sorted.reduce((sum, { facts }) => sum + diskBytes(facts), 0))}\n`);
    this.#printEntries(sorted);
    if (!this.#options.has('R')) return undefined;
    for (const entry of sorted) {
      if (entry.facts.type === 'folder' && entry.name !== '.' && entry.name !== '..')
        yield* this.#listFolder(entry, true, false);
    }
    return undefined;
  }

  *#entry(name: Bytes, path: Bytes, follow: boolean): Task<Entry | undefined> {
    const { files } = this.#io.process;
    const followed = follow || this.#options.has('L') || this.#options.has('H') ? files.facts(path) : undefined;
    const facts = followed?.ok === true ? followed : files.linkFacts(path);
    if (facts.ok) return { name, path, facts: facts.value };
    yield* this.#fail(`cannot access '${path}'`, facts.error, 2);
    return undefined;
  }

  *#fail(what: Bytes, error: Errno, exitCode: number): Task<void> {
    this.#exitCode = exitCode;
    yield* this.#io.complain(`${what}: ${errorText(error)}`);
  }

  #sort(entries: readonly Entry[]): readonly Entry[] {
    const given = this.#options.given.findLast(({ letter }) => 'SXvtU2'.includes(letter));
    const by = given?.letter === '2' ? SORTS[given.value] : given?.letter;
    const byName = (a: Entry, b: Entry): number => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0);
    const extension = ({ name }: Entry): Bytes => /(?!^)\.[^.]*$/.exec(name)?.[0] ?? '';
    const order = (a: Entry, b: Entry): number => {
      if (by === 'S') return b.facts.sizeBytes - a.facts.sizeBytes || byName(a, b);
      if (by === 't') return this.#time(b) - this.#time(a) || byName(a, b);
      if (by === 'v') return compareVersions(a.name, b.name) || byName(a, b);
      if (by === 'X' && extension(a) !== extension(b)) return extension(a) < extension(b) ? -1 : 1;
      return byName(a, b);
    };
    const sorted = by === 'U' ? [...entries] : [...entries].sort(order);
    if (this.#options.has('r')) sorted.reverse();
    if (!this.#options.has('5')) return sorted;
    return [
      ...sorted.filter(({ facts }) => facts.type === 'folder'),
      ...sorted.filter(({ facts }) => facts.type !== 'folder'),
    ];
  }

  #time({ facts }: Entry): number {
    return this.#options.has('c') ? facts.changedAt : this.#options.has('u') ? facts.accessedAt : facts.modifiedAt;
  }

  #printEntries(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    const quoted = entries.map(({ name }) => this.#quote(name));
    const hasQuotes = this.#isTerminal && entries.some(({ name }, index) => quoted[index] !== name);
    const details = this.#isLong ? this.#detailColumns(entries) : entries.map(() => '');
    const cells = entries.map((entry, index): Cell => {
      // Names without quotes are aligned with those that have some.
      const indent = hasQuotes && quoted[index] === entry.name ? ' ' : '';
      return this.#cell(entry, `${this.#prefix(entry, entries)}${details[index] ?? ''}${indent}`, quoted[index] ?? '');
    });
    const layout = this.#options.given.findLast(({ letter }) => '1Cxmlgno4'.includes(letter))?.letter;
    if (layout === 'm') this.#io.print(`${cells.map(({ text }) => text).join(', ')}\n`);
    else if (!this.#isLong && (layout === undefined ? this.#isTerminal : layout === 'C' || layout === 'x')) {
      const columns = Number(this.#options.value('w') ?? this.#io.process.descriptors.get(1)?.terminal?.columns ?? 80);
      this.#io.print(packColumns(cells, columns, layout === 'x'));
    } else for (const { text } of cells) this.#io.print(`${text}\n`);
  }

  /** On a terminal, names are quoted so that a shell can read them. */
  #quote(name: Bytes): Bytes {
    if (this.#options.has('Q')) return `"${name.replace(/["\\]/g, '\\$&')}"`;
    if (!this.#isTerminal || this.#options.has('N') || /^[\w.,:+@%/\x80-\xff-][\w.,:+@%/~#=^\x80-\xff-]*$/.test(name))
      return name;
    return name.includes("'") && !/["\\$`]/.test(name) ? `"${name}"` : `'${name.replaceAll("'", `'\\''`)}'`;
  }

  /** The inode and the blocks, which also short listings may have. */
  #prefix({ facts }: Entry, entries: readonly Entry[]): Bytes {
    const aligned = (of: (facts: FileFacts) => string): string => {
      const width = Math.max(...entries.map((entry) => of(entry.facts).length));
      return `${of(facts).padStart(width)} `;
    };
    const inode = this.#options.has('i') ? aligned(({ inode: number }) => String(number)) : '';
    return inode + (this.#options.has('s') ? aligned((each) => this.#blocks(diskBytes(each))) : '');
  }

  #blocks(bytes: number): string {
    return this.#options.has('h') ? gnuSize(bytes) : String(bytes / 1024);
  }

  #cell({ name, path, facts }: Entry, before: Bytes, shown: Bytes): Cell {
    const target = this.#isLong && facts.type === 'link' ? this.#io.process.files.readLink(path) : undefined;
    const rest = `${this.#mark(facts)}${target?.ok === true ? ` -> ${target.value}` : ''}`;
    const color = this.#hasColors ? colorOf(name, facts) : undefined;
    const width = before.length + shown.length + rest.length;
    if (color === undefined) return { text: before + shown + rest, width };
    const reset = this.#hasUsedColor ? '' : '\x1b[0m';
    this.#hasUsedColor = true;
    return { text: `${before}${reset}\x1b[${color}m${shown}\x1b[0m${rest}`, width };
  }

  #mark({ type, mode }: FileFacts): Bytes {
    if (type === 'folder') return this.#options.has('F') || this.#options.has('p') ? '/' : '';
    if (!this.#options.has('F') || (this.#isLong && type === 'link')) return '';
    return { file: (mode & 0o111) === 0 ? '' : '*', link: '@', pipe: '|', socket: '=', device: '' }[type];
  }

  /** Each column is as wide as its widest cell. */
  #detailColumns(entries: readonly Entry[]): readonly Bytes[] {
    const rows = entries.map((entry) => this.#details(entry));
    const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column]?.text.length ?? 0))) ?? [];
    return rows.map((row) =>
      row
        .map(
          ({ text, isNumber }, column) =>
            `${isNumber ? text.padStart(widths[column] ?? 0) : text.padEnd(widths[column] ?? 0)} `,
        )
        .join(''),
    );
  }

  #details(entry: Entry): readonly { readonly text: Bytes; readonly isNumber: boolean }[] {
    const { facts } = entry;
    const showsNumbers = this.#options.has('n');
    const text = (value: Bytes): { readonly text: Bytes; readonly isNumber: boolean } => ({
      text: value,
      isNumber: false,
    });
    const number = (value: Bytes): { readonly text: Bytes; readonly isNumber: boolean } => ({
      text: value,
      isNumber: true,
    });
    const size =
      facts.type === 'device' ? '1, 3' : this.#options.has('h') ? gnuSize(facts.sizeBytes) : String(facts.sizeBytes);
    const owner = showsNumbers ? String(facts.uid) : this.#accounts.userName(facts.uid);
    const group = showsNumbers ? String(facts.gid) : this.#accounts.groupName(facts.gid);
    return [
      text(modeText(facts)),
      number(String(facts.links)),
      ...(this.#options.has('g') ? [] : [text(owner)]),
      ...(this.#options.has('G') || this.#options.has('o') ? [] : [text(group)]),
      number(size),
      text(this.#date(this.#time(entry))),
    ];
  }

  #date(seconds: number): Bytes {
    const style = this.#options.has('4') ? 'full-iso' : (this.#options.value('3') ?? 'locale');
    if (style.startsWith('+')) return formatTime(style.slice(1), seconds);
    const age = this.#nowS - seconds;
    const isRecent = age < HALF_A_YEAR_S && age > -1;
    if (style === 'iso') return formatTime(isRecent ? '%m-%d %H:%M' : '%Y-%m-%d ', seconds);
    return formatTime(TIME_STYLES[style] ?? (isRecent ? '%b %e %H:%M' : '%b %e  %Y'), seconds);
  }
}
