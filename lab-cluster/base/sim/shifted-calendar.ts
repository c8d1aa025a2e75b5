// The calendar of a machine whose clock is wrong. Its timers are not affected, because programs measure waits with a
// monotonic clock.
import { Calendar, dateOf } from './calendar.ts';

export class ShiftedCalendar extends Calendar {
  readonly #true: Calendar;
  /** Oldest first. A step changes no earlier date, as programs have stored those. */
  readonly #steps: { readonly fromUs: number; readonly shiftUs: number }[] = [];

  constructor(trueCalendar: Calendar) {
    super();
    this.#true = trueCalendar;
  }

  /** From `nowUs` on, the clock is `seconds` ahead of the true time. */
  shift(nowUs: number, seconds: number): void {
    this.#steps.push({ fromUs: nowUs, shiftUs: seconds * 1_000_000 });
  }

  override dateUs(atUs: number): number {
    return this.#true.dateUs(atUs) + (this.#steps.findLast(({ fromUs }) => atUs >= fromUs)?.shiftUs ?? 0);
  }

  override timestamp(atUs: number): string {
    return `${new Date(Math.floor(this.dateUs(atUs) / 1000)).toISOString().slice(0, 19)}Z`;
  }

  /** Programs compare a date with the clock as it is now. */
  override instantOf(time: string): number {
    const dateUs = dateOf(time) - (this.#steps.at(-1)?.shiftUs ?? 0);
    if (!Number.isFinite(dateUs)) return Number.NaN;
    const fraction = ((dateUs % 1_000_000) + 1_000_000) % 1_000_000;
    return this.#true.instantOf(`${new Date((dateUs - fraction) / 1000).toISOString().slice(0, -5)}Z`) + fraction;
  }
}
