// Limits how fast and how far an autoscaler changes the number of pods: its minimum and maximum, stabilization windows,
// and policies.
// Models normalizeDesiredReplicas and normalizeDesiredReplicasWithBehaviors of
// pkg/controller/podautoscaler/horizontal.go.
import type { AutoscalerSpec, ScalingRules } from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import type { Condition } from '../../../api/shared/object/object.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { ScaleLimit } from './autoscaler-decisions.ts';

interface Recommendation {
  readonly atUs: Micros;
  readonly replicas: number;
}

/** What an autoscaler remembers between passes. A restart of the controller manager loses it. */
export interface ScaleHistory {
  recommendations: readonly Recommendation[];
  /** Past changes: positive if pods were added. */
  changes: readonly Recommendation[];
}

export interface Wish {
  readonly spec: AutoscalerSpec;
  readonly history: ScaleHistory;
  readonly nowUs: Micros;
  readonly current: number;
  readonly desired: number;
}

type Verdict = Pick<Condition, 'type' | 'status'> & { readonly reason: string; readonly message: string };

export interface Limited {
  readonly replicas: number;
  readonly conditions: readonly Verdict[];
  readonly limit: ScaleLimit | undefined;
}

const SECOND = 1_000_000;
const DOWN_WINDOW_SECONDS = 300;
/** Without `behavior`, at most this many pods are added at once. */
const UP_FACTOR = 2;
const MIN_UP = 4;

/** Notes the wish in the history, and returns the number of pods that it allows now. */
export function limitReplicas(wish: Wish): Limited {
  const { spec, desired } = wish;
  const stable = stabilize(wish);
  const limit =
    spec.behavior === undefined ? limitByRules(wish, stable.replicas) : limitByPolicies(wish, stable.replicas);
  const isLimited = limit.replicas !== stable.replicas;
  const steady = { reason: 'ReadyForNewScale', message: 'recommended size matches current size' };
  return {
    replicas: limit.replicas,
    limit: decidingLimit(wish, limit.replicas, isLimited ? undefined : stable.seconds),
    conditions: [
      { type: 'AbleToScale', status: 'True', ...(stable.replicas === desired ? steady : stable.why) },
      { type: 'ScalingLimited', status: isLimited ? 'True' : 'False', ...limit.why },
    ],
  };
}

/** A bound comes first, because it still holds when the window is over. */
function decidingLimit(
  { spec, desired }: Wish,
  allowed: number,
  windowSeconds: number | undefined,
): ScaleLimit | undefined {
  if (allowed === desired) return undefined;
  if (desired < allowed && allowed === (spec.minReplicas ?? 1)) return { rule: 'minReplicas', value: allowed };
  if (desired > allowed && allowed === spec.maxReplicas) return { rule: 'maxReplicas', value: allowed };
  return windowSeconds === undefined
    ? { rule: 'rate', value: allowed }
    : { rule: 'stabilizationWindowSeconds', value: windowSeconds };
}

/** Notes a change of the number of pods, for the policies of `behavior`. */
export function noteChange(history: ScaleHistory, { behavior }: AutoscalerSpec, change: Recommendation): void {
  if (behavior === undefined) return;
  const periods = [behavior.scaleUp, behavior.scaleDown]
    .flatMap((rules) => rules?.policies ?? [])
    .map((policy) => policy.periodSeconds);
  const oldestUs = change.atUs - Math.max(0, ...periods) * SECOND;
  history.changes = [...history.changes.filter(({ atUs }) => atUs >= oldestUs), change];
}

interface Limit {
  readonly replicas: number;
  readonly why: { readonly reason: string; readonly message: string };
}

/** The smallest recommendation of the window for more pods, and the largest of the window for fewer. */
function stabilize({ spec, history, nowUs, current, desired }: Wish): Limit & { readonly seconds: number } {
  const upSeconds = spec.behavior?.scaleUp?.stabilizationWindowSeconds ?? 0;
  const downSeconds = spec.behavior?.scaleDown?.stabilizationWindowSeconds ?? DOWN_WINDOW_SECONDS;
  const within = (seconds: number): readonly number[] =>
    history.recommendations.filter(({ atUs }) => atUs > nowUs - seconds * SECOND).map(({ replicas }) => replicas);
  const least = Math.min(desired, ...within(upSeconds));
  const most = Math.max(desired, ...within(downSeconds));
  const oldestUs = nowUs - Math.max(upSeconds, downSeconds) * SECOND;
  history.recommendations = [
    ...history.recommendations.filter(({ atUs }) => atUs >= oldestUs),
    { atUs: nowUs, replicas: desired },
  ];
  const isUp = spec.behavior !== undefined && desired >= current;
  const [lower, lowest] = isUp ? ['lower', 'lowest'] : ['higher', 'highest'];
  return {
    // Without `behavior`, only a decrease is stabilized.
    replicas: spec.behavior === undefined ? most : Math.min(Math.max(current, least), most),
    seconds: isUp ? upSeconds : downSeconds,
    why: {
      reason: isUp ? 'ScaleUpStabilized' : 'ScaleDownStabilized',
      message: `recent recommendations were ${lower} than current one, applying the ${lowest} recent recommendation`,
    },
  };
}

const within = { reason: 'DesiredWithinRange', message: 'the desired count is within the acceptable range' };
const tooMany = {
  reason: 'TooManyReplicas',
  message: 'the desired replica count is more than the maximum replica count',
};
const tooFew = {
  reason: 'TooFewReplicas',
  message: 'the desired replica count is less than the minimum replica count',
};
const tooFast = {
  reason: 'ScaleUpLimit',
  message: 'the desired replica count is increasing faster than the maximum scale rate',
};
const tooFastDown = {
  reason: 'ScaleDownLimit',
  message: 'the desired replica count is decreasing faster than the maximum scale rate',
};

function limitByRules({ spec, current }: Wish, desired: number): Limit {
  const { minReplicas = 1, maxReplicas } = spec;
  const fastest = Math.max(UP_FACTOR * current, MIN_UP);
  const most = Math.min(maxReplicas, fastest);
  if (desired < minReplicas) return { replicas: minReplicas, why: tooFew };
  if (desired > most) return { replicas: most, why: maxReplicas > fastest ? tooFast : tooMany };
  return { replicas: desired, why: within };
}

function limitByPolicies(wish: Wish, desired: number): Limit {
  const { current, spec } = wish;
  const { minReplicas = 1, maxReplicas, behavior } = spec;
  if (desired > current) {
    const fastest = Math.max(current, limitOf(wish, behavior?.scaleUp, 1));
    const most = Math.min(maxReplicas, fastest);
    if (desired > most) return { replicas: most, why: maxReplicas > fastest ? tooFast : tooMany };
  } else if (desired < current) {
    const fastest = Math.min(current, limitOf(wish, behavior?.scaleDown, -1));
    const least = Math.max(minReplicas, fastest);
    if (desired < least) return { replicas: least, why: minReplicas < fastest ? tooFastDown : tooFew };
  }
  return { replicas: desired, why: within };
}

/** The number of pods that the policies allow now. `direction` is 1 to add pods, and -1 to remove some. */
function limitOf({ current, history, nowUs }: Wish, rules: ScalingRules | undefined, direction: 1 | -1): number {
  const { selectPolicy = 'Max', policies = [] } = rules ?? {};
  if (selectPolicy === 'Disabled') return current;
  const limits = policies.map(({ type, value, periodSeconds }) => {
    const recent = history.changes.filter(({ atUs }) => atUs > nowUs - periodSeconds * SECOND);
    const atStart = current - recent.reduce((sum, { replicas }) => sum + replicas, 0);
    if (type === 'Pods') return atStart + direction * value;
    // Rounded up when pods are added, because otherwise a small workload would never grow.
    const changed = atStart * (1 + (direction * value) / 100);
    return direction === 1 ? Math.ceil(changed) : Math.trunc(changed);
  });
  return (selectPolicy === 'Min') === (direction === 1) ? Math.min(...limits) : Math.max(...limits);
}
