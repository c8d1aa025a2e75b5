// Pairs the workloads and containers of two versions. It never looks at mounts: a backup can mount the same claim as
// its application.
import type { PlacedContainer, Workload } from './workload.ts';
import { parseImageReference } from '../../components/node/images/image-reference.ts';

export function workloadSuccessors(
  old: readonly Workload[],
  next: readonly Workload[],
): ReadonlyMap<Workload, Workload> {
  return pair(old, next, [
    ({ object: { kind, metadata } }) => `${kind}/${metadata.namespace}/${metadata.name}`,
    ({ containers }) => containers.map(repositoryOf).join(),
    () => '',
  ]);
}

/** Init containers that end are left out. */
export function containerSuccessors(old: Workload, next: Workload): ReadonlyMap<PlacedContainer, PlacedContainer> {
  return pair(lastingOf(old), lastingOf(next), [({ container }) => container.name, repositoryOf, ({ role }) => role]);
}

export function lastingOf({ containers }: Workload): readonly PlacedContainer[] {
  return containers.filter(({ role }) => role !== 'init');
}

/** Each key in turn pairs the remaining items, if just one on each side has its value. */
function pair<T>(old: readonly T[], next: readonly T[], keys: readonly ((item: T) => string)[]): ReadonlyMap<T, T> {
  const pairs = new Map<T, T>();
  for (const keyOf of keys) {
    const taken = new Set(pairs.values());
    const [left, right] = [old.filter((item) => !pairs.has(item)), next.filter((item) => !taken.has(item))];
    for (const item of left) {
      const isAlike = (other: T): boolean => keyOf(other) === keyOf(item);
      const [match, second] = right.filter(isAlike);
      if (match !== undefined && second === undefined && left.filter(isAlike).length === 1) pairs.set(item, match);
    }
  }
  return pairs;
}

export function repositoryOf({ container: { image = '' } }: PlacedContainer): string {
  return parseImageReference(image)?.repository ?? image;
}
