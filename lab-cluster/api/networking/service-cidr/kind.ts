// ServiceCIDR: a range of addresses for Services.
// Models pkg/apis/networking/validation/validation.go.
import { parseCidr } from '../../../base/text/ip.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { strictCidr } from '../../shared/addresses/ip.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { type FieldError, invalid, required } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import type { Condition, KubeObject } from '../../shared/object/object.ts';
import { writable } from '../../shared/object/writable.ts';
import { type Errors, follow, IMMUTABLE } from '../../shared/validation/common-rules.ts';

export interface ServiceCIDR extends KubeObject {
  readonly apiVersion: 'networking.k8s.io/v1';
  readonly kind: 'ServiceCIDR';
  readonly spec: { readonly cidrs?: readonly string[] };
  readonly status: { readonly conditions?: readonly Condition[] };
}

export const serviceCidrs: Kind<ServiceCIDR> = defineKind<ServiceCIDR>({
  group: 'networking.k8s.io',
  version: 'v1',
  kind: 'ServiceCIDR',
  plural: 'servicecidrs',
  singular: 'servicecidr',
  shortNames: [],
  categories: [],
  namespaced: false,
  subresources: ['status'],
  setDefaults: (range) => {
    range.spec ??= {};
    range.status ??= {};
  },
  prepareForCreate: (range) => {
    writable(range).status = {};
  },
  prepareForUpdate: (next, previous) => {
    next.status = previous.status;
  },
  prepareForStatusUpdate: (next, previous) => {
    next.spec = previous.spec;
  },
  validate: validateServiceCidr,
  validateUpdate: validateServiceCidrUpdate,
  validateStatusUpdate: () => [],
  columns: [
    nameColumn,
    column('CIDRs', 'The range, or one of each IP family.', ({ spec }) => spec.cidrs?.join(',') ?? ''),
    ageColumn,
  ],
});

function validateServiceCidr({ spec }: ServiceCIDR): readonly FieldError[] {
  const errors: Errors = [];
  const ranges = spec.cidrs ?? [];
  const at = 'spec.cidrs';
  if (ranges.length === 0) return [required(at, 'at least one CIDR required')];
  if (ranges.length > 2) return [invalid(at, internalForm('ServiceCIDRSpec', spec), 'may only hold up to 2 values')];
  for (const [index, range] of ranges.entries()) follow(errors, `${at}[${index}]`, range, strictCidr);
  const [first, second] = ranges.map((range) => parseCidr(range)?.ip.family);
  if (ranges.length === 2 && first !== undefined && first === second)
    errors.push(
      invalid(at, ranges, 'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64'),
    );
  return errors;
}

function validateServiceCidrUpdate(next: ServiceCIDR, previous: ServiceCIDR): readonly FieldError[] {
  const errors: Errors = [];
  const before = previous.spec.cidrs ?? [];
  const after = next.spec.cidrs ?? [];
  const changed = (index: number): void => {
    if (before[index] !== after[index]) errors.push(invalid(`spec.cidrs[${index}]`, after[index] ?? '', IMMUTABLE));
  };
  if (before.length === after.length) for (const index of before.keys()) changed(index);
  else if (before.length === 1 && after.length === 2) {
    // A range of the second IP family can be added later.
    changed(0);
    errors.push(...validateServiceCidr(next));
  } else errors.push(invalid('spec.cidrs', next.spec.cidrs ?? null, IMMUTABLE));
  return errors;
}
