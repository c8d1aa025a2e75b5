// The sentences and repairs for the causes that claim-pending.ts finds.
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { storageClassOf } from '../../../api/storage/storage-class-name.ts';
import { listed } from '../../../base/text/phrases.ts';
import { inCluster, safe } from '../../../base/text/repair-harm.ts';
import { defineCausesOf } from '../diagnosis.ts';
import { quoted, rootMessage } from '../words.ts';

export const claimCauses = defineCausesOf('is pending', {
  volumeLost: ({ volumeName = '', exists }: { volumeName: string | undefined; exists: boolean }) => ({
    state: 'is Lost',
    because: `its volume ${volumeName} ${exists ? 'is no longer bound to it' : 'no longer exists'}`,
    next: exists
      ? inCluster('See which claim the volume names', `kubectl get pv ${volumeName}`)
      : safe(`If the storage still exists, create the PersistentVolume ${volumeName} again. Otherwise use a new claim`),
  }),
  notReclaimed: ({ message }: { message: string }) => ({
    state: 'has failed',
    because: `its claim is gone, and the volume could not be reclaimed: ${quoted(message)}`,
    next: safe('To use it again, set its reclaim policy to Retain, and remove spec.claimRef'),
  }),
  namedVolumeUnbound: ({ event, name, exists }: { event: string | undefined; name: string; exists: boolean }) => ({
    because: rootMessage(event ?? `volume ${name} is not bound to it yet`),
    next: exists
      ? inCluster('Compare the volume with the claim', `kubectl describe pv ${name}`)
      : safe('Create a volume with that name, or remove spec.volumeName from a new claim'),
  }),
  noClass({
    claim,
    volumes,
    standard,
  }: {
    claim: PersistentVolumeClaim;
    volumes: PersistentVolume[];
    standard: string | undefined;
  }) {
    const { storageClassName, resources, accessModes = [] } = claim.spec;
    const wanted = `${resources?.requests?.['storage'] ?? ''} with ${listed(accessModes)}`;
    const noClass = `there is no ${storageClassOf(claim) === '' ? 'default ' : ''}StorageClass that could create one`;
    const offers = volumes.map(
      ({ metadata, spec }) =>
        `${metadata.name} has ${spec.capacity?.['storage']} with ${listed(spec.accessModes ?? [])}, class ${spec.storageClassName || 'none'}`,
    );
    return {
      because: `no free volume fits it, and ${storageClassName === '' ? 'its storageClassName is empty, so none is created' : noClass}`,
      steps: [`The claim asks for ${wanted}`, ...offers.slice(0, 3)],
      next:
        standard === undefined
          ? safe('Create a PersistentVolume that fits, or a StorageClass')
          : safe(`Create the claim again without storageClassName, to use the class ${standard}`),
    };
  },
  provisioningFails: ({ failure, name }: { failure: string; name: string }) => ({
    because: rootMessage(failure),
    next: inCluster('Check the StorageClass', `kubectl describe storageclass ${name}`),
  }),
  unused: ({ name }: { name: string }) => ({
    because: 'no pod uses it yet',
    steps: [`StorageClass ${name} creates the volume where the first pod runs (WaitForFirstConsumer)`],
    next: safe('Nothing is wrong. Create a pod that mounts it, and it will get its disk'),
  }),
  passesVolumeOver: ({ name, volume }: { name: string; volume: PersistentVolume }) => ({
    because: `no pod uses it yet, and it cannot get the free PersistentVolume ${volume.metadata.name}, which lacks its class ${name}`,
    steps: ['A claim without storageClassName gets the default class, and keeps it'],
    next: safe(
      `For a new volume, create the pod that mounts it. For ${volume.metadata.name}, use a new claim with storageClassName: "${storageClassOf(volume)}"`,
    ),
  }),
  awaitsProvisioner: ({ provisioner, className }: { provisioner: string; className: string }) => ({
    because: `the provisioner ${provisioner} has not created its volume yet`,
    next: safe(`Check that this provisioner is running. Without one, create a PersistentVolume of class ${className}`),
  }),
});
