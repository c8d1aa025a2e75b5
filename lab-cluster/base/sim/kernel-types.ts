// The interface of the simulator, for the code that composes, runs, observes and breaks a simulation. kernel.ts
// implements it.
import type { Calendar } from './calendar.ts';
import type { LinkDefect, Links } from './links.ts';
import type { Machine } from './machine.ts';
import type { OpenExchange } from './network.ts';
import type { ProcessSpec } from './process.ts';
import type { Context, Micros, Now, Sim, Timer } from './sim.ts';
import type { TraceStore } from './trace-store.ts';

/** Whether a process runs and how often it was restarted. The cluster view shows it, and fault injection uses it. */
export interface ProcessState {
  readonly name: string;
  readonly machine: Machine;
  readonly up: boolean;
  readonly isPaused: boolean;
  /** When its present run began. Undefined while it is down. */
  readonly startedUs: Micros | undefined;
  readonly restarts: number;
  /**
   * The latest instants at which it ended or started. A daemon's first start comes with its machine, and isn't listed.
   */
  readonly changesUs: readonly Micros[];
  /** Something inside the cluster starts it again. */
  readonly isSupervised: boolean;
}

export interface Kernel extends Now {
  /** Number of events that have run. Together with the time, it gives the exact place of an input in the history. */
  readonly eventCount: number;
  /** True when only background work is left. */
  readonly idle: boolean;
  readonly trace: TraceStore;
  readonly machines: readonly Machine[];
  readonly links: Omit<Links, 'add' | 'remove'>;
  /** The same as `Sim.surroundings`. */
  readonly surroundings: Map<string, unknown>;
  machine(name: string, address: string): Machine;
  /** A supervised process may have the name of one that has ended. */
  start(machine: Machine, spec: ProcessSpec, cause?: Context): void;
  /** Like `Sim.onMachine`, also for a machine without processes. */
  onMachine(machine: Machine, name: string): Sim;
  /** Calls `act` whenever the machine is switched on, before its processes start. */
  atBoot(machine: Machine, act: () => void): void;
  isRunning(name: string): boolean;
  /** Removes an ended process, which will not start again. */
  forget(name: string): void;
  /** Switches a machine off for ever, and forgets it with its processes. */
  remove(machine: Machine): void;
  processes(): readonly ProcessState[];
  /** Requests and streams under way, in the order they were opened. */
  exchanges(): Iterable<OpenExchange>;
  /** Ends a process at once, like SIGKILL. False when it was not running. */
  kill(name: string, cause?: Context): boolean;
  /** Asks a process to end, like SIGTERM. False when it was not running. */
  terminate(name: string, cause?: Context): boolean;
  /**
   * Starts an ended process again. Only its machine's disk and kernel state remain. False when it runs, does not exist
   * or is supervised.
   */
  restart(name: string, cause?: Context): boolean;
  /** Stops a process like SIGSTOP: its timers and messages wait. False when it does not run, or is paused. */
  pause(name: string): boolean;
  /** Continues a paused process like SIGCONT. False when it is not paused. */
  resume(name: string): boolean;
  /** The dates of a machine's clock. */
  calendarOf(machine: Machine): Calendar;
  /** Sets the clock of a machine ahead of the true time, or behind it with a negative number. 0 corrects it. */
  shiftClock(machine: Machine, seconds: number): void;
  /** The returned function removes the defect. */
  damageLinks(defect: LinkDefect): () => void;
  /** A timer that belongs to no process. */
  after(delayUs: Micros, act: () => void, background?: boolean): Timer;
  /** Cuts or restores the network link between two machines. */
  setLink(a: string, b: string, connected: boolean): void;
  /** Makes the link between two machines slower by this time in each direction. 0 restores it. */
  setLinkDelay(a: string, b: string, delayUs: Micros): void;
  /** Connects a machine with all others, or with none. */
  setPlugged(machine: Machine, plugged: boolean): void;
  /**
   * Ends everything on a machine at once, as when its power fails. Only its disk remains. False when it is off.
   * `causeOf` returns the step that ends a running process.
   */
  switchOff(machine: Machine, causeOf?: (process: string) => Context): boolean;
  /** Starts all processes of a machine that is off. False when it is on. */
  switchOn(machine: Machine, causeOf?: (process: string) => Context): boolean;
  isOn(machine: Machine): boolean;
  isPlugged(machine: Machine): boolean;
  /** The time since the machine was last switched or plugged. Infinite if it never was. */
  unchangedUs(machine: Machine): Micros;
  /** Whether packets between two machines arrive, in both directions. */
  connects(a: Machine, b: Machine): boolean;
  /** Runs an action from outside the cluster now, in an input span that is the cause of its effects. */
  input<T>(verb: string, object: string, act: (ctx: Context) => T): T;
  /** Continues the tasks that something outside this simulation has resumed. */
  settle(): void;
  /** Runs the next event. False when there is none. */
  step(): boolean;
  /** Time of the next event, or undefined when there is none. */
  nextUs(): Micros | undefined;
  /** Runs all events up to and including `untilUs`, then sets the clock to `untilUs`. */
  runUntil(untilUs: Micros): void;
  /** Moves the clock forward with no event in between. */
  advanceTo(nowUs: Micros): void;
}
