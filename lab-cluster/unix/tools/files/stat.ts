// stat: prints what the file system knows about a file.
import { errorText } from '../../files/error-text.ts';
import type { FileFacts, FileType } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';
import { decodeBackslashes } from '../../shell/parse/backslash.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { Accounts } from '../shared/accounts.ts';
import { modeText, TYPE_BITS } from '../shared/mode-text.ts';
import { diskBytes } from '../shared/sizes.ts';
import { formatTime } from '../shared/time-text.ts';

const DEFAULT_FORMAT =
  '  File: %N\n  Size: %-10s\tBlocks: %-10b IO Block: %-6o %F\nDevice: %Dh/%dd\tInode: %-10i  Links: %h\n' +
  'Access: (%04a/%10.10A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)\nAccess: %x\nModify: %y\nChange: %z\n';
const GNU_FORMAT =
  '  File: %N\n  Size: %-10s\tBlocks: %-10b IO Block: %-6o %F\nDevice: 0,%d\tInode: %-10i  Links: %h\n' +
  'Access: (%04a/%10.10A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)\nAccess: %x\nModify: %y\nChange: %z\n Birth: %w\n';
const TERSE_FORMAT = '%n %s %b %f %u %g %D %i %h %t %T %X %Y %Z %o\n';
const TIME_FORMAT = '%Y-%m-%d %H:%M:%S.%N %z';
const BLOCK = 4096;
const DIRECTIVE = /%(-?)(0?)(\d*)(?:\.(\d+))?([a-zA-Z%])/g;
/** Where stat has another name than mount. */
const FILE_SYSTEM_NAMES: Readonly<Record<string, string>> = {
  cgroup2: 'cgroup2fs',
  ext4: 'ext2/ext3',
  overlay: 'overlayfs',
};

const TYPE_NAMES: Readonly<Record<FileType, string>> = {
  file: 'regular file',
  folder: 'directory',
  link: 'symbolic link',
  device: 'character special file',
  pipe: 'fifo',
  socket: 'socket',
};

export const stat = defineTool({
  names: ['stat'],
  run: textTool({
    options: {
      letters: 'ltfLc:P:',
      long: { printf: 'P', format: 'c', dereference: 'L', terse: 't', 'file-system': 'f' },
    },
    usage: '[-ltf] [-c FMT] FILE...',
    *run(io, options) {
      if (options.operands.length === 0) throw new UsageFailure('');
      const { files } = io.process;
      const accounts = new Accounts(files);
      const escaped = options.value('P');
      const given =
        options.value('c') ?? (escaped === undefined ? undefined : decodeBackslashes(escaped, { hasLongOctal: true }));
      const format =
        given === undefined
          ? options.has('t')
            ? TERSE_FORMAT
            : io.isGnu
              ? GNU_FORMAT
              : DEFAULT_FORMAT
          : `${given}${escaped === undefined ? '\n' : ''}`;
      const isOfFileSystem = options.has('f');
      // Simplified: a file system has only a type.
      if (isOfFileSystem && [...format.matchAll(DIRECTIVE)].some(([text]) => !/[nT%]$/.test(text))) {
        yield* io.process.notSimulated({ only: 'the formats %T and %n with -f. Use df for sizes.' }, 'stat: ');
        return 1;
      }
      let exitCode = 0;
      for (const path of options.operands) {
        const facts = options.has('L') || isOfFileSystem ? files.facts(path) : files.linkFacts(path);
        if (!facts.ok) {
          yield* io.complain(`can't stat '${path}': ${errorText(facts.error)}`);
          exitCode = 1;
          continue;
        }
        const link = files.readLink(path);
        const shown = {
          path,
          isQuoted: io.isGnu,
          facts: facts.value,
          fileSystem: isOfFileSystem
            ? files.mounts().findLast(({ device }) => device === facts.value.device)?.type
            : undefined,
          target: link.ok && facts.value.type === 'link' ? link.value : undefined,
        };
        // The default format has quotes only around links.
        const isPlain = given === undefined && shown.target === undefined;
        io.print(fill(isPlain ? format.replace('%N', '%n') : format, shown, accounts));
      }
      return exitCode;
    },
  }),
});

interface Shown {
  readonly path: Bytes;
  /** `%N` gives the name in quotes. busybox has them only around links. */
  readonly isQuoted: boolean;
  readonly facts: FileFacts;
  /** The type of its mount, only with -f. */
  readonly fileSystem: Bytes | undefined;
  readonly target: Bytes | undefined;
}

function fill(format: Bytes, shown: Shown, accounts: Accounts): Bytes {
  return format.replace(DIRECTIVE, (_, left: string, zero: string, width: string, limit: string, letter: string) => {
    const value = field(letter, shown, accounts);
    const text = limit === undefined ? value : value.slice(0, Number(limit));
    return left === '' ? text.padStart(Number(width), zero === '' ? ' ' : '0') : text.padEnd(Number(width));
  });
}

function field(letter: string, { path, isQuoted, facts, fileSystem, target }: Shown, accounts: Accounts): Bytes {
  const values: Readonly<Record<string, () => Bytes | number>> = {
    a: () => facts.mode.toString(8),
    A: () => modeText(facts),
    b: () => diskBytes(facts) / 512,
    B: () => 512,
    d: () => facts.device,
    D: () => facts.device.toString(16),
    f: () => (TYPE_BITS[facts.type] | facts.mode).toString(16),
    F: () => (facts.type === 'file' && facts.sizeBytes === 0 ? 'regular empty file' : TYPE_NAMES[facts.type]),
    g: () => facts.gid,
    G: () => accounts.groupName(facts.gid),
    h: () => facts.links,
    i: () => facts.inode,
    n: () => path,
    N: () => (target === undefined ? (isQuoted ? `'${path}'` : path) : `'${path}' -> '${target}'`),
    o: () => BLOCK,
    s: () => facts.sizeBytes,
    t: () => 0,
    T: () => (fileSystem === undefined ? 0 : (FILE_SYSTEM_NAMES[fileSystem] ?? fileSystem)),
    u: () => facts.uid,
    U: () => accounts.userName(facts.uid),
    w: () => formatTime(TIME_FORMAT, facts.changedAt),
    W: () => Math.floor(facts.changedAt),
    x: () => formatTime(TIME_FORMAT, facts.accessedAt),
    X: () => Math.floor(facts.accessedAt),
    y: () => formatTime(TIME_FORMAT, facts.modifiedAt),
    Y: () => Math.floor(facts.modifiedAt),
    z: () => formatTime(TIME_FORMAT, facts.changedAt),
    Z: () => Math.floor(facts.changedAt),
    '%': () => '%',
  };
  return String(values[letter]?.() ?? '?');
}
