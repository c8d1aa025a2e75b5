// What the deletion of a pod or the restart of a workload costs, for the advice and the buttons that ask for it.
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Harm } from '../../base/text/repair-harm.ts';
import { workloadCounts } from './workload-counts.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';

/** `owner` is its workload, or the pod itself. */
export function deletionHarm(pod: Pod, owner: KubeObject): Harm {
  if (hasTemporaryData(pod)) return 'deletes-data';
  const isAlone = owner.kind === 'Pod' || workloadCounts(owner).ready <= 1;
  return isAlone && isPodReady(pod) ? 'downtime' : 'none';
}

/** It has a volume that ends with it, and a main container has run. */
export function hasTemporaryData({ spec: { volumes = [] }, status: { containerStatuses = [] } }: Pod): boolean {
  const hasRun = containerStatuses.some(
    ({ state, lastState }) => state?.waiting === undefined || lastState?.terminated !== undefined,
  );
  return hasRun && volumes.some(({ emptyDir, ephemeral }) => emptyDir ?? ephemeral);
}

export function restartHarm(workload: KubeObject): Harm {
  if (workload.kind === 'Deployment')
    return valueAt(workload, ['spec', 'strategy', 'type']) === 'Recreate' ? 'downtime' : 'none';
  return workload.kind === 'Pod' || valueAt(workload, ['spec', 'replicas']) === 1 ? 'downtime' : 'none';
}
