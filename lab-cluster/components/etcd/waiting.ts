// Requests that wait for a leader or for a quorum. Each gets exactly one reply, at the latest when etcd's request
// timeout ends.
import type { Context, Sim, Timer } from '../../base/sim/sim.ts';
import type { EtcdReply } from './api.ts';
import type { ClusterFailure } from './cluster-api.ts';
import type { Caller } from './replication.ts';

/** 5 s, and two election timeouts. Models ServerConfig.ReqTimeout. */
const TIMEOUT_US = 7_000_000;

export class WaitingRequest implements Caller {
  readonly ctx: Context;
  readonly #caller: Caller | undefined;
  #timer: Timer | undefined;

  /** `timedOut` returns the error for the caller. */
  constructor(sim: Sim, ctx: Context, caller: Caller | undefined, timedOut: () => ClusterFailure) {
    this.ctx = ctx;
    this.#caller = caller;
    this.#timer = sim.clock.after(TIMEOUT_US, ctx.background, () => this.reply(timedOut(), ctx));
  }

  get isOpen(): boolean {
    return this.#timer !== undefined;
  }

  reply(reply: EtcdReply<unknown>, ctx: Context): void {
    if (this.close()) this.#caller?.reply(reply, ctx);
  }

  /** Ends the wait without a reply. False if it has already ended. */
  close(): boolean {
    const { isOpen } = this;
    this.#timer?.cancel();
    this.#timer = undefined;
    return isOpen;
  }
}
