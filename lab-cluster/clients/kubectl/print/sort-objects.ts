// Sorts objects by the field that `--sort-by` names.
// Models kubectl/pkg/cmd/get/sorter.go.
import { compareQuantities, isQuantity } from '../../../api/shared/quantities/quantity.ts';
import { fail } from '../cli/errors.ts';
import { isMap } from '../values.ts';
import { goSorted } from './go-sort.ts';
import { typeName } from '../../../api/shared/go/go-values.ts';
import { findResults } from '../../../api/shared/jsonpath/jsonpath.ts';
import { parseJsonPath, relaxedJsonPath } from '../../../api/shared/jsonpath/jsonpath-parse.ts';

/** Returns undefined if no object has the field. */
export function sortedBy<T>(
  items: readonly T[],
  field: string,
  objectOf: (item: T) => unknown,
): readonly T[] | undefined {
  if (field === '' || items.length === 0) return items;
  const path = relaxedJsonPath(field);
  const parsed = parseJsonPath(path);
  const keyed = items.map((item) => ({ item, key: findResults(parsed, objectOf(item))[0]?.[0] }));
  if (keyed.every(({ key }) => key === undefined)) return undefined;
  const isLess = (left: unknown, right: unknown): boolean =>
    left === undefined || compare(left ?? undefined, right ?? undefined) < 0;
  return goSorted(keyed, (left, right) => isLess(left.key, right.key)).map(({ item }) => item);
}

function compare(left: unknown, right: unknown): number {
  if (left === undefined || right === undefined) return Number(right === undefined) - Number(left === undefined);
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  if (typeof left === 'string' && typeof right === 'string')
    return isQuantity(left) && isQuantity(right)
      ? compareQuantities(left, right)
      : Number(left > right) - Number(left < right);
  return fail(`unsortable type: ${typeName(isMap(right) ? right : left)}`);
}
