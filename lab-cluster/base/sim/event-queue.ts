// The queue of future events: a heap with four children for each parent, ordered by time, then by the order in which
// the events were added.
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

  constructor(
    queue: EventQueue,
    atUs: Micros,
    sequence: number,
    owner: Owner | undefined,
    background: boolean,
    act: () => void,
  ) {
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
 * A cancelled event stays in the heap without its action. It is removed when it reaches the top, or when more than half
 * of the heap is cancelled.
 */
export class EventQueue {
  #heap: SimEvent[] = [];
  /**
   * The time of each event of the heap. Comparing them here is faster than reading events that lie far apart in memory.
   */
  #times = new Float64Array(1024);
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
    if (this.#heap.push(event) > this.#times.length) this.#grow();
    this.#up(this.#heap.length - 1, event);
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
    for (let i = this.#heap.length - 1; i >= 0; i--) this.#down(i, this.#heap[i] as SimEvent);
  }

  #grow(): void {
    const times = new Float64Array(2 * this.#times.length);
    times.set(this.#times);
    this.#times = times;
  }

  #removeTop(): void {
    const last = this.#heap.pop();
    if (last !== undefined && this.#heap.length > 0) this.#down(0, last);
  }

  /** The event is the newest, so it stays below those of the same time. */
  #up(from: number, event: SimEvent): void {
    const heap = this.#heap;
    const times = this.#times;
    const { atUs } = event;
    let i = from;
    while (i > 0) {
      const parent = (i - 1) >> 2;
      if ((times[parent] as number) <= atUs) break;
      heap[i] = heap[parent] as SimEvent;
      times[i] = times[parent] as number;
      i = parent;
    }
    heap[i] = event;
    times[i] = atUs;
  }

  #down(from: number, event: SimEvent): void {
    const heap = this.#heap;
    const times = this.#times;
    const { atUs } = event;
    let i = from;
    for (;;) {
      let first = i;
      let firstUs = atUs;
      let firstEvent = event;
      for (let child = 4 * i + 1; child <= 4 * i + 4 && child < heap.length; child++) {
        const childUs = times[child] as number;
        if (childUs > firstUs || (childUs === firstUs && (heap[child] as SimEvent).sequence > firstEvent.sequence))
          continue;
        first = child;
        firstUs = childUs;
        firstEvent = heap[child] as SimEvent;
      }
      heap[i] = firstEvent;
      times[i] = firstUs;
      if (first === i) return;
      i = first;
    }
  }
}
