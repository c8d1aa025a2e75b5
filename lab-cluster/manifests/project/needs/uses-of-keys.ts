// Finds the variables that read certain keys of a Secret or ConfigMap from outside the files.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Need, Use } from './need-types.ts';

/** A use points to the name of the object, or to its key. Both are fields of one reference. */
export function usesOfKeys({ neededBy }: Need, keys: readonly string[]): readonly Use[] {
  return neededBy.filter(({ object, path }) =>
    keys.some((key) => key === valueAt(object, [...path.slice(0, -1), 'key'])),
  );
}
