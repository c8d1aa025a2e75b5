// A claim whose settings turn provisioning off, or that its provisioner rejects. The links compare claims with volumes.
import type { StatefulSet } from '../../../../api/apps/stateful-set/types.ts';
import type { PersistentVolumeClaim } from '../../../../api/core/persistent-volume-claim/types.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { storageClassOf } from '../../../../api/storage/storage-class-name.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import { isUnreadable } from '../../look-up.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { bestRepair, writing } from '../../repairs/best-repair.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import type { Hazard } from '../reading/pod-rule.ts';
import { provisionerOf, volumesFor } from './claim-facts.ts';

/** Provisioners of disks and of folders on one node. */
const ONE_NODE =
  /aws-ebs|ebs\.csi|gce-pd|pd\.csi|azure-disk|disk\.csi\.azure|dobs\.csi|csi\.hetzner|cinder|rbd\.csi|local-path/;

const causes = defineWording({
  getsNoVolume: () => ({ state: 'gets no volume' }),
  defaultClassDiffers: ({ volumeName, own, path }: { volumeName: string; own: string; path: Path }) => ({
    because: `PersistentVolume ${volumeName} has ${own === '' ? 'no class' : `the class ${own}`}, and a claim without storageClassName gets the default class of the cluster`,
    repair: replacement({ path }, own, safe(`Set storageClassName: "${own}"`)),
  }),
  provisioningOff: ({ path }: { path: Path }) => ({
    because: 'storageClassName "" turns provisioning off, and these files have no PersistentVolume',
    repair: {
      ...safe('Remove storageClassName to get the default class, or create a PersistentVolume'),
      edits: [{ op: 'remove', path }],
    },
  }),
  needsOtherMode: ({ mode }: { mode: { path: Path } }) => ({
    repair: replacement(mode, 'ReadWriteOnce', safe('Write ReadWriteOnce, or choose a class with shared storage')),
  }),
  needsSharedClass: () => ({ repair: safe('Choose a class with shared storage') }),
  singleNodeProvisioner: ({ provisioner, claim }: { provisioner: string; claim: PersistentVolumeClaim }) => ({
    because: `the provisioner ${provisioner} of class ${storageClassOf(claim)} makes volumes for one node, and rejects ReadWriteMany`,
  }),
});

export const unbindableClaim = defineRule<Finding>({
  kinds: ['PersistentVolumeClaim', 'StatefulSet'],
  *find(object, around) {
    const isSet = object.kind === 'StatefulSet';
    // A stored StatefulSet has claims, which say more than its templates.
    if ((isSet && object.metadata.uid !== undefined) || isUnreadable({ kind: 'PersistentVolume', name: '' }, around))
      return;
    const claims = (
      isSet ? ((object as StatefulSet).spec.volumeClaimTemplates ?? []) : [object]
    ) as readonly PersistentVolumeClaim[];
    for (const [index, claim] of claims.entries()) {
      if (claim.spec === undefined || (claim.status?.phase ?? 'Pending') !== 'Pending') continue;
      const at = isSet ? ['spec', 'volumeClaimTemplates', index, 'spec'] : ['spec'];
      const obstacle = obstacleOf(object, { ...claim, metadata: { ...claim.metadata } }, at, around);
      if (obstacle !== undefined)
        yield { name: 'claim-cannot-bind', outcome: 'may-fail', object, ...causes.getsNoVolume(), ...obstacle };
    }
  },
});

function obstacleOf(
  from: KubeObject,
  claim: PersistentVolumeClaim,
  at: Path,
  around: Surroundings,
): Pick<Hazard, 'isOfCluster' | 'path' | 'because' | 'repair'> | undefined {
  const { volumeName, storageClassName, accessModes = [], selector, volumeMode } = claim.spec;
  const [volume] = volumesFor(claim, around);
  const path = [...at, 'storageClassName'];
  const isFiles = around.scope === 'files';
  if (volumeName) {
    const own = volume && storageClassOf(volume);
    if (
      !isFiles ||
      own === undefined ||
      storageClassName !== undefined ||
      storageClassOf(claim) !== '' ||
      !/^(?:manual|local.*|)$/.test(own)
    )
      return undefined;
    return { path, ...causes.defaultClassDiffers({ volumeName, own, path }) };
  }
  if (volume !== undefined) return undefined;
  // Shared storage is usually a volume that an administrator has prepared elsewhere.
  const isPrepared = selector !== undefined || accessModes.some((mode) => mode.endsWith('Many'));
  if (isFiles && storageClassName === '' && !isPrepared && around.ofKind('PersistentVolume').length === 0) {
    return { path, ...causes.provisioningOff({ path }) };
  }
  const provisioner = provisionerOf(claim, around) ?? '';
  const index = accessModes.indexOf('ReadWriteMany');
  if (index < 0 || volumeMode === 'Block' || !ONE_NODE.test(provisioner)) return undefined;
  const mode = { path: [...at, 'accessModes', index] };
  const once = { ...causes.needsOtherMode({ mode }), change: writing({ from, ...mode }, 'ReadWriteOnce') };
  const [storageClass] = around.named({ kind: 'StorageClass', name: storageClassOf(claim) });
  // Any provisioner or class that is not known to serve one node stands for the user's choice.
  const shared = {
    ...causes.needsSharedClass(),
    change: writing(storageClass ? { from: storageClass, path: ['provisioner'] } : { from, path }, 'shared'),
  };
  return {
    ...mode,
    isOfCluster: true,
    ...causes.singleNodeProvisioner({ provisioner, claim }),
    repair: (bestRepair([once, shared], ({ change }) => [change], around) ?? once).repair,
  };
}
