// Validates the status that kubelets report for a pod. Models pkg/apis/core/validation ValidatePodStatusUpdate.
import { parseIp } from '../../../../base/text/ip.ts';
import { legacyIp } from '../../../shared/addresses/ip.ts';
import { type FieldError, duplicate, forbidden, invalid } from '../../../shared/errors/field-errors.ts';
import { internalForm } from '../../../shared/go/internal-form.ts';
import { dns1123Subdomain, qualifiedName } from '../../../shared/names/names.ts';
import type { Condition } from '../../../shared/object/object.ts';
import type { Release } from '../../../shared/releases/release.ts';
import { type Errors, IMMUTABLE, follow } from '../../../shared/validation/common-rules.ts';
import { canRestartAll, restartsAfter } from '../spec/restart-rules.ts';
import { allContainers } from '../spec/used-features.ts';
import type { ContainerStatus, Pod } from '../types.ts';
import { validateExtendedClaimStatus, validateResourceHealth } from './device-status.ts';
import { validateId } from './security-context.ts';
import { validateAnnotationsAnew } from './update.ts';

/** Every running pod has these. Their names are valid. */
const USUAL_CONDITIONS = new Set([
  'PodScheduled',
  'Ready',
  'Initialized',
  'ContainersReady',
  'PodReadyToStartContainers',
]);

export function validatePodStatus(next: Pod, previous: Pod, release: Release): readonly FieldError[] {
  const errors: Errors = [];
  if (next.metadata.annotations !== previous.metadata.annotations) validateAnnotationsAnew(errors, next, previous);
  const { status } = next;
  if (
    status.conditions?.some(({ type, observedGeneration = 0 }) => observedGeneration < 0 || !USUAL_CONDITIONS.has(type))
  )
    validateConditions(errors, status.conditions);
  const { nominatedNodeName } = status;
  if (nominatedNodeName && nominatedNodeName !== previous.status.nominatedNodeName) {
    follow(errors, 'status.nominatedNodeName', nominatedNodeName, dns1123Subdomain);
    if (previous.spec.nodeName && release.has('ClearingNominatedNodeNameAfterBinding'))
      errors.push(forbidden('status.nominatedNodeName', 'may not be set on pods that are already bound to a node'));
  }
  validateGeneration(errors, 'status', status.observedGeneration);
  if (status.qosClass !== previous.status.qosClass)
    errors.push(invalid('status.qosClass', status.qosClass ?? '', IMMUTABLE));
  validateTransitions(errors, next, previous);
  validateClaimStatuses(errors, next, release);
  validateExtendedClaimStatus(errors, next);
  // An unchanged list was validated before.
  if (status.podIPs !== previous.status.podIPs)
    validateAddresses(errors, 'PodIP', status.podIPs ?? [], ipRule(previous.status.podIPs, release));
  const [first] = status.hostIPs ?? [];
  if (first !== undefined && first.ip !== status.hostIP)
    errors.push(invalid('status.hostIPs[0].ip', first.ip, 'must be equal to `hostIP`'));
  if (status.hostIPs !== previous.status.hostIPs)
    validateAddresses(errors, 'HostIP', status.hostIPs ?? [], ipRule(previous.status.hostIPs, release));
  for (const list of ['containerStatuses', 'initContainerStatuses', 'ephemeralContainerStatuses'] as const)
    if (status[list]?.some(({ user }) => user !== undefined))
      validateUsers(errors, `status.${list}`, status[list], next.spec.os?.name ?? 'linux', release);
  validateResourceHealth(errors, next);
  return errors;
}

function validateConditions(errors: Errors, conditions: readonly Condition[]): void {
  for (const [index, { type = '', observedGeneration }] of conditions.entries()) {
    validateGeneration(errors, `status.conditions[${index}]`, observedGeneration);
    follow(errors, `status.conditions[${index}].Type`, type, qualifiedName);
  }
}

function validateGeneration(errors: Errors, at: string, generation = 0): void {
  if (generation < 0) errors.push(invalid(`${at}.observedGeneration`, generation, 'must be a non-negative integer'));
}

/** The status has one entry for each claim, with the claim's name in the pod. */
function validateClaimStatuses(errors: Errors, { spec, status }: Pod, release: Release): void {
  const { resourceClaimStatuses = [] } = status;
  if (resourceClaimStatuses.length === 0) return;
  const claims = new Set((spec.resourceClaims ?? []).map(({ name }) => name));
  const seen = new Set<string>();
  for (const [index, { name = '', resourceClaimName }] of resourceClaimStatuses.entries()) {
    const at = `status.resourceClaimStatuses[${index}].name`;
    if (!claims.has(name)) errors.push(invalid(at, name, 'must match the name of an entry in `spec.resourceClaims`'));
    if (seen.has(name)) errors.push(duplicate(at, name));
    seen.add(name);
    const field = release.has('ClaimStatusErrorNamesClaim') ? 'resourceClaimName' : 'name';
    if (resourceClaimName !== undefined)
      follow(errors, `status.resourceClaimStatuses[${index}].${field}`, resourceClaimName, dns1123Subdomain);
  }
}

/** A container that has exited for good must not be running again. */
function validateTransitions(errors: Errors, next: Pod, previous: Pod): void {
  const { spec, status: before } = previous;
  const { status } = next;
  const mayRestart = ({ name }: ContainerStatus, { exitCode }: { readonly exitCode: number }): boolean => {
    const container = allContainers(spec).find((each) => each.name === name);
    return restartsAfter(spec, container, exitCode) || canRestartAll(spec);
  };
  compareStates(errors, 'status.containerStatuses', status.containerStatuses, before.containerStatuses, mayRestart);
  compareStates(
    errors,
    'status.initContainerStatuses',
    status.initContainerStatuses,
    before.initContainerStatuses,
    mayRestart,
  );
  // Ephemeral containers never restart.
  const { ephemeralContainerStatuses: debuggers } = status;
  compareStates(errors, 'status.ephemeralContainerStatuses', debuggers, before.ephemeralContainerStatuses, () => false);
}

function compareStates(
  errors: Errors,
  at: string,
  next: readonly ContainerStatus[] | undefined,
  previous: readonly ContainerStatus[] | undefined,
  mayBegin: (status: ContainerStatus, end: { readonly exitCode: number }) => boolean,
): void {
  if (next === undefined || previous === undefined || next === previous) return;
  for (const [index, status] of previous.entries()) {
    const end = status.state?.terminated;
    if (end === undefined || mayBegin(status, end)) continue;
    if (next.some((other) => other.name === status.name && other.state?.terminated === undefined))
      errors.push(forbidden(`${at}[${index}].state`, 'may not be transitioned to non-terminated state'));
  }
}

type Addresses = readonly { readonly ip: string }[];
type IpRule = (text: string) => readonly string[];

function ipRule(stored: Addresses | undefined, release: Release): IpRule {
  const storedIps = stored?.map(({ ip }) => ip);
  return (text) => legacyIp(text, release, storedIps);
}

function validateAddresses(errors: Errors, type: 'PodIP' | 'HostIP', addresses: Addresses, rule: IpRule): void {
  const at = type === 'PodIP' ? 'status.podIPs' : 'status.hostIPs';
  for (const [index, { ip = '' }] of addresses.entries()) follow(errors, `${at}[${index}]`, ip, rule);
  if (addresses.length < 2) return;
  const families = new Set(addresses.map(({ ip }) => parseIp(ip)?.family));
  if (families.size < 2 || addresses.length > 2)
    errors.push(
      invalid(
        at,
        addresses.map((one) => internalForm(type, one)),
        'may specify no more than one IP for each IP family',
      ),
    );
}

/** Models validateContainerStatusUsers. */
function validateUsers(
  errors: Errors,
  at: string,
  statuses: readonly ContainerStatus[],
  os: string,
  release: Release,
): void {
  for (const [index, { user }] of statuses.entries()) {
    const linux = user?.linux;
    if (linux === undefined) continue;
    const here = `${at}[${index}].user.linux`;
    if (os === 'windows') {
      errors.push(forbidden(here, 'cannot be set for a windows pod'));
      continue;
    }
    validateId(errors, `${here}.uid`, linux.uid, release.has('PodStatusAllowsLargeUids') ? 2 ** 32 - 1 : undefined);
    validateId(errors, `${here}.gid`, linux.gid);
    for (const [place, group] of (linux.supplementalGroups ?? []).entries())
      validateId(errors, `${here}.supplementalGroups[${place}]`, group);
  }
}
