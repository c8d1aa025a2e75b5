// The part of /sys that programs read: the limits and the use of the container's control group.
import { type ComputedFolder, computedFolder, type ComputedNode, ComputedVolume } from '../files/computed-volume.ts';
import type { Bytes } from '../program.ts';
import type { Isolation, ProcessContainer } from './isolation.ts';
import type { Cpu } from './cpu.ts';
import type { ShownProcess } from './proc-process.ts';

const PERIOD_US = 100_000;
const MIN_QUOTA_US = 1000;

export interface SysSource {
  /** Seconds since 1970. */
  readonly nowS: number;
  readonly cpu: Cpu;
  readonly hasCpuLimit: boolean;
  readonly hasMemoryLimit: boolean;
  readonly memory: { readonly usedBytes: number; readonly limitBytes: number };
  readonly processes: readonly ShownProcess[];
  readonly isolation: Isolation;
}

const SYS_ROOT = computedFolder({
  fs: computedFolder({ cgroup: computedFolder({}) }),
  kernel: computedFolder({ security: computedFolder({}) }),
  module: computedFolder({}),
});

export function createSys(source: SysSource): ComputedVolume {
  return new ComputedVolume(source, () => SYS_ROOT);
}

/** A file system of its own, by whose type programs tell the version of control groups. */
export function createControlGroup(source: SysSource): ComputedVolume {
  return new ComputedVolume(source, () => createRoot(source));
}

function createRoot(source: SysSource): ComputedFolder {
  const { cpu } = source;
  const own = computedFolder({
    'cgroup.controllers': file(() => 'cpuset cpu io memory hugetlb pids rdma misc'),
    'cpu.max': file(() => cpuMax(source.hasCpuLimit ? cpu.limit : undefined)),
    // Simplified: a CPU limit slows processes evenly, so this file counts no periods and no throttling.
    'cpu.stat': file(() => `usage_usec ${Math.round(cpu.usedUs)}\nuser_usec ${Math.round(cpu.usedUs)}\nsystem_usec 0`),
    'cpu.weight': file(() => source.isolation.cpuWeight),
    'memory.current': file(() => source.memory.usedBytes),
    'memory.max': file(() => (source.hasMemoryLimit ? source.memory.limitBytes : 'max')),
    'pids.current': file(() => source.processes.length),
    'pids.max': file(() => 'max'),
  });
  const members = (): readonly Member[] =>
    source.processes.flatMap(({ pid, container: read }) => {
      const container = read?.();
      return container === undefined
        ? []
        : [{ pid, container, path: container.isolation.visibleCgroup.split('/').slice(1) }];
    });
  return withGroups(own, members);
}

/** A process in a container of the node. `path` leads from a group to its own. */
interface Member {
  readonly pid: number;
  readonly container: ProcessContainer;
  readonly path: readonly string[];
}

function withGroups(files: ComputedFolder, members: () => readonly Member[]): ComputedFolder {
  const below = (name: string): ComputedFolder | undefined => {
    const inside = () =>
      members().flatMap(({ path: [first, ...path], ...rest }) => (first === name ? [{ ...rest, path }] : []));
    const [first] = inside();
    return first && (first.path.length === 0 ? containerGroup(inside) : withGroups(computedFolder({}), inside));
  };
  return {
    type: 'folder',
    names: (reader) => [...files.names(reader), ...new Set(members().flatMap(({ path }) => path.slice(0, 1)))],
    find: (name, reader) => files.find(name, reader) ?? below(name),
  };
}

/** Simplified: on a node, the groups of pods have no files, and those of containers only these. */
function containerGroup(members: () => readonly Member[]): ComputedFolder {
  const container = (): ProcessContainer | undefined => members()[0]?.container;
  return computedFolder({
    'cgroup.procs': file(() =>
      members()
        .map(({ pid }) => pid)
        .join('\n'),
    ),
    'cpu.max': file(() => cpuMax(container()?.cpuLimit)),
    'cpu.weight': file(() => container()?.isolation.cpuWeight ?? 1),
    'memory.current': file(() => container()?.usedBytes ?? 0),
    'memory.max': file(() => container()?.memoryLimitBytes ?? 'max'),
  });
}

function file(read: () => Bytes | number): ComputedNode {
  return { type: 'file', read: () => `${read()}\n` };
}

function cpuMax(limit: number | undefined): Bytes {
  return `${limit === undefined ? 'max' : Math.max(MIN_QUOTA_US, Math.round(limit * PERIOD_US))} ${PERIOD_US}`;
}
