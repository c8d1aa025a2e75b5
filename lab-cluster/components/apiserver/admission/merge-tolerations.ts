// Merges two lists of tolerations and drops those that another one covers. Pure. Models pkg/util/tolerations.
import type { Toleration } from '../../../api/core/pod/spec/pod-spec.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';

/** Of equal tolerations, the first is used. */
export function mergeTolerations(first: readonly Toleration[], second: readonly Toleration[]): readonly Toleration[] {
  const all = [...first, ...second];
  const merged: Toleration[] = [];
  for (const [index, one] of all.entries()) {
    const isCovered =
      merged.some((other) => includes(other, one)) ||
      all.slice(index + 1).some((other) => !deepEqual(one, other) && includes(other, one));
    if (!isCovered) merged.push(one);
  }
  return merged;
}

/** Whether `wide` tolerates everything that `one` tolerates. */
function includes(wide: Toleration, one: Toleration): boolean {
  if (deepEqual(wide, one)) return true;
  const anyKey = !wide.key && wide.operator === 'Exists';
  if ((one.key ?? '') !== (wide.key ?? '') && !anyKey) return false;
  if ((one.effect ?? '') !== (wide.effect ?? '') && wide.effect) return false;
  if (wide.effect === 'NoExecute' && wide.tolerationSeconds !== undefined) {
    if (one.tolerationSeconds === undefined || one.tolerationSeconds > wide.tolerationSeconds) return false;
  }
  if (wide.operator === 'Exists') return true;
  return one.operator === 'Equal' && (one.value ?? '') === (wide.value ?? '');
}
