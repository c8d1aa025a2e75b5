// The horizontal pod autoscaler: looks at the load of a workload every 15 s, and changes the number of its pods.
// Models reconcileAutoscaler of pkg/controller/podautoscaler/horizontal.go.
import { withLoadCause } from './load-cause.ts';
import { mayScaleFromZero, measuresWithoutPods, tolerancesOf } from './autoscaler-features.ts';
import { withoutCondition } from '../shared/conditions.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { Scale } from '../../../api/autoscaling/scale/types.ts';
import { horizontalPodAutoscalers } from '../../../api/autoscaling/horizontal-pod-autoscaler/kind.ts';
import type {
  AutoscalerStatus,
  HorizontalPodAutoscaler,
  MetricStatus,
} from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Kind } from '../../../api/kind.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { type Condition, keyOf } from '../../../api/shared/object/object.ts';
import { parseLabelSelector } from '../../../api/shared/selectors/label-selector-text.ts';
import { matchesRequirements, type Requirement } from '../../../api/shared/selectors/selector.ts';
import { done, type Outcome } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { limitReplicas, noteChange, type ScaleHistory } from './autoscaler-limits.ts';
import { measure } from './autoscaler-metrics.ts';
import { defineController, type Tools, watchWith } from '../define-controller.ts';
import { objectGone } from '../../client/routine-decisions.ts';
import { type AutoscalerFacts, autoscalerSynced, type Finding, type Reading } from './autoscaler-decisions.ts';
import { missingRequestOf, type Usage } from './autoscaler-replicas.ts';
import { recordPass } from './autoscaler-records.ts';

const PERIOD_MS = 15_000;
const BELOW_MINIMUM = 'Current number of replicas below Spec.MinReplicas';

/** All maps are by the autoscaler's key. */
interface Memory {
  readonly histories: Map<string, ScaleHistory>;
  /** Selects the pods of each autoscaler, once it has looked at its workload. */
  readonly selectors: Map<string, readonly Requirement[]>;
  /** The last change by a user. It is the cause of all later passes. */
  readonly causes: Map<string, Context>;
}

interface Pass {
  readonly tools: Tools<Memory>;
  readonly ctx: Context;
  readonly key: string;
  readonly stored: HorizontalPodAutoscaler;
  status: AutoscalerStatus;
  finding: Finding;
  scaled: AutoscalerFacts['scaled'];
  usage?: Usage | undefined;
  /** The workload's revision, if another client has changed its size since the last pass. */
  reads?: readonly number[];
}

export const podAutoscaler = defineController<Memory>({
  name: 'horizontal-pod-autoscaler',
  watches: [watchWith(horizontalPodAutoscalers, handlers)],
  memory(tools) {
    // The pods are only read, so they need no watch of their own.
    tools.informer(pods);
    return { histories: new Map(), selectors: new Map(), causes: new Map() };
  },
  role: {
    plain: 'It compares the load of a workload with the target of its autoscaler, and changes the number of pods.',
    port: 'Reads the load of the cranes every few moments, and orders more of them, or fewer.',
    office: 'Watches the queue at the counter, and opens or closes more desks.',
  },
  *reconcile(tools, ctx, key) {
    return withLoadCause(tools, key, yield* reconcile(tools, ctx, key), tools.memory.selectors.get(key));
  },
});

function handlers(tools: Tools<Memory>) {
  const { memory, queue } = tools;
  const see = (autoscaler: HorizontalPodAutoscaler, ctx: Context): void => {
    const key = keyOf(autoscaler);
    memory.causes.set(key, { span: ctx.span, background: true });
    if (releaseOf(tools.sim).has('HPAGeneration')) queue.add(key, ctx);
    else queue.addAfter(key, PERIOD_MS, ctx, 'background');
  };
  return {
    add: see,
    update(next: HorizontalPodAutoscaler, previous: HorizontalPodAutoscaler, ctx: Context): void {
      if (!deepEqual(next.spec, previous.spec)) see(next, ctx);
    },
    delete(autoscaler: HorizontalPodAutoscaler): void {
      for (const map of [memory.histories, memory.selectors, memory.causes]) map.delete(keyOf(autoscaler));
    },
  };
}

function* reconcile(tools: Tools<Memory>, ctx: Context, key: string): Task<Outcome> {
  const stored = tools.informer(horizontalPodAutoscalers).get(key);
  if (stored === undefined) return done(objectGone({ kind: 'autoscaler', key }));
  const pass: Pass = { tools, ctx, key, stored, status: stored.status, finding: { type: 'zero' }, scaled: undefined };
  const { kind, name } = stored.spec.scaleTargetRef;
  const atUs = tools.sim.clock.nowUs;
  const scaled = yield* scaleTarget(pass);
  yield* writeStatus(pass);
  for (const { reason, message } of scaled.later) tools.recorder.event(ctx, stored, 'Warning', reason, message);
  tools.queue.addAfter(key, PERIOD_MS, tools.memory.causes.get(key) ?? ctx, 'background');
  const facts = { kind, name, current: pass.status.currentReplicas ?? 0, finding: pass.finding, scaled: pass.scaled };
  recordPass(tools.sim, stored.metadata.uid, {
    ...facts,
    atUs,
    usage: pass.finding.type === 'measured' ? pass.usage : undefined,
  });
  return done({ ...autoscalerSynced(facts), reads: pass.reads });
}

/** Events that follow the status. */
interface Scaled {
  readonly later: readonly { readonly reason: string; readonly message: string }[];
}

const nothingLater: Scaled = { later: [] };

function* scaleTarget(pass: Pass): Task<Scaled> {
  const { tools, ctx, stored } = pass;
  const { minReplicas = 1, maxReplicas } = stored.spec;
  const found = yield* findScale(pass);
  if (typeof found === 'string') {
    tools.recorder.event(ctx, stored, 'Warning', 'FailedGetScale', found);
    setCondition(
      pass,
      'AbleToScale',
      'False',
      'FailedGetScale',
      `the HPA controller was unable to get the target's current scale: ${found}`,
    );
    pass.finding = { type: 'no-target', message: found };
    return nothingLater;
  }
  setCondition(
    pass,
    'AbleToScale',
    'True',
    'SucceededGetScale',
    "the HPA controller was able to get the target's current scale",
  );
  const current = found.scale.spec.replicas ?? 0;
  const { conditions, currentReplicas = 0, desiredReplicas } = stored.status;
  const isResized = conditions !== undefined && current !== currentReplicas && current !== desiredReplicas;
  if (isResized) pass.reads = [Number(found.scale.metadata.resourceVersion)];
  const history = historyOf(pass, current);
  if (current === 0 && !mayScaleFromZero(stored, releaseOf(tools.sim))) {
    dropDisabledCondition(pass);
    setCondition(
      pass,
      'ScalingActive',
      'False',
      'ScalingDisabled',
      'scaling is disabled since the replica count of the target is zero',
    );
    pass.finding = { type: 'zero' };
    setCounts(pass, current, current, null);
    return nothingLater;
  }
  if (current > maxReplicas) {
    pass.finding = { type: 'out-of-bounds', limit: { rule: 'maxReplicas', value: maxReplicas } };
    return yield* rescale(pass, found, maxReplicas, { reason: 'Current number of replicas above Spec.MaxReplicas' });
  }
  if (current > 0 && current < minReplicas) {
    pass.finding = { type: 'out-of-bounds', limit: { rule: 'minReplicas', value: minReplicas } };
    return yield* rescale(pass, found, minReplicas, { reason: BELOW_MINIMUM });
  }
  const wish = yield* replicasByMetrics(pass, found.scale);
  if ('problem' in wish) {
    setCounts(pass, current, pass.status.desiredReplicas, wish.statuses);
    pass.finding = { type: 'no-metric', message: wish.problem, missingRequest: wish.missingRequest };
    return { later: [{ reason: 'FailedComputeMetricsReplicas', message: wish.problem }] };
  }
  const limited = limitReplicas({
    spec: stored.spec,
    history,
    nowUs: tools.sim.clock.nowUs,
    current,
    desired: wish.replicas,
  });
  for (const { type, status, reason, message } of limited.conditions) setCondition(pass, type, status, reason, message);
  pass.finding = { type: 'measured', reading: wish.reading, desired: wish.replicas, limit: limited.limit };
  const reason =
    wish.replicas > current ? `${wish.metric} above target` : wish.replicas < current ? 'All metrics below target' : '';
  if (current === 0 && limited.replicas < minReplicas)
    return yield* rescale(pass, found, minReplicas, { reason: reason || BELOW_MINIMUM, statuses: wish.statuses });
  if (limited.replicas !== current)
    return yield* rescale(pass, found, limited.replicas, { reason, statuses: wish.statuses });
  setCounts(pass, current, current, wish.statuses);
  return nothingLater;
}

interface FoundScale {
  readonly kind: Kind;
  readonly scale: Scale;
}

/** Asks for the workload's scale in every version of its group. Returns the first error message if none has it. */
function* findScale({ tools, ctx, stored }: Pass): Task<FoundScale | string> {
  const { apiVersion = '', kind, name } = stored.spec.scaleTargetRef;
  const group = apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : '';
  let problem: string | undefined;
  for (const candidate of tools.custom.catalog.kinds.filter((one) => one.group === group && one.kind === kind)) {
    const found = yield* tools.client.getScale(ctx, candidate, stored.metadata.namespace, name);
    if (found.ok) return { kind: candidate, scale: found.value };
    problem ??= found.status.message;
  }
  return problem ?? `no matches for kind "${kind}" in group "${group}"`;
}

function historyOf({ tools, key }: Pass, current: number): ScaleHistory {
  const { histories } = tools.memory;
  let history = histories.get(key);
  if (history === undefined) {
    history = { recommendations: [{ atUs: tools.sim.clock.nowUs, replicas: current }], changes: [] };
    histories.set(key, history);
  }
  return history;
}

interface Why {
  readonly reason: string;
  readonly statuses?: readonly MetricStatus[];
}

function* rescale(pass: Pass, { kind, scale }: FoundScale, replicas: number, { reason, statuses }: Why): Task<Scaled> {
  const { tools, ctx, stored } = pass;
  const current = scale.spec.replicas ?? 0;
  // The passes are background work, but users want to see what follows from a change.
  const visible: Context = { span: ctx.span, background: false };
  const written = yield* tools.client.updateScale(visible, kind, { ...scale, spec: { replicas } });
  if (!written.ok) {
    const problem = written.status.message ?? '';
    tools.recorder.event(
      ctx,
      stored,
      'Warning',
      'FailedRescale',
      `New size: ${replicas}; reason: ${reason}; error: ${problem}`,
    );
    setCondition(
      pass,
      'AbleToScale',
      'False',
      'FailedUpdateScale',
      `the HPA controller was unable to update the target scale: ${problem}`,
    );
    setCounts(pass, current, pass.status.desiredReplicas, statuses ?? null);
    return nothingLater;
  }
  const text = `the HPA controller was able to update the target scale to ${replicas}`;
  setCondition(pass, 'AbleToScale', 'True', 'SucceededRescale', text);
  tools.recorder.event(visible, stored, 'Normal', 'SuccessfulRescale', `New size: ${replicas}; reason: ${reason}`);
  noteChange(historyOf(pass, current), stored.spec, { atUs: tools.sim.clock.nowUs, replicas: replicas - current });
  noteScaledToZero(pass, replicas);
  setCounts(pass, current, replicas, statuses ?? null);
  pass.status = { ...pass.status, lastScaleTime: tools.sim.clock.timestamp };
  pass.scaled = { uid: scale.metadata.uid, to: replicas, message: reason };
  return nothingLater;
}

function noteScaledToZero(pass: Pass, replicas: number): void {
  const release = releaseOf(pass.tools.sim);
  if (!release.has('ScaledToZeroCondition') || !release.has('HPAScaleToZero')) dropDisabledCondition(pass);
  else if (replicas === 0 && measuresWithoutPods(pass.stored.spec))
    setCondition(pass, 'ScaledToZero', 'True', 'ScaledToZero', 'the HPA controller scaled the workload to zero');
  else
    setCondition(
      pass,
      'ScaledToZero',
      'False',
      'NotScaledToZero',
      'the HPA controller did not scale the workload to zero',
    );
}

function dropDisabledCondition(pass: Pass): void {
  if (releaseOf(pass.tools.sim).has('HPAScaleToZero')) return;
  pass.status = { ...pass.status, conditions: withoutCondition(pass.status.conditions, 'ScaledToZero') };
}

type Wished =
  | {
      readonly replicas: number;
      readonly metric: string;
      readonly reading: Reading | undefined;
      readonly statuses: readonly MetricStatus[];
    }
  | {
      readonly problem: string;
      readonly missingRequest?: string | undefined;
      readonly statuses: readonly MetricStatus[] | null;
    };

/** The largest number of pods that any metric asks for. */
function* replicasByMetrics(pass: Pass, { spec, status }: Scale): Task<Wished> {
  const { tools, ctx, stored } = pass;
  const selected = selectPods(pass, status.selector ?? '');
  if ('problem' in selected) return { problem: selected.problem, statuses: null };
  const { namespace = '' } = stored.metadata;
  const current = spec.replicas ?? 0;
  const tolerances = tolerancesOf(stored.spec, releaseOf(tools.sim));
  const target = {
    namespace,
    selector: status.selector ?? '',
    pods: selected.pods,
    current,
    tolerances,
    now: tools.sim.clock,
  };
  const metrics = stored.spec.metrics ?? [];
  const statuses: MetricStatus[] = [];
  const failures: { readonly reason: string; readonly problem: string; readonly whole: string }[] = [];
  let best = { replicas: 0, metric: '' };
  let reading: Reading | undefined;
  for (const metric of metrics) {
    const found = yield* measure({ client: tools.client, ctx, catalog: tools.custom.catalog }, metric, target);
    if ('problem' in found) {
      tools.recorder.event(ctx, stored, 'Warning', found.reason, found.problem);
      failures.push(found);
      statuses.push({ type: '' });
      continue;
    }
    statuses.push(found.status);
    if (best.replicas === 0 || found.replicas > best.replicas) {
      best = found;
      pass.usage = found.usage;
      reading = { spec: metric, status: found.status };
    }
  }
  const [first] = failures;
  // If some metrics are missing, the others can only add pods.
  if (first !== undefined && (failures.length >= metrics.length || best.replicas < current)) {
    setCondition(
      pass,
      'ScalingActive',
      'False',
      first.reason,
      `the HPA was unable to compute the replica count: ${first.problem}`,
    );
    const problem = `invalid metrics (${failures.length} invalid out of ${metrics.length}), first error is: ${first.whole}`;
    return {
      problem,
      statuses,
      missingRequest: metrics.map((metric) => missingRequestOf(metric, selected.pods)).find(Boolean),
    };
  }
  const text = `the HPA was able to successfully calculate a replica count from ${best.metric}`;
  setCondition(pass, 'ScalingActive', 'True', 'ValidMetricFound', text);
  return { ...best, reading, statuses };
}

/** The pods of the workload. They must belong to only one autoscaler. */
function selectPods(pass: Pass, selector: string): { readonly pods: readonly Pod[] } | { readonly problem: string } {
  const { tools, ctx, key, stored } = pass;
  const { namespace } = stored.metadata;
  const refuse = (reason: string, problem: string, condition = reason, text = problem) => {
    tools.recorder.event(ctx, stored, 'Warning', reason, problem);
    setCondition(pass, 'ScalingActive', 'False', condition, text);
    return { problem };
  };
  const missing = "the HPA target's scale is missing a selector";
  if (selector === '') return refuse('SelectorRequired', 'selector is required', 'InvalidSelector', missing);
  const parsed = parseLabelSelector(selector);
  if (!parsed.ok) {
    const problem = `couldn't convert selector into a corresponding internal selector object: ${parsed.problem}`;
    return refuse('InvalidSelector', problem);
  }
  const { selectors } = tools.memory;
  selectors.set(key, parsed.value);
  const found = [...tools.informer(pods).list()].filter(
    ({ metadata }) => metadata.namespace === namespace && matchesRequirements(parsed.value, metadata.labels),
  );
  const rivals = [...selectors].filter(
    ([other, requirements]) =>
      other.startsWith(`${namespace}/`) &&
      found.some(({ metadata }) => matchesRequirements(requirements, metadata.labels)),
  );
  if (rivals.length <= 1) return { pods: found };
  const names = rivals
    .map(([name]) => name)
    .sort()
    .join(' ');
  return refuse('AmbiguousSelector', `pods by selector ${selector} are controlled by multiple HPAs: [${names}]`);
}

function setCounts(pass: Pass, current: number, desired: number, metrics: readonly MetricStatus[] | null): void {
  const { lastScaleTime, conditions } = pass.status;
  pass.status = {
    ...observed(pass),
    ...(lastScaleTime === undefined ? {} : { lastScaleTime }),
    ...(conditions === undefined ? {} : { conditions }),
    ...(current === 0 ? {} : { currentReplicas: current }),
    desiredReplicas: desired,
    currentMetrics: metrics,
  };
}

function setCondition(pass: Pass, type: string, status: Condition['status'], reason: string, message: string): void {
  const { conditions = [] } = pass.status;
  const present = conditions.find((one) => one.type === type);
  const isSame = present?.status === status && present.lastTransitionTime !== undefined;
  const lastTransitionTime = isSame ? present.lastTransitionTime : pass.tools.sim.clock.timestamp;
  const next = { type, status, lastTransitionTime, reason, message, ...observed(pass) } as Condition;
  pass.status = {
    ...pass.status,
    conditions: present === undefined ? [...conditions, next] : conditions.map((one) => (one === present ? next : one)),
  };
}

function observed({ tools, stored }: Pass): { readonly observedGeneration?: number } {
  return releaseOf(tools.sim).has('HPAGeneration') ? { observedGeneration: stored.metadata.generation ?? 0 } : {};
}

function* writeStatus({ tools, ctx, stored, status }: Pass): Task<void> {
  if (deepEqual(stored.status, status)) return;
  const written = yield* tools.client.updateStatus(ctx, horizontalPodAutoscalers, { ...stored, status });
  if (!written.ok) tools.recorder.event(ctx, stored, 'Warning', 'FailedUpdateStatus', written.status.message ?? '');
}
