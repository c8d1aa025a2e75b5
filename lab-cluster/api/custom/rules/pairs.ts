// Pairs the values of an object with those of its previous state, for ratcheting.
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { isPlainObject } from '../../shared/object/plain-object.ts';

export interface Correlation {
  key(name: string): Correlation | undefined;
  index(index: number): Correlation | undefined;
  isUnchanged(): boolean;
}

// Simplified: items of lists are not paired.
export function correlate(_schema: unknown, value: unknown, old: unknown): Correlation {
  return {
    key: (name) =>
      isPlainObject(value) && isPlainObject(old) && Object.hasOwn(old, name) ? correlate(undefined, value[name], old[name]) : undefined,
    index: () => undefined,
    isUnchanged: () => deepEqual(value, old),
  };
}
