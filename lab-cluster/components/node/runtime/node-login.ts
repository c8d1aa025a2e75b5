// Runs the shell of a node for a user who logs in with ssh.
import { cleanPath } from '../../../base/text/clean-path.ts';
import { recordChange } from '../../../base/sim/last-changes.ts';
import type { ApiResponse } from '../../../api/shared/requests/request.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { loadPrograms } from '../../../unix/load-programs.ts';
import type { Network } from '../../../unix/network.ts';
import type { Attempt, Bytes, OpenFile } from '../../../unix/open-file.ts';
import { ContainerSystem, type OutsideProcess } from '../../../unix/system/container-system.ts';
import type { GapNotes } from '../../../unix/system/gap-notes.ts';
import { startInit } from '../../../unix/system/init.ts';
import type { RunningProcess } from '../../../unix/system/running-process.ts';
import { helm, kubectl } from '../commands/kubectl.ts';
import { nodeCommands } from '../commands/node-commands.ts';
import { hostFiles } from '../pod-volumes.ts';
import { withTerminal } from './container-setup.ts';
import { loginEnded } from './decisions.ts';
import { commonPrograms, DEFAULT_PATH } from './image-files.ts';
import { showProfiles } from './isolation/app-armor.ts';
import { installNodeSystem } from './node-system.ts';
import { simOfContainer } from './patience.ts';
import { runtimeOf } from './products/registry.ts';
import { hasUserLeft } from './session-result.ts';
import { standardStreams, statusOf } from './session-service.ts';
import { type SessionExchange, SessionStreams } from './session-streams.ts';
import { runForClient } from './unix-processes.ts';
import type { KernelSettings } from '../../../unix/system/kernel-settings.ts';
import { IP_FORWARD, linuxOf, machineSettings } from '../kernel/linux.ts';
import { machineFactsOf } from '../node-size.ts';
import { PidNamespace } from '../../../unix/system/pid-namespace.ts';
import { moduleTable } from '../kernel/modules.ts';
import { nextPid } from '../kernel/pids.ts';
import { machineProcesses } from '../kernel/processes.ts';
import { swapTable } from '../kernel/swap.ts';
import { logMounts } from '../log-files.ts';
import { systemdOf } from '../systemd/manager.ts';
import type { FileHost } from '../../../unix/files/process-files.ts';
import { DISK_BYTES, usedDiskBytes } from '../disk-use.ts';

/** These show AppArmor, which the /sys of a container lacks. */
const NODE_SYS = ['/sys/kernel/security', '/sys/module'];

export interface LoginCommand {
  /** A line for the shell. Empty: the shell reads its standard input. */
  readonly command: string;
  readonly stdin: boolean;
  readonly tty: boolean;
}

// Simplified: only a container sees its control group.
const POD_GROUPS_NOTE =
  "the cgroup folders of pods are not simulated. To see a container's limit, run: kubectl exec POD -- cat /sys/fs/cgroup/memory.max";

const HOME = '/root';
const ENVIRONMENT = new Map(Object.entries({ PATH: DEFAULT_PATH, USER: 'root', SHELL: '/bin/bash', HOME }));

/** Simplified: every user is root. `ps` does not show other logins, and all processes of a login end with it. */
export function* serveLogin(
  server: Sim,
  exchange: SessionExchange,
  networkOf: (sim: Sim, ctx: Context, current: () => LoginSystem['current']) => Network,
): Task<void> {
  const login = exchange.request as LoginCommand;
  const span = server.trace.start('runtime', exchange.ctx, { verb: 'exec', object: `nodes/${server.machine.name}` });
  exchange.reply({ code: 101, body: undefined } satisfies ApiResponse, span);
  const sim = simOfContainer(server, { background: false, runsToEnd: true });
  const system: LoginSystem = new LoginSystem(
    sim,
    networkOf(sim, span, () => system.current),
    span,
  );
  startInit(system);
  exchange.onClose(() => system.signalEntry('KILL'));
  const session = new SessionStreams(exchange);
  session.ctx = span;
  const streams = standardStreams(session, login);
  session.listen();
  const command = login.command === '' ? ['bash'] : ['bash', '-c', login.command];
  const end = yield* runForClient(sim, { system, command, client: span, product: runtimeOf(sim.machine) }, streams);
  system.signalEntry('KILL');
  const code = 'exitCode' in end ? end.exitCode : 126;
  const isLeft = 'exitCode' in end && hasUserLeft(code, { command: login.command || 'bash', tty: login.tty });
  const decision = loginEnded({ command: login.command, exitCode: code, ...(isLeft && { isLeft }) });
  server.trace.end(span, { ...decision, code });
  session.send({ type: 'exit', status: statusOf({ exitCode: code }, command, '') });
  session.end();
}

/** The files and programs of a node, for the processes of one login or one unit. */
export class LoginSystem extends ContainerSystem {
  readonly #client: Context;

  constructor(sim: Sim, network: Network, client: Context) {
    const { machine } = sim;
    const volume = hostFiles(machine);
    installNodeSystem(volume);
    showProfiles(machine);
    const programs = new Map([...commonPrograms(), ...nodeCommands(() => ({ sim, client }))]);
    programs.set('kubectl', kubectl({ sim, client })).set('helm', helm({ sim, client }));
    const pids = new PidNamespace((pid) => (pid === 0 ? 1 : nextPid(sim)));
    const facts = { ...machineFactsOf(machine), startedAtUs: systemdOf(machine)?.bootUs ?? 0 };
    const mounts = [
      ...logMounts(sim),
      ...NODE_SYS.map((path) => ({
        path,
        volume,
        subPath: path.slice(1),
        isReadOnly: true,
        source: 'sysfs',
        type: 'sysfs',
      })),
    ];
    super(sim, {
      hostname: machine.name,
      network,
      volume,
      programs,
      background: false,
      mounts,
      pids,
      machine: facts,
    });
    this.#client = client;
  }

  override get outsideProcesses(): readonly OutsideProcess[] {
    return machineProcesses(this.sim.machine, this.#client);
  }

  get rootDisk(): NonNullable<FileHost['rootDisk']> {
    return { source: '/dev/vda1', type: 'ext4', sizeBytes: DISK_BYTES, usedBytes: usedDiskBytes(this.sim.machine) };
  }

  get swapBytes(): number {
    return [...linuxOf(this.sim.machine).swaps.values()].reduce((sum, bytes) => sum + bytes, 0);
  }

  get kernelFiles(): Readonly<Record<string, () => Bytes>> {
    const { swaps, modules } = linuxOf(this.sim.machine);
    return { swaps: () => swapTable(swaps), modules: () => moduleTable(modules) };
  }

  onAccess(path: Bytes, access: 'look' | 'change'): void {
    if (access === 'change')
      recordChange(this.sim, 'changed file', `${this.sim.machine.name}${cleanPath(path)}`, this.#client.span);
  }

  noteOnSetting(name: Bytes): Bytes | undefined {
    return name === IP_FORWARD
      ? undefined
      : `kubelab keeps the value of ${name}, but it has no effect in the simulation`;
  }

  override get gapNotes(): GapNotes {
    return {
      onRejection: loadPrograms().noteOnRejection,
      onPath: (path) => (/^\/sys\/fs\/cgroup\/.*kubepods/.test(path) ? POD_GROUPS_NOTE : undefined),
      onCommand: (name) => loadPrograms().noteOnProgram(name, 'node') ?? loadPrograms().noteOnUnlistedProgram(name),
    };
  }

  override get kernelSettings(): KernelSettings {
    return machineSettings(this.sim.machine);
  }

  runFor(
    _client: Context,
    argv: readonly string[],
    descriptors: ReadonlyMap<number, OpenFile>,
    onEnd: (code: number) => void,
  ): Attempt<RunningProcess> {
    const environment = descriptors.get(0)?.isTerminal === true ? withTerminal(ENVIRONMENT) : ENVIRONMENT;
    return this.launch({ argv: argv.map(toBytes), environment, folder: HOME, descriptors, onEnd });
  }
}
