// Rules for Nodes. Models pkg/apis/core/validation ValidateNode and ValidateNodeUpdate.
// Simplified: does not check the old annotations for taints and for pods to avoid, which fields have replaced.
import { parseCidr } from '../../../base/text/ip.ts';
import { utf8Length } from '../../../base/text/utf8.ts';
import { legacyCidr } from '../../shared/addresses/ip.ts';
import {
  type FieldError,
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
  goQuote,
} from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import { qualifiedName } from '../../shared/names/names.ts';
import type { Release } from '../../shared/releases/release.ts';
import { type Errors, follow, validateTaintValue } from '../../shared/validation/common-rules.ts';
import { validateQuantityOf } from '../pod/validate/container-resources.ts';
import type { KubeNode, Taint } from './types.ts';

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];
const RANGES = 'spec.podCIDRs';
/** Upstream names the wrong path for taints in its messages. */
const TAINTS = 'metadata.taints';

export function validateNode(node: KubeNode, release: Release): readonly FieldError[] {
  const errors: Errors = [];
  validateTaints(errors, node.spec.taints ?? []);
  validateResources(errors, node);
  validateDeclaredFeatures(errors, node.status?.declaredFeatures);
  const ranges = node.spec.podCIDRs ?? [];
  for (const [index, range] of ranges.entries())
    follow(errors, `${RANGES}[${index}]`, range, () => legacyCidr(range, release));
  if (ranges.length < 2) return errors;
  const families = new Set(ranges.map((range) => parseCidr(range)?.ip.family));
  if (families.size < 2 || ranges.length > 2)
    errors.push(invalid(RANGES, ranges, 'may specify no more than one CIDR for each IP family'));
  return errors;
}

/** Upstream first validates the node like a new one, then the change. */
export function validateNodeUpdate(next: KubeNode, previous: KubeNode, release: Release): readonly FieldError[] {
  return next.spec === previous.spec
    ? []
    : [...validateNode(next, release), ...validateNodeStatusUpdate(next, previous)];
}

/** Models ValidateNodeUpdate. */
export function validateNodeStatusUpdate(next: KubeNode, previous: KubeNode): readonly FieldError[] {
  const errors: Errors = [];
  // Kubelets update the status every few seconds, mostly without changes. An unchanged status was validated before.
  if (next.status !== previous.status) {
    const { capacity, allocatable, addresses, declaredFeatures } = previous.status;
    if (next.status.capacity !== capacity || next.status.allocatable !== allocatable) validateResources(errors, next);
    if (next.status.declaredFeatures !== declaredFeatures)
      validateDeclaredFeatures(errors, next.status.declaredFeatures);
    if (next.status.addresses !== addresses) validateNodeAddresses(errors, next);
  }
  if (next.spec === previous.spec) return errors;
  const before = previous.spec.podCIDRs ?? [];
  const after = next.spec.podCIDRs ?? [];
  const kept = forbidden(RANGES, 'node updates may not change podCIDR except from "" to valid');
  if (before.length > 0 && after.length !== before.length) errors.push(kept);
  else for (const [index, range] of before.entries()) if (range !== after[index]) errors.push(kept);
  const provider = previous.spec.providerID ?? '';
  if (provider !== '' && provider !== next.spec.providerID)
    errors.push(forbidden('spec.providerID', 'node updates may not change providerID except from "" to valid'));
  validateTaints(errors, next.spec.taints ?? []);
  if ((next.spec.externalID ?? '') !== (previous.spec.externalID ?? ''))
    errors.push(forbidden('spec.externalID', 'may not be updated'));
  return errors;
}

function validateTaints(errors: Errors, taints: readonly Taint[]): void {
  const seen = new Set<string>();
  for (const [index, taint] of taints.entries()) {
    const { key = '', value = '' } = taint;
    const effect: string = taint.effect ?? '';
    const at = `${TAINTS}[${index}]`;
    follow(errors, `${at}.key`, key, qualifiedName);
    validateTaintValue(errors, `${at}.value`, value);
    if (effect === '') errors.push(required(`${at}.effect`));
    else if (!EFFECTS.includes(effect)) errors.push(notSupported(`${at}.effect`, effect, EFFECTS));
    const both = `${key}:${effect}`;
    if (seen.has(both))
      errors.push({
        ...duplicate(at, internalForm('Taint', taint)),
        detail: 'taints must be unique by key and effect pair',
      });
    seen.add(both);
  }
}

function validateResources(errors: Errors, { status }: KubeNode): void {
  for (const list of ['capacity', 'allocatable'] as const) {
    const quantities = (status as KubeNode['status'] | undefined)?.[list] ?? {};
    for (const resource of Object.keys(quantities).sort())
      validateQuantityOf(errors, `status.${list}.${resource}`, resource, quantities[resource] ?? '0');
  }
}

function validateNodeAddresses(errors: Errors, { status }: KubeNode): void {
  const seen = new Set<string>();
  for (const [index, one] of (status.addresses ?? []).entries()) {
    const both = `${one.type} ${one.address}`;
    if (seen.has(both)) errors.push(duplicate(`status.addresses[${index}]`, internalForm('NodeAddress', one)));
    seen.add(both);
  }
}

const FEATURE_NAME = /^[A-Z][a-zA-Z0-9]*(\/[a-zA-Z][a-zA-Z0-9]*)*$/;
const FEATURE_MAX = 253;
const FEATURE_RULE =
  "must start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature or MyFeature/mySubFeature), and contain only alphanumeric characters and slashes";

function validateDeclaredFeatures(errors: Errors, features: readonly string[] = []): void {
  for (const [index, name] of features.entries()) {
    const at = `status.declaredFeatures[${index}]`;
    const before = features[index - 1];
    if (before === name) errors.push(duplicate(at, name));
    else if (before !== undefined && before > name)
      errors.push(invalid(at, name, 'list must be sorted alphabetically'));
    const isLong = utf8Length(name) > FEATURE_MAX;
    const rule = isLong ? `must be no more than ${FEATURE_MAX} characters` : FEATURE_RULE;
    if (isLong || !FEATURE_NAME.test(name))
      errors.push(invalid(at, name, `invalid feature name ${goQuote(name)}: ${rule}`));
  }
}
