// Compares the values of a release with values files. Helm stores only the merged values, and not the files that gave
// them. Pure.
import { isEqual, isMap } from '../../lab-cluster/clients/kubectl/values.ts';

export type Leaves = ReadonlyMap<string, unknown>;

/** The keys are written as for `--set`. A list is one value, because Helm replaces a list as a whole. */
export function leavesOf(values: unknown, prefix = ''): Leaves {
  if (!isMap(values)) return new Map();
  return new Map(
    Object.entries(values).flatMap(([name, value]) => {
      const key = prefix + name.replace(/[.,=[\\]/g, '\\$&');
      return isMap(value) ? [...leavesOf(value, `${key}.`)] : [[key, value] as const];
    }),
  );
}

/** The texts of `--set` for those of the keys that have a single value. */
export function setTexts(values: Leaves, keys: readonly string[]): readonly string[] {
  return keys.flatMap((key) => {
    const value = values.get(key);
    const isSingle = typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
    return isSingle ? [`${key}=${String(value).replace(/[,{\\]/g, '\\$&')}`] : [];
  });
}

/**
 * Chooses few files that give as many of the values as possible. A file with a key that the release lacks was not used.
 */
export function explainValues(
  values: Leaves,
  files: ReadonlyMap<string, Leaves>,
): { readonly valueFiles: readonly string[]; readonly otherKeys: readonly string[] } {
  const possible = [...files]
    .filter(([, leaves]) => [...leaves.keys()].every((key) => values.has(key)))
    .map(([path, leaves]) => {
      const given = [...leaves.keys()].filter((key) => isEqual(leaves.get(key), values.get(key)));
      return { path, given, overridden: leaves.size - given.length };
    });
  const open = new Set(values.keys());
  const gainOf = ({ given }: (typeof possible)[number]): number => given.filter((key) => open.has(key)).length;
  const chosen: typeof possible = [];
  for (;;) {
    const [best] = possible.toSorted((a, b) => gainOf(b) - gainOf(a) || a.overridden - b.overridden);
    if (best === undefined || gainOf(best) === 0) break;
    chosen.push(best);
    for (const key of best.given) open.delete(key);
  }
  // A later file overrides an earlier one.
  return {
    valueFiles: chosen.sort((a, b) => b.overridden - a.overridden).map(({ path }) => path),
    otherKeys: [...open],
  };
}
