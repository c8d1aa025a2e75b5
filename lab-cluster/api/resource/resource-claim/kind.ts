// ResourceClaim: a request for devices, and the devices that the scheduler chose. Models
// pkg/registry/resource/resourceclaim.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { invalid } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { keepMetadata, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import { writable } from '../../shared/object/writable.ts';
import { IMMUTABLE } from '../../shared/validation/common-rules.ts';
import { type GatedFields, withoutGated } from '../gated-fields.ts';
import { allocatedDevices, type ResourceClaim, shareKey } from '../types.ts';
import { errorsOf } from '../validate-parts.ts';
import { enabledSpec, setClaimDefaults, validateClaimSpec } from './spec.ts';
import { validateClaimStatus } from './validate-status.ts';

const RESULTS = 'allocation.devices.results[*]';
const GATED_STATUS: GatedFields = {
  DRAResourceClaimDeviceStatus: 'devices',
  DRAAdminAccess: `${RESULTS}.adminAccess`,
  DRAConsumableCapacity: `${RESULTS}.shareID|consumedCapacity devices[*].shareID`,
  DRADeviceBindingConditions: `${RESULTS}.bindingConditions|bindingFailureConditions`,
  alpha: `${RESULTS}.skipNodeOperations`,
};

export const resourceClaims: Kind<ResourceClaim> = defineKind<ResourceClaim>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceClaim',
  plural: 'resourceclaims',
  singular: 'resourceclaim',
  shortNames: [],
  categories: [],
  namespaced: true,
  needs: 'DynamicResourceAllocation',
  showsDeleted: true,
  simplified: 'The scheduler allocates its devices; the simulated GPUs do no work, and their driver ignores config.',
  subresources: ['status'],
  setDefaults: (claim) => {
    setClaimDefaults((claim.spec ??= {}));
    const { allocation, devices = [] } = writable((claim.status ??= {}));
    for (const device of devices) device.conditions ??= null;
    if (allocation === undefined) return;
    for (const { tolerations = [] } of (allocation.devices ??= {}).results ?? [])
      for (const toleration of tolerations) toleration.operator ||= 'Equal';
  },
  prepareForCreate: (claim, release) => {
    claim.status = {};
    claim.spec = enabledSpec(claim.spec, undefined, release);
  },
  prepareForUpdate: (next, previous, release) => {
    keepStatus(next, previous);
    next.spec = enabledSpec(next.spec, previous.spec, release);
  },
  prepareForStatusUpdate: (next, previous, _, release) => {
    keepSpec(next, previous);
    keepMetadata(next, previous);
    const { devices = [], ...status } = withoutGated(GATED_STATUS, next.status, previous.status, release);
    const freed = new Set(allocatedDevices(previous).map(shareKey));
    for (const result of allocatedDevices({ status })) freed.delete(shareKey(result));
    const kept = devices.filter((device) => !freed.has(shareKey(device)));
    next.status = kept.length === 0 ? status : { ...status, devices: kept };
  },
  validate: ({ spec }, release) => errorsOf(release, (check) => validateClaimSpec(check, 'spec', spec)),
  validateUpdate: ({ spec }, previous, release) =>
    errorsOf(release, (check) => {
      if (deepEqual(spec, previous.spec)) return;
      check.errors.push(invalid('spec', internalForm('ResourceClaimSpec', spec), IMMUTABLE));
      if (!release.has('DeviceErrorsReworded')) validateClaimSpec(check, 'spec', spec);
    }),
  validateStatusUpdate: (next, previous, release) =>
    errorsOf(release, (check) => validateClaimStatus(check, next, previous)),
  columns: [
    nameColumn,
    column('State', 'Whether the claim has devices, and whether a pod uses them.', claimState),
    ageColumn,
  ],
});

function claimState({ metadata, status }: ResourceClaim): string {
  const states = {
    deleted: metadata.deletionTimestamp,
    allocated: status.allocation,
    reserved: status.reservedFor?.[0],
  };
  return (
    Object.entries(states)
      .flatMap(([state, sign]) => (sign === undefined ? [] : state))
      .join() || 'pending'
  );
}
