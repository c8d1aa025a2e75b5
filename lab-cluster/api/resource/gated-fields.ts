// Drops the fields of features that are off, unless the stored object uses them. Models dropDisabledFields of
// pkg/registry/resource.
import { cloneValue } from '../shared/object/equal-and-clone.ts';
import { readFieldPattern, valuesAt } from '../shared/object/field-pattern.ts';
import type { Feature, Release } from '../shared/releases/release.ts';

/**
 * Paths, separated by spaces, where `a.b|c` stands for `a.b` and `a.c`. Those under `alpha` have gates that the lab
 * does not simulate.
 */
export type GatedFields = Readonly<Partial<Record<Feature | 'alpha', string>>>;

export function withoutGated<T>(fields: GatedFields, value: T, previous: T | undefined, release: Release): T {
  let result = value;
  for (const [feature, paths] of Object.entries(fields)) {
    if (feature !== 'alpha' && release.has(feature as Feature)) continue;
    if (placesOf(result, paths).length === 0 || placesOf(previous, paths).length > 0) continue;
    result = cloneValue(result);
    for (const [parent, name] of placesOf(result, paths)) delete parent[name];
  }
  return result;
}

function placesOf(root: unknown, paths: string): readonly (readonly [parent: Record<string, unknown>, name: string])[] {
  return paths.split(' ').flatMap((path) => {
    const start = path.lastIndexOf('.') + 1;
    const parents = valuesAt(root, readFieldPattern(path.slice(0, start)).pattern) as readonly Record<
      string,
      unknown
    >[];
    const names = path.slice(start).split('|');
    return parents.flatMap((parent) =>
      names.filter((name) => parent[name] !== undefined).map((name) => [parent, name] as const),
    );
  });
}
