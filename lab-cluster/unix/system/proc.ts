// The file system /proc: the processes of the container, and facts about the machine.
import type { Rng } from '../../base/sim/sim.ts';
import { type ComputedFolder, type ComputedNode, computedFolder, ComputedVolume } from '../files/computed-volume.ts';
import type { FilesUser } from '../files/files-user.ts';
import type { Mount } from '../files/mounts.ts';
import type { Bytes } from '../program.ts';
import type { Cpu } from './cpu.ts';
import type { Isolation } from './isolation.ts';
import { type KernelSettings, settingsFolder } from './kernel-settings.ts';
import { KERNEL_VERSION, type MachineFacts } from './machine.ts';
import { processFolder, type ShownProcess } from './proc-process.ts';

/** What /proc reads of a container. */
export interface ProcSource {
  readonly machine: MachineFacts;
  readonly hostname: Bytes;
  /** Seconds since 1970. */
  readonly nowS: number;
  readonly rng: Rng;
  readonly clock: { readonly nowUs: number };
  readonly cpu: Cpu;
  readonly mounts: readonly Mount[];
  readonly system: unknown;
  readonly capabilities: string;
  readonly hasNoNewPrivileges: boolean;
  readonly isolation: Isolation;
  readonly kernelSettings: KernelSettings;
  readonly memory: { readonly usedBytes: number };
  /** Only the machine itself shows its swap and modules. */
  readonly swapBytes?: number;
  readonly kernelFiles?: Readonly<Record<string, () => Bytes>>;
  process(pid: number): ShownProcess | undefined;
  readonly processes: readonly ShownProcess[];
}

export function createProc(source: ProcSource): ComputedVolume {
  return new ComputedVolume(source, () => createRoot(source));
}

function createRoot(source: ProcSource): ComputedFolder {
  const fixed = computedFolder({
    ...Object.fromEntries(Object.entries(source.kernelFiles ?? {}).map(([name, read]) => [name, file(read)])),
    self: { type: 'link', target: ({ pid }) => String(pid) },
    'thread-self': { type: 'link', target: ({ pid }) => `${pid}/task/${pid}` },
    mounts: { type: 'link', target: () => 'self/mounts' },
    cmdline: file(() => 'BOOT_IMAGE=/vmlinuz root=/dev/vda1 ro\n'),
    cpuinfo: file(() => cpuInfo(source.machine.cpus)),
    filesystems: file(() => 'nodev\tsysfs\nnodev\ttmpfs\nnodev\tproc\nnodev\toverlay\n\text4\n'),
    loadavg: file(() => loadAverage(source)),
    meminfo: file(() => memoryInfo(source)),
    stat: file(() => cpuStatistics(source)),
    sys: sysFolder(source),
    uptime: file(() => uptime(source)),
    version: file(() => `Linux version ${source.machine.kernelRelease} (gcc) ${KERNEL_VERSION}\n`),
  });
  return {
    type: 'folder',
    names: (user) => [...source.processes.map(({ pid }) => String(pid)), ...fixed.names(user)],
    find: (name, user) => (/^[1-9]\d*$/.test(name) ? findProcess(source, Number(name)) : fixed.find(name, user)),
  };
}

function file(read: (user: FilesUser) => Bytes): ComputedNode {
  return { type: 'file', read };
}

function findProcess(source: ProcSource, pid: number): ComputedNode | undefined {
  const process = source.process(pid);
  return process && processFolder(process, source);
}

export function sysFolder({
  machine,
  hostname,
  rng,
  kernelSettings,
}: Pick<ProcSource, 'machine' | 'hostname' | 'rng' | 'kernelSettings'>): ComputedNode {
  return settingsFolder(kernelSettings, {
    'kernel.hostname': file(() => `${hostname}\n`),
    'kernel.osrelease': file(() => `${machine.kernelRelease}\n`),
    'kernel.ostype': file(() => 'Linux\n'),
    'kernel.random.uuid': file(() => `${rng.uuid()}\n`),
    'kernel.version': file(() => `${KERNEL_VERSION}\n`),
  });
}

function cpuInfo(cpus: number): Bytes {
  const blocks: Bytes[] = [];
  for (let number = 0; number < cpus; number++) {
    blocks.push(
      `processor\t: ${number}\nvendor_id\t: Kubelab\ncpu family\t: 6\nmodel\t\t: 1\nmodel name\t: Simulated CPU\nstepping\t: 1\n` +
        `cpu MHz\t\t: 1000.000\ncache size\t: 32768 KB\nphysical id\t: 0\nsiblings\t: ${cpus}\ncore id\t\t: ${number}\ncpu cores\t: ${cpus}\n` +
        `flags\t\t: fpu tsc msr cx8 cmov mmx fxsr sse sse2 ht syscall nx lm\nbogomips\t: 2000.00\naddress sizes\t: 46 bits physical, 48 bits virtual\n\n`,
    );
  }
  return blocks.join('');
}

/** Simplified: the memory of other containers on the machine counts as free. */
function memoryInfo({ machine, memory, swapBytes = 0 }: ProcSource): Bytes {
  const total = machine.memoryBytes;
  const cached = Math.round(total / 16);
  const free = Math.max(0, total - memory.usedBytes - cached);
  const rows: readonly (readonly [string, number])[] = [
    ['MemTotal', total],
    ['MemFree', free],
    ['MemAvailable', free + cached],
    ['Buffers', 0],
    ['Cached', cached],
    ['SwapCached', 0],
    ['Active', memory.usedBytes],
    ['Inactive', cached],
    ['SwapTotal', swapBytes],
    ['SwapFree', swapBytes],
    ['Dirty', 0],
    ['Writeback', 0],
    ['AnonPages', memory.usedBytes],
    ['Mapped', 0],
    ['Shmem', 0],
    ['Slab', 0],
    ['SReclaimable', 0],
    ['CommitLimit', Math.round(total / 2)],
    ['Committed_AS', memory.usedBytes],
  ];
  return rows
    .map(([name, bytes]) => `${`${name}:`.padEnd(16)}${String(Math.floor(bytes / 1024)).padStart(8)} kB\n`)
    .join('');
}

/** Simplified: the load is that of this moment, without averages. */
function loadAverage({ processes, cpu }: ProcSource): Bytes {
  const load = cpu.busy.toFixed(2);
  const running = processes.filter(({ state }) => state === 'running').length;
  return `${load} ${load} ${load} ${running}/${processes.length} ${Math.max(0, ...processes.map(({ pid }) => pid))}\n`;
}

function uptime({ machine, clock, cpu }: ProcSource): Bytes {
  const seconds = (clock.nowUs - machine.startedAtUs) / 1_000_000;
  return `${seconds.toFixed(2)} ${Math.max(0, seconds * machine.cpus - cpu.usedUs / 1_000_000).toFixed(2)}\n`;
}

function cpuStatistics({ machine, clock, cpu, processes }: ProcSource): Bytes {
  const ticks = (us: number): number => Math.floor(us / 10_000);
  const used = ticks(cpu.usedUs);
  const idle = Math.max(0, ticks(clock.nowUs - machine.startedAtUs) * machine.cpus - used);
  const running = processes.filter(({ state }) => state === 'running').length;
  return `cpu  ${used} 0 0 ${idle} 0 0 0 0 0 0\nbtime 0\nprocesses ${processes.length}\nprocs_running ${running}\nprocs_blocked 0\n`;
}
