// Completes the address of a box: chooses a pod for a workload, and finds a controller by its short name or its title.
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf, keyOf } from '../../api/shared/object/object.ts';
import type { Cluster } from '../cluster-types.ts';
import { actorTitle } from '../../explain/view-model/titles.ts';

/** Undefined if the workload has no pod. */
export function namedBox(cluster: Cluster, address: BoxAddress, timeUs: number | undefined): BoxAddress | undefined {
  const { follows, ...own } = address;
  if (own.kind === 'pod' && own.name === '') {
    const name = tellingPod(cluster, follows ?? '', timeUs);
    return name === undefined ? undefined : { ...own, name };
  }
  if (own.kind !== 'controller' || own.name === '' || own.name.includes('-controller')) return address;
  const controllers = cluster.picture(timeUs).components.flatMap((row) => row.controllers ?? []);
  const found = controllers.find(({ name }) => name === `${own.name}-controller` || actorTitle(name) === own.name);
  return { ...address, name: found?.name ?? own.name };
}

/**
 * Among the pods of the current template, a broken one comes first, then one that is not ready, then one with restarts,
 * then the newest.
 */
function tellingPod(cluster: Cluster, workload: string, timeUs: number | undefined): string | undefined {
  const stored = new Map(cluster.parts.store.listAt<Pod>('pods', timeUs).map((pod) => [pod.metadata.uid, pod]));
  const owner = cluster.parts.store.objectAt(workload, timeUs)?.metadata.uid;
  const ranked = cluster.picture(timeUs).pods.flatMap((row) => {
    const pod = stored.get(row.uid);
    if (pod === undefined || owner === undefined || (row.workload !== workload && controllerOf(pod)?.uid !== owner))
      return [];
    const merits = [!row.terminating, row.version !== 'old', row.health === 'broken', !row.ready, row.restarts > 0]
      .map(Number)
      .join('');
    return [{ name: keyOf(pod), rank: `${merits} ${pod.metadata.creationTimestamp} ${row.name}` }];
  });
  return ranked.sort((a, b) => (a.rank < b.rank ? 1 : -1))[0]?.name;
}
