// The processes and files of one container: its entry point, and the commands that clients and probes run in it.
import { cleanPath } from '../../../base/text/clean-path.ts';
import { recordChange } from '../../../base/sim/last-changes.ts';
import { containerTable } from './container-table.ts';
import { invariant } from '../../../base/sim/invariant.ts';
import { slot } from '../../../base/sim/machine.ts';
import type { Context, Micros, Sim, Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Confinement } from '../../../unix/files/confinement.ts';
import type { Errno } from '../../../unix/files/files.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import { ProcessFiles } from '../../../unix/files/process-files.ts';
import type { Listener, Network } from '../../../unix/network.ts';
import type { Bytes, Credentials, OpenFile, Process, Program, System } from '../../../unix/program.ts';
import { ContainerSystem, type OutsideProcess } from '../../../unix/system/container-system.ts';
import { CpuPool } from '../../../unix/system/cpu-pool.ts';
import { capabilityBits } from '../../../unix/system/capabilities.ts';
import { findExecutable, type Lookup } from '../../../unix/system/executable.ts';
import type { GapNotes } from '../../../unix/system/gap-notes.ts';
import type { KernelSettings } from '../../../unix/system/kernel-settings.ts';
import { machineFactsOf } from '../node-size.ts';
import type { PidNamespace } from '../../../unix/system/pid-namespace.ts';
import type { RunningProcess } from '../../../unix/system/running-process.ts';
import type { CommandHost } from '../commands/command.ts';
import { nodeCommands } from '../commands/node-commands.ts';
import {
  type FileChange,
  hasFileChanges,
  lastFileChange,
  placeInVolume,
  recordFileChange,
  recordUserPath,
} from '../file-changes.ts';
import type { ContainerLog } from './container-log.ts';
import {
  CLIENT_PROGRAM,
  commonPrograms,
  expectPrograms,
  KUBECTL,
  possibleCommands,
  TERMINATION_MESSAGE_PATH,
  UNKNOWN_PROGRAM,
} from './image-files.ts';
import {
  COMPUTED_ENTRY,
  environmentOf,
  folderOf,
  mountsOf,
  ownLayer,
  userOf,
  withTerminal,
} from './container-setup.ts';
import type { ContainerResources, CriSandbox } from './cri.ts';
import { machineOf } from './handlers.ts';
import { imageGapNotes, withListingNote } from './image-gaps.ts';
import { expectMountedFiles } from './image-volumes.ts';
import { type ContainerIsolation, containerIsolation } from './isolation/container-isolation.ts';
import { kernelSettingsOf } from './isolation/kernel-settings.ts';
import { exceedsLimit } from './image-program.ts';
import { isImageServer } from './server-memory.ts';
import { MainStreams } from './main-streams.ts';
import { finalCommands, namedCommands } from './named-commands.ts';
import { podSharedMemory } from './pod-processes.ts';
import { ownPrograms, type ProgramHost } from './own-programs.ts';
import { runtimeOf } from './products/registry.ts';
import { programsOfRelease } from './release-programs.ts';
import { confinementOf } from './security-profiles.ts';
import { loadPrograms } from '../../../unix/load-programs.ts';
import { isListeningAt } from '../../../unix/sockets/machine-sockets.ts';
import type { ProcessContainer } from '../../../unix/system/isolation.ts';
import type { ShownProcess } from '../../../unix/system/proc-process.ts';
import { serveWithFault } from './faulty-server.ts';
import { PAUSE_SETTINGS, seenFromOutside } from './isolation/outside-view.ts';
import { recordMemory, recordSocket } from './run-records.ts';
import type { RunRecord } from './run-types.ts';
import { pidOf } from '../kernel/pids.ts';

export interface ContainerUnixOptions extends ProgramHost {
  /** The container's. */
  readonly id: string;
  /** Outlives the container runtime. */
  readonly sim: Sim;
  readonly sandbox: CriSandbox;
  readonly network: Network;
  readonly log: ContainerLog;
  readonly serverMemoryBytes: number;
  /** With hostPID. */
  readonly nodeProcesses?: (() => readonly OutsideProcess[]) | undefined;
  readonly run?: RunRecord | undefined;
  /** Absent on a machine without a cluster. */
  readonly kubectl?: Program | undefined;
  /** Those of another container, whose processes this one shares. */
  readonly pids?: PidNamespace;
  /** On the user's computer: the clock by which processes wait for the CPU. */
  readonly cpuClock?: Sim['clock'] | undefined;
  readonly onEnd: (end: ProcessEnd) => void;
}

/** How the entry point has ended. `message`: what it wrote to its termination message file. */
export interface ProcessEnd {
  readonly exitCode: number;
  readonly isOutOfMemory: boolean;
  readonly message: string;
}

let programs: ReadonlyMap<Bytes, Program> | undefined;

function hostOf(system: System): ProgramHost {
  invariant(system instanceof ContainerUnix, () => 'a program of an image runs outside of a container');
  return system.options;
}

function isOfProbeOrHook({ system, pid, isOfSession }: Process): boolean {
  return !isOfSession && system instanceof ContainerUnix && !system.program.some((each) => each.pid === pid);
}

function commandHostOf(system: System): CommandHost {
  invariant(system instanceof ContainerUnix, () => 'a command of a node runs outside of a container');
  return { sim: system.options.sim, client: system.client };
}

function allPrograms(): ReadonlyMap<Bytes, Program> {
  const all = new Map([...commonPrograms(), ...ownPrograms(hostOf, isOfProbeOrHook), ...nodeCommands(commandHostOf)]);
  const [ofNode, ofImage] = [all.get('etcdctl'), all.get(CLIENT_PROGRAM)] as [Program, Program];
  all.set(KUBECTL, (process) =>
    ((process.system as ContainerUnix).options.kubectl ?? (all.get('absent') as Program))(process),
  );
  all.set(
    'ls',
    withListingNote(all.get('ls') as Program, (system) =>
      commandHostOf(system).client === undefined ? undefined : hostOf(system),
    ),
  );
  // Only pods in the network of their node reach the cluster's own etcd.
  return all.set('etcdctl', (process) =>
    ((process.system as ContainerUnix).options.sandbox.config.hostNetwork ? ofNode : ofImage)(process),
  );
}

/** `MaxContainerTerminationMessageLength` of the kubelet. */
const MAX_MESSAGE_BYTES = 4096;
/** A user's command that has used this much CPU time is a load. */
const LOAD_US = 1_000_000;

export class ContainerUnix extends ContainerSystem {
  readonly options: ContainerUnixOptions;
  readonly streams: MainStreams;
  /** Settled when the entry point has ended, and with it the container. */
  readonly end = new Promised<number>();
  readonly openedAtUs: Micros;
  readonly confinement: Confinement | undefined;
  readonly #environment: ReadonlyMap<Bytes, Bytes>;
  readonly #folder: Bytes;
  readonly #user: Credentials;
  /** The requests of users whose commands run here, by their first process. */
  readonly #clients = new WeakMap<RunningProcess, Context>();
  /** A change is news only at the first look of the container's programs. */
  #seen: WeakSet<FileChange> | undefined;
  #busyUs: WeakMap<Context, number> | undefined;
  #isOutOfMemory = false;
  #isServerCounted: boolean;
  /** Computed when a process first looks. */
  #isolation: ContainerIsolation | undefined;
  /** The image's own program, until its workers have begun. */
  #server: RunningProcess | undefined;
  #entry: RunningProcess | undefined;

  constructor(options: ContainerUnixOptions) {
    const { sim, config, sandbox, network, log } = options;
    super(sim, {
      hostname: toBytes(sandbox.config.hostname),
      network,
      volume: ownLayer(options),
      mounts: mountsOf(options),
      isRootReadOnly: config.isRootReadOnly === true,
      sharedMemory: podSharedMemory(sim.machine, sandbox),
      programs: programsOfRelease(config.image, (programs ??= allPrograms())),
      background: false,
      hasUnknownSibling() {
        const { bySandbox, containers } = containerTable(sim.machine);
        const all = (bySandbox.get(sandbox.id) ?? []).flatMap((id) => containers.get(id) ?? []);
        return all.some(
          (each) => each.config.name !== config.name && each.state === 'running' && each.program.isPlaceholder === true,
        );
      },
      unsimulated: options.log.unsimulated,
      ...(options.pids === undefined ? {} : { pids: options.pids }),
      onOutOfMemory: () => (this.#isOutOfMemory = true),
      machine: machineOf(sim.machine, sandbox.config.handler),
      ...(options.cpuClock === undefined
        ? { cpuPool: slot(sim.machine.kernel, 'cpus', () => new CpuPool(machineFactsOf(sim.machine).cpus)) }
        : { cpuClock: options.cpuClock }),
      cpuWeight: config.cpuShares,
      ...(config.capabilities === undefined ? {} : { capabilities: config.capabilities }),
      hasNoNewPrivileges: config.hasNoNewPrivileges === true,
      serverMemoryBytes: options.serverMemoryBytes,
      ...(config.cpuLimit === undefined ? {} : { cpus: config.cpuLimit }),
      ...(config.memoryLimitBytes === undefined ? {} : { memoryLimitBytes: config.memoryLimitBytes }),
    });
    this.options = options;
    this.#isServerCounted = options.serverMemoryBytes > 0;
    this.openedAtUs = sim.clock.nowUs;
    this.confinement = confinementOf(sim.machine, config);
    this.streams = new MainStreams(this, log, config);
    this.#user = userOf(options);
    this.#environment = environmentOf(options, this.#user.uid);
    this.#folder = folderOf(options);
    if (options.image.contents === 'any' && options.computed === undefined) this.#expectStartedPrograms();
  }

  /** A start script from a volume ends with a program of the image, even if nothing else is known of the image. */
  #expectStartedPrograms(): void {
    const { command, args } = this.options.config;
    for (const path of namedCommands([...command, ...args]).filter((name) => name.includes('/'))) {
      const script = this.#readAsRoot(path);
      if (!script.startsWith('\x7fELF'))
        expectPrograms(this.root.volume, finalCommands(toText(script)), UNKNOWN_PROGRAM, this.#folder);
    }
  }

  override get isolation(): ContainerIsolation {
    const { id, sandbox, config, sim } = this.options;
    return (this.#isolation ??= containerIsolation(
      runtimeOf(sim.machine),
      sandbox,
      { ...config, cpuShares: this.cpu.weight },
      id,
    ));
  }

  override setLimits(limits: ContainerResources): void {
    super.setLimits(limits);
    this.#isolation = undefined;
  }

  override get kernelSettings(): KernelSettings {
    const { sim, sandbox, config } = this.options;
    return kernelSettingsOf(sim.machine, sandbox, config);
  }

  override get gapNotes(): GapNotes {
    const { isUnlisted, built, project } = this.options.image;
    // An image file or a build says what the image's own programs need, so their errors stand.
    const isGuessed = isUnlisted === true && built === undefined && project === undefined;
    return isGuessed || this.client !== undefined
      ? imageGapNotes(this.options)
      : { onRejection: loadPrograms().noteOnRejection };
  }

  override get capabilities(): string {
    return capabilityBits(this.isolation.capabilities);
  }

  /** The request of the user whose command runs at this moment, for example in a shell. */
  get client(): Context | undefined {
    let process = this.current;
    while (process?.parent !== undefined) process = process.parent;
    return process && this.#clients.get(process);
  }

  onAccess(given: Bytes, access: 'look' | 'change'): void {
    const { sim, client, options } = this;
    const matters = client === undefined ? hasFileChanges(sim) : access === 'change';
    if (!matters || this.current === undefined || given.startsWith('/dev/')) return;
    const [{ podUid }, path] = [options.sandbox.config, cleanPath(given)];
    const place = placeInVolume(sim, podUid, options.config.mounts, path) ?? { owner: this, path };
    if (access === 'change') {
      if (client !== undefined && options.run !== undefined) recordUserPath(options.run, path, client.span);
      recordChange(sim, 'written file', podUid, client?.span);
      return recordFileChange(sim, place, client && { atUs: sim.clock.nowUs, span: client.span });
    }
    const change = lastFileChange(sim, place);
    if (change === undefined || change.atUs < this.openedAtUs || this.#seen?.has(change)) return;
    (this.#seen ??= new WeakSet()).add(change);
    if ('span' in change && place.owner === this && options.run !== undefined) options.run.hasSeenUserEdit = true;
    if ('span' in change) recordChange(sim, 'new input', podUid, change.span);
    else recordChange(sim, 'read revision', podUid, change.revision);
  }

  override get firstPid(): number {
    const { nodeProcesses, sim, id } = this.options;
    return nodeProcesses === undefined ? 1 : pidOf(sim.machine, id);
  }

  /** Simplified: in /proc, the node's own services show the namespaces and rights of this container. */
  override get outsideProcesses(): readonly OutsideProcess[] {
    return this.options.nodeProcesses?.() ?? [];
  }

  onListen(listener: Listener): void {
    const { sim, id, sandbox, run } = this.options;
    if (run === undefined || listener.divert !== undefined) return;
    this.#countServer(listener);
    recordSocket(
      run,
      sim,
      listener,
      listener.ports.some((port) => isListeningAt(sim.machine, sandbox.ip, port)) ? 'TCP' : 'UDP',
    );
    listener.divert = (connection) => {
      const fault = containerTable(sim.machine).containers.get(id)?.fault;
      if (fault !== undefined) sim.spawn(serveWithFault(connection, fault));
      return fault !== undefined;
    };
  }

  /**
   * Adds the memory of the image's server if a script or a user has started it. Simplified: it counts from its first
   * port until the container ends.
   */
  #countServer({ pid = 0 }: Listener): void {
    const { image } = this.options;
    const command = toText(this.pids.get(pid)?.argv[0] ?? '');
    if (this.#isServerCounted || !isImageServer(image, command)) return;
    this.#isServerCounted = true;
    this.serverMemoryBytes += image.memoryBytes;
    this.#recordMemory();
    const { usedBytes, limitBytes } = this.memory;
    // The server is still opening its port, so the kill must wait for the end of this step.
    if (usedBytes > limitBytes || exceedsLimit(image, limitBytes)) this.after(0, () => this.killForMemory());
  }

  override memoryChanged(): void {
    this.#recordMemory();
    super.memoryChanged();
  }

  override ended(process: RunningProcess): void {
    super.ended(process);
    this.#recordMemory();
  }

  /** The curve of a container that the kernel kills ends at its limit. */
  #recordMemory(): void {
    if (this.#isOutOfMemory || this.#entry?.end.settled !== false) return;
    const { usedBytes, limitBytes } = this.memory;
    recordMemory(this.options.run, this.clock.nowUs, Math.min(usedBytes, limitBytes));
  }

  containerOf({ system }: ShownProcess): ProcessContainer | undefined {
    const { sim, sandbox } = this.options;
    if (system === this || system === undefined) return undefined;
    const { id, config } =
      system instanceof ContainerUnix ? system.options : { id: sandbox.id, config: PAUSE_SETTINGS };
    const other = seenFromOutside(sim.machine, sandbox, id, config, 0);
    if (this.isolation.owners.cgroup === 'node') return other;
    return {
      ...other,
      isolation: { ...other.isolation, visibleCgroup: other.isolation.visibleCgroup.replace(/^.*\//, '/../') },
    };
  }

  onBusy({ session }: RunningProcess, us: number): void {
    const client = session && this.#clients.get(session);
    if (client === undefined) return;
    const usedUs = us + (this.#busyUs?.get(client) ?? 0);
    (this.#busyUs ??= new WeakMap()).set(client, usedUs);
    if (usedUs >= LOAD_US) recordChange(this.sim, 'begun load', this.options.sandbox.ip, client.span);
  }

  override kill(...order: Parameters<ContainerSystem['kill']>): ReturnType<ContainerSystem['kill']> {
    const [pid, signal] = order;
    // Process 1 ignores SIGKILL from inside, and SIGHUP only makes a server read its configuration.
    const mayEnd = pid === this.firstPid && signal !== 'KILL' && signal !== 'HUP';
    if (mayEnd) recordChange(this.sim, 'sent signal', this.options.id, this.client?.span);
    const session = this.pids.get(pid)?.session;
    const [victim, sender] = [session && this.#clients.get(session), this.client];
    if (victim && sender && victim !== sender) recordChange(this.sim, 'stopped program', victim.span, sender.span);
    return super.kill(...order);
  }

  /** Runs a command for a user. */
  runFor(client: Context, ...command: Parameters<ContainerUnix['run']>): ReturnType<ContainerUnix['run']> {
    this.#startWorkers();
    const started = this.#run({ isOfSession: true }, ...command);
    if (started.ok) this.#clients.set(started.value, client);
    return started;
  }

  /** They do nothing but appear in `ps`. So they begin with the first command of a client, and cost nothing before. */
  #startWorkers(): void {
    const [title, ...workers] = this.options.image.processes;
    const server = this.#server;
    this.#server = undefined;
    if (server === undefined || title === undefined || server.end.settled) return;
    server.title = toBytes(title);
    const id = Number(this.options.image.accounts.at(-1)?.split(':')[1] ?? 0);
    for (const worker of workers) {
      const { pid } = server.fork(waitForever, { user: { uid: id, gid: id, groups: [id] } });
      const process = this.pids.get(pid);
      if (process !== undefined) process.title = toBytes(worker);
    }
  }

  /** Why the container cannot start, if a volume cannot be mounted. */
  get mountError(): string | undefined {
    const [failed] = this.failedMounts;
    return failed && `error mounting a volume to rootfs at "${failed.path}": ${errorText(failed.error).toLowerCase()}`;
  }

  /** Starts the entry point. */
  begin(argv: readonly string[]): Lookup<RunningProcess> {
    const isComputed = this.options.computed !== undefined;
    const started = this.run(isComputed ? [COMPUTED_ENTRY] : argv, this.streams.descriptors, (code) => {
      this.options.log.end(this.clock.nowUs);
      this.end.settle(code);
      this.options.onEnd({ exitCode: code, isOutOfMemory: this.#isOutOfMemory, message: this.#terminationMessage() });
    });
    const { run, log } = this.options;
    if (started.ok && run !== undefined) {
      this.#entry = started.value;
      run.pid = started.value.pid;
      run.cpu = this.cpu.meter;
      run.throttled = this.cpu.throttled;
      run.unsimulated = log.unsimulated;
      this.#recordMemory();
    }
    if (started.ok && isComputed) {
      started.value.argv = argv.map(toBytes);
      if (this.options.image.executables.includes(argv[0] ?? '')) this.#server = started.value;
    }
    if (started.ok && this.streams.terminal !== undefined) this.streams.terminal.foreground = started.value.pid;
    return started;
  }

  /**
   * Makes sure that an image whose programs are unknown has those which a probe or hook runs. A client's command gets
   * no such help: only what the pod's manifest names must exist.
   */
  expectPrograms(command: readonly string[]): void {
    expectMountedFiles(this.options.sim.machine, this.options.sandbox, this.options.config, command);
    if (this.options.image.contents !== 'any') return;
    // The image came with its tools. If one is missing, it has been removed.
    const unknown = namedCommands(command).filter((name) => !this.options.image.tools.includes(name));
    expectPrograms(this.root.volume, possibleCommands(this.options.image, unknown), CLIENT_PROGRAM, this.#folder);
  }

  /** The error with which the entry point would not start. */
  whyNoStart(argv: readonly string[]): Errno | undefined {
    const files = new ProcessFiles(this, {
      pid: 0,
      ...this.#user,
      folder: this.#folder,
      umask: 0,
      descriptors: new Map(),
    });
    const found = findExecutable(files, this.programs, argv.map(toBytes), this.#environment.get('PATH'));
    return found.ok || found.missing !== undefined ? undefined : found.error;
  }

  /** Starts a command as the container's user, in its folder and with its variables. */
  run(
    argv: readonly string[],
    descriptors: ReadonlyMap<number, OpenFile>,
    onEnd: (code: number) => void,
  ): Lookup<RunningProcess> {
    return this.#run({}, argv, descriptors, onEnd);
  }

  #run(
    origin: { readonly isOfSession?: true },
    ...[argv, descriptors, onEnd]: Parameters<ContainerUnix['run']>
  ): Lookup<RunningProcess> {
    const environment = descriptors.get(0)?.isTerminal === true ? withTerminal(this.#environment) : this.#environment;
    const command = { argv: argv.map(toBytes), environment, folder: this.#folder };
    return this.launch({ ...command, ...origin, ...this.#user, descriptors, onEnd });
  }

  #terminationMessage(): string {
    const { terminationMessagePath = TERMINATION_MESSAGE_PATH } = this.options.config;
    return toText(this.#readAsRoot(terminationMessagePath).slice(0, MAX_MESSAGE_BYTES));
  }

  /** Empty if the file is missing. */
  #readAsRoot(path: string): Bytes {
    const user = { pid: 0, uid: 0, gid: 0, groups: [], folder: this.#folder, umask: 0, descriptors: new Map() };
    const content = new ProcessFiles(this, user).readFile(toBytes(path));
    return content.ok ? content.value : '';
  }
}

function* waitForever(process: Process): Task<number> {
  for (;;) yield* process.pause();
}
