// Sends the API server's requests to servers on this computer, and applies each reply as an input.
import type { Cluster, DialAnswer, DialRequest } from '../index.ts';

/** Sends an HTTPS request to a loopback address. `signal` ends it early. The promise is never rejected. */
export type CallLoopback = (request: DialRequest, signal: Cancellation) => Promise<DialAnswer>;

export interface Cancellation {
  /** The sender sets it to a function that ends the request. */
  cancel: (() => void) | undefined;
  isCancelled: boolean;
}

export interface CallerOwner {
  /** Absent in browsers, and in commands whose result must not depend on this computer. */
  readonly call: CallLoopback | undefined;
  /** False while a lesson runs. */
  readonly mayCall: () => boolean;
  /** Runs a function that applies an input. */
  readonly put: (apply: () => void) => void;
}

export class ComputerCaller {
  readonly #owner: CallerOwner;
  readonly #open = new Set<Cancellation>();

  constructor(owner: CallerOwner) {
    this.#owner = owner;
  }

  /** Call this with each new cluster. */
  follow(cluster: Cluster): void {
    const { call: send, mayCall, put } = this.#owner;
    if (send === undefined) return;
    cluster.computerCalls.caller = (call, request) => {
      if (!mayCall()) return false;
      const signal: Cancellation = { cancel: undefined, isCancelled: false };
      this.#open.add(signal);
      void send(request, signal).then((answer) => this.#open.delete(signal) && put(() => cluster.apply({ type: 'reply', call, answer })));
      return true;
    };
  }

  /** Call this when the cluster is replaced or has failed. */
  endAll(): void {
    for (const signal of this.#open) {
      signal.isCancelled = true;
      signal.cancel?.();
    }
    this.#open.clear();
  }
}
