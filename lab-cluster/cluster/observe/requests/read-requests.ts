// Remembers what the box of a workload has read from the log of requests, so that its next reading takes only new and
// changed ones.
import type { RequestLog } from '../../../components/network/request-log.ts';
import type { RequestReader, FoundRequest } from '../../../explain/boxes/workload/workload-source.ts';

interface Reading {
  readonly basis: string;
  /** Oldest first, each with its number in the log. */
  readonly found: { readonly number: number; readonly request: FoundRequest }[];
  /** The number of the first request that must be read again. */
  next: number;
}

/** Only one box is open at a time, so each log keeps one reading. */
const readings = new WeakMap<RequestLog, Reading>();

/** Returns the same as reading all kept requests from `fromUs` on. */
export function readRequests(log: RequestLog, fromUs: number, { basis, read }: RequestReader): readonly FoundRequest[] {
  const earlier = readings.get(log);
  const reading = earlier?.basis === basis ? earlier : { basis, found: [], next: 0 };
  readings.set(log, reading);
  const { found } = reading;
  const first = log.countBefore(fromUs);
  let number = Math.max(first, Math.min(reading.next, log.countBefore(log.takeChangedFromUs())));
  found.length = found.findLastIndex((each) => each.number < number) + 1;
  // The log has dropped these.
  const firstKept = found.findIndex((each) => each.number >= first);
  found.splice(0, firstKept < 0 ? found.length : firstKept);
  reading.next = log.count;
  for (const logged of log.after(number)) {
    const request = read(logged);
    if (request === 'later') reading.next = Math.min(reading.next, number);
    else if (request !== undefined) found.push({ number, request });
    number++;
  }
  return found.map(({ request }) => request);
}
