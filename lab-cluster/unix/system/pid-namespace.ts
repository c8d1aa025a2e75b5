// The numbers of processes. Containers usually have their own, but those of a pod can share them, and so does
// `kubectl debug --target`.
import type { RunningProcess } from './running-process.ts';

const MAX_PROCESSES = 1024;

export class PidNamespace {
  readonly #processes = new Map<number, RunningProcess>();
  readonly #after: (pid: number) => number;
  #lastPid = 0;

  /** `after` gives the number that follows one. */
  constructor(after = (pid: number): number => pid + 1) {
    this.#after = after;
  }

  get all(): readonly RunningProcess[] {
    return [...this.#processes.values()];
  }

  get(pid: number): RunningProcess | undefined {
    return this.#processes.get(pid);
  }

  /** The number for a new process. Undefined if there are too many. */
  next(): number | undefined {
    return this.#processes.size >= MAX_PROCESSES ? undefined : (this.#lastPid = this.#after(this.#lastPid));
  }

  add(process: RunningProcess): void {
    this.#processes.set(process.pid, process);
  }

  remove(process: RunningProcess): void {
    this.#processes.delete(process.pid);
  }

  group(group: number): readonly RunningProcess[] {
    return this.all.filter((process) => process.group === group);
  }
}
