// Gives containers their processes and files: at the start, or for a computed program when a client first needs them.
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { Context, Micros } from '../../../base/sim/sim.ts';
import { toText } from '../../../unix/bytes.ts';
import type { ContainerLog } from './container-log.ts';
import {
  type ContainerRecord,
  type ContainerTable,
  doingAt,
  isShuttingDown,
  isAlive,
  logOf,
} from './container-table.ts';
import { ContainerUnix, type ProcessEnd } from './container-unix.ts';
import type { CriSandbox } from './cri.ts';
import type { Daemon } from './daemon.ts';
import { joinLog, tailOf } from './log-chunks.ts';
import { simOfContainer } from './patience.ts';
import { podProcesses } from './pod-processes.ts';
import { serverMemoryBytes } from './server-memory.ts';
import { runStartScript } from './start/start-script.ts';
import { runOf } from './run-records.ts';
import { nextPid, pidOf } from '../kernel/pids.ts';
import { PidNamespace } from '../../../unix/system/pid-namespace.ts';

const MAX_MESSAGE_LINES = 80;
const MAX_LOG_MESSAGE_BYTES = 2048;
const FOREGROUND_US = 60_000_000;

/**
 * Processes and files of running containers, by id. Those with a computed program get them when something needs them.
 */
export function systemsOf(machine: Machine): Map<string, ContainerUnix> {
  return slot(machine.kernel, 'containerSystems', () => new Map());
}

/** The processes and files of a running container. Undefined when it does not run. */
export function openSystem(daemon: Daemon, containerId: string): ContainerUnix | undefined {
  const { table } = daemon;
  const known = systemsOf(daemon.sim.machine).get(containerId);
  if (known !== undefined) return known;
  const container = table.containers.get(containerId);
  const sandbox = table.sandboxes.get(container?.sandboxId ?? '');
  if (container?.state !== 'running' || sandbox === undefined) return undefined;
  const system = createSystem(daemon, container, sandbox, container.cause);
  system.begin(container.argv);
  return system;
}

export function createSystem(
  daemon: Daemon,
  container: ContainerRecord,
  sandbox: CriSandbox,
  ctx: Context,
): ContainerUnix {
  const { table } = daemon;
  const { id, config } = container;
  const background = ctx.background || config.attempt > 0;
  const sim = simOfContainer(daemon.sim.onMachine(`container/${id.slice(0, 12)}`), {
    background,
    runsToEnd: config.runsToEnd,
  });
  const log = logOf(daemon, id);
  const seesNode = sandbox.config.hostPid === true;
  const pids = seesNode
    ? new PidNamespace((pid) => (pid === 0 ? pidOf(sim.machine, id) : nextPid(sim)))
    : config.targetId === undefined
      ? podProcesses(daemon.sim.onMachine('pause'), sandbox)
      : openSystem(daemon, config.targetId)?.pids;
  const { components } = daemon;
  // An exec must not start a server again that SIGTERM has ended.
  const computed =
    isShuttingDown(container) && container.definition.component === undefined
      ? { ...container.program, ports: [] }
      : container.program;
  // No user waits for the requests of a program that never stops.
  const cause = (): Context =>
    system.client ?? { span: ctx.span, background: background || sim.clock.nowUs - system.openedAtUs > FOREGROUND_US };
  const system: ContainerUnix = new ContainerUnix({
    kubectl: components && ((process) => components.runKubectl(process, sim, cause)),
    id,
    sim,
    config,
    image: container.definition,
    podName: sandbox.config.podName,
    sandbox,
    network: daemon.network(
      sandbox,
      sim,
      () => systemsOf(sim.machine).get(id)?.client,
      () => system.current,
    ),
    log,
    nodeProcesses: seesNode ? () => daemon.nodeProcesses(cause()) : undefined,
    run: runOf(sim, container),
    serverMemoryBytes: serverMemoryBytes(container),
    ...(pids === undefined ? {} : { pids }),
    ...(container.isProcess ? {} : { computed }),
    isStarting: () => {
      const latest = table.containers.get(id);
      return latest !== undefined && doingAt(latest, sim.clock.nowUs)?.doing === 'starting';
    },
    start: container.start,
    runStartScript: (env, command) => {
      const starting = { id, sim, image: container.definition, config: { ...config, env }, sandbox };
      const start = runStartScript({ ...starting, isAlive: (other) => isAlive(table, other) }, command);
      const latest = table.containers.get(id);
      if (latest !== undefined) table.containers.set(id, { ...latest, start });
      return start;
    },
    onServe: (program) => {
      const latest = table.containers.get(id);
      if (latest !== undefined) table.containers.set(id, { ...latest, program, servesSinceUs: sim.clock.nowUs });
    },
    onEnd: (end) => {
      systemsOf(sim.machine).delete(id);
      recordEnd(table, id, end, sim.clock.nowUs);
    },
  });
  systemsOf(sim.machine).set(id, system);
  return system;
}

/** The machine's kernel keeps the exit code until the container runtime asks for it. */
function recordEnd(
  table: ContainerTable,
  id: string,
  { exitCode, isOutOfMemory, message }: ProcessEnd,
  atUs: Micros,
): void {
  const container = table.containers.get(id);
  if (container?.state !== 'running' || (container.stopRequested === true && !container.isProcess)) return;
  const reason = isOutOfMemory ? 'OOMKilled' : exitCode === 0 ? 'Completed' : 'Error';
  const usesLog = container.config.usesLogAsMessage === true && exitCode !== 0 && message === '';
  const text = usesLog ? lastLines(table.logs.get(id), atUs) : message;
  table.containers.set(id, { ...container, endsAtUs: atUs, endsWith: { exitCode, reason, message: text } });
  table.exits.announce?.(id);
}

/** Models readLastStringFromContainerLogs of pkg/kubelet/kuberuntime. */
function lastLines(log: ContainerLog | undefined, atUs: Micros): string {
  const tail = tailOf(log?.between(log.tailFromUs(atUs), atUs) ?? [], MAX_MESSAGE_LINES);
  return toText(joinLog(tail).slice(-MAX_LOG_MESSAGE_BYTES));
}
