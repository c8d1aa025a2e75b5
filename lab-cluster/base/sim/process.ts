// A process on a simulated machine, and how its tasks run. When a process ends, its tasks, timers and exchanges end
// too.
import type { Owner, Postponed } from './event-queue.ts';
import type { Machine } from './machine.ts';
import type { Context, Micros, Sim, Task } from './sim.ts';

/** How to run a process. The kernel calls `run` at the start and at every restart, each time with a new Sim. */
export interface ProcessSpec {
  /** Unique in the cluster: `kube-scheduler`, `kubelet/node-1`. */
  readonly name: string;
  readonly run: (sim: Sim) => void;
  /** Whether it starts at once, and when its machine is switched on. Default: always. */
  readonly isWanted?: () => boolean;
  /**
   * Present if something inside the cluster starts the process again, such as a container runtime. The kernel then
   * never does it, and calls this when the process ends while its machine is on.
   */
  readonly onEnd?: (cause: Context) => void;
}

/** One run of a process, from its start or restart to its end. */
export interface Life extends Owner {
  alive: boolean;
  postponed: Postponed[] | undefined;
  readonly startedUs: Micros;
  readonly name: string;
  readonly machine: Machine;
  readonly memory: Map<string, unknown>;
  /** The step that started this run. */
  readonly startedBy: Context;
  /** The step that ended this run. */
  endedBy: Context | undefined;
  endedUs: Micros | undefined;
  /** What the process does on SIGTERM. */
  terminate: ((ctx: Context) => void) | undefined;
}

export function createLife(name: string, machine: Machine, startedBy: Context, startedUs: Micros): Life {
  return {
    alive: true,
    postponed: undefined,
    name,
    machine,
    memory: new Map(),
    startedBy,
    startedUs,
    endedBy: undefined,
    endedUs: undefined,
    terminate: undefined,
  };
}

/** Work that the kernel still has to do within the current event. */
export interface Runnable {
  run(): void;
}

/** Runs a task to its end. After each wait, `later` queues the rest of the task, so that tasks continue in order. */
export function driveTask(life: Life, task: Task<void>, later: (next: Runnable) => void): void {
  later(new RunningTask(life, task, later));
}

class RunningTask implements Runnable {
  readonly #life: Life;
  readonly #task: Task<void>;
  readonly #later: (next: Runnable) => void;
  /** The result of the last wait, to pass to the task. */
  #value: unknown = undefined;

  constructor(life: Life, task: Task<void>, later: (next: Runnable) => void) {
    this.#life = life;
    this.#task = task;
    this.#later = later;
  }

  run(): void {
    if (!this.#life.alive) return;
    if (this.#life.postponed !== undefined)
      return void this.#life.postponed.push({ background: true, act: () => this.#later(this) });
    const value = this.#value;
    this.#value = undefined;
    const step = this.#task.next(value);
    if (step.done) return;
    let resumed = false;
    step.value((next) => {
      if (resumed) return;
      resumed = true;
      this.#value = next;
      this.#later(this);
    });
  }
}
