// The part of /sys that programs read: the limits and the use of the container's control group.
import { type ComputedFolder, computedFolder, type ComputedNode, ComputedVolume } from '../files/computed-volume.ts';
import type { Bytes } from '../program.ts';
import type { Isolation } from './isolation.ts';
import type { Cpu } from './cpu.ts';

const PERIOD_US = 100_000;
const MIN_QUOTA_US = 1000;

export interface SysSource {
  /** Seconds since 1970. */
  readonly nowS: number;
  readonly cpu: Cpu;
  readonly hasCpuLimit: boolean;
  readonly hasMemoryLimit: boolean;
  readonly memory: { readonly usedBytes: number; readonly limitBytes: number };
  readonly processes: readonly unknown[];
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
  const file = (read: () => Bytes | number): ComputedNode => ({ type: 'file', read: () => `${read()}\n` });
  return computedFolder({
    'cgroup.controllers': file(() => 'cpuset cpu io memory hugetlb pids rdma misc'),
    'cpu.max': file(() => `${source.hasCpuLimit ? Math.max(MIN_QUOTA_US, Math.round(cpu.limit * PERIOD_US)) : 'max'} ${PERIOD_US}`),
    'cpu.stat': file(() => `usage_usec ${Math.round(cpu.usedUs)}\nuser_usec ${Math.round(cpu.usedUs)}\nsystem_usec 0`),
    'cpu.weight': file(() => source.isolation.cpuWeight),
    'memory.current': file(() => source.memory.usedBytes),
    'memory.max': file(() => (source.hasMemoryLimit ? source.memory.limitBytes : 'max')),
    'pids.current': file(() => source.processes.length),
    'pids.max': file(() => 'max'),
  });
}
