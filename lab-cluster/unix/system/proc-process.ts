// The folder /proc/PID: what a process is, and what it uses.
import { type ComputedFolder, type ComputedNode, computedFolder } from '../files/computed-volume.ts';
import type { Files } from '../files/files.ts';
import { type Mount, mountOptions } from '../files/mounts.ts';
import { type Isolation, isolationFiles, type ProcessContainer, seccompLines } from './isolation.ts';
import type { Bytes, OpenFile, ProcessFacts } from '../program.ts';

export interface ShownProcess extends ProcessFacts {
  /** The name of its program file. */
  readonly command: Bytes;
  readonly programPath: Bytes;
  readonly environment: ReadonlyMap<Bytes, Bytes>;
  readonly folder: Bytes;
  readonly umask: number;
  readonly descriptors: ReadonlyMap<number, OpenFile>;
  readonly files: Files;
  /** The kernel of its container. */
  readonly system: unknown;
  /** For a process that its node shows. */
  readonly container?: (() => ProcessContainer) | undefined;
}

const STATES = {
  running: 'R (running)',
  sleeping: 'S (sleeping)',
  stopped: 'T (stopped)',
  zombie: 'Z (zombie)',
} as const;
const PAGE = 4096;

/** What a container's kernel knows of a process. */
interface Viewer {
  readonly mounts: readonly Mount[];
  readonly system: unknown;
  readonly capabilities: string;
  readonly isolation: Isolation;
  readonly hasNoNewPrivileges: boolean;
  /** For a process of another container in the same PID namespace. */
  containerOf?(process: ShownProcess): ProcessContainer | undefined;
}

export function processFolder(process: ShownProcess, viewer: Viewer): ComputedNode {
  const { mounts, system } = viewer;
  const owner = process.container?.() ?? viewer.containerOf?.(process) ?? viewer;
  return computedFolder({
    ...isolationFiles(owner),
    cmdline: {
      type: 'file',
      read: () =>
        process.state === 'zombie'
          ? ''
          : process.title === undefined
            ? process.argv.map((argument) => `${argument}\0`).join('')
            : `${process.title}\0`,
    },
    comm: { type: 'file', read: () => `${process.command.slice(0, 15)}\n` },
    cwd: { type: 'link', target: () => process.folder },
    environ: {
      type: 'file',
      read: () => [...process.environment].map(([name, value]) => `${name}=${value}\0`).join(''),
    },
    exe: { type: 'link', target: () => process.programPath },
    fd: descriptorFolder(process.descriptors),
    mounts: { type: 'file', read: () => mountTable(mounts) },
    oom_score_adj: { type: 'file', read: () => `${owner.isolation.oomScoreAdjust ?? 0}\n` },
    root: process.system === system ? { type: 'link', target: () => '/' } : foreignFolder(process.files, ''),
    stat: { type: 'file', read: () => statLine(process) },
    statm: {
      type: 'file',
      read: () => `${Math.ceil(process.memoryBytes / PAGE)} ${Math.ceil(process.memoryBytes / PAGE)} 0 0 0 0 0\n`,
    },
    status: { type: 'file', read: () => status(process, owner) },
  });
}

/** The files of another container. Simplified: they cannot be changed, and belong to root. */
function foreignFolder(files: Files, path: Bytes): ComputedFolder {
  return {
    type: 'folder',
    names: () => {
      const names = files.list(path === '' ? '/' : path);
      return names.ok ? names.value : [];
    },
    find: (name) => {
      const inside = `${path}/${name}`;
      const facts = files.facts(inside);
      if (!facts.ok) return undefined;
      if (facts.value.type === 'folder') return foreignFolder(files, inside);
      const content = (): Bytes => {
        const read = files.readFile(inside);
        return read.ok ? read.value : '';
      };
      return { type: 'file', read: content };
    },
  };
}

function descriptorFolder(descriptors: ReadonlyMap<number, OpenFile>): ComputedNode {
  return {
    type: 'folder',
    names: () => [...descriptors.keys()].map(String),
    find: (name) => {
      const file = /^\d+$/.test(name) ? descriptors.get(Number(name)) : undefined;
      return file && { type: 'link', target: () => (file.isTerminal ? '/dev/pts/0' : `pipe:[${name}]`), file };
    },
  };
}

function mountTable(mounts: readonly Mount[]): Bytes {
  return mounts
    .map(
      (mount) =>
        `${mount.source} ${mount.path} ${mount.type} ${mountOptions({ ...mount, sizeBytes: mount.volume.maxBytes })} 0 0\n`,
    )
    .join('');
}

function status(
  process: ShownProcess,
  { capabilities, hasNoNewPrivileges, isolation }: Viewer | ProcessContainer,
): Bytes {
  const { pid, parentPid, uid, gid, groups, memoryBytes } = process;
  const kilobytes = `${String(Math.ceil(memoryBytes / 1024)).padStart(8)} kB`;
  const none = '0'.repeat(16);
  const own = uid === 0 ? capabilities : none;
  return [
    `Name:\t${process.command.slice(0, 15)}`,
    `Umask:\t${process.umask.toString(8).padStart(4, '0')}`,
    `State:\t${STATES[process.state]}`,
    `Tgid:\t${pid}`,
    'Ngid:\t0',
    `Pid:\t${pid}`,
    `PPid:\t${parentPid}`,
    'TracerPid:\t0',
    `Uid:\t${uid}\t${uid}\t${uid}\t${uid}`,
    `Gid:\t${gid}\t${gid}\t${gid}\t${gid}`,
    `FDSize:\t64`,
    `Groups:\t${groups.join(' ')} `,
    `VmSize:\t${kilobytes}`,
    `VmRSS:\t${kilobytes}`,
    'Threads:\t1',
    `CapInh:\t${none}`,
    `CapPrm:\t${own}`,
    `CapEff:\t${own}`,
    `CapBnd:\t${capabilities}`,
    `CapAmb:\t${none}`,
    `NoNewPrivs:\t${hasNoNewPrivileges ? 1 : 0}`,
    ...seccompLines(isolation),
    '',
  ].join('\n');
}

function statLine({ pid, command, state, parentPid, group, cpuUs, startedAtUs, memoryBytes }: ShownProcess): Bytes {
  const ticks = (us: number): number => Math.floor(us / 10_000);
  const start = `${pid} (${command.slice(0, 15)}) ${STATES[state].charAt(0)} ${parentPid} ${group} ${group} 0 -1 0 0 0 0 0`;
  return `${start} ${ticks(cpuUs)} 0 0 0 20 0 1 0 ${ticks(startedAtUs)} ${memoryBytes} ${Math.ceil(memoryBytes / PAGE)} ${'0 '.repeat(27)}0\n`;
}
