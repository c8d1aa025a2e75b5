// Turns the change of one field into the edits of a manifest. The copy of a What if and the user's file get the same
// edits.
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { type Path, valueAt } from '../../api/shared/schema/field-path.ts';
import type { ChangedField } from '../../pictures/inside/what-if/change-types.ts';
import type { FieldEdit } from './model-types.ts';

/** Undefined if the manifest lacks the container or the metric. */
export function pathIn(
  manifest: unknown,
  { path, container }: Pick<ChangedField, 'path' | 'container'>,
): Path | undefined {
  const depth = path.findIndex((step) => typeof step === 'number');
  if (depth < 0) return path;
  if (valueAt(manifest, ['apiVersion']) === 'autoscaling/v1') return ['spec', 'targetCPUUtilizationPercentage'];
  if (container === undefined) {
    const list = valueAt(manifest, path.slice(0, depth));
    const addsItem = depth === path.length - 1 && Array.isArray(list) && list.length === path[depth];
    return addsItem || valueAt(manifest, path.slice(0, depth + 1)) !== undefined ? path : undefined;
  }
  const containers = valueAt(manifest, path.slice(0, depth));
  const index = Array.isArray(containers) ? containers.findIndex((each) => valueAt(each, ['name']) === container) : -1;
  return index < 0 ? undefined : path.with(depth, index);
}

/** They touch only what differs, so that the other lines of a probe keep their comments. */
export function editsOfChange(manifest: unknown, change: ChangedField): readonly FieldEdit[] | undefined {
  const path = pathIn(manifest, change);
  return path && editsAt(path, valueAt(manifest, path), change);
}

function editsAt(
  path: Path,
  present: unknown,
  { after, written }: Pick<ChangedField, 'after' | 'written'>,
): readonly FieldEdit[] {
  if (deepEqual(present, after)) return [];
  if (after === undefined) return [{ op: 'remove', path }];
  if (!isPlainObject(present) || !isPlainObject(after)) return [{ op: 'set', path, value: written ?? after }];
  // New keys come first, because a map that loses its last key changes its style.
  const keys = new Set([...Object.keys(written ?? {}), ...Object.keys(present)]);
  return [...keys].flatMap((key) =>
    editsAt([...path, key], present[key], { after: after[key], written: valueAt(written, [key]) }),
  );
}

/**
 * The smallest edits that turn one value into another. A list that gains items keeps its own, and one that loses some
 * is replaced.
 */
export function differingEdits(path: Path, before: unknown, after: unknown): readonly FieldEdit[] {
  if (deepEqual(before, after)) return [];
  if (after === undefined) return [{ op: 'remove', path }];
  if (Array.isArray(before) && Array.isArray(after) && before.length <= after.length)
    return after.flatMap((item, index) => differingEdits([...path, index], before[index], item));
  if (!isPlainObject(before) || !isPlainObject(after)) return [{ op: 'set', path, value: after }];
  const keys = new Set([...Object.keys(after), ...Object.keys(before)]);
  return [...keys].flatMap((key) => differingEdits([...path, key], before[key], after[key]));
}
