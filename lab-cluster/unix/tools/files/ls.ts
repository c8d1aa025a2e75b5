// ls: lists files and folders.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { FileFacts } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { byToolkit, defineTool } from '../../tool.ts';
import { gnuLs } from '../gnu/ls.ts';
import { Accounts } from '../shared/accounts.ts';
import { arrangeColumns } from '../shared/columns.ts';
import { modeText } from '../shared/mode-text.ts';
import { joinPath } from '../shared/paths.ts';
import { diskBytes, humanSize } from '../shared/sizes.ts';
import { formatTime } from '../shared/time-text.ts';

interface Entry {
  readonly name: Bytes;
  readonly path: Bytes;
  readonly facts: FileFacts;
}

const HALF_A_YEAR_S = 15_768_000;

const busyboxLs = textTool({
  options: {
    letters: '1AaCxdLHRFplinshrSXvctuw:EG::D',
    long: {
      'full-time': 'E',
      'group-directories-first': 'D',
      color: 'G',
      all: 'a',
      'almost-all': 'A',
      recursive: 'R',
      reverse: 'r',
    },
  },
  usage: '[-1AaCxdLHRFplinshrSXvctu] [-w WIDTH] [FILE]...',
  run: (io, options) => new Listing(io, options).run(),
});

export const ls = defineTool({ names: ['ls'], run: byToolkit({ busybox: busyboxLs, gnu: gnuLs }) });

class Listing {
  readonly #io: ToolIo;
  readonly #options: Options;
  readonly #accounts: Accounts;
  readonly #isLong: boolean;
  readonly #isTerminal: boolean;
  readonly #nowS: number;
  #exitCode = 0;

  constructor(io: ToolIo, options: Options) {
    const { clock } = io.process.system;
    this.#io = io;
    this.#options = options;
    this.#accounts = new Accounts(io.process.files);
    this.#isLong = ['l', 'n', 'E'].some((letter) => options.has(letter));
    this.#isTerminal = io.process.descriptors.get(1)?.isTerminal === true;
    this.#nowS = clock.calendar.dateUs(clock.nowUs) / 1_000_000;
  }

  *run(): Task<number> {
    const { operands } = this.#options;
    const followsArguments = this.#options.has('H') || !(this.#isLong || this.#options.has('F'));
    const entries: Entry[] = [];
    for (const path of operands.length === 0 ? ['.'] : operands) {
      const entry = yield* this.#entry(path, path, followsArguments);
      if (entry !== undefined) entries.push(entry);
    }
    const isFolder = ({ facts }: Entry): boolean => facts.type === 'folder' && !this.#options.has('d');
    const files = this.#sort(entries.filter((entry) => !isFolder(entry)));
    const folders = this.#sort(entries.filter(isFolder));
    this.#printEntries(files);
    const showsNames = operands.length > 1 || this.#options.has('R');
    let isFirst = files.length === 0;
    for (const folder of folders) {
      yield* this.#listFolder(folder, showsNames, isFirst);
      isFirst = false;
    }
    return this.#exitCode;
  }

  *#listFolder({ path }: Entry, showsName: boolean, isFirst: boolean): Task<void> {
    const io = this.#io;
    const names = io.process.files.list(path);
    if (!names.ok) {
      this.#exitCode = 1;
      yield* io.complain(`can't open '${path}': ${errorText(names.error)}`);
      return;
    }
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
    if (this.#isLong || this.#options.has('s')) {
      const blocks = sorted.reduce((sum, { facts }) => sum + diskBytes(facts), 0);
      io.print(this.#options.has('h') ? `total ${shortSize(blocks).padEnd(7)}\n` : `total ${blocks / 1024}\n`);
    }
    this.#printEntries(sorted);
    if (!this.#options.has('R')) return;
    for (const entry of sorted) {
      if (entry.facts.type === 'folder' && entry.name !== '.' && entry.name !== '..')
        yield* this.#listFolder(entry, true, false);
    }
  }

  *#entry(name: Bytes, path: Bytes, follow: boolean): Task<Entry | undefined> {
    const { files } = this.#io.process;
    const facts = follow || this.#options.has('L') ? files.facts(path) : files.linkFacts(path);
    if (facts.ok) return { name, path, facts: facts.value };
    this.#exitCode = 1;
    yield* this.#io.complain(`${path}: ${errorText(facts.error)}`);
    return undefined;
  }

  #sort(entries: readonly Entry[]): readonly Entry[] {
    const { given } = this.#options;
    const by = given.findLast(({ letter }) => 'SXvt'.includes(letter))?.letter;
    const byName = (a: Entry, b: Entry): number => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0);
    const extension = ({ name }: Entry): Bytes => (name.includes('.') ? name.slice(name.lastIndexOf('.')) : '');
    const order = (a: Entry, b: Entry): number => {
      if (by === 'S') return b.facts.sizeBytes - a.facts.sizeBytes || byName(a, b);
      if (by === 't') return this.#time(b) - this.#time(a) || byName(a, b);
      if (by === 'v') return compareVersions(a.name, b.name) || byName(a, b);
      if (by === 'X' && extension(a) !== extension(b)) return extension(a) < extension(b) ? -1 : 1;
      return byName(a, b);
    };
    const sorted = [...entries].sort(order);
    if (this.#options.has('r')) sorted.reverse();
    if (!this.#options.has('D')) return sorted;
    return [
      ...sorted.filter(({ facts }) => facts.type === 'folder'),
      ...sorted.filter(({ facts }) => facts.type !== 'folder'),
    ];
  }

  #time({ facts }: Entry): number {
    return this.#options.has('c') ? facts.changedAt : this.#options.has('u') ? facts.accessedAt : facts.modifiedAt;
  }

  #printEntries(entries: readonly Entry[]): void {
    const last = this.#options.given.findLast(({ letter }) => '1Cxl'.includes(letter))?.letter;
    const inColumns = !this.#isLong && (last === undefined ? this.#isTerminal : last === 'C' || last === 'x');
    const cells = entries.map((entry) => this.#cell(entry));
    if (!inColumns) {
      for (const cell of cells) this.#io.print(`${cell.text}\n`);
      return;
    }
    const columns = Number(this.#options.value('w') ?? this.#io.process.descriptors.get(1)?.terminal?.columns ?? 78);
    this.#io.print(arrangeColumns(cells, columns, last === 'x'));
  }

  #cell(entry: Entry): { readonly text: Bytes; readonly width: number } {
    const { facts, name, path } = entry;
    const parts: Bytes[] = [];
    if (this.#options.has('i')) parts.push(`${String(facts.inode).padStart(7)} `);
    if (this.#options.has('s')) parts.push(`${this.#blocks(facts)} `);
    if (this.#isLong) parts.push(this.#details(entry));
    const before = parts.join('');
    const target = this.#isLong && facts.type === 'link' ? this.#io.process.files.readLink(path) : undefined;
    const mark = this.#mark(facts);
    const arrow = target?.ok === true ? ` -> ${target.value}` : '';
    const plain = `${before}${name}${mark}${arrow}`;
    return { text: this.#isTerminal ? `${before}${colored(facts, name)}${mark}${arrow}` : plain, width: plain.length };
  }

  #blocks(facts: FileFacts): Bytes {
    return this.#options.has('h')
      ? shortSize(diskBytes(facts)).padStart(6)
      : String(diskBytes(facts) / 1024).padStart(6);
  }

  #mark({ type, mode }: FileFacts): Bytes {
    if (type === 'folder') return this.#options.has('F') || this.#options.has('p') ? '/' : '';
    if (!this.#options.has('F')) return '';
    return { file: (mode & 0o111) === 0 ? '' : '*', link: '@', pipe: '|', socket: '=', device: '' }[type];
  }

  #details(entry: Entry): Bytes {
    const { facts } = entry;
    const showsNumbers = this.#options.has('n');
    const user = showsNumbers ? String(facts.uid) : this.#accounts.userName(facts.uid);
    const group = showsNumbers ? String(facts.gid) : this.#accounts.groupName(facts.gid);
    const size =
      facts.type === 'device'
        ? '  1,   3'
        : this.#options.has('h')
          ? shortSize(facts.sizeBytes)
          : String(facts.sizeBytes);
    const owner = `${user.slice(0, 8).padEnd(8)} ${group.slice(0, 8).padEnd(8)}`;
    return `${modeText(facts)} ${String(facts.links).padStart(4)} ${owner} ${size.padStart(this.#options.has('h') ? 7 : 9)} ${this.#date(this.#time(entry))} `;
  }

  #date(seconds: number): Bytes {
    if (this.#options.has('E')) return formatTime('%Y-%m-%d %H:%M:%S %z', seconds);
    const age = this.#nowS - seconds;
    return formatTime(age > HALF_A_YEAR_S || age < -900 ? '%b %e  %Y' : '%b %e %H:%M', seconds);
  }
}

/** Without a point for whole numbers. */
function shortSize(bytes: number): Bytes {
  return humanSize(bytes);
}

function colored({ type, mode }: FileFacts, name: Bytes): Bytes {
  const colors = {
    folder: '1;34',
    link: '1;36',
    device: '1;33',
    pipe: '0;33',
    socket: '1;35',
    file: (mode & 0o111) === 0 ? '0;0' : '1;32',
  };
  return `\x1b[${colors[type]}m${name}\x1b[m`;
}

/** Compares numbers in names as numbers. */
function compareVersions(a: Bytes, b: Bytes): number {
  const [left, right] = [a.match(/\d+|\D+/g) ?? [], b.match(/\d+|\D+/g) ?? []];
  for (let i = 0; i < Math.min(left.length, right.length); i++) {
    const [x = '', y = ''] = [left[i], right[i]];
    if (x === y) continue;
    const difference = Number(x) - Number(y);
    return Number.isNaN(difference) || difference === 0 ? (x < y ? -1 : 1) : difference;
  }
  return left.length - right.length;
}
