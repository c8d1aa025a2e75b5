// The repairs of the mistakes that `check`, `test` and What if find, so that all give the same advice.
import type { LifecycleHandler, Probe } from '../../api/core/pod/spec/container.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import { safe } from '../../base/text/repair-harm.ts';
import type { FieldEdit, Repair } from './model-types.ts';

type Editing = Repair & { readonly edits: readonly FieldEdit[] };

const MIN_START_SECONDS = 300;

/** `limit` is the field that the PodDisruptionBudget has now. */
export function allowOneEviction(limit: 'minAvailable' | 'maxUnavailable'): Editing {
  const allowOne = { op: 'set', path: ['spec', 'maxUnavailable'], value: 1 } as const;
  return limit === 'maxUnavailable'
    ? { ...safe('Set maxUnavailable to 1'), edits: [allowOne] }
    : { ...safe('Write maxUnavailable: 1 instead'), edits: [{ op: 'remove', path: ['spec', limit] }, allowOne] };
}

/** For a program whose paths are not known. */
export function connectingProbe(port: number): Probe {
  return { tcpSocket: { port }, periodSeconds: 5 };
}

export function sleepingHook(seconds: number): LifecycleHandler {
  return { sleep: { seconds } };
}

/** The failureThreshold of a startup probe. */
export function patientTries(periodSeconds = 10, neededSeconds = 0): number {
  return Math.ceil(Math.max(MIN_START_SECONDS, 2 * neededSeconds) / periodSeconds);
}

/**
 * `path` leads to the probe that gives up. The program gets five minutes, or twice the time that it is known to need.
 */
export function waitForStart(probe: Probe, path: Path, neededSeconds = 0): Editing {
  const tries = (periodSeconds?: number): number => patientTries(periodSeconds, neededSeconds);
  if (path.at(-1) === 'startupProbe') {
    const value = tries(probe.periodSeconds);
    return {
      ...safe(`Raise failureThreshold to ${value}`),
      edits: [{ op: 'set', path: [...path, 'failureThreshold'], value }],
    };
  }
  const { initialDelaySeconds: _delay, timeoutSeconds: _timeout, successThreshold: _successes, ...action } = probe;
  const value = { ...action, periodSeconds: 10, failureThreshold: tries() };
  return { ...safe('Add a startupProbe'), edits: [{ op: 'set', path: path.with(-1, 'startupProbe'), value }] };
}
