// The containers of a machine: sandboxes and processes in its kernel, images on its disk. They remain when containerd
// is killed.
import { slot, type Machine } from '../../../base/sim/machine.ts';
import type { Context, Micros } from '../../../base/sim/sim.ts';
import type { StartResult } from '../images/conditions/condition-types.ts';
import type { ImageDefinition } from '../images/image-definition.ts';
import { ContainerLog } from './container-log.ts';
import type { ContainerConfig, CriContainer, CriImage, CriSandbox } from './cri.ts';
import { type Program, type Stage, stageAt } from './program.ts';
import type { StartGap } from './gap-types.ts';

export interface ContainerRecord extends CriContainer {
  readonly config: ContainerConfig;
  readonly definition: ImageDefinition;
  /** The command line of its entry point. */
  readonly argv: readonly string[];
  /** The entry point runs as a process. Otherwise it is computed from `program`. */
  readonly isProcess: boolean;
  /** What it serves. */
  readonly program: Program;
  /** What the runtime left out when it created the container. */
  readonly gaps: readonly StartGap[];
  /** What the start script of the image has found. Absent for a computed program without a problem. */
  readonly start?: StartResult;
  /** When a process began to run the program. Absent: at the container's start. */
  readonly servesSinceUs?: Micros;
  /** When the container ends by itself or through a requested stop, whichever is earlier. Absent: never. */
  readonly endsAtUs?: Micros;
  readonly endsWith?: { readonly exitCode: number; readonly reason: string; readonly message: string };
  /** True after a client requested a stop. */
  readonly stopRequested?: boolean;
  /** What injected faults have done to its program. */
  readonly fault?: 'hang' | 'fail' | undefined;
  readonly leakedBytes?: number;
  /** The span that last started or stopped the container. It is the cause of later events. */
  readonly cause: Context;
}

/** All containers and sandboxes, with indexes. Records are replaced, never changed in place. */
export interface ContainerTable {
  readonly containers: Map<string, ContainerRecord>;
  readonly sandboxes: Map<string, CriSandbox>;
  /** Ids of ready sandboxes, by address. */
  readonly byAddress: Map<string, string>;
  /** Container ids by sandbox, oldest first. */
  readonly bySandbox: Map<string, readonly string[]>;
  /** What the processes of containers have printed, by id. */
  readonly logs: Map<string, ContainerLog>;
  /** Tells the container runtime, while it runs, that the entry point of a container has ended. */
  readonly exits: { announce: ((containerId: string) => void) | undefined };
}

/** The containers of Kubernetes. Those of the machine's users are in `local-containers.ts`. */
export function containerTable(machine: Machine): ContainerTable {
  return slot(machine.kernel, 'containers', createContainerTable);
}

export function createContainerTable(): ContainerTable {
  return {
    containers: new Map(),
    sandboxes: new Map(),
    byAddress: new Map(),
    bySandbox: new Map(),
    logs: new Map(),
    exits: { announce: undefined },
  };
}

/** Images by full name. */
export function imageStore(machine: Machine): Map<string, CriImage> {
  return slot(machine.disk, 'images', () => new Map());
}

export function containersOf(table: ContainerTable, sandboxId: string): readonly ContainerRecord[] {
  const ids = table.bySandbox.get(sandboxId) ?? [];
  return ids.map((id) => table.containers.get(id)).filter((container) => container !== undefined);
}

export function isAlive({ containers }: ContainerTable, id: string): boolean {
  return (containers.get(id)?.state ?? 'exited') !== 'exited';
}

/** The containers of the pod with an address. That of the machine belongs to all pods with `hostNetwork`. */
export function containersAt(machine: Machine, address: string): readonly ContainerRecord[] {
  const table = containerTable(machine);
  if (address !== machine.address) return containersOf(table, table.byAddress.get(address) ?? '');
  return [...table.sandboxes.values()].flatMap(({ id, config }) => (config.hostNetwork ? containersOf(table, id) : []));
}

/** The log of a container's processes. It is made when the first one prints. */
export function logOf({ table }: { readonly table: ContainerTable }, id: string): ContainerLog {
  const log = table.logs.get(id) ?? new ContainerLog();
  table.logs.set(id, log);
  return log;
}

/** The current stage of a container, or undefined if it does not run. Correct even while containerd is down. */
export function doingAt(container: ContainerRecord, nowUs: Micros): Stage | undefined {
  if (container.state !== 'running') return undefined;
  if (container.endsAtUs !== undefined && nowUs >= container.endsAtUs) return undefined;
  return stageAt(container.program, nowUs - (container.servesSinceUs ?? container.startedAtUs));
}

/** Whether a container listens on a port of the pod's address now. */
export function isListening(container: ContainerRecord, port: number, nowUs: Micros): boolean {
  return hasOpened(container, port, nowUs) && container.program.loopbackPorts?.includes(port) !== true;
}

/** The same for any address, also 127.0.0.1. */
export function hasOpened(container: ContainerRecord, port: number, nowUs: Micros): boolean {
  // A component decides itself when it stops answering. CoreDNS goes on for five seconds.
  if (isShuttingDown(container) && container.definition.component === undefined) return false;
  return container.program.ports.includes(port) && doingAt(container, nowUs)?.doing === 'serving';
}

/**
 * A computed program has got SIGTERM, and obeys it. Simplified: it closes its ports at once, however long it takes to
 * exit.
 */
export function isShuttingDown({ isProcess, stopRequested, program, fault }: ContainerRecord): boolean {
  return !isProcess && stopRequested === true && program.onTerm !== undefined && fault !== 'hang';
}
