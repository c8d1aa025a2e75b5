// Why is a claim pending? No volume fits, its class cannot create volumes, or no pod uses it yet. And why has a volume
// failed?
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { storageClassOf } from '../../../api/storage/storage-class-name.ts';
import { isDefaultClass, type StorageClass } from '../../../api/storage/storage-class/kind.ts';
import { volumeOfOtherClass } from '../../../manifests/application/links/claim-storage.ts';
import { provisioningCause } from '../kubernetes-messages.ts';
import { newestEvent } from '../object-events.ts';
import { claimNamesOf } from '../owned-pods.ts';
import { defineQuestion, type Finding, type WhySource } from '../question.ts';
import { claimCauses } from '../wording/claim-pending.ts';
import { inState, withoutComponent } from '../wording/shared.ts';
import { absentController } from './absent-component.ts';

export const claimPending = defineQuestion<PersistentVolumeClaim>({
  kinds: ['PersistentVolumeClaim'],
  cause: 'claim-unbound',
  answer(claim, source) {
    const { status, spec } = claim;
    if (status.phase === 'Bound') return undefined;
    if (status.phase === 'Lost')
      return claimCauses.volumeLost({ volumeName: spec.volumeName, exists: hasVolume(spec.volumeName, source) });
    const binder = absentController(source, 'persistentvolume-binder-controller');
    if (binder !== undefined) return inState('pending', withoutComponent(binder, 'bind'));
    if (spec.volumeName) return namedVolume(claim, spec.volumeName, source);
    const name = storageClassOf(claim);
    const classes = source.list<StorageClass>('storageclasses');
    const own = classes.find(({ metadata }) => metadata.name === name);
    return own === undefined ? withoutClass(claim, classes, source) : unprovisioned(claim, own, source);
  },
});

export const volumeFailed = defineQuestion<PersistentVolume>({
  kinds: ['PersistentVolume'],
  cause: 'condition-unmet',
  answer: ({ status }) =>
    status.phase === 'Failed' ? claimCauses.notReclaimed({ message: status.message ?? '' }) : undefined,
});

function namedVolume(claim: PersistentVolumeClaim, name: string, source: WhySource): Finding {
  const event = newestEvent(source, claim, ['VolumeMismatch', 'FailedBinding'])?.message;
  const exists = hasVolume(name, source);
  // A claim that was created before its volume only waits for the binder's next pass.
  return {
    ...claimCauses.namedVolumeUnbound({ event, name, exists }),
    ...(exists && !event && { cause: 'controller-pending' }),
  };
}

function hasVolume(name: string | undefined, source: WhySource): boolean {
  return source.list('persistentvolumes').some(({ metadata }) => metadata.name === name);
}

function withoutClass(claim: PersistentVolumeClaim, classes: readonly StorageClass[], source: WhySource): Finding {
  const volumes = source
    .list<PersistentVolume>('persistentvolumes')
    .filter(({ status }) => status.phase === 'Available');
  const standard = classes.find(isDefaultClass)?.metadata.name;
  return { ...claimCauses.noClass({ claim, volumes, standard }), type: 'awaits-controller' };
}

function unprovisioned(
  claim: PersistentVolumeClaim,
  { metadata, provisioner, volumeBindingMode }: StorageClass,
  source: WhySource,
): Finding | undefined {
  const { name, namespace } = claim.metadata;
  const failure = newestEvent(source, claim, ['ProvisioningFailed'])?.message;
  if (failure !== undefined)
    return { ...claimCauses.provisioningFails({ failure, name: metadata.name }), cause: provisioningCause(failure) };
  const isUsed = source.list<Pod>('pods', namespace).some((pod) => claimNamesOf(pod).includes(name));
  const waitsForPod = volumeBindingMode === 'WaitForFirstConsumer';
  if (waitsForPod && !isUsed) {
    const volume = volumeOfOtherClass(claim, source.application().around);
    if (volume !== undefined)
      return { ...claimCauses.passesVolumeOver({ name: metadata.name, volume }), type: 'harmless' };
    return { ...claimCauses.unused({ name: metadata.name }), type: 'harmless' };
  }
  // With a pod, the claim waits for the scheduler, and the pod says why.
  if (waitsForPod && claim.metadata.annotations?.['volume.kubernetes.io/selected-node'] === undefined) return undefined;
  return {
    ...claimCauses.awaitsProvisioner({ provisioner, className: metadata.name }),
    cause: 'no-provisioner',
    type: 'awaits-controller',
  };
}
