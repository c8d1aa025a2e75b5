// How many pods a rolling update may add and take away. Models ResolveFenceposts of pkg/controller/deployment/util.
import type { IntOrString } from '../../core/pod/spec/container.ts';
import type { DeploymentStrategy } from './types.ts';

/**
 * Rounds surge up and unavailability down. If both are 0, one pod can be unavailable, because otherwise no update is
 * possible.
 */
export function rolloutBounds(
  strategy: DeploymentStrategy | undefined,
  replicas: number,
): { readonly surge: number; readonly unavailable: number } {
  const { maxSurge, maxUnavailable } = strategy?.rollingUpdate ?? {};
  const surge = Math.ceil(podsOf(maxSurge, replicas));
  const unavailable = Math.floor(podsOf(maxUnavailable, replicas));
  return { surge, unavailable: surge === 0 && unavailable === 0 ? 1 : unavailable };
}

/** A number, or a percentage of `total`. The result is not rounded. */
export function podsOf(value: IntOrString | undefined, total: number): number {
  if (value === undefined) return 0;
  if (typeof value === 'number') return value;
  return (Number.parseInt(value, 10) * total) / 100;
}

/**
 * How many pods of a StatefulSet may be unavailable. The controller rounds down, although the field's description says
 * up.
 */
export function statefulSetMaxUnavailable(value: IntOrString | undefined, replicas: number): number {
  return Math.max(1, Math.floor(podsOf(value, replicas)));
}
