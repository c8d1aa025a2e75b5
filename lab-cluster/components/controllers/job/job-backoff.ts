// How long a Job waits before it replaces failed pods: 10 s after the first failure, then 20 s, 40 s … up to 10
// minutes.
// Models pkg/controller/job/backoff_utils.go.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Calendar } from '../../../base/sim/calendar.ts';
import type { Micros, Now } from '../../../base/sim/sim.ts';
import { endedUs, failureCount, IGNORED_FAILURES, INDEX_FAILURES } from './job-pods.ts';

const FIRST_MS = 10_000;
const MAX_MS = 600_000;

export interface Backoff {
  /** The failures since the last success. */
  readonly failures: number;
  readonly lastFailureUs: Micros;
}

export const noBackoff: Backoff = { failures: 0, lastFailureUs: 0 };

/** The back-off after more pods have ended. A success resets it, unless pods failed later. */
export function nextBackoff(
  known: Backoff,
  succeeded: readonly Pod[],
  failed: readonly Pod[],
  calendar: Calendar,
): Backoff {
  if (succeeded.length === 0 && failed.length === 0) return known;
  const failures = failed.map((pod) => endedUs(pod, calendar));
  const base = succeeded.length === 0 ? known.failures : 0;
  const lastSuccessUs = Math.max(Number.NEGATIVE_INFINITY, ...succeeded.map((pod) => endedUs(pod, calendar)));
  const later = failures.filter((atUs) => atUs > lastSuccessUs);
  return later.length === 0 ? noBackoff : { failures: base + later.length, lastFailureUs: Math.max(...later) };
}

/** The back-off of one index, whose last failed pod has the number of earlier failures as an annotation. */
export function backoffOfIndex(lastFailed: Pod | undefined, calendar: Calendar): Backoff {
  if (lastFailed === undefined) return noBackoff;
  const failures = failureCount(lastFailed, INDEX_FAILURES) + failureCount(lastFailed, IGNORED_FAILURES) + 1;
  return { failures, lastFailureUs: endedUs(lastFailed, calendar) };
}

/** 0 if pods can be created now. */
export function remainingMs({ failures, lastFailureUs }: Backoff, { nowUs }: Now): number {
  if (failures === 0) return 0;
  const waitMs = Math.min(MAX_MS, FIRST_MS * 2 ** (failures - 1));
  return Math.max(0, waitMs - (nowUs - lastFailureUs) / 1000);
}
