// df of the GNU system: prints how full the file systems are.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { MountFacts } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { noteSizeLimit } from '../shared/size-limit-note.ts';
import { gnuSize } from '../shared/sizes.ts';

/** File systems without space of their own, which df leaves out. */
const WITHOUT_SPACE = ['proc', 'sysfs', 'cgroup2'];
/** A file system has an inode for each of these bytes, as mke2fs makes it. */
const BYTES_PER_INODE = 16_384;

interface Column {
  readonly header: string;
  readonly minWidth: number;
  readonly isLeft?: boolean;
  value(mount: MountFacts): Bytes;
}

export const gnuDf = textTool({
  options: {
    letters: 'PkmhHTaiB:t:x:l=',
    long: {
      'human-readable': 'h',
      si: 'H',
      'print-type': 'T',
      type: 't',
      'exclude-type': 'x',
      portability: 'P',
      all: 'a',
      inodes: 'i',
      'block-size': 'B',
      total: '=',
    },
  },
  usage: '[OPTION]... [FILE]...',
  *run(io, options) {
    const mounts = [...(yield* wantedMounts(io, options))];
    if (mounts.length === 0) {
      if (!io.hasFailed) throw new ToolFailure('no file systems processed');
      return 1;
    }
    if (options.has('=')) mounts.push(totalOf(mounts));
    const columns = columnsOf(options);
    const rows = mounts.map((mount) => columns.map((column) => column.value(mount)));
    const widths = columns.map(({ header, minWidth }, index) =>
      Math.max(minWidth, header.length, ...rows.map((row) => row[index]?.length ?? 0)),
    );
    for (const row of [columns.map(({ header }) => header), ...rows]) {
      const cells = row.map((cell, index) => {
        const width = widths[index] ?? 0;
        return index === row.length - 1
          ? cell
          : columns[index]?.isLeft === true
            ? cell.padEnd(width)
            : cell.padStart(width);
      });
      io.print(`${cells.join(' ')}\n`);
    }
    yield* noteSizeLimit(io, mounts);
    return Number(io.hasFailed);
  },
});

function* wantedMounts(io: ToolIo, options: Options): Task<readonly MountFacts[]> {
  const { files } = io.process;
  const all = files.mounts();
  if (options.operands.length === 0) {
    const [types, excluded] = [options.values('t'), options.values('x')];
    return all.filter(
      ({ type }) =>
        (options.has('a') || !WITHOUT_SPACE.includes(type)) &&
        (types.length === 0 || types.includes(type)) &&
        !excluded.includes(type),
    );
  }
  const found: MountFacts[] = [];
  for (const path of options.operands) {
    const facts = files.facts(path);
    const mount = facts.ok ? all.findLast(({ device }) => device === facts.value.device) : undefined;
    if (mount !== undefined) found.push(mount);
    if (facts.ok) continue;
    io.hasFailed = true;
    yield* io.complain(`${path}: ${errorText(facts.error)}`);
  }
  return found;
}

function totalOf(mounts: readonly MountFacts[]): MountFacts {
  const sum = (of: (mount: MountFacts) => number): number => mounts.reduce((total, mount) => total + of(mount), 0);
  const sizes = { sizeBytes: sum(({ sizeBytes }) => sizeBytes), usedBytes: sum(({ usedBytes }) => usedBytes) };
  return {
    ...sizes,
    freeBytes: sum(({ freeBytes }) => freeBytes),
    source: 'total',
    path: '-',
    type: '-',
    device: 0,
    isReadOnly: false,
  };
}

function columnsOf(options: Options): readonly Column[] {
  const isHuman = options.has('h') || options.has('H');
  const isPortable = options.has('P');
  const unit = unitOf(options);
  const size = (bytes: number): Bytes =>
    isHuman ? gnuSize(bytes, options.has('H') ? 1000 : 1024) : String(Math.ceil(bytes / unit.bytes));
  const percent = ({ sizeBytes, usedBytes, freeBytes }: MountFacts): Bytes =>
    sizeBytes === 0 ? '-' : `${Math.ceil((usedBytes * 100) / (usedBytes + freeBytes))}%`;
  const inodes = (bytes: number): number => Math.ceil(bytes / BYTES_PER_INODE);
  const count = (number: number): Bytes => (isHuman ? gnuSize(number) : String(number));
  const numbers: readonly Column[] = options.has('i')
    ? [
        { header: 'Inodes', minWidth: 5, value: (mount) => count(inodes(mount.sizeBytes)) },
        { header: 'IUsed', minWidth: 5, value: (mount) => count(inodes(mount.usedBytes)) },
        { header: 'IFree', minWidth: 5, value: (mount) => count(inodes(mount.sizeBytes) - inodes(mount.usedBytes)) },
        { header: 'IUse%', minWidth: 5, value: percent },
      ]
    : [
        {
          header: isHuman ? 'Size' : isPortable ? '1024-blocks' : `${unit.name}-blocks`,
          minWidth: 5,
          value: (mount) => size(mount.sizeBytes),
        },
        { header: 'Used', minWidth: 5, value: (mount) => size(mount.usedBytes) },
        { header: isHuman ? 'Avail' : 'Available', minWidth: 5, value: (mount) => size(mount.freeBytes) },
        { header: isPortable ? 'Capacity' : 'Use%', minWidth: 4, value: percent },
      ];
  return [
    { header: 'Filesystem', minWidth: 14, isLeft: true, value: ({ source }) => source },
    ...(options.has('T') ? [{ header: 'Type', minWidth: 4, isLeft: true, value: ({ type }: MountFacts) => type }] : []),
    ...numbers,
    { header: 'Mounted on', minWidth: 0, isLeft: true, value: ({ path }) => path },
  ];
}

function unitOf(options: Options): { readonly bytes: number; readonly name: Bytes } {
  if (options.has('m')) return { bytes: 1_048_576, name: '1M' };
  const given = options.value('B');
  if (given === undefined) return { bytes: 1024, name: '1K' };
  const [, count = '', letter = ''] = /^(\d*)([KMGT]?)$/i.exec(given) ?? [];
  if (count === '' && letter === '') throw new ToolFailure(`invalid -B argument '${given}'`);
  return {
    bytes: Number(count || 1) * 1024 ** ' KMGT'.indexOf(letter.toUpperCase() || ' '),
    name: `${count || 1}${letter.toUpperCase() || 'B'}`,
  };
}
