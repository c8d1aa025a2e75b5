// Validates what the scheduler and drivers write into a claim. Models validateResourceClaimStatusUpdate of
// pkg/apis/resource/validation.
import { parseCidr } from '../../../base/text/ip.ts';
import { validateNodeSelector } from '../../core/pod/validate/scheduling.ts';
import { strictIp } from '../../shared/addresses/ip.ts';
import { forbidden, invalid, notSupported, required, tooMany } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { validateConditions } from '../../shared/object/validate-conditions.ts';
import { follow, IMMUTABLE } from '../../shared/validation/common-rules.ts';
import {
  allocatedDevices,
  type Allocation,
  type DeviceId,
  type DeviceStatus,
  MAX_RESULTS,
  type ResourceClaim,
  shareKey,
} from '../types.ts';
import {
  type Check,
  limitLength,
  validateBindingConditions,
  validateDeviceId,
  validateDriverData,
  validateList,
  validateOpaque,
} from '../validate-parts.ts';
import { validateRequestName, validateRequestNames } from './spec.ts';

const NO_ID = { driver: '', pool: '', device: '' };
const SOURCES = ['FromClaim', 'FromClass'];
const MAX_CONDITIONS = 8;

export function validateClaimStatus(check: Check, next: ResourceClaim, { status: previous }: ResourceClaim): void {
  const { errors } = check;
  const { allocation, reservedFor = [], devices } = next.status;
  validateList(
    check,
    'status.reservedFor',
    reservedFor,
    { max: 256, key: ({ uid = '' }) => uid, field: 'uid' },
    (at, consumer) => {
      for (const field of ['resource', 'name', 'uid'] as const)
        if (!consumer[field]) errors.push(required(`${at}.${field}`));
    },
  );
  validateList(check, 'status.devices', devices, { max: Infinity, key: printedId, field: 'deviceID' }, (at, device) =>
    validateDeviceStatus(check, at, device, next),
  );
  if (reservedFor.length > 0 && allocation === undefined)
    errors.push(forbidden('status.reservedFor', 'may not be specified when `allocated` is not set'));
  else if (
    next.metadata.deletionTimestamp !== undefined &&
    !reservedFor.every((one) => previous.reservedFor?.some((old) => deepEqual(old, one)))
  )
    errors.push(
      forbidden(
        'status.reservedFor',
        'new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set',
      ),
    );
  if (allocation === undefined) return;
  if (previous.allocation === undefined) validateAllocation(check, allocation, next);
  else if (!deepEqual(allocation, previous.allocation))
    errors.push(invalid('status.allocation', internalForm('AllocationResult', allocation), IMMUTABLE));
}

function printedId({ driver = '', pool = '', device = '', shareID = '' }: DeviceId): object {
  return { Driver: driver, Pool: pool, Device: device, ShareID: shareID };
}

function validateAllocation(check: Check, { devices, nodeSelector }: Allocation, { spec }: ResourceClaim): void {
  validateList(check, 'status.allocation.devices.results', devices.results, { max: MAX_RESULTS }, (at, result) => {
    validateRequestName(check, `${at}.request`, result.request ?? '', spec);
    validateDeviceId(check, at, { ...NO_ID, ...result });
    validateBindingConditions(check, at, result);
    validateShare(check, at, result);
  });
  validateList(check, 'status.allocation.devices.config', devices.config, { max: 64 }, (at, config) => {
    const { source = '' } = config;
    if (!SOURCES.includes(source))
      check.errors.push(source === '' ? required(`${at}.source`) : notSupported(`${at}.source`, source, SOURCES));
    validateRequestNames(check, at, config.requests, spec);
    validateOpaque(check, at, config);
  });
  if (nodeSelector !== undefined)
    validateNodeSelector(check.errors, 'status.allocation.nodeSelector', {
      nodeSelectorTerms: nodeSelector.nodeSelectorTerms ?? [],
    });
}

function validateShare({ errors }: Check, at: string, { shareID: id }: DeviceId): void {
  if (id === undefined || /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/.test(id)) return;
  const detail = /^[\da-f]{32}$/i.test(id.replaceAll('-', ''))
    ? 'uid must be in RFC 4122 normalized form, `xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx` with lowercase hexadecimal characters'
    : `error validating uid: invalid UUID ${id.length === 36 ? 'format' : `length: ${id.length}`}`;
  errors.push(invalid(`${at}.shareID`, id, detail));
}

function validateDeviceStatus(check: Check, at: string, status: DeviceStatus, claim: ResourceClaim): void {
  const { errors } = check;
  const conditions = status.conditions ?? [];
  validateDeviceId(check, at, { ...NO_ID, ...status });
  validateShare(check, at, status);
  if (!allocatedDevices(claim).map(shareKey).includes(shareKey(status)))
    errors.push(invalid(at, printedId(status), 'must be an allocated device in the claim'));
  if (conditions.length > MAX_CONDITIONS) errors.push(tooMany(`${at}.conditions`, conditions.length, MAX_CONDITIONS));
  validateConditions(errors, `${at}.conditions`, conditions);
  if (status.data !== undefined) validateDriverData(check, `${at}.data`, status.data);
  const { interfaceName, hardwareAddress, ips } = status.networkData ?? {};
  limitLength(check, `${at}.networkData.interfaceName`, interfaceName, 256);
  limitLength(check, `${at}.networkData.hardwareAddress`, hardwareAddress, 128);
  validateList(check, `${at}.networkData.ips`, ips, { max: 16, key: String }, (here, address) =>
    follow(errors, here, address, interfaceAddress),
  );
}

function interfaceAddress(text: string): readonly string[] {
  return parseCidr(text) === undefined
    ? ['must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)']
    : strictIp(text.replace(/\/.*/, ''));
}
