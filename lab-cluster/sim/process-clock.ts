// The clock of one run of a process. It is a class, because V8 reads getters of object literals slowly, and all code reads the time.
import type { Calendar } from './calendar.ts';
import type { EventQueue, Owner } from './event-queue.ts';
import type { Clock, Micros, Now, Timer } from './sim.ts';

const NEVER: Timer = { cancel: () => {} };

export class ProcessClock implements Clock {
  readonly calendar: Calendar;
  readonly #now: Now;
  readonly #queue: EventQueue;
  readonly #owner: Owner;

  constructor(now: Now, queue: EventQueue, owner: Owner) {
    this.calendar = now.calendar;
    this.#now = now;
    this.#queue = queue;
    this.#owner = owner;
  }

  get nowUs(): Micros {
    return this.#now.nowUs;
  }

  get timestamp(): string {
    return this.calendar.timestamp(this.#now.nowUs);
  }

  after(delayUs: Micros, background: boolean, act: () => void): Timer {
    if (!this.#owner.alive) return NEVER;
    return this.#queue.push(this.#now.nowUs + Math.max(0, Math.round(delayUs)), this.#owner, background, act);
  }
}
