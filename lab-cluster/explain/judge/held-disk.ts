// Finds the pod on another node that holds a disk which only one node can mount.
import type { PersistentVolumeClaim } from '../../api/core/persistent-volume-claim/types.ts';
import { claimNameOf } from '../../api/core/pod/claim-name.ts';
import { isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { absentKubelet } from './absent-kubelet.ts';
import type { ExplainedCause, WhySource } from './question.ts';
import { diskCauses } from './wording/held-disk.ts';

/** The controller reports a conflict once for each node, so a later pod has no event. Then the disk's attachment must show it. */
export function heldDisk(pod: Pod, source: WhySource, isReported: boolean): ExplainedCause | undefined {
  const { namespace } = pod.metadata;
  const claimsOf = (each: Pod): readonly string[] => (each.spec.volumes ?? []).flatMap((volume) => claimNameOf(each, volume) ?? []);
  if (claimsOf(pod).length === 0) return undefined;
  for (const { metadata, spec } of source.list<PersistentVolumeClaim>('persistentvolumeclaims', namespace)) {
    if (!claimsOf(pod).includes(metadata.name) || spec.accessModes?.some((mode) => mode.endsWith('Many')) === true) continue;
    const isElsewhere = (other: Pod): boolean => other.spec.nodeName !== undefined && other.spec.nodeName !== pod.spec.nodeName;
    const users = source.list<Pod>('pods', namespace).filter((other) => isElsewhere(other) && claimsOf(other).includes(metadata.name));
    const holder = users.find(
      (other) => !isPodTerminal(other) && other.status.containerStatuses?.some(({ containerID }) => containerID !== undefined),
    );
    if (holder === undefined || !(isReported || staysWith(holder, spec.volumeName, source))) continue;
    if (holder.metadata.deletionTimestamp !== undefined)
      return {
        ...diskCauses.holderLeaving({ name: metadata.name, holderName: holder.metadata.name, nodeName: holder.spec.nodeName }),
        ...(absentKubelet(source, holder.spec.nodeName ?? '') === undefined && { isTransient: true }),
      };
    const { around } = source.application();
    const isUpdate = around.topOwner(holder) === around.topOwner(pod) && controllerOf(holder)?.uid !== controllerOf(pod)?.uid;
    if (isUpdate) return diskCauses.heldByOldPod({ name: metadata.name, holderName: holder.metadata.name, nodeName: holder.spec.nodeName });
    return diskCauses.shared({ name: metadata.name, holderName: holder.metadata.name, nodeName: holder.spec.nodeName });
  }
  return undefined;
}

function staysWith({ metadata, spec }: Pod, volume: string | undefined, source: WhySource): boolean {
  const [only, other] = source
    .list('volumeattachments')
    .filter((each) => valueAt(each, ['spec', 'source', 'persistentVolumeName']) === volume);
  return metadata.deletionTimestamp === undefined && other === undefined && valueAt(only, ['spec', 'nodeName']) === spec.nodeName;
}
