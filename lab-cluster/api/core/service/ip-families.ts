// Decides and validates the IP families of a Service, from its own fields, its addresses or the cluster's default.
// Models pkg/registry/core/service/storage/alloc.go initIPFamilyFields.
import { invalid, type FieldError } from '../../shared/errors/field-errors.ts';
import { type Writable, writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { Errors } from '../../shared/validation/common-rules.ts';
import { alignAddresses, keepAssigned } from './keep-assigned-values.ts';
import { HEADLESS, isHeadlessWithoutSelector, needsAddress, sameItems } from './derived-properties.ts';
import type { IpFamily, Service, ServiceSpec } from './types.ts';
import { familyOf, validateAddresses } from './validate-addresses.ts';

/** The families for which the cluster has a range of cluster IPs, the default first. The lab has only IPv4. */
const FAMILIES: readonly IpFamily[] = ['IPv4'];
const NO_ERRORS: readonly FieldError[] = [];
const POLICY = 'spec.ipFamilyPolicy';

type Draft = Writable<ServiceSpec>;

/** Sets the fields that allocators and validation depend on. Changes `next`, so callers must pass their own copy. */
export function beginService(next: Service, previous: Service | undefined, release: Release): readonly FieldError[] {
  if (previous !== undefined) keepAssigned(next, previous);
  alignAddresses(next, previous);
  return settleFamilies(next, previous, release);
}

function settleFamilies(next: Service, previous: Service | undefined, release: Release): readonly FieldError[] {
  const draft = writable(next.spec);
  if (!needsAddress(draft) || keepsDualStackPreference(draft, previous?.spec)) return NO_ERRORS;
  draft.ipFamilyPolicy ??=
    previous?.spec.ipFamilyPolicy ?? (isHeadlessWithoutSelector(draft) ? 'RequireDualStack' : 'SingleStack');
  const errors: Errors = [];
  validateAddresses(errors, draft, release, previous?.spec);
  if (errors.length > 0) return errors;
  if (previous !== undefined) releaseSecond(errors, draft, previous.spec);
  if (draft.ipFamilyPolicy === 'SingleStack') checkSingle(errors, draft);
  inferFamilies(errors, draft);
  if (errors.length > 0) return errors;
  if (isHeadlessWithoutSelector(draft)) {
    // The endpoints can be in both families even if the cluster has only one.
    draft.ipFamilies = [...firstOrDefault(draft)];
    if (draft.ipFamilyPolicy !== 'SingleStack') addOther(draft);
    return NO_ERRORS;
  }
  checkCluster(errors, draft);
  if (errors.length > 0) return errors;
  draft.ipFamilies = [...firstOrDefault(draft)];
  if (draft.ipFamilyPolicy !== 'SingleStack' && FAMILIES.length === 2) addOther(draft);
  return NO_ERRORS;
}

function firstOrDefault({ ipFamilies = [] }: Draft): readonly IpFamily[] {
  return ipFamilies.length > 0 ? ipFamilies : FAMILIES.slice(0, 1);
}

function addOther(draft: Draft): void {
  const [first, second] = draft.ipFamilies ?? [];
  if (first !== undefined && second === undefined) draft.ipFamilies = [first, first === 'IPv4' ? 'IPv6' : 'IPv4'];
}

/** A Service with PreferDualStack keeps its families, even if the cluster's families have changed since. */
function keepsDualStackPreference(next: Draft, previous: ServiceSpec | undefined): boolean {
  return (
    previous !== undefined &&
    previous.type === next.type &&
    next.ipFamilyPolicy === 'PreferDualStack' &&
    (previous.ipFamilyPolicy ?? 'PreferDualStack') === 'PreferDualStack' &&
    sameItems(next.clusterIPs, previous.clusterIPs) &&
    sameItems(next.ipFamilies, previous.ipFamilies)
  );
}

/**
 * With SingleStack, the Service releases its second address and family. With another policy, removing them is an error.
 */
function releaseSecond(errors: Errors, draft: Draft, previous: ServiceSpec): void {
  const { clusterIPs = [], ipFamilies = [], ipFamilyPolicy } = draft;
  if (ipFamilyPolicy === 'SingleStack') {
    if (clusterIPs.length > 1 && sameItems(clusterIPs, previous.clusterIPs)) draft.clusterIPs = clusterIPs.slice(0, 1);
    if (ipFamilies.length > 1 && sameItems(ipFamilies, previous.ipFamilies)) draft.ipFamilies = ipFamilies.slice(0, 1);
    return;
  }
  if (isReduced(clusterIPs, previous.clusterIPs))
    errors.push(invalid(POLICY, ipFamilyPolicy, "must be 'SingleStack' to release the secondary cluster IP"));
  if (isReduced(ipFamilies, previous.ipFamilies))
    errors.push(invalid(POLICY, ipFamilyPolicy, "must be 'SingleStack' to release the secondary IP family"));
}

function isReduced(now: readonly string[], before: readonly string[] = []): boolean {
  return now.length > 0 && now.length < before.length;
}

function checkSingle(errors: Errors, { ipFamilyPolicy, clusterIPs, ipFamilies }: Draft): void {
  const must = "must be 'RequireDualStack' or 'PreferDualStack' when multiple";
  if (clusterIPs?.length === 2) errors.push(invalid(POLICY, ipFamilyPolicy, `${must} cluster IPs are specified`));
  if (ipFamilies?.length === 2) errors.push(invalid(POLICY, ipFamilyPolicy, `${must} IP families are specified`));
}

function inferFamilies(errors: Errors, draft: Draft): void {
  for (const [index, address] of (draft.clusterIPs ?? []).entries()) {
    if (address === HEADLESS) return;
    if (index < (draft.ipFamilies ?? []).length) continue;
    const family = familyOf(address);
    if (FAMILIES.includes(family)) draft.ipFamilies = [...(draft.ipFamilies ?? []), family];
    else
      errors.push(
        invalid(`spec.clusterIPs[${index}]`, draft.clusterIPs, `${family} is not configured on this cluster`),
      );
  }
}

function checkCluster(errors: Errors, { ipFamilyPolicy, ipFamilies = [] }: Draft): void {
  if (ipFamilyPolicy === 'RequireDualStack' && FAMILIES.length < 2)
    errors.push(invalid(POLICY, ipFamilyPolicy, 'this cluster is not configured for dual-stack services'));
  for (const [index, family] of ipFamilies.entries()) {
    if (!FAMILIES.includes(family))
      errors.push(invalid(`spec.ipFamilies[${index}]`, family, 'not configured on this cluster'));
  }
}

/** Matches the errors that a dual-stack cluster would not give. */
export const NEEDS_IPV6 = /not configured (?:on this cluster|for dual-stack)/;
