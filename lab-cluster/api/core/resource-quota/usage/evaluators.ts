// Finds the quota evaluator of a kind. The API server uses it to charge a quota, the quota controller to recompute the
// use.
// Models apiserver/pkg/quota/v1 and pkg/quota/v1/evaluator/core.
import type { Kind } from '../../../kind.ts';
import type { KubeObject } from '../../../shared/object/object.ts';
import type { ResourceList } from '../../../shared/quantities/resource-list.ts';
import type { ResourceQuota, ScopeRequirement } from '../kind.ts';
import { claimEvaluator } from './claims.ts';
import { deviceEvaluator } from './devices.ts';
import { podEvaluator } from './pods.ts';
import type { QuotaEvaluator } from './quota-evaluator.ts';
import { serviceEvaluator } from './services.ts';

/** Kinds whose count also has an older name without `count/`. */
const ALIASES = new Set(['configmaps', 'resourcequotas', 'replicationcontrollers', 'secrets']);

const SPECIAL: Readonly<Record<string, QuotaEvaluator>> = {
  pods: podEvaluator,
  services: serviceEvaluator,
  persistentvolumeclaims: claimEvaluator,
  'resourceclaims.resource.k8s.io': deviceEvaluator,
};

const counters = new Map<string, QuotaEvaluator>();

/** All namespaced kinds except events have at least a count. */
export function evaluatorOf(kind: Kind): QuotaEvaluator | undefined {
  if (!kind.namespaced || kind.computed === true || kind.collection === 'events') return undefined;
  const { resource } = kind;
  const special = Object.hasOwn(SPECIAL, resource) ? SPECIAL[resource] : undefined;
  if (special !== undefined) return special;
  let counter = counters.get(resource);
  if (counter === undefined) {
    counter = objectCounter(resource);
    counters.set(resource, counter);
  }
  return counter;
}

function objectCounter(resource: string): QuotaEvaluator {
  const count = `count/${resource}`;
  const one: ResourceList = ALIASES.has(resource) ? { [count]: '1', [resource]: '1' } : { [count]: '1' };
  return {
    counts: (name) => Object.hasOwn(one, name),
    usage: () => one,
    charges: (operation, subresource) => operation === 'CREATE' && subresource === undefined,
  };
}

/** Whether the quota applies to the object. Models generic.Matches. */
export function quotaMatches(
  quota: Pick<ResourceQuota, 'spec'>,
  hard: ResourceList | undefined,
  evaluator: QuotaEvaluator,
  object: KubeObject,
): boolean {
  let counts = false;
  for (const name in hard) if (evaluator.counts(name)) counts = true;
  return counts && isInScopes(quota, evaluator, object);
}

function isInScopes({ spec }: Pick<ResourceQuota, 'spec'>, evaluator: QuotaEvaluator, object: KubeObject): boolean {
  const matches = (scope: ScopeRequirement): boolean => evaluator.isInScope?.(object, scope) ?? false;
  if (!(spec.scopes ?? []).every((scopeName) => matches({ scopeName, operator: 'Exists' }))) return false;
  return (spec.scopeSelector?.matchExpressions ?? []).every(matches);
}
