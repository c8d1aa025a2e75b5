// Finds the parts of a pod in the manifest of its owner. Admission and later edits move them, so names count and
// positions do not.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { ManifestPath } from '../../../pictures/inside/pod-types.ts';

/** A field, or the item of a list that has this value at this path. */
export type Step = string | readonly [value: unknown, ...path: string[]];

/** As far as the manifest has the steps. */
export function pathBelow(owner: KubeObject, from: ManifestPath, [step, ...rest]: readonly Step[]): ManifestPath {
  if (step === undefined) return from;
  const here = valueAt(owner, from);
  const items: readonly unknown[] = Array.isArray(here) ? here : [];
  const next =
    typeof step === 'string'
      ? step
      : items.findLastIndex((item) => valueAt(item, step.slice(1) as string[]) === step[0]);
  return next === -1 || valueAt(here, [next]) === undefined ? from : pathBelow(owner, [...from, next], rest);
}

export function specPath(owner: KubeObject, ...steps: readonly Step[]): ManifestPath {
  return pathBelow(owner, [...(workloadOf(owner)?.path ?? []), 'spec'], steps);
}

export function containerPath(owner: KubeObject, name: string, ...steps: readonly Step[]): ManifestPath {
  const placed = workloadOf(owner)?.containers.find(({ container }) => container.name === name);
  return placed === undefined ? [] : pathBelow(owner, placed.path, steps);
}
