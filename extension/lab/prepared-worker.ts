// Holds a worker that has loaded and compiled its code ahead of need, so that the next cluster starts sooner.
import { WorkerChannel } from './worker-channel.ts';

const name = 'The cluster';
/** An unused worker ends after this time, to free its memory. */
const unusedMs = 600_000;

export class PreparedWorker<Event> {
  readonly #file: string;
  #channel: WorkerChannel<Event> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** `file`: the built worker of a cluster. */
  constructor(file: string) {
    this.#file = file;
  }

  /** Starts a worker after `delayMs`, unless one waits already. */
  prepare(delayMs: number): void {
    if (this.#channel !== undefined) this.#after(unusedMs, () => this.dispose());
    else if (this.#timer === undefined) this.#after(delayMs, () => this.#open());
  }

  /** Returns the waiting worker, and starts one if need be. It keeps waiting. */
  borrow(): WorkerChannel<Event> {
    this.#after(unusedMs, () => this.dispose());
    return this.#channel ?? this.#open();
  }

  /** Returns the waiting worker, or else a new one. The caller owns it. */
  take(): WorkerChannel<Event> {
    return this.#release() ?? new WorkerChannel(this.#file, name);
  }

  dispose(): void {
    void this.#release()?.dispose();
  }

  #open(): WorkerChannel<Event> {
    const channel = new WorkerChannel<Event>(this.#file, name, { warmsUp: true });
    this.#channel = channel;
    channel.onGone(() => this.#channel === channel && this.#release());
    this.#after(unusedMs, () => this.dispose());
    return channel;
  }

  #release(): WorkerChannel<Event> | undefined {
    const channel = this.#channel;
    clearTimeout(this.#timer);
    this.#channel = this.#timer = undefined;
    return channel;
  }

  #after(ms: number, act: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(act, ms);
  }
}
