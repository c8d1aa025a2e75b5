// Finds the pods that a CronJob has run, in the store's history. Its controller may delete a Job as soon as it ends.
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { StoreObserver } from './observe-store.ts';

/** Each pod is in the last version that it had at the instant. */
export function pastPodsOf(store: StoreObserver, { metadata }: KubeObject, atUs: Micros): readonly Pod[] {
  const ownedBy = (plural: string, owners: ReadonlySet<string | undefined>): readonly KubeObject[] => {
    const isOwned = (object: KubeObject): boolean => owners.has(controllerOf(object)?.uid);
    return store
      .versionsIn(plural, metadata.namespace ?? 'default', atUs, isOwned)
      .flatMap(
        (versions) => versions.findLast(({ value, timeUs }) => timeUs <= atUs && value && isOwned(value))?.value ?? [],
      );
  };
  const jobs = ownedBy('jobs', new Set([metadata.uid]));
  return ownedBy('pods', new Set(jobs.map((job) => job.metadata.uid))) as readonly Pod[];
}
