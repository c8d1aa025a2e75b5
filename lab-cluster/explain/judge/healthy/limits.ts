// Summarises the objects that limit or scale pods: quotas, limit ranges, budgets and autoscalers.
import type { HorizontalPodAutoscaler } from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import type { LimitRange } from '../../../api/core/limit-range/kind.ts';
import { isPodActive } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { ResourceQuota } from '../../../api/core/resource-quota/kind.ts';
import { quotaMatches } from '../../../api/core/resource-quota/usage/evaluators.ts';
import { podEvaluator, usageOfSpec } from '../../../api/core/resource-quota/usage/pods.ts';
import type { PodDisruptionBudget } from '../../../api/policy/pod-disruption-budget/kind.ts';
import { compareQuantities } from '../../../api/shared/quantities/quantity.ts';
import type { ResourceList } from '../../../api/shared/quantities/resource-list.ts';
import { addLists } from '../../../api/shared/quantities/resource-sums.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import type { WhySource } from '../question.ts';
import { amounts, type Summary, titles } from './summary.ts';
import { ownersOf, selectedPods } from './users.ts';

const COMPUTE = /^(?:requests\.|limits\.)?(?:cpu|memory)$/;

export const limitSummaries = {
  ResourceQuota(quota: ResourceQuota, source: WhySource): Summary {
    const { spec } = quota;
    const { used } = quota.status;
    const limits = Object.entries(spec.hard ?? {}).map(([name, hard]) => ({ name, hard, use: used?.[name] }));
    if (limits.length === 0) return { state: 'sets no limits' };
    if (used === undefined)
      return { state: `allows ${amounts(spec.hard)}, and its use has not been counted yet`, isWaiting: true };
    const stale = staleCount(quota, source);
    if (stale !== undefined) return stale;
    const full = limits.filter(({ hard, use }) => use !== undefined && compareQuantities(use, hard) >= 0);
    const demanded = limits.flatMap(({ name }) =>
      COMPUTE.test(name) ? [name.includes('.') ? name : `requests.${name}`] : [],
    );
    const uses = (full.length > 0 ? full : limits).map(
      ({ name, hard, use = 'an unknown part' }) => `${use} of ${hard} ${name}`,
    );
    return {
      state: `${full.length > 0 ? 'is used up' : 'has room'}, with ${listed(uses)} in use`,
      facts: [
        full.length > 0 &&
          'The API server rejects what would need more, also the extra pod of a rolling update. Existing objects stay',
        demanded.length > 0 &&
          `Each new pod that it covers needs ${listed(demanded)}, from its manifest or from a LimitRange`,
        (spec.scopes ?? spec.scopeSelector) !== undefined && 'It counts only the objects in its scopes',
      ],
    };
  },
  LimitRange({ spec }: LimitRange): Summary {
    const items = spec.limits ?? [];
    const { defaultRequest, default: limit } = items.find(({ type }) => type === 'Container') ?? {};
    const defaults = labelled({ 'a default request of': defaultRequest, 'a default limit of': limit });
    const bounds = items.map(({ type, min, max, maxLimitRequestRatio }) => {
      const text = labelled({
        'at least': min,
        'at most': max,
        'a ratio of limit to request of at most': maxLimitRequestRatio,
      });
      return text && `Each ${type} must have ${text}`;
    });
    return {
      state: defaults === '' ? 'sets no defaults' : `gives new containers ${defaults}`,
      facts: [
        ...bounds,
        defaults && 'A container that sets only a limit requests that much',
        'Existing pods stay as they are',
      ],
    };
  },
  PodDisruptionBudget(budget: PodDisruptionBudget, source: WhySource): Summary {
    const { spec, status } = budget;
    const pods = spec.selector ? selectedPods(budget, spec.selector, source) : [];
    if (pods.length === 0) return { state: 'selects no pod, so it protects nothing now' };
    return {
      state: `protects ${titles(ownersOf(pods, source))}, and allows ${counted(status.disruptionsAllowed, 'eviction')} now`,
      facts: [
        `It needs ${counted(status.desiredHealthy, 'healthy pod')}, and has ${status.currentHealthy}`,
        'It limits only evictions, as in a drain. Deletions, rollouts and scaling ignore it',
      ],
    };
  },
  HorizontalPodAutoscaler({ spec, status }: HorizontalPodAutoscaler): Summary {
    const target = `${spec.scaleTargetRef.kind} ${spec.scaleTargetRef.name}`;
    const reasons = (status.conditions ?? []).map(({ reason }) => reason);
    if (reasons.length === 0) return { state: `has not measured ${target} yet`, isWaiting: true };
    const windowSeconds = spec.behavior?.scaleDown?.stabilizationWindowSeconds ?? 300;
    const metrics = spec.metrics ?? [];
    return {
      state: `wants ${counted(status.desiredReplicas ?? 0, 'pod')} for ${target}`,
      facts: [
        reasons.includes('ScaleDownStabilized') &&
          status.desiredReplicas !== spec.minReplicas &&
          `The metrics ask for fewer pods, but it keeps its highest result of the last ${windowSeconds} s`,
        reasons.includes('ScaleUpStabilized') &&
          'The metrics ask for more pods, but it waits for the stabilization window of scaleUp',
        reasons.includes('TooFewReplicas') && 'The metrics ask for fewer pods than minReplicas',
        reasons.includes('ScaleUpLimit') && 'Its policy for scaleUp limits how fast it adds pods',
        reasons.includes('ScaleDownLimit') && 'Its policy for scaleDown limits how fast it removes pods',
        metrics.length > 1 && 'The metric that asks for the most pods decides',
        metrics.some(({ resource }) => resource?.target.type === 'Utilization') &&
          'Utilization is a percentage of the request, not of the limit',
      ],
    };
  },
};

function staleCount(quota: ResourceQuota, source: WhySource): Summary | undefined {
  const { metadata, spec, status } = quota;
  const pods = source
    .list<Pod>('pods', metadata.namespace)
    .filter((pod) => isPodActive(pod) && quotaMatches(quota, spec.hard, podEvaluator, pod));
  const actual = pods.reduce<ResourceList>((sum, pod) => addLists(sum, usageOfSpec(pod.spec)), {});
  const missed = Object.entries(actual).filter(
    ([name, amount]) => compareQuantities(amount, status.used?.[name] ?? amount) > 0,
  );
  if (missed.length === 0) return undefined;
  const uses = missed.map(([name, amount]) => `${amount} of ${status.hard?.[name]} ${name}`);
  return {
    state: `has not counted all its pods yet: they use ${listed(uses)}`,
    facts: [
      'A pod that is created just after its quota can pass unchecked, and stays. The controller counts again every five minutes',
    ],
    isWaiting: true,
  };
}

function labelled(lists: Readonly<Record<string, Parameters<typeof amounts>[0]>>): string {
  return Object.entries(lists)
    .flatMap(([label, list = {}]) => (Object.keys(list).length === 0 ? [] : `${label} ${amounts(list)}`))
    .join(', and ');
}
