// Converts the virtual times of one simulation to dates, and back. It reads no real clock.
import { parseDateMs } from './parse-date.ts';

/** The default date at virtual time 0: 2026-01-01T00:00:00Z, in milliseconds since 1970. */
export const DEFAULT_START_MS = Date.UTC(2026, 0, 1);
const TEXT_LIMIT = 64;

/** From `fromUs` on, virtual time 0 has the date `originMs`, in milliseconds since 1970. */
interface Stretch {
  readonly fromUs: number;
  readonly originMs: number;
}

export class Calendar {
  #latest: Stretch;
  /** Oldest first, each with a later origin than the one before. */
  readonly #stretches: Stretch[];
  /** Recent texts by their second since 1970. Thousands of objects get the same one and then share it. */
  readonly #texts = new Map<number, string>();
  /** The last text up to its seconds, because printing a Date is slow. */
  #minute = { number: 0, text: '1970-01-01T00:00:' };

  /**
   * `startMs`: the date at virtual time 0. It is cut to whole seconds, so that virtual seconds and those of the date
   * begin together.
   */
  constructor(startMs: number = DEFAULT_START_MS) {
    this.#latest = { fromUs: Number.NEGATIVE_INFINITY, originMs: Math.floor(startMs / 1000) * 1000 };
    this.#stretches = [this.#latest];
  }

  /**
   * Sets the date forward, as after a pause. Earlier timestamps keep their virtual time, so the skipped seconds count
   * towards no deadline. Only ages include them.
   */
  setForward(nowUs: number, seconds: number): void {
    this.#latest = { fromUs: nowUs, originMs: this.#latest.originMs + seconds * 1000 };
    this.#stretches.push(this.#latest);
  }

  /** Microseconds since 1970. */
  dateUs(atUs: number): number {
    return this.#originAt(atUs) * 1000 + atUs;
  }

  /** A date in RFC 3339, in whole seconds. */
  timestamp(atUs: number): string {
    const second = this.#originAt(atUs) / 1000 + Math.floor(atUs / 1_000_000);
    return this.#texts.get(second) ?? this.#print(second);
  }

  #print(second: number): string {
    const minute = Math.floor(second / 60);
    if (minute !== this.#minute.number)
      this.#minute = { number: minute, text: new Date(minute * 60_000).toISOString().slice(0, 17) };
    const text = `${this.#minute.text}${String(second - minute * 60).padStart(2, '0')}Z`;
    if (this.#texts.size >= TEXT_LIMIT) this.#texts.clear();
    this.#texts.set(second, text);
    return text;
  }

  /** A date in RFC 3339, in microseconds. */
  microTimestamp(atUs: number): string {
    return `${this.timestamp(atUs).slice(0, 19)}.${String(atUs % 1_000_000).padStart(6, '0')}Z`;
  }

  /** The virtual time of either form. For a skipped date it is the time at which the date was set forward. */
  instantOf(time: string): number {
    const dateUs = dateOf(time);
    // Binary search: a cluster that runs for days may have a stretch for each second.
    let at = 0;
    for (let end = this.#stretches.length; end - at > 1;) {
      const middle = (at + end) >> 1;
      const { fromUs, originMs } = this.#stretches[middle] as Stretch;
      if (dateUs - originMs * 1000 >= wholeSecond(fromUs)) at = middle;
      else end = middle;
    }
    const { originMs } = this.#stretches[at] as Stretch;
    const next = this.#stretches[at + 1];
    return Math.min(dateUs - originMs * 1000, next === undefined ? Number.POSITIVE_INFINITY : wholeSecond(next.fromUs));
  }

  #originAt(atUs: number): number {
    if (atUs >= this.#latest.fromUs) return this.#latest.originMs;
    return (this.#stretches.findLast(({ fromUs }) => atUs >= fromUs) ?? this.#latest).originMs;
  }
}

function wholeSecond(us: number): number {
  return Math.floor(us / 1_000_000) * 1_000_000;
}

let lastRead = '';
let lastDate = 0;

/** A timestamp in either form, in microseconds since 1970. It depends on no calendar. */
export function dateOf(time: string): number {
  if (time !== lastRead) {
    lastDate = readDate(time);
    lastRead = time;
  }
  return lastDate;
}

function readDate(time: string): number {
  // The form that `timestamp` writes is read digit by digit, because dates are parsed often and Date.parse is slow.
  if (time.length === 20 && time.startsWith('20') && time.endsWith('Z')) {
    const days = Date.UTC(2000 + digits(time, 2), digits(time, 5) - 1, digits(time, 8));
    return days * 1000 + (digits(time, 11) * 3600 + digits(time, 14) * 60 + digits(time, 17)) * 1_000_000;
  }
  const fraction = /\.(\d+)Z$/.exec(time)?.[1] ?? '';
  return parseDateMs(time.replace(/\.\d+Z$/, 'Z')) * 1000 + Number(fraction.padEnd(6, '0').slice(0, 6));
}

function digits(time: string, at: number): number {
  return (time.charCodeAt(at) - 48) * 10 + time.charCodeAt(at + 1) - 48;
}
