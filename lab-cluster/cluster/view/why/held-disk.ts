// Finds the pod on another node that holds a disk which only one node can mount.
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { claimNameOf } from '../../../api/core/pod/claim-name.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import type { Ground, WhySource } from './question.ts';
import { diskCauses } from './wording/held-disk.ts';

export function heldDisk(pod: Pod, source: WhySource): Ground | undefined {
  const { namespace } = pod.metadata;
  const claimsOf = (each: Pod): readonly string[] => (each.spec.volumes ?? []).flatMap((volume) => claimNameOf(each, volume) ?? []);
  for (const { metadata, spec } of source.list<PersistentVolumeClaim>('persistentvolumeclaims', namespace)) {
    if (!claimsOf(pod).includes(metadata.name) || spec.accessModes?.some((mode) => mode.endsWith('Many')) === true) continue;
    const isElsewhere = (other: Pod): boolean => other.spec.nodeName !== undefined && other.spec.nodeName !== pod.spec.nodeName;
    const users = source.list<Pod>('pods', namespace).filter((other) => isElsewhere(other) && claimsOf(other).includes(metadata.name));
    const holder = users.find(
      (other) => !isPodTerminal(other) && other.status.containerStatuses?.some(({ containerID }) => containerID !== undefined),
    );
    if (holder === undefined) continue;
    if (holder.metadata.deletionTimestamp !== undefined)
      return diskCauses.holderLeaving({ name: metadata.name, holderName: holder.metadata.name, nodeName: holder.spec.nodeName });
    const { around } = source.application();
    const isUpdate = around.topOwner(holder) === around.topOwner(pod) && controllerOf(holder)?.uid !== controllerOf(pod)?.uid;
    if (isUpdate) return diskCauses.heldByOldPod({ name: metadata.name, holderName: holder.metadata.name, nodeName: holder.spec.nodeName });
    return diskCauses.shared({ name: metadata.name, holderName: holder.metadata.name, nodeName: holder.spec.nodeName });
  }
  return undefined;
}
