// The simulated network between processes: it delays messages, holds them while a link is cut, and ends the exchanges of dead processes.
import { type Ends, ExchangeState, type ExchangeNetwork } from './exchange.ts';
import type { Machine } from './machine.ts';
import type { Life } from './process.ts';
import type { CallResult, Context, Exchange, Micros, NetFault, Rng, StreamHandlers, Task, Timer } from './sim.ts';

/** What the network needs of the kernel. */
export interface NetKernel {
  now(): Micros;
  at(atUs: Micros, owner: Life | undefined, background: boolean, act: () => void): Timer;
}

interface Listener {
  readonly life: Life;
  readonly serve: (exchange: Exchange) => void;
  readonly onlyFrom: readonly string[] | undefined;
}

/** An exchange under way: the calling process, the address it called, and the request. */
export interface OpenExchange {
  readonly from: string;
  readonly address: string;
  readonly request: unknown;
}

/** One-way latencies in microseconds: within a machine, and between machines. */
const LOCAL_US = 40;
const REMOTE_US = 180;
const DEFAULT_TIMEOUT_MS = 30_000;
/** HTTP/2 clients ask a silent server for a sign of life after 30 s, and give up after another 15 s. */
const SILENCE_US = 45_000_000;

export class Network implements ExchangeNetwork {
  readonly #kernel: NetKernel;
  readonly #listeners = new Map<string, Listener>();
  readonly #cutLinks = new Set<string>();
  /** The extra latency of slow links. */
  readonly #delaysUs = new Map<string, Micros>();
  /** Machines that are off, or without a connection to any other machine. */
  readonly #isolated = new Set<Machine>();
  /** Every exchange under way, in the order they were opened. */
  readonly #open = new Set<ExchangeState>();
  /** Messages that wait until their link is restored. */
  #held: { readonly ends: Ends; readonly send: () => void }[] = [];

  constructor(kernel: NetKernel) {
    this.#kernel = kernel;
  }

  listen(life: Life, address: string, serve: (exchange: Exchange) => void, onlyFrom?: readonly string[]): void {
    this.#listeners.set(address, { life, serve, onlyFrom });
  }

  get open(): Iterable<OpenExchange> {
    return this.#open;
  }

  /** Removes the listeners of an ended process and ends its exchanges. */
  lifeEnded(life: Life): void {
    for (const [address, listener] of this.#listeners) if (listener.life === life) this.#listeners.delete(address);
    // This searches all exchanges, because processes end rarely. An index would cost time for every exchange.
    for (const exchange of [...this.#open]) {
      if (exchange.ends.client === life) exchange.clientDied();
      else if (exchange.ends.server === life) exchange.serverDied();
    }
  }

  /**
   * Ends what a process without power had asked for. Nobody tells its own clients: their requests time out, as those to a machine
   * without a network connection do.
   */
  lostPower(life: Life): void {
    for (const exchange of [...this.#open]) if (exchange.ends.client === life) exchange.clientDied();
  }

  /** A machine that starts knows nothing of earlier connections, so it resets them. */
  hasPower(machine: Machine): void {
    for (const [address, { life }] of this.#listeners) if (isDeadOn(machine, life)) this.#listeners.delete(address);
    for (const exchange of [...this.#open]) if (isDeadOn(machine, exchange.ends.server)) exchange.serverDied();
  }

  /** Cuts the link between two machines in both directions. Messages wait until it is restored, and calls can time out. */
  cut(a: string, b: string): void {
    this.#cutLinks.add(linkName(a, b));
    this.#startTimeouts();
  }

  heal(a: string, b: string): void {
    this.#cutLinks.delete(linkName(a, b));
    this.#sendHeld();
  }

  /** Adds a latency to the link between two machines, in both directions. 0 removes it. */
  delay(a: string, b: string, delayUs: Micros): void {
    if (delayUs === 0) this.#delaysUs.delete(linkName(a, b));
    else this.#delaysUs.set(linkName(a, b), delayUs);
  }

  /** Cuts all links of a machine. */
  isolate(machine: Machine): void {
    this.#isolated.add(machine);
    this.#startTimeouts();
  }

  reconnect(machine: Machine): void {
    this.#isolated.delete(machine);
    this.#sendHeld();
  }

  /** Whether messages between two machines arrive. */
  connects(a: Machine, b: Machine): boolean {
    return a === b || !(this.#isolated.has(a) || this.#isolated.has(b) || this.#cutLinks.has(linkName(a.name, b.name)));
  }

  *call<Response>(life: Life, rng: Rng, address: string, request: unknown, ctx: Context, timeoutMs?: number): Task<CallResult<Response>> {
    const result = yield (resume) => {
      const call = new UnaryCall(resume, timeoutMs ?? DEFAULT_TIMEOUT_MS);
      const exchange = this.stream(life, rng, address, request, ctx, call);
      call.exchange = exchange;
      // Most calls need no timer, because a server answers or dies. Start one if the caller asked for it or the link is cut.
      // `cut` starts the timers of calls that are already under way.
      if (timeoutMs !== undefined || this.#isCut(exchange.ends)) call.arm(this.#kernel);
    };
    return result as CallResult<Response>;
  }

  /** Opens an exchange whose handlers may be called many times. */
  stream(
    client: Life,
    rng: Rng,
    address: string,
    request: unknown,
    ctx: Context,
    handlers: StreamHandlers<unknown, unknown>,
  ): ExchangeState {
    const ends: Ends = { client, server: this.#listeners.get(address)?.life, address, rng };
    const exchange = new ExchangeState(this, ends, request, ctx, handlers);
    this.#open.add(exchange);
    exchange.begin();
    if (!(handlers instanceof UnaryCall) && this.#isCut(ends)) this.#giveUpLater(exchange, DEFAULT_TIMEOUT_MS * 1000);
    return exchange;
  }

  arrive(exchange: ExchangeState): boolean {
    const { client, server, address } = exchange.ends;
    const present = this.#listeners.get(address);
    // Another process may have started to listen at the address while the request was under way.
    if (present === undefined || present.life !== server) return false;
    if (present.onlyFrom !== undefined && !isAllowed(present.onlyFrom, client.name)) return false;
    present.serve(exchange);
    return true;
  }

  ended(exchange: ExchangeState): void {
    this.#open.delete(exchange);
  }

  nowUs(): Micros {
    return this.#kernel.now();
  }

  latencyUs({ client, server, rng }: Ends): Micros {
    const base = client.machine === server?.machine ? LOCAL_US : REMOTE_US;
    const latencyUs = base + rng.below(base >> 1);
    if (this.#delaysUs.size === 0 || server === undefined) return latencyUs;
    return latencyUs + (this.#delaysUs.get(linkName(client.machine.name, server.machine.name)) ?? 0);
  }

  send(ends: Ends, to: Life | undefined, atUs: Micros, background: boolean, act: () => void): void {
    if (!this.#isCut(ends)) {
      this.#kernel.at(atUs, to, background, act);
      return;
    }
    // Nobody will receive it.
    if (to?.alive === false) return;
    // On a slow link, earlier messages may still be under way when it is restored.
    this.#held.push({ ends, send: () => this.#kernel.at(Math.max(atUs, this.#kernel.now() + REMOTE_US), to, background, act) });
  }

  #isCut({ client, server }: Ends): boolean {
    if (this.#cutLinks.size === 0 && this.#isolated.size === 0) return false;
    return server === undefined ? this.#isolated.has(client.machine) : !this.connects(client.machine, server.machine);
  }

  /** For the exchanges whose messages no longer arrive. */
  #startTimeouts(): void {
    for (const exchange of this.#open) {
      if (!this.#isCut(exchange.ends)) continue;
      if (exchange.handlers instanceof UnaryCall) exchange.handlers.arm(this.#kernel);
      else this.#giveUpLater(exchange, SILENCE_US);
    }
  }

  #giveUpLater(exchange: ExchangeState, afterUs: Micros): void {
    const { ends, ctx } = exchange;
    this.#kernel.at(this.#kernel.now() + afterUs, ends.client, ctx.background, () => {
      if (this.#isCut(ends)) exchange.giveUp();
    });
  }

  #sendHeld(): void {
    const held = this.#held;
    this.#held = [];
    for (const message of held) {
      if (this.#isCut(message.ends)) this.#held.push(message);
      else message.send();
    }
  }
}

/** The client's side of a request with a single reply. */
class UnaryCall implements StreamHandlers<unknown, unknown> {
  exchange: ExchangeState | undefined = undefined;
  readonly #resume: (value: unknown) => void;
  readonly #timeoutMs: number;
  #timer: Timer | undefined = undefined;

  constructor(resume: (value: unknown) => void, timeoutMs: number) {
    this.#resume = resume;
    this.#timeoutMs = timeoutMs;
  }

  reply(value: unknown): void {
    this.exchange?.settle();
    this.#settle({ ok: true, value });
  }

  frame(): void {}

  close(fault: NetFault = 'reset'): void {
    this.#settle({ ok: false, fault });
  }

  /** Starts the timeout. Does nothing when it already runs. */
  arm(kernel: NetKernel): void {
    const { exchange } = this;
    if (exchange === undefined || this.#timer !== undefined) return;
    this.#timer = kernel.at(kernel.now() + this.#timeoutMs * 1000, exchange.ends.client, exchange.ctx.background, () => {
      exchange.cancel();
      this.#settle({ ok: false, fault: 'timeout' });
    });
  }

  #settle(outcome: CallResult<unknown>): void {
    this.#timer?.cancel();
    this.#resume(outcome);
  }
}

/** The name `kubelet` also allows `kubelet/node-1`. */
function isAllowed(names: readonly string[], caller: string): boolean {
  return names.some((name) => caller === name || caller.startsWith(`${name}/`));
}

function isDeadOn(machine: Machine, life: Life | undefined): boolean {
  return life !== undefined && !life.alive && life.machine === machine;
}

function linkName(a: string, b: string): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}
