// What a program in a container can use: its arguments, environment, files, streams, and the other processes.
import type { Now, Rng, Task, Timer } from '../base/sim/sim.ts';
import type { Files } from './files/files.ts';
import type { CarriedRequest, Listener, Network } from './network.ts';
import type { Attempt, Bytes, Errno, OpenFile } from './open-file.ts';
import type { Limit, Unsimulated } from './unsimulated.ts';

export type { Bytes, OpenFile } from './open-file.ts';

/**
 * Runs until it returns its exit code. It waits only with `yield*`. A program that loops calls
 * `yield* process.work(steps)` in the loop: this takes virtual CPU time, so that an endless loop cannot stop the
 * simulation.
 */
export type Program = (process: Process) => Task<number>;

/** Whose versions of the usual tools an image has. They differ in options, tables and messages. */
export type Toolkit = 'busybox' | 'gnu';

export interface Credentials {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
}

export interface Process extends Credentials {
  readonly pid: number;
  readonly parentPid: number;
  /** The process group: the pid of its first process. */
  readonly group: number;
  /** The name of the program, then its arguments. */
  readonly argv: readonly Bytes[];
  /** Of which collection its program is. */
  readonly toolkit: Toolkit;
  readonly environment: Map<Bytes, Bytes>;
  /** An absolute path. */
  folder: Bytes;
  umask: number;
  /** 0, 1 and 2 are standard input, output and error. */
  readonly descriptors: Map<number, OpenFile>;
  /** Paths are relative to `folder`, and the rights are those of this process. */
  readonly files: Files;
  readonly system: System;
  /** Only for observers: the request for which it works at this moment. Its children inherit that. */
  serves?: CarriedRequest | undefined;

  /**
   * Uses CPU time. A step is about a microsecond of a real CPU: a command of a script, a line of text, 16 kB that are
   * copied. Returns at once, most of the time.
   */
  work(steps: number): Task<void>;
  /** Uses this much CPU time, in few events: for programs whose computations are not simulated. */
  compute(ms: number): Task<void>;
  /**
   * Makes the container's metrics count at least this much CPU time for the process. It does not wait for that time.
   */
  countAtLeast(us: number): void;
  /** Waits. Ends early when a signal arrives that the process handles. */
  sleep(ms: number): Task<void>;
  /** Reads up to `maxBytes` bytes of standard input. `''`: the end, or no standard input. */
  read(maxBytes?: number): Task<Bytes>;
  /**
   * Writes to standard output. If nothing reads it any more, SIGPIPE ends the process, and this never returns. Returns
   * another error, for example of a full disk.
   */
  print(text: Bytes): Task<Errno | undefined>;
  /**
   * Why `print` lost output on a full disk. The process then fails at its end, unless its program deals with the error
   * and clears this.
   */
  lostOutput: Errno | undefined;
  /** Writes to standard error. */
  complain(text: Bytes): Task<void>;
  /** Tells the user about a limit of the simulation on standard error, and records it. */
  notSimulated(limit: Limit, prefix?: Bytes): Task<void>;
  /**
   * For a program that misses a file without an error message. If a real system may have the file, it says so, once in
   * each process.
   */
  noteIfUnknown(path: Bytes): Task<void>;
  /** Whether a user has started it or an ancestor in a container, as with `kubectl exec`. */
  readonly isOfSession: boolean;
  /** Adds a fact to the container, unless a user has started the process in a session. */
  record(fact: Unsimulated): void;
  /** Starts a program by its name or path, as execvp finds it. Descriptors that are not named are inherited. */
  start(argv: readonly Bytes[], options?: StartOptions): Attempt<Child>;
  /** Runs a function of this program as a process of its own, as fork does: a subshell, a part of a pipeline. */
  fork(program: Program, options?: StartOptions): Child;
  /** Replaces the program of this process, as execvp does it. Returns only if it fails. */
  exec(argv: readonly Bytes[], environment?: ReadonlyMap<Bytes, Bytes>): Task<Errno>;
  /** Makes a folder the root of this process and its later children, and goes there. */
  changeRoot(path: Bytes): Attempt<void>;
  /** Waits until a signal arrives that the process handles, or a child ends. */
  pause(): Task<void>;
  /** Says how much memory the program uses now. Above the container's limit, the kernel kills all its processes. */
  useMemory(bytes: number): Task<void>;
  /** Calls `handle` when the signal arrives. `ignore`: nothing happens. `default`: it ends the process. */
  onSignal(signal: Signal, reaction: 'ignore' | 'default' | (() => void)): void;
}

export interface StartOptions {
  readonly environment?: ReadonlyMap<Bytes, Bytes>;
  /** Changes to the descriptors that the child inherits. `undefined`: closed. */
  readonly descriptors?: ReadonlyMap<number, OpenFile | undefined>;
  readonly folder?: Bytes;
  /** The child is a thread, which begins sooner than a process. */
  readonly isThread?: boolean;
  /** The parent never waits for the child, so it leaves no zombie. */
  readonly isDetached?: boolean;
  /** The child becomes the first process of a new group. */
  readonly newGroup?: boolean;
  /** The child belongs to another user. Only root may do that. */
  readonly user?: Credentials;
  /** The child joins this process group. */
  readonly group?: number;
}

export interface Child {
  readonly pid: number;
  readonly isRunning: boolean;
  /** A signal has stopped it, and it can continue. */
  readonly isStopped: boolean;
  /** The signal that ended it. */
  readonly signal: Signal | undefined;
  /** Waits for the end. A signal counts as 128 and its number, as a shell prints it. */
  wait(): Task<number>;
}

export type Signal =
  | 'HUP'
  | 'INT'
  | 'QUIT'
  | 'ABRT'
  | 'KILL'
  | 'USR1'
  | 'SEGV'
  | 'USR2'
  | 'PIPE'
  | 'ALRM'
  | 'TERM'
  | 'CHLD'
  | 'CONT'
  | 'STOP'
  | 'TSTP'
  | 'WINCH';

/** What all processes of a container share. */
export interface System {
  readonly hostname: Bytes;
  readonly clock: Now;
  readonly rng: Rng;
  readonly network: Network;
  readonly processes: readonly ProcessFacts[];
  readonly memory: { readonly limitBytes: number; readonly usedBytes: number };
  /** The users who may send pings. */
  readonly pingers: 'everyone' | 'root' | 'none';
  /** The CPUs that the container may use: 0.5 for a limit of 500m. */
  readonly cpus: number;
  /** Whether another container with the same network runs a placeholder, whose real program may listen on any port. */
  hasUnknownSibling(): boolean;
  /** Calls `act` after a time, for deadlines. */
  after(ms: number, act: () => void): Timer;
  /** What a user should know after changing this setting of the kernel. */
  noteOnSetting?(name: Bytes): Bytes | undefined;
  /** 1, unless the container has the numbers of its node. */
  readonly firstPid: number;
  onListen?(listener: Listener): void;
  createPipe(): { readonly reader: OpenFile; readonly writer: OpenFile };
  /** Sends a signal. A negative number stands for a process group. */
  kill(pid: number, signal: Signal, sender: Credentials): Attempt<void>;
}

/** What `ps` and `/proc` show of a process. */
export interface ProcessFacts extends Credentials {
  /** What the program shows instead of its command line, as servers with workers do it. */
  readonly title?: Bytes | undefined;
  readonly pid: number;
  readonly parentPid: number;
  readonly group: number;
  readonly argv: readonly Bytes[];
  readonly state: 'running' | 'sleeping' | 'stopped' | 'zombie';
  readonly startedAtUs: number;
  readonly cpuUs: number;
  readonly memoryBytes: number;
}
