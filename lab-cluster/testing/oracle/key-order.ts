// Compares the order of the keys in a response with a recorded response. Ignores keys that only one of them has.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';

/** Returns `path: recorded … ours …` for every object whose keys have a different order. */
export function orderDifferences(recorded: unknown, ours: unknown, path: string): string[] {
  if (Array.isArray(recorded) && Array.isArray(ours))
    return recorded.flatMap((item, index) => orderDifferences(item, ours[index], `${path}[${index}]`));
  if (!isPlainObject(recorded) || !isPlainObject(ours)) return [];
  const theirs = Object.keys(recorded).filter((key) => Object.hasOwn(ours, key));
  const mine = Object.keys(ours).filter((key) => Object.hasOwn(recorded, key));
  const here =
    theirs.join(' ') === mine.join(' ')
      ? []
      : [`order of ${path}: recorded ${theirs.join(' ')}\n  ours ${mine.join(' ')}`];
  return [...here, ...theirs.flatMap((key) => orderDifferences(recorded[key], ours[key], `${path}.${key}`))];
}
