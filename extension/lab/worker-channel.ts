// Sends requests to a worker and receives its answers and events.
import { host } from '#host';
import type { HostWorker } from '../host/host-types.ts';
import { Emitter } from './emitter.ts';
import { firstLine } from './errors.ts';

/** An answer has the id of its request. All other messages are events. */
type Answer = { readonly id: number; readonly result?: unknown; readonly error?: string };

interface Pending {
  resolve(result: unknown): void;
  reject(error: Error): void;
}

/** VS Code gives an extension five seconds to end. */
const lastCallMs = 4_000;

/** The error of requests to a worker that has ended. */
export class WorkerGone extends Error {}

export class WorkerChannel<Event> {
  readonly #worker: HostWorker;
  readonly #name: string;
  /** Ends the wait for each call of `dispose`. */
  readonly #lastCalls = new Map<number, () => void>();
  readonly #pending = new Map<number, Pending>();
  readonly #events = new Emitter<Event>();
  readonly #gone = new Emitter<string>();
  #lastId = 0;
  #ended = false;

  /**
   * `name`: the name of the worker in messages. With `warmsUp`, the worker of a cluster compiles its code until the
   * first request.
   */
  constructor(file: string, name: string, workerData?: { readonly warmsUp: true }) {
    this.#name = name;
    this.#worker = host.startWorker(file, {
      name,
      data: workerData,
      onMessage: (message) => this.#receive(message as Answer | Event),
      onEnd: (how) => this.#end(`${name} ${how}`),
    });
  }

  readonly onEvent = this.#events.event;
  /** Fires once if the worker ends without `dispose`. */
  readonly onGone = this.#gone.event;

  call(method: string, params: unknown): Promise<unknown> {
    if (this.#ended) return Promise.reject(new WorkerGone('The worker has ended.'));
    const id = ++this.#lastId;
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { resolve, reject });
      this.#worker.postMessage({ id, method, params });
    });
  }

  /** `lastMethods` run in the worker before it ends. */
  async dispose(...lastMethods: readonly string[]): Promise<void> {
    if (this.#ended) return;
    this.#ended = true;
    this.#rejectAll(`${this.#name} was stopped before it answered.`);
    await Promise.all(lastMethods.map((method) => this.#callLast(method)));
    await this.#worker.terminate();
  }

  #callLast(method: string): Promise<void> {
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, lastCallMs);
      this.#lastCalls.set(id, () => {
        clearTimeout(timer);
        resolve();
      });
      this.#worker.postMessage({ id, method, params: null });
    });
  }

  #receive(message: Answer | Event): void {
    // Messages from before `dispose` may still arrive, and are outdated.
    if (this.#ended) return this.#lastCalls.get((message as Partial<Answer> | null)?.id ?? 0)?.();
    if (typeof message !== 'object' || message === null || !('id' in message)) {
      this.#events.fire(message as Event);
      return;
    }
    const pending = this.#pending.get(message.id);
    if (pending === undefined) return;
    this.#pending.delete(message.id);
    if (message.error === undefined) pending.resolve(message.result);
    else pending.reject(new Error(message.error));
  }

  #end(reason: string): void {
    if (this.#ended) return this.#lastCalls.forEach((end) => end());
    this.#ended = true;
    this.#rejectAll(firstLine(reason));
    this.#gone.fire(reason);
  }

  #rejectAll(reason: string): void {
    for (const pending of this.#pending.values()) pending.reject(new WorkerGone(reason));
    this.#pending.clear();
  }
}
