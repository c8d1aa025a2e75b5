// Sends the API server's requests to servers on this computer, and applies each reply as an input.
import type { Cluster, DialAnswer, DialRequest, ReplyInput } from '../index.ts';

/** An answer of unknown length has `follow`, which passes on the parts of its body until it ends. */
export type LoopbackAnswer = DialAnswer & { readonly follow?: (take: (part: string) => void) => Promise<void> };

/** Sends an HTTPS request to a loopback address. `signal` ends it early. The promise is never rejected. */
export type CallLoopback = (request: DialRequest, signal: Cancellation) => Promise<LoopbackAnswer>;

export interface Cancellation {
  /** The sender sets it to a function that ends the request. */
  cancel: (() => void) | undefined;
  isCancelled: boolean;
}

export interface CallerOwner {
  /** Absent in browsers, and in commands whose result must not depend on this computer. */
  readonly call: CallLoopback | undefined;
  /** False while a lesson runs, and in a folder that the user does not trust. */
  readonly mayCall: () => boolean;
  /** Runs a function that applies an input. */
  readonly put: (apply: () => void) => void;
  /** Ports that the user has allowed for every cluster of this host. */
  readonly allowedPorts: readonly number[];
  /** Called at the first refused call to a port. */
  readonly onRefused: (port: number) => void;
}

/** A file cannot flood the user with questions. The error of each refused call still names its port. */
const MAX_REPORTED_PORTS = 5;

export class ComputerCaller {
  readonly #owner: CallerOwner;
  readonly #open = new Map<number, Cancellation>();
  readonly #unanswered = new Set<number>();
  readonly #reported = new Set<number>();
  /** Undefined: every port. It outlasts rewinds and forks, because a bookmark can lead back to the objects of a file. */
  #allowed: Set<number> | undefined;
  #cluster: Cluster | undefined;

  constructor(owner: CallerOwner) {
    this.#owner = owner;
  }

  get awaitsReply(): boolean {
    return this.#unanswered.size > 0;
  }

  /** From now on, calls go only to `ports` and to those that the user allows. Undefined ends that. */
  limitTo(ports: readonly number[] | undefined): void {
    this.#allowed = ports && new Set([...ports, ...this.#owner.allowedPorts]);
    this.#reported.clear();
    if (this.#cluster !== undefined) this.#cluster.computerCalls.allowedPorts = this.#allowed;
  }

  allow(port: number): void {
    this.#allowed?.add(port);
  }

  /** Call this with each new cluster. */
  follow(cluster: Cluster): void {
    this.#cluster = cluster;
    cluster.computerCalls.allowedPorts = this.#allowed;
    const { call: send, mayCall, put } = this.#owner;
    if (send === undefined) return;
    cluster.computerCalls.caller = (call, request) => {
      if (!mayCall()) return false;
      if (this.#allowed?.has(request.port) === false) return this.#refuse(request.port);
      const signal: Cancellation = { cancel: undefined, isCancelled: false };
      this.#open.set(call, signal);
      this.#unanswered.add(call);
      const apply = (input: ReplyInput): void => {
        if (!signal.isCancelled) put(() => cluster.apply(input));
      };
      void send(request, signal).then(async ({ follow, ...answer }) => {
        if (!signal.isCancelled) this.#unanswered.delete(call);
        apply({ type: 'reply', call, answer, ...(follow && { isOpen: true }) });
        if (follow !== undefined) {
          await follow((part) => apply({ type: 'reply', call, part }));
          apply({ type: 'reply', call, part: '' });
        }
        if (!signal.isCancelled) this.#end(call);
      });
      return true;
    };
    cluster.computerCalls.closer = (call) => this.#end(call);
  }

  /** Call this when the cluster is replaced or has failed. */
  endAll(): void {
    for (const call of this.#open.keys()) this.#end(call);
  }

  #refuse(port: number): string {
    if (!this.#reported.has(port) && this.#reported.size < MAX_REPORTED_PORTS) {
      this.#reported.add(port);
      this.#owner.onRefused(port);
    }
    return (
      'this cluster has objects from a session file, lesson or import, so kubelab calls only the ports of this computer that you allow. ' +
      `Start "kubelab serve" with --allow-ports ${port}, or run "Kubelab: Allow Calls to a Local Port" in VS Code`
    );
  }

  #end(call: number): void {
    const signal = this.#open.get(call);
    if (signal === undefined) return;
    this.#open.delete(call);
    this.#unanswered.delete(call);
    signal.isCancelled = true;
    signal.cancel?.();
  }
}
