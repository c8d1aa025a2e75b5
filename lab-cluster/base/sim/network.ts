// The simulated network between processes: it delays messages, holds them while a link is cut, and ends the exchanges
// of dead processes.
import { type Ends, ExchangeState, type ExchangeNetwork } from './exchange.ts';
import { type LinkDefect, Links } from './links.ts';
import type { Machine } from './machine.ts';
import type { Life } from './process.ts';
import type {
  Callers,
  CallResult,
  Context,
  Exchange,
  Micros,
  NetFault,
  Rng,
  StreamHandlers,
  Task,
  Timer,
} from './sim.ts';

/** What the network needs of the kernel. */
export interface NetKernel {
  now(): Micros;
  at(atUs: Micros, owner: Life | undefined, background: boolean, act: () => void): Timer;
}

interface Listener {
  readonly life: Life;
  readonly serve: (exchange: Exchange) => void;
  readonly onlyFrom: Callers | undefined;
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
  readonly links = new Links(() => this.#kernel.now());
  readonly #kernel: NetKernel;
  readonly #listeners = new Map<string, Listener>();
  readonly #repairs = new Map<string, () => void>();
  /** Machines that are off, or without a connection to any other machine. */
  readonly #isolated = new Set<Machine>();
  /** Every exchange under way, in the order they were opened. */
  readonly #open = new Set<ExchangeState>();
  /** Messages that wait until their link is restored. */
  #held: { readonly ends: Ends; readonly to: Life | undefined; readonly send: () => void }[] = [];

  constructor(kernel: NetKernel) {
    this.#kernel = kernel;
  }

  listen(life: Life, address: string, serve: (exchange: Exchange) => void, onlyFrom?: Callers): void {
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
   * Ends what a process without power had asked for. Nobody tells its own clients: their requests time out, as those to
   * a machine without a network connection do.
   */
  lostPower(life: Life): void {
    for (const exchange of [...this.#open]) if (exchange.ends.client === life) exchange.clientDied();
  }

  /** A machine that starts knows nothing of earlier connections, so it resets them. */
  hasPower(machine: Machine): void {
    for (const [address, { life }] of this.#listeners) if (isDeadOn(machine, life)) this.#listeners.delete(address);
    for (const exchange of [...this.#open]) if (isDeadOn(machine, exchange.ends.server)) exchange.serverDied();
  }

  /** Messages on a cut link wait until the returned function removes the defect. Calls can time out meanwhile. */
  damage(defect: LinkDefect): () => void {
    this.links.add(defect);
    this.startTimeouts();
    return () => {
      this.links.remove(defect);
      this.#sendHeld();
    };
  }

  /** Replaces the defect of this sort between two machines. Undefined removes it. */
  setDefect(sort: string, a: string, b: string, defect: Omit<LinkDefect, 'machine' | 'peer'> | undefined): void {
    const name = [sort, ...[a, b].sort()].join(' ');
    const removeEarlier = this.#repairs.get(name);
    if (defect === undefined) this.#repairs.delete(name);
    else this.#repairs.set(name, this.damage({ machine: a, peer: b, ...defect }));
    removeEarlier?.();
  }

  /** Cuts all links of a machine. */
  isolate(machine: Machine): void {
    this.#isolated.add(machine);
    this.startTimeouts();
  }

  reconnect(machine: Machine): void {
    this.#isolated.delete(machine);
    this.#sendHeld();
  }

  /** Whether messages between two machines arrive, in both directions. */
  connects(a: Machine, b: Machine): boolean {
    return !this.#blocks(a, b) && !this.#blocks(b, a);
  }

  *call<Response>(
    life: Life,
    rng: Rng,
    address: string,
    request: unknown,
    ctx: Context,
    timeoutMs?: number,
  ): Task<CallResult<Response>> {
    const result = yield (resume) => {
      const call = new UnaryCall(resume, timeoutMs ?? DEFAULT_TIMEOUT_MS);
      const exchange = this.stream(life, rng, address, request, ctx, call);
      call.exchange = exchange;
      // Most calls need no timer, because a server answers or dies. Start one if the caller asked for it or no answer
      // may come. `startTimeouts` starts the timers of calls that are already under way.
      if (timeoutMs !== undefined || this.#isUnreliable(exchange.ends)) call.arm(this.#kernel);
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
    if (!(handlers instanceof UnaryCall) && this.#isSilent(ends))
      this.#giveUpLater(exchange, DEFAULT_TIMEOUT_MS * 1000);
    return exchange;
  }

  arrive(exchange: ExchangeState): boolean {
    const { client, server, address } = exchange.ends;
    const present = this.#listeners.get(address);
    // Another process may have started to listen at the address while the request was under way.
    if (present === undefined || present.life !== server) return false;
    if (present.onlyFrom !== undefined && !isAllowed(present.onlyFrom, client)) return false;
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
    if (this.links.areSound || server === undefined) return latencyUs;
    return latencyUs + this.links.lateUs(client.machine.name, server.machine.name, rng);
  }

  send(ends: Ends, to: Life | undefined, atUs: Micros, background: boolean, act: () => void): void {
    if (!this.#isCut(ends, to)) {
      this.#kernel.at(atUs, to, background, act);
      return;
    }
    // Nobody will receive it.
    if (to?.alive === false) return;
    // On a slow link, earlier messages may still be under way when it is restored.
    this.#held.push({
      ends,
      to,
      send: () => this.#kernel.at(Math.max(atUs, this.#kernel.now() + REMOTE_US), to, background, act),
    });
  }

  /** For the exchanges whose messages may no longer arrive, or whose server is paused. */
  startTimeouts(): void {
    for (const exchange of this.#open) {
      const { handlers, ends } = exchange;
      if (handlers instanceof UnaryCall) {
        if (this.#isUnreliable(ends)) handlers.arm(this.#kernel);
      } else if (this.#isSilent(ends)) this.#giveUpLater(exchange, SILENCE_US);
    }
  }

  #blocks(from: Machine, to: Machine): boolean {
    return from !== to && (this.#isolated.has(from) || this.#isolated.has(to) || this.links.blocks(from.name, to.name));
  }

  /** Whether messages for `to` wait. */
  #isCut({ client, server }: Ends, to: Life | undefined): boolean {
    if (this.links.areSound && this.#isolated.size === 0) return false;
    if (server === undefined) return this.#isolated.has(client.machine);
    return to === client ? this.#blocks(server.machine, client.machine) : this.#blocks(client.machine, server.machine);
  }

  /** Whether the client gets no answer, not even to a ping. */
  #isSilent(ends: Ends): boolean {
    return ends.server?.postponed !== undefined || this.#isCut(ends, ends.server) || this.#isCut(ends, ends.client);
  }

  #isUnreliable(ends: Ends): boolean {
    const { client, server } = ends;
    if (this.#isSilent(ends)) return true;
    return (
      !this.links.areSound && server !== undefined && this.links.loss(client.machine.name, server.machine.name) > 0
    );
  }

  #giveUpLater(exchange: ExchangeState, afterUs: Micros): void {
    const { ends, ctx } = exchange;
    this.#kernel.at(this.#kernel.now() + afterUs, ends.client, ctx.background, () => {
      if (this.#isSilent(ends)) exchange.giveUp();
    });
  }

  #sendHeld(): void {
    const held = this.#held;
    this.#held = [];
    for (const message of held) {
      if (this.#isCut(message.ends, message.to)) this.#held.push(message);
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
    this.#timer = kernel.at(
      kernel.now() + this.#timeoutMs * 1000,
      exchange.ends.client,
      exchange.ctx.background,
      () => {
        exchange.cancel();
        this.#settle({ ok: false, fault: 'timeout' });
      },
    );
  }

  #settle(outcome: CallResult<unknown>): void {
    this.#timer?.cancel();
    this.#resume(outcome);
  }
}

/** The name `kubelet` also allows `kubelet/node-1`. */
function isAllowed(callers: Callers, { name: caller, machine }: Life): boolean {
  return typeof callers === 'function'
    ? callers(machine)
    : callers.some((name) => caller === name || caller.startsWith(`${name}/`));
}

function isDeadOn(machine: Machine, life: Life | undefined): boolean {
  return life !== undefined && !life.alive && life.machine === machine;
}
