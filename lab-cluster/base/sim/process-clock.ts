// The clock of one run of a process. It is a class, because V8 reads getters of object literals slowly, and all code
// reads the time.
import type { Calendar } from './calendar.ts';
import type { EventQueue } from './event-queue.ts';
import type { Machine } from './machine.ts';
import type { Life } from './process.ts';
import type { Clock, Micros, Timer } from './sim.ts';

const NEVER: Timer = { cancel: () => {} };

interface MachineTime {
  readonly nowUs: Micros;
  calendarOf(machine: Machine): Calendar;
}

export class ProcessClock implements Clock {
  readonly #now: MachineTime;
  readonly #queue: EventQueue;
  readonly #owner: Life;

  constructor(now: MachineTime, queue: EventQueue, owner: Life) {
    this.#now = now;
    this.#queue = queue;
    this.#owner = owner;
  }

  get nowUs(): Micros {
    return this.#now.nowUs;
  }

  get calendar(): Calendar {
    return this.#now.calendarOf(this.#owner.machine);
  }

  get timestamp(): string {
    return this.calendar.timestamp(this.#now.nowUs);
  }

  after(delayUs: Micros, background: boolean, act: () => void): Timer {
    if (!this.#owner.alive) return NEVER;
    return this.#queue.push(this.#now.nowUs + Math.max(0, Math.round(delayUs)), this.#owner, background, act);
  }
}
