// PodDisruptionBudget: how many pods can be evicted at the same time.
// Models pkg/apis/policy/validation/validation.go.
import type { IntOrString } from '../../core/pod/spec/container.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, integerColumn, nameColumn } from '../../shared/columns.ts';
import { type FieldError, invalid, notSupported } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import type { Condition, KubeObject } from '../../shared/object/object.ts';
import { validateConditions } from '../../shared/object/validate-conditions.ts';
import { writable } from '../../shared/object/writable.ts';
import type { LabelSelector } from '../../shared/selectors/label-selector.ts';
import {
  type Errors,
  notMoreThan100Percent,
  notNegative,
  validateIntOrPercent,
  validateSelector,
} from '../../shared/validation/common-rules.ts';

export interface PodDisruptionBudgetSpec {
  readonly minAvailable?: IntOrString;
  readonly selector?: LabelSelector;
  readonly maxUnavailable?: IntOrString;
  readonly unhealthyPodEvictionPolicy?: 'IfHealthyBudget' | 'AlwaysAllow';
}

export interface PodDisruptionBudgetStatus {
  readonly observedGeneration?: number;
  /** Pods whose eviction was accepted but that still exist, with the time of the eviction. */
  readonly disruptedPods?: Readonly<Record<string, string>>;
  readonly disruptionsAllowed: number;
  readonly currentHealthy: number;
  readonly desiredHealthy: number;
  readonly expectedPods: number;
  readonly conditions?: readonly Condition[];
}

export interface PodDisruptionBudget extends KubeObject {
  readonly apiVersion: 'policy/v1';
  readonly kind: 'PodDisruptionBudget';
  readonly spec: PodDisruptionBudgetSpec;
  readonly status: PodDisruptionBudgetStatus;
}

export const podDisruptionBudgets: Kind<PodDisruptionBudget> = defineKind<PodDisruptionBudget>({
  group: 'policy',
  version: 'v1',
  kind: 'PodDisruptionBudget',
  plural: 'poddisruptionbudgets',
  singular: 'poddisruptionbudget',
  shortNames: ['pdb'],
  categories: [],
  namespaced: true,
  nameRule: 'path-segment',
  checksMetadata: false,
  unconditionalUpdate: false,
  subresources: ['status'],
  setDefaults: (budget) => {
    budget.spec ??= {};
    const status = writable((budget.status ??= {}));
    for (const count of ['disruptionsAllowed', 'currentHealthy', 'desiredHealthy', 'expectedPods'] as const)
      status[count] ??= 0;
  },
  prepareForCreate: (budget) => {
    budget.status = {
      disruptionsAllowed: 0,
      currentHealthy: 0,
      desiredHealthy: 0,
      expectedPods: 0,
    };
    beginGeneration(budget);
  },
  prepareForUpdate: (next, previous) => {
    keepStatus(next, previous);
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  prepareForStatusUpdate: keepSpec,
  validate: validateDisruptionBudget,
  validateUpdate: (next, previous) => (next.spec === previous.spec ? [] : validateDisruptionBudget(next)),
  validateStatusUpdate: validateDisruptionBudgetStatus,
  columns: [
    nameColumn,
    column('Min Available', 'The number of pods that must stay available.', ({ spec }) =>
      String(spec.minAvailable ?? 'N/A'),
    ),
    column('Max Unavailable', 'The number of pods that can be unavailable.', ({ spec }) =>
      String(spec.maxUnavailable ?? 'N/A'),
    ),
    integerColumn('Allowed Disruptions', 'Pods that can be evicted now.', ({ status }) => status.disruptionsAllowed),
    ageColumn,
  ],
});

const EVICTION_POLICIES = ['AlwaysAllow', 'IfHealthyBudget'];

function validateDisruptionBudget({ spec }: PodDisruptionBudget): readonly FieldError[] {
  const errors: Errors = [];
  const { minAvailable, maxUnavailable, selector, unhealthyPodEvictionPolicy: policy } = spec;
  if (minAvailable !== undefined && maxUnavailable !== undefined) {
    // Upstream's message prints its internal struct, so the field names start with capital letters.
    const internal = {
      MinAvailable: minAvailable,
      Selector: selector ?? null,
      MaxUnavailable: maxUnavailable,
      UnhealthyPodEvictionPolicy: policy ?? null,
    };
    errors.push(invalid('spec', internal, 'minAvailable and maxUnavailable cannot be both set'));
  }
  for (const [field, value] of Object.entries({ minAvailable, maxUnavailable })) {
    validateIntOrPercent(errors, `spec.${field}`, value);
    notMoreThan100Percent(errors, `spec.${field}`, value);
  }
  validateSelector(errors, 'spec.selector', selector);
  if (policy !== undefined && !EVICTION_POLICIES.includes(policy))
    errors.push(notSupported('spec.unhealthyPodEvictionPolicy', policy, EVICTION_POLICIES));
  return errors;
}

function validateDisruptionBudgetStatus({ status }: PodDisruptionBudget): readonly FieldError[] {
  const errors: Errors = [];
  validateConditions(errors, 'status.conditions', status.conditions ?? []);
  for (const field of ['disruptionsAllowed', 'currentHealthy', 'desiredHealthy', 'expectedPods'] as const)
    notNegative(errors, `status.${field}`, status[field]);
  return errors;
}
