// Validates a ResourceSlice. Models validateResourceSliceSpec of pkg/apis/resource/validation.
// Simplified: where counters are still in the slice of their devices, they have the later limits, and only the
// scheduler checks references to them.
import { semver } from '../../cel/functions/quantities.ts';
import { CelError } from '../../cel/values.ts';
import { validateNodeSelector } from '../../core/pod/validate/scheduling.ts';
import { forbidden, invalid, required, tooMany } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import { dns1123Label, dns1123Subdomain } from '../../shared/names/names.ts';
import { follow, immutable } from '../../shared/validation/common-rules.ts';
import type { Counters, Device, DeviceAttribute, NodeAccess, ResourceSlice } from '../types.ts';
import {
  BY_NAME,
  type Check,
  limitLength,
  validateAttributeName,
  validateBindingConditions,
  validateDeviceId,
  validateDeviceTaint,
  validateList,
  validatePoolName,
} from '../validate-parts.ts';
import { validateRequestPolicy } from './validate-policy.ts';

type Spec = ResourceSlice['spec'];

const MAX_ENTRIES = 32;
const PER_DEVICE = '`perDeviceNodeSelection` is set to true in the ResourceSlice spec';

export function validateResourceSlice(check: Check, spec: Spec, previous: Spec): void {
  const { errors, release } = check;
  const { pool, driver, sharedCounters } = spec;
  const devices = spec.devices ?? [];
  validateDeviceId(check, 'spec', { driver });
  validatePoolName(check, 'spec.pool.name', pool.name);
  if (pool.resourceSliceCount <= 0)
    errors.push(invalid('spec.pool.resourceSliceCount', pool.resourceSliceCount, 'must be greater than zero'));
  if (pool.generation < 0)
    errors.push(invalid('spec.pool.generation', pool.generation, 'must be greater than or equal to zero'));
  immutable(errors, 'spec.pool.name', pool.name, previous.pool.name);
  immutable(errors, 'spec.driver', driver, previous.driver);
  immutable(errors, 'spec.nodeName', spec.nodeName, previous.nodeName);
  validateNodeAccess(check, 'spec', spec);
  const isSplit = release.has('CounterSetsInOwnSlices');
  if (isSplit && sharedCounters !== undefined && devices.length > 0)
    errors.push(invalid('spec', '', 'only one of `sharedCounters` or `devices` is allowed'));
  const max = isSplit && devices.some(({ taints, consumesCounters }) => taints ?? consumesCounters) ? 64 : 128;
  validateList(check, 'spec.devices', devices, { max, ...BY_NAME }, (at, device) =>
    validateDevice(check, at, device, spec),
  );
  validateList(check, 'spec.sharedCounters', sharedCounters, { max: 8, ...BY_NAME }, (at, set) =>
    validateCounters(check, at, 'name', set.name, set.counters),
  );
}

function validateNodeAccess(
  { errors }: Check,
  at: string,
  access: NodeAccess & Pick<Spec, 'perDeviceNodeSelection'>,
): void {
  const { nodeName, nodeSelector } = access;
  const isSlice = at === 'spec';
  if (nodeName === '')
    errors.push(
      invalid(
        `${at}.nodeName`,
        '',
        isSlice ? 'must be either unset or set to a non-empty string' : 'must not be empty',
      ),
    );
  else if (nodeName !== undefined) follow(errors, `${at}.nodeName`, nodeName, dns1123Subdomain);
  if (nodeSelector !== undefined) {
    const terms = nodeSelector.nodeSelectorTerms;
    validateNodeSelector(errors, `${at}.nodeSelector`, nodeSelector);
    if (isSlice && terms?.length !== 1)
      errors.push(
        invalid(
          `${at}.nodeSelector.nodeSelectorTerms`,
          internalForm('[]NodeSelectorTerm', terms),
          'must have exactly one node selector term',
        ),
      );
  }
  const fields = ['nodeName', 'nodeSelector', 'allNodes', 'perDeviceNodeSelection'] as const;
  for (const field of fields)
    if (access[field] === false) errors.push(invalid(`${at}.${field}`, false, 'must be either unset or set to true'));
  const present = fields.filter((field) => access[field]).map((field) => `\`${field}\``);
  const rule = `exactly one of \`nodeName\`, \`nodeSelector\`, ${isSlice ? '`allNodes`, `perDeviceNodeSelection` is required' : `or \`allNodes\` is required when ${PER_DEVICE}`}`;
  if (present.length === 0) errors.push(required(at, rule));
  if (present.length > 1)
    errors.push(invalid(at, `{${present.join(', ')}}`, isSlice ? `${rule}, but multiple fields are set` : rule));
}

function validateDevice(check: Check, at: string, device: Device, spec: Spec): void {
  const { errors } = check;
  const [attributes, capacities] = [Object.entries(device.attributes ?? {}), Object.entries(device.capacity ?? {})];
  follow(errors, `${at}.name`, device.name ?? '', dns1123Label);
  const total = attributes.length + capacities.length;
  if (total > MAX_ENTRIES)
    errors.push(invalid(at, total, `the total number of attributes and capacities must not exceed ${MAX_ENTRIES}`));
  for (const [name, attribute] of attributes) {
    validateAttributeName(check, keyPath(check, `${at}.attributes`, name), name);
    validateAttribute(check, `${at}.attributes[${name}]`, attribute);
  }
  for (const [name, capacity] of capacities) {
    validateAttributeName(check, keyPath(check, `${at}.capacity`, name), name);
    const here = `${at}.capacity[${name}].requestPolicy`;
    if (device.allowMultipleAllocations === true) validateRequestPolicy(check, here, capacity);
    else if (capacity.requestPolicy !== undefined)
      errors.push(forbidden(here, 'allowMultipleAllocations must be true'));
  }
  validateList(check, `${at}.taints`, device.taints, { max: 16 }, (here, taint) =>
    validateDeviceTaint(check, here, taint),
  );
  validateList(
    check,
    `${at}.consumesCounters`,
    device.consumesCounters,
    { max: 2, key: ({ counterSet = '' }) => counterSet },
    (here, use) => validateCounters(check, here, 'counterSet', use.counterSet, use.counters),
  );
  if (spec.perDeviceNodeSelection === true) validateNodeAccess(check, at, device);
  else if ((device.nodeName ?? device.nodeSelector ?? device.allNodes) !== undefined)
    errors.push(invalid(at, null, `\`nodeName\`, \`nodeSelector\` and \`allNodes\` can only be set if ${PER_DEVICE}`));
  validateBindingConditions(check, at, device);
}

function keyPath({ release }: Check, map: string, key: string): string {
  return release.has('DeviceKeyErrorsAtMap') ? map : `${map}[${key}]`;
}

function validateAttribute(check: Check, at: string, attribute: DeviceAttribute): void {
  const { errors, release } = check;
  const { int = null, bool = null, string, version } = attribute;
  limitLength(check, `${at}.string`, string, 64);
  if (version !== undefined && semver(version, false) instanceof CelError)
    errors.push(invalid(`${at}.version`, version, 'must be a string compatible with semver.org spec 2.0.0'));
  limitLength(check, `${at}.version`, version, 64);
  const rule = 'exactly one value must be specified';
  const { length } = Object.keys(attribute);
  if (length === 0) errors.push(release.has('DeviceErrorsReworded') ? invalid(at, '', rule) : required(at, rule));
  if (length < 2) return;
  const lists = release.gates.has('DRAListTypeAttributes') && {
    IntValues: null,
    BoolValues: null,
    StringValues: null,
    VersionValues: null,
  };
  errors.push(
    invalid(
      at,
      { IntValue: int, BoolValue: bool, StringValue: string ?? null, VersionValue: version ?? null, ...lists },
      rule,
    ),
  );
}

function validateCounters(check: Check, at: string, field: string, set = '', counters: Counters = {}): void {
  const { errors } = check;
  if (set === '') errors.push(required(`${at}.${field}`));
  else follow(errors, `${at}.${field}`, set, dns1123Label);
  const names = Object.keys(counters);
  if (names.length === 0) errors.push(required(`${at}.counters`));
  if (names.length > MAX_ENTRIES) errors.push(tooMany(`${at}.counters`, names.length, MAX_ENTRIES));
  else for (const name of names) follow(errors, keyPath(check, `${at}.counters`, name), name, dns1123Label);
}
