// PersistentVolumeClaimResize: a claim can grow only if it is bound and its class allows volume expansion.
// Models plugin/pkg/admission/storage/persistentvolume/resize.
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { storageClasses } from '../../../api/storage/storage-class/kind.ts';
import { compareQuantities } from '../../../api/shared/quantities/quantity.ts';
import { storageClassOf } from '../../../api/storage/storage-class-name.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { AdmissionEnv, AdmissionPlugin } from './plugin.ts';

const NOT_BOUND = 'Only bound persistent volume claims can be expanded';
const CANNOT_GROW =
  'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize';

export const persistentVolumeClaimResize: AdmissionPlugin<PersistentVolumeClaim> = {
  name: 'PersistentVolumeClaimResize',
  plurals: ['persistentvolumeclaims'],
  handles: ({ operation, subresource }) => operation === 'UPDATE' && subresource === undefined,
  validate: (request, env) => {
    const { object: claim, oldObject: previous } = request;
    if (
      previous === undefined ||
      claim.spec === previous.spec ||
      compareQuantities(sizeOf(claim), sizeOf(previous)) <= 0
    )
      return undefined;
    if (previous.status.phase !== 'Bound') return forbiddenStatus(request.kind, request.name, NOT_BOUND);
    return canGrow(claim, previous, env) ? undefined : forbiddenStatus(request.kind, request.name, CANNOT_GROW);
  },
};

function sizeOf({ spec }: PersistentVolumeClaim): string {
  return spec.resources?.requests?.['storage'] ?? '0';
}

function canGrow(claim: PersistentVolumeClaim, previous: PersistentVolumeClaim, { cache }: AdmissionEnv): boolean {
  const name = storageClassOf(claim);
  if (name === '' || name !== storageClassOf(previous)) return false;
  const found = cache.get(storageClasses, registryKey(storageClasses, undefined, name));
  return found?.allowVolumeExpansion === true;
}
