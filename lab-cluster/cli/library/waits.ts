// Runs a cluster for all callers that wait at the same time. It skips time while one of them allows that.
import type { Lab } from '../../host/lab.ts';

interface Goal {
  readonly limitMs: number;
  readonly skipsTime: boolean;
  /** Called at once, and after each write. */
  readonly isMet: () => boolean;
}

interface Wait extends Goal {
  readonly endUs: number;
  readonly resolve: (isMet: boolean) => void;
  readonly reject: (error: unknown) => void;
}

/** In real time, the limits are checked this often. */
const POLL_MS = 10;

export class Waits {
  readonly #lab: Lab;
  readonly #open = new Set<Wait>();
  #isRunning = false;
  /** Whether a wait has begun or ended during the present fast run. */
  #hasChanged = false;

  /** The lab's cluster must have started. */
  constructor(lab: Lab) {
    this.#lab = lab;
    const { pace, cluster } = lab;
    const { afterEvent } = pace;
    let revision = -1;
    pace.afterEvent = () => {
      if (this.#open.size > 0 && cluster.revision !== revision) {
        revision = cluster.revision;
        for (const wait of this.#open) this.#test(wait);
      }
      return afterEvent?.() === true;
    };
  }

  /** Resolves with false at the limit. Rejects if `isMet` throws, or if the cluster has stopped. */
  until(goal: Goal): Promise<boolean> {
    return new Promise((resolve, reject) => {
      if (this.#lab.current() === undefined) throw this.#stopped();
      const wait = { ...goal, endUs: this.#lab.cluster.nowUs + Math.round(goal.limitMs * 1000), resolve, reject };
      this.#open.add(wait);
      this.#hasChanged = true;
      this.#test(wait);
      if (!this.#isRunning) void this.#run();
    });
  }

  async #run(): Promise<void> {
    const lab = this.#lab;
    this.#isRunning = true;
    while (this.#open.size > 0) {
      const open = [...this.#open];
      this.#hasChanged = false;
      if (open.some(({ skipsTime }) => skipsTime))
        await lab.pace.runFast(Math.min(...open.map(({ endUs }) => endUs)), () => this.#hasChanged);
      else await new Promise<void>((resolve) => lab.platform.after(POLL_MS, resolve));
      const nowUs = lab.current()?.cluster.nowUs;
      for (const wait of this.#open) {
        if (nowUs === undefined) this.#close(wait).reject(this.#stopped());
        else if (nowUs >= wait.endUs) this.#close(wait).resolve(false);
      }
    }
    this.#isRunning = false;
  }

  /** An error of the user's function must not reach the simulation. */
  #test(wait: Wait): void {
    try {
      if (wait.isMet()) this.#close(wait).resolve(true);
    } catch (error) {
      this.#close(wait).reject(error);
    }
  }

  #close(wait: Wait): Wait {
    this.#open.delete(wait);
    this.#hasChanged = true;
    return wait;
  }

  #stopped(): Error {
    return new Error(`the cluster has stopped: ${this.#lab.state().failure}`);
  }
}
