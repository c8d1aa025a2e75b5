// Durations as sleep and timeout read them, and waiting for a child with a limit.
import type { Task } from '../../../base/sim/sim.ts';
import { type DurationDialect, parseDurationIn } from '../../../base/text/duration.ts';
import type { Bytes, Child, Process } from '../../program.ts';

const DURATION: DurationDialect = { units: ['', 's', 'm', 'h', 'd'], resultUnit: 's' };

/** `1.5`, `5m` or `infinity`. */
export function parseSeconds(text: Bytes): number | undefined {
  return /^inf(inity)?$/.test(text) ? Number.POSITIVE_INFINITY : parseDurationIn(text, DURATION);
}

/** A year. The simulation has no infinite time. */
const MAX_SLEEP_S = 31_536_000;

export function* sleepSeconds(process: Process, seconds: number): Task<void> {
  for (let left = seconds; left > 0; left -= MAX_SLEEP_S) yield* process.sleep(Math.min(left, MAX_SLEEP_S) * 1000);
}

/**
 * Waits until the child ends, at most `seconds`. The process must handle CHLD, so that its end interrupts the sleep.
 */
export function* endsWithin(process: Process, child: Child, seconds: number): Task<boolean> {
  const { clock } = process.system;
  const endUs = clock.nowUs + seconds * 1_000_000;
  while (child.isRunning && clock.nowUs < endUs)
    yield* sleepSeconds(process, Math.min(MAX_SLEEP_S, (endUs - clock.nowUs) / 1_000_000));
  return !child.isRunning;
}
