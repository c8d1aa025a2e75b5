// ResourceSlice: the devices that a driver offers. Models pkg/registry/resource/resourceslice.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { goQuote } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration } from '../../shared/object/generation-and-status.ts';
import { writable } from '../../shared/object/writable.ts';
import { type GatedFields, withoutGated } from '../gated-fields.ts';
import type { ResourceSlice } from '../types.ts';
import { errorsOf } from '../validate-parts.ts';
import { validateResourceSlice } from './validate.ts';

const GATED: GatedFields = {
  DRADeviceTaints: 'devices[*].taints',
  DRAPartitionableDevices:
    'sharedCounters|perDeviceNodeSelection devices[*].consumesCounters|nodeName|nodeSelector|allNodes',
  DRADeviceBindingConditions: 'devices[*].bindingConditions|bindingFailureConditions|bindsToNode',
  DRAConsumableCapacity: 'devices[*].allowMultipleAllocations devices[*].capacity[*].requestPolicy',
  alpha:
    'partitionTypeAttribute|skipNodeOperations devices[*].nodeAllocatableResourceMappings|nodeAllocatableResources devices[*].attributes[*].ints|bools|strings|versions',
};

export const resourceSlices: Kind<ResourceSlice> = defineKind<ResourceSlice>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceSlice',
  plural: 'resourceslices',
  singular: 'resourceslice',
  shortNames: [],
  categories: [],
  namespaced: false,
  needs: 'DynamicResourceAllocation',
  showsDeleted: true,
  simplified: 'The scheduler allocates its devices; pods start only with devices of the simulated example driver.',
  subresources: [],
  setDefaults: (slice, release) => {
    const spec = writable((slice.spec ??= {}));
    spec.driver ??= '';
    spec.pool = { name: '', generation: 0, resourceSliceCount: 0, ...spec.pool };
    if (!release.has('CounterSetsInOwnSlices')) spec.devices ??= null;
    const devices = spec.devices ?? [];
    const capacities = devices.flatMap(({ capacity = {} }) => Object.values(capacity));
    const sets = [...(spec.sharedCounters ?? []), ...devices.flatMap(({ consumesCounters = [] }) => consumesCounters)];
    for (const amount of [...capacities, ...sets.flatMap(({ counters = {} }) => Object.values(counters))])
      amount.value ??= '0';
    for (const { requestPolicy } of capacities) if (requestPolicy !== undefined) requestPolicy.default ??= null;
  },
  prepareForCreate: (slice, release) => {
    beginGeneration(slice);
    slice.spec = withoutGated(GATED, slice.spec, undefined, release);
  },
  prepareForUpdate: (next, previous, release) => {
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
    next.spec = withoutGated(GATED, next.spec, previous.spec, release);
  },
  validate: ({ spec }, release) => errorsOf(release, (check) => validateResourceSlice(check, spec, spec)),
  validateUpdate: (next, previous, release) =>
    errorsOf(release, (check) => validateResourceSlice(check, next.spec, previous.spec)),
  warnings: ({ spec: { driver } }, _, release) =>
    release.has('UppercaseDriverWarning') && driver !== driver.toLowerCase()
      ? [`spec.driver: driver names should be lowercase; ${goQuote(driver)} contains uppercase characters`]
      : [],
  selectableFields: ({ spec }) => ({
    'spec.nodeName': spec?.nodeName ?? '',
    'spec.driver': spec?.driver ?? '',
    'spec.pool.name': spec?.pool?.name ?? '',
  }),
  index: { field: 'spec.nodeName', value: ({ spec }) => spec.nodeName ?? '' },
  columns: [
    nameColumn,
    column('Node', 'The node that has the devices.', ({ spec }) => spec.nodeName ?? ''),
    column('Driver', 'The driver that offers the devices.', ({ spec }) => spec.driver ?? ''),
    column('Pool', 'The pool that the devices belong to.', ({ spec }) => spec.pool?.name ?? ''),
    ageColumn,
  ],
});
