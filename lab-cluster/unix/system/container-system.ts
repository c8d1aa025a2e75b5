// The kernel of a container: its processes, and what they share.
import type { Sim, Task, Timer } from '../../base/sim/sim.ts';
import { openDevice, withReadingCost } from '../files/devices.ts';
import { FileMemory } from '../files/file-memory.ts';
import type { Attempt } from '../files/files.ts';
import type { Mount } from '../files/mounts.ts';
import type { FilesUser } from '../files/files-user.ts';
import { ALL_POWERS, type RootPowers } from '../files/rights.ts';
import { ROOT, Volume } from '../files/volume.ts';
import type { Network } from '../network.ts';
import type { Bytes, Credentials, OpenFile, Program, Signal, System } from '../program.ts';
import { type CapabilityChanges, capabilitySet, rootPowers } from './capabilities.ts';
import type { CpuPool } from './cpu-pool.ts';
import { Cpu } from './cpu.ts';
import { findExecutable, type Lookup } from './executable.ts';
import type { GapNotes } from './gap-notes.ts';
import { type Isolation, PLAIN_ISOLATION } from './isolation.ts';
import type { KernelSettings } from './kernel-settings.ts';
import { DEFAULT_MACHINE, type MachineFacts } from './machine.ts';
import { type FailedMount, type MountRequest, MountTable } from './mount-table.ts';
import { PidNamespace } from './pid-namespace.ts';
import { createPipe } from './pipe.ts';
import { createProc } from './proc.ts';
import { NEVER, type ProcessHost, PROGRAM_MEMORY_BYTES, RunningProcess, type Sleep } from './running-process.ts';
import { createControlGroup, createSys } from './sysfs.ts';
import type { ShownProcess } from './proc-process.ts';
import type { Unsimulated } from '../unsimulated.ts';

export interface SystemOptions {
  readonly hostname: Bytes;
  readonly network: Network;
  /** The container's own layer, on top of its image. */
  readonly volume: Volume;
  readonly isRootReadOnly?: boolean;
  /** Besides /proc, /sys and /dev/shm, which every container has. */
  readonly mounts?: readonly MountRequest[];
  /** The programs that program files name. */
  readonly programs: ReadonlyMap<Bytes, Program>;
  readonly cpus?: number;
  /** The CPUs of the machine, for which containers compete. Without it, this container is alone. */
  readonly cpuPool?: CpuPool;
  /** The clock by which processes wait for the CPU. Without it, that of the simulation. */
  readonly cpuClock?: Sim['clock'];
  /** Its part when the CPUs are scarce. */
  readonly cpuWeight?: number;
  /** /dev/shm, if the container shares it with others of its pod. */
  readonly sharedMemory?: Volume;
  /** Changes to the capabilities that containers usually have. */
  readonly capabilities?: CapabilityChanges;
  /** Its processes cannot gain rights. */
  readonly hasNoNewPrivileges?: boolean;
  readonly memoryLimitBytes?: number;
  /** What the image's server uses, which does not say so itself. */
  readonly serverMemoryBytes?: number;
  readonly machine?: MachineFacts;
  /** Whether the timers of processes are background work, which does not keep the cluster from being idle. */
  readonly background: boolean;
  /** Shared with other containers of the pod. Without it, the container has its own. */
  readonly pids?: PidNamespace;
  /** Called when the processes use more memory than the limit, before all of them are killed. */
  readonly onOutOfMemory?: () => void;
  /** The list for its facts, if they must outlast it. */
  readonly unsimulated?: Unsimulated[];
  readonly gapNotes?: GapNotes;
  readonly hasUnknownSibling?: () => boolean;
}

export interface Limits {
  readonly cpuLimit?: number;
  readonly cpuShares: number;
  readonly memoryLimitBytes?: number;
}

/** A process that is started from outside: the entry point, or the command of `kubectl exec`. */
export interface Launch extends Partial<Credentials> {
  readonly argv: readonly Bytes[];
  readonly environment?: ReadonlyMap<Bytes, Bytes>;
  readonly folder?: Bytes;
  readonly descriptors?: ReadonlyMap<number, OpenFile>;
  /** What a user tries in a session says nothing about the container's own programs. */
  readonly isOfSession?: boolean;
  /** Called with the exit code. */
  readonly onEnd?: (code: number) => void;
}

/** A process that this system shows but does not run, such as a service of the machine. */
export interface OutsideProcess extends ShownProcess {
  /** Returns false if the simulation has no answer to the signal. */
  send(signal: Signal): boolean;
}

const SHARED_MEMORY_BYTES = 64 * 1024 * 1024;

/** The files of /dev/shm. */
export function createSharedMemory(): Volume {
  const volume = new Volume({ maxBytes: SHARED_MEMORY_BYTES, isInMemory: true });
  volume.edit(volume.get(ROOT)).mode = 0o1777;
  return volume;
}

export class ContainerSystem implements System, ProcessHost {
  readonly sim: Sim;
  readonly hostname: Bytes;
  readonly network: Network;
  readonly background: boolean;
  readonly programs: ReadonlyMap<Bytes, Program>;
  readonly cpu: Cpu;
  readonly fileMemory = new FileMemory();
  readonly rootPowers: RootPowers;
  readonly root: Mount;
  readonly mounts: readonly Mount[];
  /** Mounts that could not be made. With one of them, a container does not start. */
  readonly failedMounts: readonly FailedMount[];
  readonly machine: MachineFacts;
  readonly unsimulated: Unsimulated[];
  serverMemoryBytes: number;
  hasCpuLimit: boolean;
  hasMemoryLimit: boolean;
  current: RunningProcess | undefined;
  readonly #options: SystemOptions;
  #memoryLimitBytes: number | undefined;
  readonly #pids: PidNamespace;
  /** The processes of this container. */
  readonly #own = new Set<RunningProcess>();
  /** The container ends with its first process. */
  #first: RunningProcess | undefined;
  readonly #endings = new Map<RunningProcess, (code: number) => void>();

  constructor(sim: Sim, options: SystemOptions) {
    this.sim = sim;
    this.#options = options;
    this.unsimulated = options.unsimulated ?? [];
    this.hostname = options.hostname;
    this.network = options.network;
    this.background = options.background;
    this.programs = options.programs;
    this.#pids = options.pids ?? new PidNamespace();
    this.machine = options.machine ?? DEFAULT_MACHINE;
    this.serverMemoryBytes = options.serverMemoryBytes ?? 0;
    this.hasCpuLimit = options.cpus !== undefined;
    this.hasMemoryLimit = options.memoryLimitBytes !== undefined;
    this.#memoryLimitBytes = options.memoryLimitBytes;
    this.rootPowers = options.capabilities === undefined ? ALL_POWERS : rootPowers(options.capabilities);
    this.fileMemory.onGrowth = () => this.memoryChanged();
    const { cpus: limit = this.machine.cpus, background, cpuPool: pool, cpuWeight: weight } = options;
    this.cpu = new Cpu(options.cpuClock ?? sim.clock, {
      limit,
      background,
      ...(pool && { pool }),
      ...(weight && { weight }),
    });
    const table = new MountTable(options.volume, [...this.#ownMounts(), ...(options.mounts ?? [])], this.nowS);
    this.root = table.root;
    this.root.isReadOnly = options.isRootReadOnly === true;
    this.mounts = table.mounts;
    this.failedMounts = table.failed;
  }

  get clock(): Sim['clock'] {
    return this.sim.clock;
  }

  get rng(): Sim['rng'] {
    return this.sim.rng;
  }

  get cpus(): number {
    return this.cpu.limit;
  }

  hasUnknownSibling(): boolean {
    return this.#options.hasUnknownSibling?.() ?? false;
  }

  get nowS(): number {
    return this.sim.clock.calendar.dateUs(this.sim.clock.nowUs) / 1_000_000;
  }

  /** Containers of a node say more. */
  get isolation(): Isolation {
    return PLAIN_ISOLATION;
  }

  get kernelSettings(): KernelSettings {
    return { isWritable: false, valuesOf: () => new Map() };
  }

  get gapNotes(): GapNotes | undefined {
    return this.#options.gapNotes;
  }

  get pingers(): System['pingers'] {
    return this.isolation.pingers;
  }

  get capabilities(): string {
    return capabilitySet(this.#options.capabilities);
  }

  get hasNoNewPrivileges(): boolean {
    return this.#options.hasNoNewPrivileges === true;
  }

  get system(): System {
    return this;
  }

  get firstPid(): number {
    return 1;
  }

  get outsideProcesses(): readonly OutsideProcess[] {
    return [];
  }

  get processes(): readonly ShownProcess[] {
    const outside = this.outsideProcesses.filter(({ pid }) => this.#pids.get(pid) === undefined);
    return outside.length === 0 ? this.#pids.all : [...this.#pids.all, ...outside].sort((a, b) => a.pid - b.pid);
  }

  /** The sleeps that its own programs are in now, without those of a user's session. */
  get sleeps(): readonly Sleep[] {
    const running = [...this.#own].filter(({ end, isOfSession }) => !end.settled && !isOfSession);
    return running.flatMap(({ currentSleep }) => currentSleep ?? []);
  }

  process(pid: number): ShownProcess | undefined {
    return this.#pids.get(pid) ?? this.outsideProcesses.find((process) => process.pid === pid);
  }

  get memory(): System['memory'] {
    let usedBytes = this.serverMemoryBytes + this.fileMemory.bytes;
    for (const process of this.#own) usedBytes += process.memoryBytes;
    const limitBytes = this.#memoryLimitBytes ?? this.machine.memoryBytes;
    // At the limit, Linux first drops the pages with the code of programs, which it can read again.
    const codeBytes = this.#own.size * PROGRAM_MEMORY_BYTES;
    const fits = usedBytes - codeBytes <= limitBytes;
    return { limitBytes, usedBytes: fits ? Math.min(usedBytes, limitBytes) : usedBytes };
  }

  /** Changes what the container may use while it runs. Without a limit, the earlier one stays. */
  setLimits({ cpuLimit, cpuShares, memoryLimitBytes }: Limits): void {
    this.hasCpuLimit ||= cpuLimit !== undefined;
    this.hasMemoryLimit ||= memoryLimitBytes !== undefined;
    this.#memoryLimitBytes = memoryLimitBytes ?? this.#memoryLimitBytes;
    this.cpu.limit = cpuLimit ?? this.cpu.limit;
    this.cpu.weight = cpuShares;
  }

  after(ms: number, act: () => void): Timer {
    return this.sim.clock.after(ms * 1000, this.background, act);
  }

  createPipe(): { readonly reader: OpenFile; readonly writer: OpenFile } {
    return createPipe(() => this.#breakPipe());
  }

  /** The writer of a pipe that nothing reads gets SIGPIPE, which usually ends it. */
  *#breakPipe(): Task<void> {
    const writer = this.current;
    writer?.signal('PIPE');
    if (writer?.end.settled === true) yield NEVER;
  }

  openDevice(device: Bytes, user: FilesUser): Attempt<OpenFile> {
    const opened = openDevice(device, this.sim.rng, user);
    if (!opened.ok) return opened;
    return { ok: true, value: withReadingCost(device, opened.value, (steps) => this.current?.work(steps)) };
  }

  /** Starts a process from outside. The container ends with the first one. */
  launch(launch: Launch): Lookup<RunningProcess> {
    const pid = this.nextPid();
    if (pid === undefined) return { ok: false, error: 'EAGAIN' };
    const {
      argv,
      environment = new Map<Bytes, Bytes>(),
      folder = '/',
      descriptors = new Map<number, OpenFile>(),
    } = launch;
    const { uid = 0, gid = 0, groups = [gid] } = launch;
    const user = { uid, gid, groups, umask: 0o022 };
    const program = { programPath: '', toolkit: 'busybox', isThread: false } as const;
    const begin = { pid, parent: undefined, group: pid, argv, environment, descriptors, folder, ...program, ...user };
    const process = new RunningProcess(this, { ...begin, isOfSession: launch.isOfSession });
    const found = findExecutable(process.files, this.programs, argv, environment.get('PATH'));
    if (!found.ok) {
      process.descriptors.clear();
      return found;
    }
    process.argv = found.value.argv;
    process.programPath = found.value.path;
    process.toolkit = found.value.toolkit;
    if (launch.onEnd !== undefined) this.#endings.set(process, launch.onEnd);
    this.#first ??= process;
    this.add(process);
    process.run(found.value.program);
    return { ok: true, value: process };
  }

  /** The numbers of the processes, which another container can share. */
  get pids(): PidNamespace {
    return this.#pids;
  }

  /** The first process and its descendants, without the commands of clients and probes. */
  get program(): readonly RunningProcess[] {
    const family = (process: RunningProcess): RunningProcess[] => [process, ...[...process.children].flatMap(family)];
    return this.#first === undefined ? [] : family(this.#first);
  }

  /** Sends a signal from outside to the process with which the container ends. */
  signalEntry(signal: Signal): void {
    this.#first?.signal(signal, true);
  }

  /** Sends a signal from outside the container, as the container runtime does it. */
  signal(pid: number, signal: Signal): void {
    this.#pids.get(pid)?.signal(signal, true);
  }

  kill(pid: number, signal: Signal, sender: Credentials): Attempt<void> {
    const targets = pid > 0 ? [this.#pids.get(pid)].filter((found) => found !== undefined) : this.#pids.group(-pid);
    const outside = targets.length === 0 ? this.outsideProcesses.find((process) => process.pid === pid) : undefined;
    if (outside !== undefined)
      return sender.uid === 0 && outside.send(signal) ? { ok: true, value: undefined } : { ok: false, error: 'EPERM' };
    if (targets.length === 0) return { ok: false, error: 'ESRCH' };
    const allowed = targets.filter(({ uid }) => sender.uid === 0 || sender.uid === uid);
    for (const process of allowed) process.signal(signal);
    return allowed.length === 0 ? { ok: false, error: 'EPERM' } : { ok: true, value: undefined };
  }

  nextPid(): number | undefined {
    return this.#pids.next();
  }

  add(process: RunningProcess): void {
    this.#pids.add(process);
    this.#own.add(process);
  }

  ended(process: RunningProcess): void {
    if (process === this.#first) {
      this.#endOthers(process);
      // The files can outlive this container.
      this.fileMemory.onGrowth = undefined;
    }
    const init = this.#pids.get(1);
    for (const child of process.children) this.#adopt(child, init);
    process.children.clear();
    if (process.parent === undefined) this.remove(process);
    else process.parent.childEnded(process);
    this.#endings.get(process)?.(process.exitCode);
    this.#endings.delete(process);
  }

  #endOthers(first: RunningProcess): void {
    for (const process of [...this.#own]) {
      if (process === first) continue;
      process.signal('KILL', true);
      this.remove(process);
    }
  }

  remove(process: RunningProcess): void {
    this.#pids.remove(process);
    this.#own.delete(process);
    process.parent?.children.delete(process);
  }

  /** Kubelets set `memory.oom.group`, so Linux kills all processes of a container that needs too much. */
  memoryChanged(): void {
    const { usedBytes, limitBytes } = this.memory;
    if (usedBytes > limitBytes) this.killForMemory();
  }

  protected killForMemory(): void {
    if (this.#own.size === 0) return;
    this.#options.onOutOfMemory?.();
    for (const process of [...this.#own]) process.signal('KILL', true);
  }

  #ownMounts(): readonly MountRequest[] {
    return [
      { path: '/proc', volume: createProc(this), source: 'proc', type: 'proc' },
      { path: '/sys', volume: createSys(this), isReadOnly: true, source: 'sysfs', type: 'sysfs' },
      { path: '/sys/fs/cgroup', volume: createControlGroup(this), isReadOnly: true, source: 'cgroup', type: 'cgroup2' },
      { path: '/dev/shm', volume: this.#options.sharedMemory ?? createSharedMemory(), source: 'shm' },
    ];
  }

  /** Children of an ended process become those of pid 1. */
  #adopt(child: RunningProcess, init: RunningProcess | undefined): void {
    if (init !== undefined && !init.end.settled) return init.adopt(child);
    child.parent = undefined;
    if (child.end.settled) this.remove(child);
  }
}
