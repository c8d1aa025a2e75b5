// Compares what a component has seen with what a manifest says now.
import { compareQuantities, isQuantity } from '../../api/shared/quantities/quantity.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import type { FieldPath } from '../validation/field-ranges.ts';
import type { FieldUse } from './field-types.ts';

/** Undefined if the decision didn't look at this field. */
export function valueSeenAt({ values }: FieldUse, path: FieldPath): unknown {
  const around = values.find((each) => each.path.every((step, at) => path[at] === step));
  return around && valueAt(around.value, path.slice(around.path.length));
}

/** The API server respells the quantities in these fields. */
const QUANTITIES: readonly unknown[] = ['requests', 'limits', 'sizeLimit', 'averageValue'];

/** The API server adds defaults, and admission may add volumes, so a stored value can have more than the written one. */
export function isStoredAs(written: unknown, stored: unknown, path: FieldPath): boolean {
  if (typeof written !== 'object')
    return written === stored || (path.some((step) => QUANTITIES.includes(step)) && isSameQuantity(written, stored));
  if (written === null) return true;
  if (typeof stored !== 'object' || stored === null) return false;
  if (Array.isArray(stored) && typeof stored[0] !== 'object' && stored.length !== Object.keys(written).length)
    return false;
  return Object.entries(written).every(([key, value]) =>
    isStoredAs(value, (stored as Record<string, unknown>)[key], [...path, key]),
  );
}

function isSameQuantity(written: unknown, stored: unknown): boolean {
  if (typeof stored !== 'string' || (typeof written !== 'string' && typeof written !== 'number')) return false;
  return isQuantity(written) && isQuantity(stored) && compareQuantities(written, stored) === 0;
}
