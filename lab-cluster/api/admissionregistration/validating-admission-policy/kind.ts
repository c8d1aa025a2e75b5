// ValidatingAdmissionPolicy: a user's rules in CEL, which the API server checks requests against.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, integerColumn, nameColumn } from '../../shared/columns.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import {
  beginGeneration,
  countGeneration,
  keepMetadata,
  keepSpec,
  keepStatus,
} from '../../shared/object/generation-and-status.ts';
import { writable } from '../../shared/object/writable.ts';
import { completePolicy, paramKindColumn } from '../policies.ts';
import { withReservedNames } from '../static-names.ts';
import type { ValidatingAdmissionPolicy } from './types.ts';
import { validatePolicy, validatePolicyStatus } from './validate.ts';

export const validatingAdmissionPolicies: Kind<ValidatingAdmissionPolicy> = defineKind<ValidatingAdmissionPolicy>({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: 'ValidatingAdmissionPolicy',
  plural: 'validatingadmissionpolicies',
  singular: 'validatingadmissionpolicy',
  shortNames: [],
  categories: ['api-extensions'],
  namespaced: false,
  unconditionalUpdate: false,
  subresources: ['status'],
  setDefaults: completePolicy,
  prepareForCreate: (policy) => {
    beginGeneration(policy);
    writable(policy).status = {};
  },
  prepareForUpdate: (next, previous) => {
    keepStatus(next, previous);
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  prepareForStatusUpdate: (next, previous) => {
    keepSpec(next, previous);
    keepMetadata(next, previous);
  },
  ...withReservedNames(validatePolicy),
  validateStatusUpdate: validatePolicyStatus,
  columns: [
    nameColumn,
    integerColumn('Validations', 'The number of its rules.', ({ spec }) => spec.validations?.length ?? 0),
    paramKindColumn,
    ageColumn,
  ],
});
