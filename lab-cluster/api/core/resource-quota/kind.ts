// ResourceQuota: limits the resources that a namespace uses in total, and shows the current use.
// Models pkg/apis/core/validation ValidateResourceQuota and ValidateResourceQuotaUpdate.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { type FieldError, invalid, required } from '../../shared/errors/field-errors.ts';
import { internalForm } from '../../shared/go/internal-form.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { writable } from '../../shared/object/writable.ts';
import { milliValue } from '../../shared/quantities/quantity.ts';
import type { ResourceList } from '../../shared/quantities/resource-list.ts';
import {
  isIntegerResource,
  isStandardQuotaResource,
  validateQuotaResourceName,
} from '../../shared/quantities/resource-names.ts';
import { type Errors, IMMUTABLE, NOT_NEGATIVE } from '../../shared/validation/common-rules.ts';

export interface ScopeRequirement {
  readonly scopeName: string;
  readonly operator: string;
  readonly values?: readonly string[];
}

export interface ResourceQuotaSpec {
  readonly hard?: ResourceList;
  readonly scopes?: readonly string[];
  readonly scopeSelector?: { readonly matchExpressions?: readonly ScopeRequirement[] };
}

export interface ResourceQuota extends KubeObject {
  readonly apiVersion: 'v1';
  readonly kind: 'ResourceQuota';
  readonly spec: ResourceQuotaSpec;
  readonly status: { readonly hard?: ResourceList; readonly used?: ResourceList };
}

export const resourceQuotas: Kind<ResourceQuota> = defineKind<ResourceQuota>({
  group: '',
  version: 'v1',
  kind: 'ResourceQuota',
  plural: 'resourcequotas',
  singular: 'resourcequota',
  shortNames: ['quota'],
  categories: [],
  namespaced: true,
  showsDeleted: true,
  subresources: ['status'],
  setDefaults: (quota) => {
    quota.spec ??= {};
  },
  prepareForCreate: (quota) => {
    writable(quota).status = {};
  },
  prepareForUpdate: (next, previous) => {
    next.status = previous.status;
  },
  prepareForStatusUpdate: (next, previous) => {
    next.spec = previous.spec;
  },
  validate: validateResourceQuota,
  validateUpdate: validateResourceQuotaUpdate,
  warnings: ({ spec }, previous, release) =>
    previous === undefined && release.has('QuotaRequestWarning') ? requestsAboveLimits(spec) : [],
  columns: [
    nameColumn,
    column('Request', 'Used and permitted amounts of all resources except limits.', (quota) => usage(quota, false)),
    column('Limit', 'Used and permitted amounts of limits.', (quota) => usage(quota, true)),
    ageColumn,
  ],
});

/** For example `pods: 2/5, requests.cpu: 200m/1`. Models printResourceQuota. */
function usage({ status }: ResourceQuota, limits: boolean): string {
  return Object.keys(status?.hard ?? {})
    .sort()
    .filter((name) => name.startsWith('limits.') === limits)
    .map((name) => `${name}: ${status.used?.[name] ?? '0'}/${status.hard?.[name]}`)
    .join(', ');
}

function requestsAboveLimits({ hard = {} }: ResourceQuotaSpec): readonly string[] {
  return ['cpu', 'memory', 'storage', 'ephemeral-storage'].flatMap((resource) => {
    const isShort = hard[`requests.${resource}`] === undefined && (resource === 'cpu' || resource === 'memory');
    const name = isShort ? resource : `requests.${resource}`;
    const [request, limit] = [hard[name], hard[`limits.${resource}`]];
    if (request === undefined || limit === undefined || milliValue(request) <= milliValue(limit)) return [];
    return [`ResourceQuota ${name} (${request}) should be less than limits.${resource} (${limit})`];
  });
}

const POD_RESOURCES = new Set([
  'pods',
  'cpu',
  'memory',
  'limits.cpu',
  'limits.memory',
  'requests.cpu',
  'requests.memory',
]);
const BEST_EFFORT_RESOURCES = new Set(['pods']);
const CLAIM_RESOURCES = new Set(['persistentvolumeclaims', 'requests.storage']);
const RESOURCES_OF_SCOPE: Readonly<Record<string, ReadonlySet<string>>> = {
  Terminating: POD_RESOURCES,
  NotTerminating: POD_RESOURCES,
  BestEffort: BEST_EFFORT_RESOURCES,
  NotBestEffort: POD_RESOURCES,
  PriorityClass: POD_RESOURCES,
  CrossNamespacePodAffinity: POD_RESOURCES,
  VolumeAttributesClass: CLAIM_RESOURCES,
};
const EXIST_ONLY = new Set([
  'Terminating',
  'NotTerminating',
  'BestEffort',
  'NotBestEffort',
  'CrossNamespacePodAffinity',
]);
const CONTRADICTIONS = [
  ['BestEffort', 'NotBestEffort'],
  ['NotTerminating', 'Terminating'],
];

function validateResourceQuota({ spec, status }: ResourceQuota): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateAmounts(errors, 'spec.hard', spec.hard);
  validateScopes(errors, spec);
  validateScopeSelector(errors, spec);
  validateAmounts(errors, 'status.hard', status?.hard);
  validateAmounts(errors, 'status.used', status?.used);
  return errors;
}

function validateResourceQuotaUpdate(next: ResourceQuota, previous: ResourceQuota): readonly FieldError[] {
  const errors = [...validateResourceQuota(next)];
  const scopes = (quota: ResourceQuota): readonly string[] => [...new Set(quota.spec.scopes)].sort();
  if (!deepEqual(scopes(next), scopes(previous)))
    errors.push(invalid('spec.scopes', next.spec.scopes ?? null, IMMUTABLE));
  return errors;
}

function validateAmounts(errors: Errors, at: string, list: ResourceList | undefined): void {
  for (const name of Object.keys(list ?? {}).sort()) {
    const amount = list?.[name] ?? '0';
    const here = `${at}[${name}]`;
    validateQuotaResourceName(errors, here, name);
    if (milliValue(amount) < 0) errors.push(invalid(here, amount, NOT_NEGATIVE));
    if (isIntegerResource(name) && milliValue(amount) % 1000 !== 0)
      errors.push(invalid(here, amount, 'must be an integer'));
  }
}

function validateScopes(errors: Errors, spec: ResourceQuotaSpec): void {
  const { scopes = [] } = spec;
  for (const scope of scopes) {
    if (!Object.hasOwn(RESOURCES_OF_SCOPE, scope)) errors.push(invalid('spec.scopes', scopes, 'unsupported scope'));
    for (const _ of resourcesOutsideScope(spec, scope))
      errors.push(invalid('spec.scopes', scopes, 'unsupported scope applied to resource'));
  }
  refuseContradictions(errors, 'spec.scopes', scopes, scopes);
}

/** The quota's resources that do not support this scope. An unknown scope has its own error. */
function resourcesOutsideScope(spec: ResourceQuotaSpec, scope: string): readonly string[] {
  const supported = Object.hasOwn(RESOURCES_OF_SCOPE, scope) ? RESOURCES_OF_SCOPE[scope] : undefined;
  if (supported === undefined) return [];
  return Object.keys(spec.hard ?? {}).filter((name) => isStandardQuotaResource(name) && !supported.has(name));
}

function refuseContradictions(errors: Errors, at: string, scopes: readonly string[], value: unknown): void {
  for (const pair of CONTRADICTIONS) {
    if (pair.every((scope) => scopes.includes(scope))) errors.push(invalid(at, value ?? null, 'conflicting scopes'));
  }
}

function validateScopeSelector(errors: Errors, spec: ResourceQuotaSpec): void {
  const { matchExpressions = [] } = spec.scopeSelector ?? {};
  const at = 'spec.scopeSelector.matchExpressions';
  for (const { scopeName = '', operator = '', values = [] } of matchExpressions) {
    if (!Object.hasOwn(RESOURCES_OF_SCOPE, scopeName))
      errors.push(invalid(`${at}.scopeName`, scopeName, 'unsupported scope'));
    for (const _ of resourcesOutsideScope(spec, scopeName))
      errors.push(
        invalid(at, internalForm('ScopeSelector', spec.scopeSelector), 'unsupported scope applied to resource'),
      );
    if (EXIST_ONLY.has(scopeName) && operator !== 'Exists') {
      const rule =
        "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";
      errors.push(invalid(`${at}.operator`, operator, rule));
    }
    if (operator === 'In' || operator === 'NotIn') {
      const rule = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector";
      if (values.length === 0) errors.push(required(`${at}.values`, rule));
    } else if (operator === 'Exists' || operator === 'DoesNotExist') {
      const rule = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector";
      if (values.length > 0) errors.push(invalid(`${at}.values`, values, rule));
    } else errors.push(invalid(`${at}.operator`, operator, 'not a valid selector operator'));
  }
  refuseContradictions(
    errors,
    at,
    matchExpressions.map(({ scopeName }) => scopeName),
    spec.scopes,
  );
}
