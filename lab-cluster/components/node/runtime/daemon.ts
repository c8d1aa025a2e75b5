// The state of the running containerd process: event listeners and timers. It is lost when the process is killed.
import type { HostPort } from '../../../api/core/pod/host-ports.ts';
import type { Decision } from '../../../base/sim/decision.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import type { Context, Exchange, Sim, Timer } from '../../../base/sim/sim.ts';
import type { Process } from '../../../unix/program.ts';
import type { Network } from '../../../unix/network.ts';
import type { ComponentHost } from './component-types.ts';
import type { ContainerProcesses } from './container-processes.ts';
import type { CriEvent, CriImage, CriSandbox } from './cri.ts';
import type { ImageCatalogue } from '../images/image-catalogue.ts';
import type { ContainerRecord, ContainerTable } from './container-table.ts';
import type { RuntimeProduct } from './products/product.ts';
import type { OutsideProcess } from '../../../unix/system/container-system.ts';

/** The network plugin. The runtime calls it to add pods to the network. `podKey` is `namespace/name/uid`. */
export interface Cni {
  /** Adds the pod to the machine's network. Returns the pod's address, or an error. */
  tryAdd(
    machine: Machine,
    podKey: string,
    hostPorts?: readonly HostPort[],
    subnet?: string,
  ): { readonly ok: true; readonly address: string } | { readonly ok: false; readonly message: string };
  remove(machine: Machine, podKey: string): void;
}

/** How long containerd takes for each operation. */
export interface RuntimeTimes {
  readonly sandboxMs: number;
  readonly createMs: number;
  readonly startMs: number;
  readonly resolveMs: number;
  readonly bytesPerSecond: number;
}

export interface Daemon {
  readonly sim: Sim;
  readonly product: RuntimeProduct;
  /** What can start containers: a RuntimeClass names one of them. */
  readonly handlers: ReadonlySet<string>;
  readonly cni: Cni;
  readonly times: RuntimeTimes;
  readonly catalogue: ImageCatalogue;
  readonly table: ContainerTable;
  readonly processes: ContainerProcesses;
  /**
   * The network of a pod, for its programs. `client` returns the request of the user whose command runs at this moment,
   * and undefined for the container's own programs.
   */
  readonly network: (
    sandbox: CriSandbox,
    sim: Sim,
    client: () => Context | undefined,
    current: () => Process | undefined,
  ) => Network;
  /** For observers: a client's command has ended with an error. */
  readonly onCommandFailed?: ((session: Context, command: readonly string[]) => void) | undefined;
  /** The network of the node's own processes, for probes that name a host. */
  readonly nodeNetwork: (sim: Sim, cause: Context) => Network;
  /** What a container with hostPID sees. `cause` is that of the signals that it sends. */
  readonly nodeProcesses: (cause: Context) => readonly OutsideProcess[];
  /** Absent: containers of components are ordinary containers. */
  readonly components?: ComponentHost;
  readonly images: Map<string, CriImage>;
  readonly listeners: Set<Exchange>;
  /** Timers for the ends of containers, by container id. */
  readonly endTimers: Map<string, Timer>;
  /** Callbacks to run when a container ends, by container id. */
  readonly endCallbacks: Map<string, (() => void)[]>;
}

export function podKeyOf(sandbox: CriSandbox): string {
  const { namespace, podName, podUid } = sandbox.config;
  return `${namespace}/${podName}/${podUid}`;
}

export function emit(daemon: Daemon, event: CriEvent, ctx: Context): void {
  for (const listener of daemon.listeners) listener.send(event, ctx);
}

/** Replaces a container's record and sends it to all listeners. */
export function putContainer(daemon: Daemon, container: ContainerRecord, ctx: Context): void {
  daemon.table.containers.set(container.id, container);
  emit(daemon, { type: 'container', container, removed: false }, ctx);
}

/** A random duration close to `ms`, in microseconds, because the duration of real work varies. */
export function aboutUs(sim: Sim, ms: number): number {
  return Math.round(ms * (850 + sim.rng.below(300)));
}

/** Ends a span of the work on a pod. The trace keeps the object, which a spread would make larger. */
export function endPodSpan({ sim }: Daemon, span: Context, uid: string, { rule, facts }: Decision, code = 0): void {
  sim.trace.end(span, { rule, facts, uid, code });
}
