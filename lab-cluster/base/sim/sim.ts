// The interface between the simulation and its processes: clock, random numbers, network and trace. It has nothing of
// Kubernetes.

import type { Decision } from './decision.ts';
import type { Calendar } from './calendar.ts';
import type { Machine } from './machine.ts';

/** Virtual microseconds since the cluster was created. Always an integer. */
export type Micros = number;

/**
 * Number of a span in the trace. 0 means "no known cause" and is allowed only for inputs and for what runs at the
 * start.
 */
export type SpanId = number;

/**
 * Accompanies every request, watch event and queue item. It names the span that caused it, and says whether that was
 * background work (heartbeats, resyncs). A cluster with only background work is idle.
 */
export interface Context {
  readonly span: SpanId;
  readonly background: boolean;
  /** Further causes of the span that starts with this context. They only explain, and are outside the hash. */
  readonly causes?: readonly SpanId[];
}

/** What a task yields to wait. The kernel passes it `resume`; the first call of `resume` continues the task. */
export type Wait = (resume: (value: unknown) => void) => void;

/**
 * A process or a part of one. It waits only with `yield*` on other tasks, never for anything outside the simulation.
 * When its process is killed, the generator is abandoned, so no `finally` block runs.
 */
export type Task<T> = Generator<Wait, T, unknown>;

/** A timer that can be cancelled. Cancelling does nothing after it has fired. */
export interface Timer {
  cancel(): void;
}

/** The current time, for functions that need no timers. */
export interface Now {
  /** The current virtual time. */
  readonly nowUs: Micros;
  /** Converts virtual times to dates, and back. */
  readonly calendar: Calendar;
}

export interface Clock extends Now {
  /** The current date in RFC 3339: `2026-01-01T00:00:00Z`. */
  readonly timestamp: string;
  /**
   * Calls `act` after `delayUs` (0 = later at the same virtual time). Timers marked `background` do not keep the
   * cluster from being idle. The timer is cancelled when its process ends.
   */
  after(delayUs: Micros, background: boolean, act: () => void): Timer;
}

/**
 * A deterministic random stream. Each process has its own, so a new process does not change the numbers of the others.
 */
export interface Rng {
  /** Uniform integer in [0, bound). */
  below(bound: number): number;
  /** Uniform in [0, 1). */
  unit(): number;
  /** `length` characters of Kubernetes' safe alphabet (bcdfghjklmnpqrstvwxz2456789), as `rand.String` draws them. */
  suffix(length: number): string;
  /** A version-4 UUID in its textual form. */
  uuid(): string;
}

/** Why an exchange ended without a reply, or without further frames. */
export type NetFault = 'refused' | 'reset' | 'timeout';

/** The result of a call: the server's reply, or the network fault. */
export type CallResult<Response> =
  { readonly ok: true; readonly value: Response } | { readonly ok: false; readonly fault: NetFault };

/**
 * The server's side of an exchange. The server sends one reply; on a stream, any number of frames and an end follow.
 */
export interface Exchange<Request = unknown, Reply = unknown, Frame = unknown> {
  readonly request: Request;
  readonly ctx: Context;
  /** Name of the calling process. */
  readonly from: string;
  /** Address of the calling process's machine. */
  readonly fromAddress: string;
  readonly open: boolean;
  reply(reply: Reply, ctx: Context): void;
  send(frame: Frame, ctx: Context): void;
  end(ctx: Context): void;
  /** Registers a function that is called once, when the caller cancels the exchange or its process is killed. */
  onClose(act: () => void): void;
  /** Registers the function that gets the frames of the caller. Frames that arrived earlier follow at once. */
  onFrame(take: (frame: unknown, ctx: Context) => void): void;
}

/** The functions of a client that receive what the server sends on a stream. */
export interface StreamHandlers<Reply, Frame> {
  reply(reply: Reply, ctx: Context): void;
  frame(frame: Frame, ctx: Context): void;
  /**
   * Called once, when the server ends the stream or the network fails. `fault` is absent when the server ended the
   * stream itself. `cause` is the step that killed the server.
   */
  close(fault?: NetFault, cause?: Context): void;
}

export interface Stream {
  /** Sends a frame to the server. It is lost if the exchange has ended. */
  write(frame: unknown, ctx: Context): void;
  /** Ends the stream from the client's side. After this, no handler is called. */
  cancel(): void;
}

export type Callers = readonly string[] | ((machine: Machine) => boolean);

export interface Net {
  /**
   * Serves exchanges at `address` until this process ends. With `onlyFrom`, only the listed processes, or those of some
   * machines, may call.
   */
  listen(address: string, serve: (exchange: Exchange) => void, onlyFrom?: Callers): void;
  /** Sends a request and waits for the single reply. `timeoutMs` defaults to 30,000. */
  call<Response>(address: string, request: unknown, ctx: Context, timeoutMs?: number): Task<CallResult<Response>>;
  /** Opens a stream of frames. */
  stream<Reply, Frame>(address: string, request: unknown, ctx: Context, handlers: StreamHandlers<Reply, Frame>): Stream;
}

/**
 * input: an action from outside the cluster · request: a client's call, until its reply · serve: the API server's
 * handling · commit: a write committed in etcd · watch: an event delivered to an informer · reconcile: a controller's
 * pass over one key · decide: a scheduling decision · sync: a kubelet or kube-proxy pass · runtime: pull, start, stop
 * of a container · packet: a hop of user traffic · life: a process or host started or ended · replicate: a follower in
 * etcd stores an entry · webhook: the API server's call of a webhook.
 */
export type SpanKind =
  | 'input'
  | 'request'
  | 'serve'
  | 'commit'
  | 'watch'
  | 'reconcile'
  | 'decide'
  | 'sync'
  | 'runtime'
  | 'packet'
  | 'life'
  | 'replicate'
  | 'webhook';

export interface SpanStart {
  /** The object of the step: `plural/namespace/name`, `plural/name` for cluster-scoped objects, or only a name. */
  readonly object?: string;
  /** One word: create, update, patch, bind, pull, … */
  readonly verb: string;
}

/** What a component reports about its step. Fields that do not apply are left out. */
export interface SpanEnd extends Partial<Decision> {
  /** The UID of the span's object. Two objects can have one name, one after the other. */
  readonly uid?: string | undefined;
  /** The revisions of the inputs that decided. They link the step to the actions that wrote them. */
  readonly reads?: readonly number[] | undefined;
  /** Further causes that are not revisions, such as a fault or a command that wrote a file. */
  readonly causes?: readonly SpanId[] | undefined;
  /** The error for which the component will try again. */
  readonly retryReason?: string;
  /** HTTP status, exit code or 0. */
  readonly code?: number;
  /** The etcd revision that this step created or read. */
  readonly revision?: number;
  /**
   * More data for the cluster view, for example a scheduler's snapshot. The trace stores the reference, so it must be
   * immutable.
   */
  readonly detail?: unknown;
}

export interface Trace {
  /** Starts a span caused by `cause`. The step passes the returned context to everything it does. */
  start(kind: SpanKind, cause: Context, fields: SpanStart): Context;
  /** Ends a span at the current time. Ending a span twice is a bug. */
  end(span: Context, fields?: SpanEnd): void;
  /**
   * The step that ended a process; undefined while the process runs. Use it only as the cause of a span, for example
   * when a heartbeat is missing. No decision may depend on it, because a real component cannot know that a remote
   * process has died.
   */
  endOf(process: string): Context | undefined;
  /** Like `endOf`: the input that paused the process or damaged a link of its machine, until that is undone. */
  cutOf(process: string): Context | undefined;
}

/** Everything a process can use of the simulation. It is the first argument of functions that have effects. */
export interface Sim {
  /** Name of the process, also in the trace: `kube-scheduler`, `kubelet/node-1`. */
  readonly name: string;
  /** The name of the whole process, also in a `child`. */
  readonly process: string;
  /** The machine this process runs on. */
  readonly machine: Machine;
  /** The step that started or restarted this process. It is the cause of what the process does first. */
  readonly startedBy: Context;
  /** For observers that keep a reference to a process's state: false once this run has ended. */
  isAlive(): boolean;
  /** For such observers, too: when this run ended. */
  endedUs(): Micros | undefined;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly net: Net;
  readonly trace: Trace;
  /**
   * Slots for what inputs have changed in the world of all processes, such as the outage of a registry, and for
   * `deadlines.ts`.
   */
  readonly surroundings: Map<string, unknown>;
  /** Slots that the parts of this process share. They end with this run. */
  readonly memory: Map<string, unknown>;
  /** A part of this process with its own name in the trace and its own random stream. It ends with the process. */
  child(name: string): Sim;
  /**
   * Runs on the machine without this process: its timers and tasks go on when the process ends, as containers do
   * without their runtime. Like a child, it has its own name in the trace and its own random stream.
   */
  onMachine(name: string): Sim;
  /** Runs a task concurrently with the caller, within this process. */
  spawn(task: Task<void>): void;
  /** Handles SIGTERM. The process goes on until it calls `exit`. Without a handler, the signal ends it at once. */
  onTerminate(act: (ctx: Context) => void): void;
  /** Ends this process. With `restart`, its supervisor starts it again, also if it has already ended. */
  exit(ctx: Context, how: 'end' | 'restart'): void;
}
