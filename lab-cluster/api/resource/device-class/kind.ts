// DeviceClass: a sort of device that claims can ask for. Models pkg/registry/resource/deviceclass.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, nameColumn } from '../../shared/columns.ts';
import { invalid } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration } from '../../shared/object/generation-and-status.ts';
import { isExtendedResource } from '../../shared/quantities/resource-names.ts';
import { type GatedFields, withoutGated } from '../gated-fields.ts';
import type { DeviceClass } from '../types.ts';
import { type Check, errorsOf, validateList, validateOpaque, validateSelectors } from '../validate-parts.ts';

const GATED: GatedFields = { DRAExtendedResource: 'extendedResourceName' };

export const deviceClasses: Kind<DeviceClass> = defineKind<DeviceClass>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'DeviceClass',
  plural: 'deviceclasses',
  singular: 'deviceclass',
  shortNames: [],
  categories: [],
  namespaced: false,
  needs: 'DynamicResourceAllocation',
  showsDeleted: true,
  simplified:
    'It selects devices; the simulated driver ignores config, and a quota for its extended resource counts no claims.',
  subresources: [],
  setDefaults: (object) => {
    object.spec ??= {};
  },
  prepareForCreate: (object, release) => {
    beginGeneration(object);
    object.spec = withoutGated(GATED, object.spec, undefined, release);
  },
  prepareForUpdate: (next, previous, release) => {
    next.spec = withoutGated(GATED, next.spec, previous.spec, release);
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  validate: (object, release) => errorsOf(release, (check) => validateDeviceClass(check, object)),
  validateUpdate: (next, previous, release) => errorsOf(release, (check) => validateDeviceClass(check, next, previous)),
  columns: [nameColumn, ageColumn],
});

function validateDeviceClass(check: Check, { spec }: DeviceClass, previous?: DeviceClass): void {
  if (!deepEqual(spec.selectors, previous?.spec.selectors)) validateSelectors(check, 'spec.selectors', spec.selectors);
  validateList(check, 'spec.config', spec.config, { max: 32 }, (at, config) => validateOpaque(check, at, config));
  const name = spec.extendedResourceName;
  if (name !== undefined && !isExtendedResource(name))
    check.errors.push(invalid('spec.extendedResourceName', name, 'must be a valid extended resource name'));
}
