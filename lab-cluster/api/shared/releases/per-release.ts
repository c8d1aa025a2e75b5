// Remembers what is computed from a release alone.
import type { Release } from './release.ts';

export function perRelease<T>(compute: (release: Release) => T): (release: Release) => T {
  const known = new WeakMap<Release, T>();
  return (release) => {
    let value = known.get(release);
    if (value === undefined) known.set(release, (value = compute(release)));
    return value;
  };
}
