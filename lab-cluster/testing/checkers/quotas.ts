// Checks that no new pod takes its namespace beyond a quota for the number of pods, and that quotas count all pods in
// the end. One race is allowed, because upstream has it: the API server charges a pod before it stores the pod, and a
// recount by the controller in between removes the charge.
import { isPodActive } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { ResourceQuota } from '../../api/core/resource-quota/kind.ts';
import { type CheckerFactory, objectsOf, type World } from './checker.ts';

export const quotas: CheckerFactory = () => {
  /** The uids of the quotas whose last change was a recount that lowered their usage. */
  const recounted = new Set<string>();
  /** How many charges recounts have removed, by the uid of the quota. */
  const lostCharges = new Map<string, number>();

  function noteLostCharges(quota: ResourceQuota, world: World): void {
    const { uid } = quota.metadata;
    if (recounted.has(uid))
      lostCharges.set(uid, Math.max(lostCharges.get(uid) ?? 0, podCount(quota, world) - usedOf(quota)));
  }

  function checkNewPod(quota: ResourceQuota, world: World): readonly string[] {
    noteLostCharges(quota, world);
    const hard = Number(quota.status.hard?.['pods']);
    const count = podCount(quota, world);
    return count <= hard + (lostCharges.get(quota.metadata.uid) ?? 0)
      ? []
      : [`quota ${quota.metadata.name}: ${count} pods of ${hard}`];
  }

  return {
    name: 'quotas are respected',
    onChange({ plural, next, previous }, world) {
      if (next === undefined) return [];
      if (plural === 'resourcequotas' && previous !== undefined) {
        if (usedOf(next as ResourceQuota) < usedOf(previous as ResourceQuota)) recounted.add(next.metadata.uid);
        else recounted.delete(next.metadata.uid);
        noteLostCharges(next as ResourceQuota, world);
      }
      if (plural !== 'pods' || previous !== undefined) return [];
      return podQuotas(world).flatMap((quota) =>
        quota.metadata.namespace === next.metadata.namespace ? checkNewPod(quota, world) : [],
      );
    },
    onSettled: (world) =>
      podQuotas(world)
        .filter((quota) => podCount(quota, world) !== usedOf(quota))
        .map((quota) => `quota ${quota.metadata.name}: counts ${usedOf(quota)} of ${podCount(quota, world)} pods`),
  };
};

function podQuotas(world: World): ResourceQuota[] {
  return objectsOf<ResourceQuota>(world, 'resourcequotas').filter(
    ({ spec, status }) =>
      status.hard?.['pods'] !== undefined && spec.scopes === undefined && spec.scopeSelector === undefined,
  );
}

function usedOf({ status }: ResourceQuota): number {
  return Number(status.used?.['pods'] ?? 0);
}

/** Leaves out deleted pods, because a quota stops counting them at the end of their grace period. */
function podCount({ metadata }: ResourceQuota, world: World): number {
  return objectsOf<Pod>(world, 'pods').filter(
    (pod) => pod.metadata.namespace === metadata.namespace && isPodActive(pod),
  ).length;
}
