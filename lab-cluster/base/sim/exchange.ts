// One exchange between a client and a server process. Messages arrive in order, and each side notices when the other
// dies.
import { invariant } from './invariant.ts';
import type { Life } from './process.ts';
import type { Context, Exchange, Micros, NetFault, Rng, Stream, StreamHandlers } from './sim.ts';

/** What an exchange needs of the network it runs over. */
export interface ExchangeNetwork {
  nowUs(): Micros;
  /** A random one-way latency between the machines of the two ends, from the client's random stream. */
  latencyUs(ends: Ends): Micros;
  /** Runs `act` for the process `to` at `atUs`. The message is dropped when that process has died by then. */
  send(ends: Ends, to: Life | undefined, atUs: Micros, background: boolean, act: () => void): void;
  /**
   * Passes the request to the process that listens at the address. False when there is none, or it does not accept this
   * client.
   */
  arrive(exchange: ExchangeState): boolean;
  /** Removes the exchange from those under way. */
  ended(exchange: ExchangeState): void;
}

/** The client and the server of an exchange. */
export interface Ends {
  readonly client: Life;
  /** Absent when no process listened at the address. */
  readonly server: Life | undefined;
  readonly address: string;
  readonly rng: Rng;
}

/** Thousands of exchanges are opened per second. So each is one object, and each message needs only one closure. */
export class ExchangeState implements Exchange, Stream {
  readonly ends: Ends;
  readonly request: unknown;
  readonly ctx: Context;
  readonly handlers: StreamHandlers<unknown, unknown>;
  readonly #network: ExchangeNetwork;
  #onServerClose: (() => void)[] | undefined = undefined;
  #serverOpen = false;
  #clientOpen = true;
  #lastArrivalUs = 0;
  /** When the last message of the client arrives at the server. */
  #lastServerArrivalUs = 0;
  #onFrame: ((frame: unknown, ctx: Context) => void) | undefined = undefined;
  /** Frames of the client that arrived before the server wanted them. */
  #earlyFrames: { readonly frame: unknown; readonly ctx: Context }[] | undefined = undefined;
  #replied = false;

  constructor(
    network: ExchangeNetwork,
    ends: Ends,
    request: unknown,
    ctx: Context,
    handlers: StreamHandlers<unknown, unknown>,
  ) {
    this.#network = network;
    this.ends = ends;
    this.request = request;
    this.ctx = ctx;
    this.handlers = handlers;
  }

  get from(): string {
    return this.ends.client.name;
  }

  get fromAddress(): string {
    return this.ends.client.machine.address;
  }

  get address(): string {
    return this.ends.address;
  }

  get open(): boolean {
    return this.#serverOpen;
  }

  /** Sends the request. */
  begin(): void {
    const { client, server } = this.ends;
    const { background } = this.ctx;
    const atUs = this.#network.nowUs() + this.#network.latencyUs(this.ends);
    this.#lastServerArrivalUs = atUs;
    if (server === undefined) this.#network.send(this.ends, client, atUs, background, () => this.#fail('refused'));
    else this.#network.send(this.ends, server, atUs, background, () => this.#arrive());
  }

  #arrive(): void {
    if (!this.#clientOpen) return;
    this.#serverOpen = true;
    if (this.#network.arrive(this)) return;
    this.#serverOpen = false;
    this.#toClient(this.ctx.background, () => this.#fail('refused'));
  }

  reply(reply: unknown, ctx: Context): void {
    invariant(!this.#replied, () => `two replies to one request from ${this.from}`);
    this.#replied = true;
    if (!this.#serverOpen) return;
    this.#toClient(ctx.background, () => {
      if (this.#clientOpen) this.handlers.reply(reply, ctx);
    });
  }

  send(frame: unknown, ctx: Context): void {
    if (!this.#serverOpen) return;
    this.#toClient(ctx.background, () => {
      if (this.#clientOpen) this.handlers.frame(frame, ctx);
    });
  }

  end(ctx: Context): void {
    if (!this.#serverOpen) return;
    this.#serverOpen = false;
    this.#network.ended(this);
    this.#toClient(ctx.background, () => this.#fail(undefined));
  }

  onClose(act: () => void): void {
    this.#onServerClose ??= [];
    this.#onServerClose.push(act);
  }

  onFrame(take: (frame: unknown, ctx: Context) => void): void {
    this.#onFrame = take;
    const early = this.#earlyFrames ?? [];
    this.#earlyFrames = undefined;
    for (const { frame, ctx } of early) take(frame, ctx);
  }

  write(frame: unknown, ctx: Context): void {
    const { server } = this.ends;
    if (!this.#clientOpen || server === undefined) return;
    const atUs = Math.max(this.#network.nowUs() + this.#network.latencyUs(this.ends), this.#lastServerArrivalUs);
    this.#lastServerArrivalUs = atUs;
    this.#network.send(this.ends, server, atUs, ctx.background, () => this.#takeFrame(frame, ctx));
  }

  #takeFrame(frame: unknown, ctx: Context): void {
    if (!this.#serverOpen) return;
    if (this.#onFrame !== undefined) return this.#onFrame(frame, ctx);
    this.#earlyFrames ??= [];
    this.#earlyFrames.push({ frame, ctx });
  }

  cancel(): void {
    if (this.#clientOpen) this.clientDied();
  }

  /** Closes the client's side, for example when a single reply has arrived. */
  settle(): void {
    this.#clientOpen = false;
    this.#network.ended(this);
  }

  clientDied(): void {
    this.settle();
    const { server } = this.ends;
    const atUs = Math.max(this.#network.nowUs() + this.#network.latencyUs(this.ends), this.#lastServerArrivalUs);
    this.#network.send(this.ends, server, atUs, true, () => this.#closeServer());
  }

  serverDied(): void {
    this.#serverOpen = false;
    this.#network.ended(this);
    // Always foreground: the client must react to the server's death, even if its request was only a heartbeat.
    this.#toClient(false, () => this.#fail('reset', this.ends.server?.endedBy));
  }

  /** Both sides end the exchange, because neither has heard from the other for too long. */
  giveUp(): void {
    this.#closeServer();
    this.#fail('timeout', this.ends.server?.endedBy);
  }

  #toClient(background: boolean, act: () => void): void {
    const atUs = Math.max(this.#network.nowUs() + this.#network.latencyUs(this.ends), this.#lastArrivalUs);
    this.#lastArrivalUs = atUs;
    this.#network.send(this.ends, this.ends.client, atUs, background, act);
  }

  #fail(fault: NetFault | undefined, cause?: Context): void {
    if (!this.#clientOpen) return;
    this.settle();
    this.handlers.close(fault, cause);
  }

  #closeServer(): void {
    if (!this.#serverOpen) return;
    this.#serverOpen = false;
    if (this.#onServerClose !== undefined) for (const act of this.#onServerClose) act();
  }
}
