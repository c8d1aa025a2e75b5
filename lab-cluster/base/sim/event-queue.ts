// The queue of future events: a binary heap ordered by time, then by the order in which the events were added.
import type { Micros, Timer } from './sim.ts';

/** The process run that set an event. When it ends, its events are dropped. */
export interface Owner {
  readonly alive: boolean;
  /** While the process is paused: what it will do when it continues, in order. */
  readonly postponed?: Postponed[] | undefined;
}

export interface Postponed {
  readonly background: boolean;
  readonly act: () => void;
}

/** An event, which is also the timer that can cancel it. */
export class SimEvent implements Timer {
  readonly atUs: Micros;
  readonly sequence: number;
  readonly owner: Owner | undefined;
  readonly background: boolean;
  act: (() => void) | undefined;
  readonly #queue: EventQueue;

  constructor(queue: EventQueue, atUs: Micros, sequence: number, owner: Owner | undefined, background: boolean, act: () => void) {
    this.#queue = queue;
    this.atUs = atUs;
    this.sequence = sequence;
    this.owner = owner;
    this.background = background;
    this.act = act;
  }

  cancel(): void {
    this.#queue.cancel(this);
  }
}

/**
 * A cancelled event stays in the heap without its action. It is removed when it reaches the top, or when more than half of the
 * heap is cancelled.
 */
export class EventQueue {
  #heap: SimEvent[] = [];
  #sequence = 0;
  #cancelled = 0;
  #foreground = 0;
  /** Events that have left the heap without running. */
  readonly #postponed = new WeakSet<SimEvent>();
  #hasPostponed = false;

  /** Number of foreground events: while there are any, the cluster is not idle. */
  get foreground(): number {
    return this.#foreground;
  }

  get size(): number {
    return this.#heap.length - this.#cancelled;
  }

  push(atUs: Micros, owner: Owner | undefined, background: boolean, act: () => void): Timer {
    const event = new SimEvent(this, atUs, this.#sequence++, owner, background, act);
    if (!background) this.#foreground++;
    this.#heap.push(event);
    this.#up(this.#heap.length - 1);
    return event;
  }

  /** The next event, which stays in the queue. */
  peek(): SimEvent | undefined {
    for (;;) {
      const top = this.#heap[0];
      if (top === undefined || top.act !== undefined) return top;
      this.#removeTop();
      this.#cancelled--;
    }
  }

  pop(): SimEvent | undefined {
    const top = this.peek();
    if (top === undefined) return undefined;
    this.#removeTop();
    if (!top.background) this.#foreground--;
    return top;
  }

  /** For an event that `pop` has returned. Its timer can be cancelled until the result has run. */
  postpone(event: SimEvent): Postponed {
    const { act, background } = event;
    this.#postponed.add(event);
    this.#hasPostponed = true;
    event.act = undefined;
    return { background, act: () => void (this.#postponed.delete(event) && act?.()) };
  }

  /** Cancels all events of `owner`. */
  dropOwner(owner: Owner): void {
    for (const event of this.#heap) if (event.owner === owner) this.cancel(event);
  }

  /** Does nothing when the event has already run or was cancelled before. */
  cancel(event: SimEvent): void {
    if (event.act === undefined) return void (this.#hasPostponed && this.#postponed.delete(event));
    event.act = undefined;
    this.#cancelled++;
    if (!event.background) this.#foreground--;
    if (this.#cancelled > 1024 && this.#cancelled * 2 > this.#heap.length) this.#compact();
  }

  #compact(): void {
    this.#heap = this.#heap.filter((event) => event.act !== undefined);
    this.#cancelled = 0;
    for (let i = (this.#heap.length >> 1) - 1; i >= 0; i--) this.#down(i);
  }

  #removeTop(): void {
    const last = this.#heap.pop();
    if (last === undefined || this.#heap.length === 0) return;
    this.#heap[0] = last;
    this.#down(0);
  }

  #up(from: number): void {
    const heap = this.#heap;
    const event = heap[from] as SimEvent;
    let i = from;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const above = heap[parent] as SimEvent;
      if (!isBefore(event, above)) break;
      heap[i] = above;
      i = parent;
    }
    heap[i] = event;
  }

  #down(from: number): void {
    const heap = this.#heap;
    const event = heap[from] as SimEvent;
    let i = from;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= heap.length) break;
      const right = child + 1;
      if (right < heap.length && isBefore(heap[right] as SimEvent, heap[child] as SimEvent)) child = right;
      if (!isBefore(heap[child] as SimEvent, event)) break;
      heap[i] = heap[child] as SimEvent;
      i = child;
    }
    heap[i] = event;
  }
}

function isBefore(a: SimEvent, b: SimEvent): boolean {
  return a.atUs < b.atUs || (a.atUs === b.atUs && a.sequence < b.sequence);
}
