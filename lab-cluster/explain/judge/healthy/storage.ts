// Summarises claims, volumes and their classes, with what happens to the data.
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { compareQuantities } from '../../../api/shared/quantities/quantity.ts';
import { storageClassOf } from '../../../api/storage/storage-class-name.ts';
import { isDefaultClass, type StorageClass } from '../../../api/storage/storage-class/kind.ts';
import { listed } from '../../../base/text/phrases.ts';
import { inCluster } from '../../../base/text/repair-harm.ts';
import { volumeOfOtherClass } from '../../../manifests/application/links/claim-storage.ts';
import { grouped, type Surroundings } from '../../../manifests/application/surroundings.ts';
import { createListIndex } from '../list-index.ts';
import { newestEvent } from '../object-events.ts';
import { claimNamesOf } from '../owned-pods.ts';
import type { WhySource } from '../question.ts';
import { quoted } from '../words.ts';
import { type Summary, titles, usedBy } from './summary.ts';
import { ownersOf } from './users.ts';

const ofClass = createListIndex<PersistentVolumeClaim>(({ spec }) => spec.storageClassName);

export const storageSummaries = {
  PersistentVolumeClaim(claim: PersistentVolumeClaim, source: WhySource): Summary {
    const { spec, status, metadata } = claim;
    const { around } = source.application();
    const pods = around.index(podsByClaim).get(keyOf(claim)) ?? [];
    if (status.phase !== 'Bound')
      return {
        state: `is pending until the scheduler chooses a node for ${titles(pods) || 'a pod that mounts it'}`,
        isWaiting: true,
      };
    const [size, wanted] = [status.capacity?.['storage'], spec.resources?.requests?.['storage']];
    const surplus = size === undefined || wanted === undefined ? 0 : compareQuantities(size, wanted);
    if (surplus < 0)
      return { state: `asks for ${wanted}, and still has ${size}`, facts: [growthOf(claim, source)], isWaiting: true };
    const [volume] = around.named<PersistentVolume>({ kind: 'PersistentVolume', name: spec.volumeName ?? '' });
    const users = pods.length === 0 ? 'no pod mounts it' : `is mounted by ${titles(ownersOf(pods, source))}`;
    const spare = isProvisioned(volume) ? volumeOfOtherClass(claim, around) : undefined;
    const owner = metadata.ownerReferences?.[0];
    return {
      state: `is bound to ${size === undefined ? 'a volume' : `a volume of ${size}`}, and ${users}`,
      facts: [
        volume && fateOf(volume),
        owner && `It is deleted together with ${owner.kind} ${owner.name}`,
        surplus > 0 && `It asks for ${wanted}, but a claim always gets a whole volume`,
        sharingOf(claim, volume, pods),
        spare &&
          `Its volume was created for it. The free PersistentVolume ${spare.metadata.name} lacks its class ${storageClassOf(claim)}`,
      ],
    };
  },
  PersistentVolume(volume: PersistentVolume): Summary {
    const { metadata, spec, status } = volume;
    const claim = spec.claimRef && `${spec.claimRef.namespace}/${spec.claimRef.name}`;
    const offer = `offers ${spec.capacity?.['storage']} with ${listed(spec.accessModes ?? [])}`;
    const place =
      spec.hostPath &&
      `Its data is in ${spec.hostPath.path} on the node of each pod, and does not move to another node`;
    if (status.phase === 'Bound')
      return { state: `${offer}, and is bound to the claim ${claim}`, facts: [fateOf(volume), place] };
    if (status.phase !== 'Released') {
      const takers = spec.storageClassName ? `of the class ${spec.storageClassName}` : 'without a class';
      const use = claim === undefined ? `is free for a claim ${takers}` : `is reserved for the claim ${claim}`;
      return { state: `${offer}, and ${use}`, facts: [place] };
    }
    const released = `is Released: its claim ${claim} was deleted`;
    if (spec.persistentVolumeReclaimPolicy !== 'Retain')
      return { state: `${released}, and its data is to be deleted too`, isWaiting: true };
    return {
      state: `${released}, and no new claim can bind it, even with the same name`,
      facts: ['The reclaim policy Retain keeps its data, and spec.claimRef still has the UID of the old claim'],
      next: inCluster(
        'To offer it to the next claim with its data',
        `kubectl patch pv ${metadata.name} -p '{"spec":{"claimRef":null}}'`,
      ),
    };
  },
  StorageClass(own: StorageClass, source: WhySource): Summary {
    const isManual = own.provisioner === 'kubernetes.io/no-provisioner';
    const claims = ofClass(source.list('persistentvolumeclaims'), own.metadata.name);
    return {
      state: `${isManual ? 'creates no volumes' : `asks ${own.provisioner} for volumes`}, and ${usedBy(claims, 'claim')}`,
      facts: [
        isDefaultClass(own) && 'It is marked as the default for claims that name no class',
        own.volumeBindingMode === 'WaitForFirstConsumer' && 'Its claims stay Pending until a pod uses them',
        !isManual && own.reclaimPolicy !== 'Retain' && 'The volumes that it creates are deleted with their claims',
        own.allowVolumeExpansion !== true && 'Its claims cannot grow, because allowVolumeExpansion is off',
      ],
    };
  },
};

function sharingOf(
  { spec }: PersistentVolumeClaim,
  volume: PersistentVolume | undefined,
  pods: readonly Pod[],
): string | undefined {
  const nodes = [...new Set(pods.flatMap((pod) => pod.spec.nodeName || []))].sort();
  const folder = volume?.spec.hostPath?.path;
  if (nodes.length > 1 && folder !== undefined)
    return `Its pods on ${listed(nodes)} see different data: a hostPath volume is the folder ${folder} of each node, whatever the access mode says`;
  if (pods.length < 2 || spec.accessModes?.join() !== 'ReadWriteOnce') return undefined;
  if (nodes.length < 2) return 'ReadWriteOnce means one node, so several pods there can share it';
  return `Its pods are on ${listed(nodes)}. ReadWriteOnce means one node, but Kubernetes enforces that only for disks that it attaches`;
}

function fateOf({ metadata, spec: { persistentVolumeReclaimPolicy: policy = 'Retain' } }: PersistentVolume): string {
  return `Volume ${metadata.name} has the reclaim policy ${policy}, so its data ${policy === 'Retain' ? 'outlives' : 'is deleted with'} the claim`;
}

function growthOf(claim: PersistentVolumeClaim, source: WhySource): string | undefined {
  if (claim.status.conditions?.some(({ type }) => type === 'FileSystemResizePending'))
    return 'The volume has grown. A kubelet grows its file system only while a pod mounts it';
  const message = newestEvent(source, claim, ['VolumeResizeFailed', 'ExternalExpanding', 'Resizing'])?.message;
  return message && `Its newest event says ${quoted(message)}`;
}

function podsByClaim(around: Surroundings): ReadonlyMap<string, readonly Pod[]> {
  const pods = around.ofKind<Pod>('Pod').filter((pod) => !isPodTerminal(pod));
  return grouped(pods, (pod) => [...new Set(claimNamesOf(pod))].map((name) => `${pod.metadata.namespace}/${name}`));
}

function isProvisioned(volume: PersistentVolume | undefined): boolean {
  return volume?.metadata.annotations?.['pv.kubernetes.io/provisioned-by'] !== undefined;
}
