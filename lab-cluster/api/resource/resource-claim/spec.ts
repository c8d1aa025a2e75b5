// The spec that claims and their templates share: its defaults, gated fields and rules. Models pkg/apis/resource and
// pkg/api/resourceclaimspec.
import { invalid, notSupported, required } from '../../shared/errors/field-errors.ts';
import { dns1123Label, dns1123Subdomain, labelValue, qualifiedName } from '../../shared/names/names.ts';
import { writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import { follow } from '../../shared/validation/common-rules.ts';
import { type GatedFields, withoutGated } from '../gated-fields.ts';
import {
  alternativesOf,
  type DeviceConstraint,
  type DeviceRequest,
  type DeviceToleration,
  type ExactRequest,
  type ResourceClaimSpec,
} from '../types.ts';
import {
  BY_NAME,
  type Check,
  validateAttributeName,
  validateEffect,
  validateList,
  validateOpaque,
  validateSelectors,
} from '../validate-parts.ts';

const GATED: GatedFields = {
  DRAPrioritizedList: 'requests[*].firstAvailable',
  DRAAdminAccess: 'requests[*].exactly.adminAccess',
  DRAConsumableCapacity:
    'constraints[*].distinctAttribute requests[*].exactly.capacity requests[*].firstAvailable[*].capacity',
};
const TOLERATIONS: GatedFields = {
  DRADeviceTaints: 'requests[*].exactly.tolerations requests[*].firstAvailable[*].tolerations',
};
const ONE_FORM = 'exactly one of `exactly` or `firstAvailable` is required';

export function setClaimDefaults(spec: Partial<ResourceClaimSpec>): void {
  const devices = (writable(spec).devices ??= {});
  devices.requests ??= null;
  for (const request of writable((devices.requests ?? []).flatMap(alternativesOf))) {
    request.allocationMode ||= 'ExactCount';
    if (request.allocationMode === 'ExactCount') request.count ||= 1;
    for (const toleration of request.tolerations ?? []) toleration.operator ||= 'Equal';
  }
}

export function enabledSpec(
  spec: ResourceClaimSpec,
  previous: ResourceClaimSpec | undefined,
  release: Release,
): ResourceClaimSpec {
  const fields = release.has('DeviceTolerationsGated') ? { ...GATED, ...TOLERATIONS } : GATED;
  return { devices: withoutGated(fields, spec.devices, previous?.devices, release) };
}

export function validateClaimSpec(check: Check, path: string, spec: ResourceClaimSpec): void {
  const { requests, constraints, config } = spec.devices;
  validateList(check, `${path}.devices.requests`, requests, { max: 32, ...BY_NAME }, (at, request) =>
    validateRequest(check, at, request),
  );
  validateList(check, `${path}.devices.constraints`, constraints, { max: 32 }, (at, constraint) => {
    validateRequestNames(check, at, constraint.requests, spec);
    validateConstraint(check, at, constraint);
  });
  validateList(check, `${path}.devices.config`, config, { max: 32 }, (at, entry) => {
    validateRequestNames(check, at, entry.requests, spec);
    validateOpaque(check, at, entry);
  });
}

function validateRequest(check: Check, at: string, { name = '', exactly, firstAvailable = [] }: DeviceRequest): void {
  const { errors, release } = check;
  follow(errors, `${at}.name`, name, dns1123Label);
  const hasBoth = exactly !== undefined && firstAvailable.length > 0;
  if (!hasBoth || !release.has('DeviceErrorsReworded')) {
    validateList(check, `${at}.firstAvailable`, firstAvailable, { max: 8, ...BY_NAME }, (here, request) => {
      follow(errors, `${here}.name`, request.name ?? '', dns1123Label);
      validateExact(check, here, request);
    });
    if (exactly !== undefined) validateExact(check, `${at}.exactly`, exactly);
  }
  if (hasBoth) errors.push(invalid(at, null, `${ONE_FORM}, but multiple fields are set`));
  else if (exactly === undefined && firstAvailable.length === 0) errors.push(required(at, ONE_FORM));
}

function validateExact(check: Check, at: string, request: ExactRequest): void {
  const { errors } = check;
  const { deviceClassName = '', allocationMode: mode, count = 0 } = request;
  if (deviceClassName === '') errors.push(required(`${at}.deviceClassName`));
  else follow(errors, `${at}.deviceClassName`, deviceClassName, dns1123Subdomain);
  validateSelectors(check, `${at}.selectors`, request.selectors);
  if (mode !== 'All' && mode !== 'ExactCount')
    errors.push(notSupported(`${at}.allocationMode`, mode, ['All', 'ExactCount']));
  if (mode === 'All' && count !== 0)
    errors.push(invalid(`${at}.count`, count, "must not be specified when allocationMode is 'All'"));
  if (mode === 'ExactCount' && count <= 0) errors.push(invalid(`${at}.count`, count, 'must be greater than zero'));
  for (const [index, toleration] of (request.tolerations ?? []).entries())
    validateDeviceToleration(check, `${at}.tolerations[${index}]`, toleration);
}

function validateDeviceToleration(
  check: Check,
  at: string,
  { key = '', operator, value = '', effect = '' }: DeviceToleration,
): void {
  const { errors } = check;
  if (key !== '') follow(errors, `${at}.key`, key, qualifiedName);
  if (operator === 'Equal') follow(errors, `${at}.value`, value, labelValue);
  else if (operator !== 'Exists') errors.push(notSupported(`${at}.operator`, operator, ['Equal', 'Exists']));
  else if (value !== '') errors.push(invalid(`${at}.value`, value, 'must be empty for operator `Exists`'));
  validateEffect(check, at, effect);
}

function validateConstraint(check: Check, at: string, constraint: DeviceConstraint): void {
  const { errors, release } = check;
  const field = constraint.matchAttribute === undefined ? 'distinctAttribute' : 'matchAttribute';
  const name = constraint[field];
  if (name === undefined) {
    const oneOf = required(
      at,
      'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set',
    );
    return void errors.push(release.has('DRAConsumableCapacity') ? oneOf : required(`${at}.matchAttribute`));
  }
  validateAttributeName(check, `${at}.${field}`, name);
  if (name.includes('/')) return;
  if (release.has('DeviceErrorsReworded'))
    errors.push(
      invalid(`${at}.${field}`, name, 'a fully qualified name must be a domain and a name separated by a slash'),
    );
  else if (name !== '') errors.push(invalid(`${at}.${field}`, name, 'must include a domain'));
}

export function validateRequestNames(
  check: Check,
  at: string,
  names: readonly string[] | undefined,
  spec: ResourceClaimSpec,
): void {
  validateList(check, `${at}.requests`, names, { max: 32, key: String }, (here, name) =>
    validateRequestName(check, here, name, spec),
  );
}

export function validateRequestName({ errors }: Check, at: string, name: string, { devices }: ResourceClaimSpec): void {
  const parts = name.split('/');
  if (parts.length <= 2) for (const part of parts) follow(errors, at, part, dns1123Label);
  const request = devices.requests?.findLast((one) => (one.name ?? '') === parts[0]);
  const isKnown =
    parts.length === 1
      ? request !== undefined
      : parts.length === 2 && request?.firstAvailable?.some((one) => one.name === parts[1]);
  if (isKnown !== true)
    errors.push(
      invalid(
        at,
        name,
        "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'",
      ),
    );
}
