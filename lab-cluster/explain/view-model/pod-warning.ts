// Finds events that tell what the status of a pod does not: a probe fails repeatedly, or a volume cannot be mounted.
// Pure function.

/** The reason that kubelets give in events about failed probes. */
export const FAILED_PROBE = 'Unhealthy';

const MOUNT_FAILURES: ReadonlySet<string> = new Set(['FailedMount', 'FailedAttachVolume']);

/** The default `failureThreshold`: a container that starts may fail the first probes. */
const FAILURES = 3;

export interface PodWarning {
  /** Absent for a probe. */
  readonly isOfMount?: true;
  readonly message: string;
  /** Timestamp of the last failure. */
  readonly at: string;
}

/** The fields of an event that are needed here. The editor has copies with only these fields. */
interface WarningEvent {
  readonly reason?: string;
  readonly message?: string;
  readonly count?: number;
  readonly lastTimestamp?: string | null;
}

export function podWarningOf({ reason, message = '', count = 1, lastTimestamp }: WarningEvent): PodWarning | undefined {
  if (lastTimestamp && MOUNT_FAILURES.has(reason ?? '')) return { isOfMount: true, message, at: lastTimestamp };
  return reason === FAILED_PROBE && count >= FAILURES && lastTimestamp ? { message, at: lastTimestamp } : undefined;
}
