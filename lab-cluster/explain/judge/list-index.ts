// The screens ask about many objects at one instant. With an index for each list, their work grows only as fast as the
// cluster.
import { grouped } from '../../manifests/application/surroundings.ts';

/** Returns a function that finds the items with a key. It indexes each list once. */
export function createListIndex<T>(
  keyOf: (item: T) => string | undefined,
): (list: readonly T[], key: string) => readonly T[] {
  const indexOf = cachedByObject((list: readonly T[]) =>
    grouped(list, (item) => [keyOf(item)].filter((each) => each !== undefined)),
  );
  return (list, key) => indexOf(list).get(key) ?? [];
}

/** Returns a function that computes its result once for each object. Further arguments count only in the first call. */
export function cachedByObject<Key extends object, Rest extends unknown[], T>(
  compute: (key: Key, ...rest: Rest) => T,
): typeof compute {
  const known = new WeakMap<Key, T>();
  return (key, ...rest) => {
    if (!known.has(key)) known.set(key, compute(key, ...rest));
    return known.get(key) as T;
  };
}
