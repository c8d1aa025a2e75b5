// Computes the smallest strategic merge patch from one pod status to another.
// Models pkg/util/pod/pod.go PatchPodStatus.
import type { PodStatus } from '../../../api/core/pod/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Condition } from '../../../api/shared/object/object.ts';

/** Undefined if the statuses are equal. */
export function statusPatch(uid: string, from: PodStatus, to: PodStatus): object | undefined {
  const changes: Record<string, unknown> = {};
  for (const key of Object.keys(to) as (keyof PodStatus)[]) {
    if (key !== 'conditions' && !deepEqual(from[key], to[key])) changes[key] = to[key];
  }
  // The API server merges addresses by their ip. So the old address of a pod with a new sandbox must be deleted.
  for (const key of ['podIPs', 'hostIPs'] as const) {
    if (from[key] === undefined || from[key] === to[key]) continue;
    const old = from[key].filter(({ ip }) => to[key]?.some((next) => next.ip === ip) === false);
    if (old.length > 0) changes[key] = [...(to[key] ?? []), ...old.map(({ ip }) => ({ $patch: 'delete', ip }))];
  }
  for (const key of Object.keys(from)) if (!(key in to)) changes[key] = null;
  const conditions = changedConditions(from.conditions ?? [], to.conditions ?? []);
  if (conditions.length > 0) {
    changes['$setElementOrder/conditions'] = (to.conditions ?? []).map(({ type }) => ({ type }));
    changes['conditions'] = conditions;
  }
  return Object.keys(changes).length === 0 ? undefined : { metadata: { uid }, status: changes };
}

/** The changed conditions, each with its type and its changed fields. Null removes a field. */
function changedConditions(from: readonly Condition[], to: readonly Condition[]): object[] {
  const changed: object[] = [];
  for (const next of to) {
    const old = from.find((condition) => condition.type === next.type);
    const change = old === undefined ? next : changedFields(old, next);
    if (change !== undefined) changed.push(change);
  }
  for (const { type } of from)
    if (to.every((condition) => condition.type !== type)) changed.push({ $patch: 'delete', type });
  return changed;
}

function changedFields(old: Condition, next: Condition): object | undefined {
  let fields: Record<string, unknown> | undefined;
  let key: keyof Condition;
  // The API server always returns lastProbeTime, with null if the client did not send it.
  for (key in next)
    if (next[key] !== old[key] && !(next[key] === null && old[key] === undefined)) (fields ??= {})[key] = next[key];
  for (key in old) if (!(key in next) && old[key] !== null) (fields ??= {})[key] = null;
  if (fields !== undefined) fields['type'] = next.type;
  return fields;
}
