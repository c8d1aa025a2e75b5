// ps of procps: lists processes, in the forms of System V (`ps -ef`) and BSD (`ps aux`).
import type { Bytes, ProcessFacts } from '../../program.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { ignoredOptionLimit } from '../../unsimulated.ts';
import { Accounts } from '../shared/accounts.ts';
import { PLAIN_ARGUMENTS } from '../shared/plain-arguments.ts';
import { programName } from '../shared/process-names.ts';
import { type PsColumn, PsColumns } from './ps-columns.ts';
import { processTree } from './ps-tree.ts';

interface Request {
  readonly columns: PsColumn[];
  readonly flags: Set<string>;
  readonly pids: Set<number>;
  readonly users: Set<number>;
  readonly programs: Set<Bytes>;
  sort: Bytes | undefined;
  hasHeaders: boolean;
  width?: number;
}

const LAYOUTS = {
  plain: 'pid tty time comm',
  full: 'user=UID pid ppid c stime tty time cmd',
  fullThreads: 'user=UID pid ppid tid c nlwp stime tty time cmd',
  long: 'f s uid pid ppid c opri=PRI ni addrsz wchan tty time comm=CMD',
  fullLong: 'f s user=UID pid ppid c opri=PRI ni addrsz wchan stime tty time cmd',
  jobs: 'pid pgid sid tty time comm=CMD',
  bsd: 'pid tty stat bsdtime args',
  bsdUser: 'user pid pcpu pmem vsz rss tty stat start_time bsdtime args',
} as const;

const SIMULATED_FLAG = /^(?:-[AFHLaefjlw]|[afhluwx]|--forest|ppid .*)$/;

export const gnuPs = textTool({
  options: PLAIN_ARGUMENTS,
  usage: '[options]',
  *run(io, { operands }) {
    const columns = new PsColumns(io.process);
    const request = readRequest(io, operands, columns);
    for (const flag of request.flags)
      if (!SIMULATED_FLAG.test(flag)) yield* io.process.notSimulated(ignoredOptionLimit(flag), 'ps: ');
    if (request.columns.length === 0) request.columns.push(...layoutOf(request.flags, columns));
    const found = sortBy(request.sort, selected(io, request, columns), columns);
    yield* io.process.work(found.length);
    const isWide = request.flags.has('w') || request.flags.has('-w');
    const width = request.width || (isWide ? undefined : io.process.descriptors.get(1)?.terminal?.columns);
    if (request.hasHeaders && !request.flags.has('h') && request.columns.some(({ header }) => header !== ''))
      io.print(`${line(request.columns, (column) => column.header).slice(0, width)}\n`);
    const hasBranches = request.flags.has('f') || request.flags.has('--forest');
    const tree =
      hasBranches || request.flags.has('-H') ? processTree(found, hasBranches ? 'branches' : 'spaces') : undefined;
    for (const shown of tree?.keys() ?? found) {
      const before = tree?.get(shown) ?? '';
      io.print(
        `${line(request.columns, (column) => `${column.showsTree === true ? before : ''}${column.value(shown)}`).slice(0, width)}\n`,
      );
    }
    return found.length === 0 ? 1 : 0;
  },
});

function line(columns: readonly PsColumn[], text: (column: PsColumn) => Bytes): Bytes {
  return columns
    .map((column, index) => {
      if (column.isLeft !== true) return text(column).padStart(column.width);
      return index === columns.length - 1 ? text(column) : text(column).slice(0, column.width).padEnd(column.width);
    })
    .join(' ');
}

/** Options have a dash (`-ef`), none (`aux`), or two. */
function readRequest(io: ToolIo, words: readonly Bytes[], columns: PsColumns): Request {
  const request: Request = {
    columns: [],
    flags: new Set(),
    pids: new Set(),
    users: new Set(),
    programs: new Set(),
    sort: undefined,
    hasHeaders: true,
  };
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, name, value] = /^--([a-z-]+)(?:=(.*))?$/.exec(word) ?? [];
    if (name !== undefined) readLong(io, request, name, () => value ?? rest.shift() ?? '', columns);
    else if (/^\d+(?:,\d+)*$/.test(word)) addNumbers(request.pids, word);
    // procps reads `-aux` as `aux`, because no user has the name x.
    else
      readLetters(
        io,
        request,
        /^-(?:(?=.*u)(?=.*x)[aefuwx]+|a?xw*)$/.test(word) ? word.slice(1) : word,
        () => rest.shift(),
        columns,
      );
  }
  return request;
}

function readLong(io: ToolIo, request: Request, name: Bytes, next: () => Bytes, columns: PsColumns): void {
  if (name === 'sort') request.sort = next();
  else if (/^no-?headers?$/.test(name)) request.hasHeaders = false;
  else if (name === 'pid') addNumbers(request.pids, next());
  else if (name === 'ppid') request.flags.add(`ppid ${next()}`);
  else if (name === 'user') addUsers(io, request, next());
  else if (name === 'format') addColumns(request, next(), columns);
  else if (name === 'forest') request.flags.add('--forest');
  else if (/^(?:width|cols|columns)$/.test(name)) request.width = Number(next());
  else if (name !== 'rows' && name !== 'lines') throw new UsageFailure('unknown gnu long option');
  else {
    next();
    request.flags.add(`--${name}`);
  }
}

function readLetters(
  io: ToolIo,
  request: Request,
  word: Bytes,
  take: () => Bytes | undefined,
  columns: PsColumns,
): void {
  const isUnix = word.startsWith('-');
  for (let at = isUnix ? 1 : 0; at < word.length; at++) {
    const letter = word.charAt(at);
    const takesValue = isUnix ? 'opuUCGgtsO'.includes(letter) : 'opUkO'.includes(letter);
    if (!takesValue) {
      if (!/[a-zA-Z]/.test(letter)) throw new UsageFailure('unsupported SysV option');
      request.flags.add(isUnix ? `-${letter}` : letter);
      continue;
    }
    const value = word.slice(at + 1) || take();
    if (value === undefined) throw new UsageFailure('list of options must follow');
    if (letter === 'o') addColumns(request, value, columns);
    else if (letter === 'O') addColumns(request, `pid,${value},s,tty,time,args`, columns);
    else if (letter === 'p') addNumbers(request.pids, value);
    else if (letter === 'C') for (const name of value.split(',')) request.programs.add(name);
    else if (letter === 'k') request.sort = value;
    else if (letter === 'u' || letter === 'U') addUsers(io, request, value);
    else request.flags.add(`-${letter}`);
    return;
  }
}

function addNumbers(to: Set<number>, list: Bytes): void {
  for (const number of list.split(/[\s,]+/)) to.add(Number(number));
}

function addUsers(io: ToolIo, request: Request, list: Bytes): void {
  const accounts = new Accounts(io.process.files);
  for (const name of list.split(',')) {
    const uid = accounts.uid(name);
    if (uid === undefined) throw new UsageFailure('user name does not exist');
    request.users.add(uid);
  }
}

/** `pid,comm=NAME`. After `=`, the text up to the next comma is the header. */
function addColumns(request: Request, list: Bytes, columns: PsColumns): void {
  const [, plain = '', header, rest] = /^([^=]*)(?:=([^,]*)(?:,([^]*))?)?$/.exec(list) ?? [];
  const names = plain.split(/[\s,]+/).filter((name) => name !== '');
  for (const [index, name] of names.entries()) {
    const column = columns.find(name);
    if (column === undefined) throw new UsageFailure(`unknown user-defined format specifier "${name}"`);
    request.columns.push(header !== undefined && index === names.length - 1 ? { ...column, header } : column);
  }
  if (rest !== undefined) addColumns(request, rest, columns);
}

function layoutOf(flags: ReadonlySet<string>, columns: PsColumns): readonly PsColumn[] {
  const isBsd = [...flags].some((flag) => !flag.startsWith('-') && !flag.startsWith('ppid'));
  let layout: keyof typeof LAYOUTS = 'plain';
  if (flags.has('-f') || flags.has('-F'))
    layout = flags.has('-L') ? 'fullThreads' : flags.has('-l') ? 'fullLong' : 'full';
  else if (flags.has('-l') || flags.has('l')) layout = 'long';
  else if (flags.has('-j')) layout = 'jobs';
  else if (isBsd) layout = flags.has('u') ? 'bsdUser' : 'bsd';
  return LAYOUTS[layout].split(' ').flatMap((text) => {
    const [name = '', header] = text.split('=');
    const column = columns.find(name);
    if (column === undefined) return [];
    return [
      layout === 'plain' && name === 'comm'
        ? { ...column, header: 'CMD' }
        : header === undefined
          ? column
          : { ...column, header },
    ];
  });
}

/** Without a selection, ps shows the user's processes of this terminal. */
function selected({ process }: ToolIo, request: Request, columns: PsColumns): readonly ProcessFacts[] {
  const { flags, pids, users, programs } = request;
  const { processes } = process.system;
  const parents = [...flags].flatMap((flag) => (flag.startsWith('ppid ') ? [Number(flag.slice(5))] : []));
  if (pids.size + users.size + programs.size + parents.length > 0) {
    return processes.filter(
      (shown) =>
        pids.has(shown.pid) ||
        users.has(shown.uid) ||
        programs.has(programName(shown)) ||
        parents.includes(shown.parentPid),
    );
  }
  if (flags.has('-e') || flags.has('-A') || (flags.has('a') && flags.has('x'))) return processes;
  const terminal = columns.terminalOf({
    ...process,
    state: 'running',
    startedAtUs: 0,
    cpuUs: 0,
    memoryBytes: 0,
    pid: process.pid,
  });
  if (flags.has('x')) return processes.filter(({ uid }) => uid === process.uid);
  if (flags.has('a') || flags.has('-a')) return processes.filter((shown) => columns.terminalOf(shown) !== '?');
  return processes.filter((shown) => shown.uid === process.uid && columns.terminalOf(shown) === terminal);
}

function sortBy(
  sort: Bytes | undefined,
  processes: readonly ProcessFacts[],
  columns: PsColumns,
): readonly ProcessFacts[] {
  if (sort === undefined) return processes;
  const keys = sort.split(',').map((text) => {
    const column = columns.find(text.replace(/^[-+]/, ''));
    if (column === undefined) throw new UsageFailure('unknown sort specifier');
    return { column, direction: text.startsWith('-') ? -1 : 1 };
  });
  return [...processes].sort((a, b) => {
    for (const { column, direction } of keys) {
      const [left, right] = [column.value(a), column.value(b)];
      const difference = Number(left) - Number(right);
      const order = Number.isNaN(difference) ? (left < right ? -1 : left > right ? 1 : 0) : difference;
      if (order !== 0) return order * direction;
    }
    return a.pid - b.pid;
  });
}
