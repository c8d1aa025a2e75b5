// Lease: names a holder and a time limit. Nodes renew one to show that they are alive, and leaders to keep their role.
// Models pkg/apis/coordination/validation.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { type FieldError, forbidden, invalid, notSupported } from '../../shared/errors/field-errors.ts';
import { qualifiedName } from '../../shared/names/names.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { Editable } from '../../shared/object/writable.ts';
import { type Errors, follow } from '../../shared/validation/common-rules.ts';

export interface LeaseSpec {
  readonly holderIdentity?: string;
  readonly leaseDurationSeconds?: number;
  /** MicroTime. */
  readonly acquireTime?: string;
  /** MicroTime. */
  readonly renewTime?: string;
  readonly leaseTransitions?: number;
  readonly strategy?: string;
  readonly preferredHolder?: string;
}

export interface Lease extends KubeObject {
  readonly apiVersion: 'coordination.k8s.io/v1';
  readonly kind: 'Lease';
  readonly spec: LeaseSpec;
}

export const leases: Kind<Lease> = defineKind<Lease>({
  group: 'coordination.k8s.io',
  version: 'v1',
  kind: 'Lease',
  plural: 'leases',
  singular: 'lease',
  shortNames: [],
  categories: [],
  namespaced: true,
  createOnUpdate: true,
  unconditionalUpdate: false,
  subresources: [],
  setDefaults: (lease) => {
    lease.spec ??= {};
  },
  prepareForCreate: (lease) => dropDisabledFields(lease),
  prepareForUpdate: (next, { spec: { strategy, preferredHolder } }) => {
    if (strategy === undefined && preferredHolder === undefined) dropDisabledFields(next);
  },
  validate: validateLease,
  validateUpdate: validateLeaseUpdate,
  columns: [nameColumn, column('Holder', 'The current holder.', (lease) => lease.spec.holderIdentity ?? ''), ageColumn],
});

/** Fields of the feature CoordinatedLeaderElection, which is off by default. */
function dropDisabledFields(lease: Editable<Lease>): void {
  const { strategy: _strategy, preferredHolder: _holder, ...spec } = lease.spec;
  lease.spec = spec;
}

/** The only election strategy that Kubernetes defines. Names of other strategies contain a domain. */
const STRATEGIES = ['OldestEmulationVersion'];

function validateLease({ spec }: Lease): readonly FieldError[] {
  const errors: Errors = [];
  const { leaseDurationSeconds: duration, leaseTransitions: transitions } = spec;
  if (duration !== undefined && duration <= 0)
    errors.push(invalid('spec.leaseDurationSeconds', duration, 'must be greater than 0'));
  if (transitions !== undefined && transitions < 0) {
    errors.push(invalid('spec.leaseTransitions', transitions, 'must be greater than or equal to 0'));
  }
  if (spec.strategy !== undefined) {
    const at = 'spec.strategy.strategy';
    if (spec.strategy.includes('/')) follow(errors, at, spec.strategy, qualifiedName);
    else if (!STRATEGIES.includes(spec.strategy)) errors.push(notSupported(at, spec.strategy, STRATEGIES));
  }
  if (spec.preferredHolder && !spec.strategy)
    errors.push(forbidden('spec.preferredHolder', 'may only be specified if `strategy` is defined'));
  return errors;
}

function validateLeaseUpdate(next: Lease): readonly FieldError[] {
  return validateLease(next);
}
