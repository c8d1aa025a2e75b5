// Computes what a pod uses of a quota: the number of pods, and its resources until it ends. Models
// pkg/quota/v1/evaluator/core/pods.go.
import type { Now } from '../../../../base/sim/sim.ts';
import { deepEqual } from '../../../shared/object/equal-and-clone.ts';
import type { ResourceList } from '../../../shared/quantities/resource-list.ts';
import { isExtendedResource } from '../../../shared/quantities/resource-names.ts';
import { podAmounts } from '../../pod/pod-amounts.ts';
import { qosClassOfPod } from '../../pod/pod-resources.ts';
import type { PodAffinityTerm } from '../../pod/spec/affinity.ts';
import type { Container } from '../../pod/spec/container.ts';
import type { Pod } from '../../pod/types.ts';
import type { ScopeRequirement } from '../kind.ts';
import type { QuotaEvaluator } from './quota-evaluator.ts';

const COUNT = 'count/pods';
const NAMES = new Set([
  COUNT,
  'pods',
  'cpu',
  'memory',
  'ephemeral-storage',
  'requests.cpu',
  'requests.memory',
  'requests.ephemeral-storage',
  'limits.cpu',
  'limits.memory',
  'limits.ephemeral-storage',
]);
/** If a quota limits one of these, every container must set it. Upstream keeps this old rule for compatibility. */
const EXPLICIT = new Set(['cpu', 'memory', 'requests.cpu', 'requests.memory', 'limits.cpu', 'limits.memory']);
const PLAIN = ['cpu', 'memory', 'ephemeral-storage'];

export const podEvaluator: QuotaEvaluator<Pod> = {
  counts: (name) => {
    if (NAMES.has(name) || name.startsWith('hugepages-') || name.startsWith('requests.hugepages-')) return true;
    return name.startsWith('requests.') && isExtendedResource(name.slice('requests.'.length));
  },
  usage: (pod, now) => {
    if (!isCounted(pod, now)) return { [COUNT]: '1' };
    return usageOfSpec(pod.spec);
  },
  changesScope,
  charges: (operation, subresource) =>
    subresource === undefined ? operation === 'CREATE' : subresource === 'resize' && operation === 'UPDATE',
  objection: mustSpecify,
  isInScope,
  releases: (next, previous, now) =>
    isResized(next, previous) || changesScope(next, previous) || (isCounted(previous, now) && !isCounted(next, now)),
};

function changesScope(next: Pod, previous: Pod): boolean {
  return (next.spec.activeDeadlineSeconds === undefined) !== (previous.spec.activeDeadlineSeconds === undefined);
}

/** What a pod uses until it ends. */
export function usageOfSpec(spec: Pod['spec']): ResourceList {
  return { [COUNT]: '1', ...computeUsage(podAmounts(spec, 'requests'), podAmounts(spec, 'limits')) };
}

/** Models hasResourcesChanged of pkg/quota/v1/install/update_filter.go. */
function isResized({ spec: next }: Pod, { spec: previous }: Pod): boolean {
  if (next === previous) return false;
  const resources = (containers: readonly Container[] = []): unknown =>
    containers.map((container) => container.resources ?? {});
  const same = (left: readonly Container[] | undefined, right: readonly Container[] | undefined): boolean =>
    left === right || deepEqual(resources(left), resources(right));
  return !(
    same(next.containers, previous.containers) &&
    same(next.initContainers, previous.initContainers) &&
    deepEqual(next.resources ?? {}, previous.resources ?? {})
  );
}

/**
 * Whether the pod's resources count. They do not once the pod has finished, or if its node did not delete it within the
 * grace period. Models QuotaV1Pod.
 */
function isCounted({ status, metadata }: Pod, now: Now): boolean {
  if (status?.phase === 'Failed' || status?.phase === 'Succeeded') return false;
  const { deletionTimestamp, deletionGracePeriodSeconds } = metadata;
  if (deletionTimestamp === undefined || deletionGracePeriodSeconds === undefined) return true;
  return now.nowUs <= now.calendar.instantOf(deletionTimestamp) + deletionGracePeriodSeconds * 1_000_000;
}

function computeUsage(requests: ResourceList, limits: ResourceList): ResourceList {
  const usage: Record<string, string> = { pods: '1' };
  for (const name of PLAIN) {
    const request = requests[name];
    const limit = limits[name];
    if (request !== undefined) usage[name] = usage[`requests.${name}`] = request;
    if (limit !== undefined) usage[`limits.${name}`] = limit;
  }
  for (const name in requests) {
    const request = requests[name] ?? '0';
    if (name.startsWith('hugepages-')) usage[name] = usage[`requests.${name}`] = request;
    else if (isExtendedResource(name)) usage[`requests.${name}`] = request;
  }
  return usage;
}

function mustSpecify({ spec }: Pod, limited: readonly string[]): string | undefined {
  // Pod-level resources replace those of the containers.
  if (Object.keys(spec.resources?.requests ?? {}).length > 0 || Object.keys(spec.resources?.limits ?? {}).length > 0)
    return undefined;
  const required = limited.filter((name) => EXPLICIT.has(name)).sort();
  const containers: readonly Container[] = [...spec.containers, ...(spec.initContainers ?? [])];
  const missing = required.flatMap((name) => {
    const silent = containers.filter(
      ({ resources }) => computeUsage(resources?.requests ?? {}, resources?.limits ?? {})[name] === undefined,
    );
    const names = [...new Set(silent.map((container) => container.name))].sort();
    return names.length === 0 ? [] : [`${name} for: ${names.join(',')}`];
  });
  return missing.length === 0 ? undefined : `must specify ${missing.join('; ')}`;
}

function isInScope(pod: Pod, scope: ScopeRequirement): boolean {
  const { spec } = pod;
  switch (scope.scopeName) {
    case 'Terminating':
      return spec.activeDeadlineSeconds !== undefined;
    case 'NotTerminating':
      return spec.activeDeadlineSeconds === undefined;
    case 'BestEffort':
      return qosClassOfPod(pod) === 'BestEffort';
    case 'NotBestEffort':
      return qosClassOfPod(pod) !== 'BestEffort';
    case 'PriorityClass':
      return matchesName(spec.priorityClassName ?? '', scope);
    case 'CrossNamespacePodAffinity':
      return hasCrossNamespaceAffinity(pod);
    default:
      return false;
  }
}

/** Applies the scope's operator to a name. An empty name counts as absent. */
export function matchesName(name: string, { operator, values = [] }: ScopeRequirement): boolean {
  switch (operator) {
    case 'Exists':
      return name !== '';
    case 'DoesNotExist':
      return name === '';
    case 'In':
      return name !== '' && values.includes(name);
    case 'NotIn':
      return name === '' || !values.includes(name);
    default:
      return false;
  }
}

function hasCrossNamespaceAffinity({ spec }: Pod): boolean {
  const { podAffinity, podAntiAffinity } = spec.affinity ?? {};
  const terms: (PodAffinityTerm | undefined)[] = [podAffinity, podAntiAffinity].flatMap((affinity) => [
    ...(affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map((weighted) => weighted.podAffinityTerm),
  ]);
  return terms.some((term) => (term?.namespaces?.length ?? 0) > 0 || term?.namespaceSelector !== undefined);
}
