// The disruption controller: counts the healthy pods of every PodDisruptionBudget, and how many of them can be evicted.
// Models pkg/controller/disruption/disruption.go.
import type { IntOrString } from '../../api/core/pod/spec/container.ts';
import {
  withDisruptionAllowed,
  isConditionCurrent,
  withSyncFailed,
} from '../../api/policy/pod-disruption-budget/disruption-allowed.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { Kind } from '../../api/kind.ts';
import { deployments } from '../../api/apps/deployment/kind.ts';
import {
  type PodDisruptionBudget,
  type PodDisruptionBudgetStatus,
  podDisruptionBudgets,
} from '../../api/policy/pod-disruption-budget/kind.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { pods } from '../../api/core/pod/kind.ts';
import { replicaSets } from '../../api/apps/replica-set/kind.ts';
import { replicationControllers } from '../../api/core/replication-controller/kind.ts';
import { statefulSets } from '../../api/apps/stateful-set/kind.ts';
import {
  controllerIn,
  controllerOf,
  keyOf,
  type KubeObject,
  type OwnerReference,
} from '../../api/shared/object/object.ts';
import { isPodReady } from '../../api/core/pod/readiness.ts';
import { goSelector } from '../../api/shared/go/printed-selector.ts';
import { matchesSelector } from '../../api/shared/selectors/selector.ts';
import { done, requeueAfter, retry, type Outcome } from '../client/reconcile-loop.ts';
import type { Context, Now, Task } from '../../base/sim/sim.ts';
import { defineController, watch, watchFor, type Tools } from './define-controller.ts';
import type { Decision } from '../../base/sim/decision.ts';
import { attempted } from '../client/pass-decisions.ts';
import { objectGone } from '../client/routine-decisions.ts';
import { budgetCounted, budgetUncountable } from './decisions.ts';

const byNamespace = 'namespace';
/** After this time, an accepted eviction that has not deleted its pod no longer counts. */
const deletionTimeoutUs = 120_000_000;

/** The kinds that can control pods and have a number of replicas. */
const scalable: readonly Kind<Scalable>[] = [replicaSets, deployments, statefulSets, replicationControllers];

interface Scalable extends KubeObject {
  readonly spec: { readonly replicas?: number };
}

export const disruptionController = defineController({
  name: 'disruption-controller',
  eventSource: 'controllermanager',
  watches: [
    watch(podDisruptionBudgets),
    watchFor(pods, (pod: Pod, tools: Tools) => budgetsOf(pod, tools).map(keyOf)),
    // Passes read the replicas of these kinds. Changes of their pods trigger the passes, so their own changes need
    // none.
    watchFor(replicaSets, () => []),
    watchFor(deployments, () => []),
    watchFor(statefulSets, () => []),
    watchFor(replicationControllers, () => []),
  ],
  workers: 1,
  memory: ({ informer }) => {
    informer(pods).addIndex(byNamespace, ({ metadata }) => [metadata.namespace ?? '']);
    informer(podDisruptionBudgets).addIndex(byNamespace, ({ metadata }) => [metadata.namespace ?? '']);
    return undefined;
  },
  reconcile,
});

function budgetsOf(pod: Pod, tools: Tools): PodDisruptionBudget[] {
  const { namespace, labels } = pod.metadata;
  const found: PodDisruptionBudget[] = [];
  // Most clusters have no budget, so this check makes changes of pods cheap.
  if (tools.informer(podDisruptionBudgets).size === 0) return found;
  for (const budget of tools.informer(podDisruptionBudgets).byIndex(byNamespace, namespace ?? '')) {
    if (budget.spec.selector !== undefined && matchesSelector(budget.spec.selector, labels)) found.push(budget);
  }
  return found;
}

function* reconcile(tools: Tools, ctx: Context, key: string): Task<Outcome> {
  const budget = tools.informer(podDisruptionBudgets).get(key);
  if (budget === undefined) return done(objectGone({ kind: 'budget', key }));
  const { selector } = budget.spec;
  const members =
    selector === undefined
      ? []
      : tools
          .informer(pods)
          .byIndex(byNamespace, budget.metadata.namespace ?? '')
          .filter(({ metadata }) => matchesSelector(selector, metadata.labels));
  if (members.length === 0) tools.recorder.event(ctx, budget, 'Normal', 'NoPods', 'No matching pods found');
  const expected = yield* expectation(tools, ctx, budget, members);
  if ('problem' in expected) return yield* fail(tools, ctx, budget, expected.problem);
  if (expected.unmanaged.length > 0) warnOfUnmanaged(tools, ctx, budget);
  const { nowUs } = tools.sim.clock;
  const { disrupted, recheckUs, overdue } = stillExpected(members, budget, tools.sim.clock);
  for (const pod of overdue) {
    const { namespace, name } = budget.metadata;
    tools.recorder.event(
      ctx,
      pod,
      'Warning',
      'NotDeleted',
      `Pod was expected by PDB ${namespace}/${name} to be deleted but it wasn't`,
    );
  }
  const healthy = members.filter(
    (pod) =>
      pod.metadata.deletionTimestamp === undefined && disrupted[pod.metadata.name] === undefined && isPodReady(pod),
  ).length;
  const status = statusOf(budget, expected, healthy, disrupted, tools.sim.clock.timestamp);
  const { minAvailable, maxUnavailable } = budget.spec;
  const counts = { healthy, expected: expected.count, needed: expected.desired, allowed: status.disruptionsAllowed };
  const report = budgetCounted({
    key,
    ...counts,
    minAvailable,
    maxUnavailable,
    isNew: !deepEqual(status, budget.status),
  });
  const written = yield* write(tools, ctx, budget, status, report);
  if (written !== undefined) return written;
  return recheckUs === undefined ? done(report) : requeueAfter(Math.ceil((recheckUs - nowUs) / 1000), report);
}

/** Returns undefined if the stored status is already correct. */
function* write(
  tools: Tools,
  ctx: Context,
  budget: PodDisruptionBudget,
  status: PodDisruptionBudgetStatus,
  report: Decision,
): Task<Outcome | undefined> {
  if (deepEqual(status, budget.status)) return undefined;
  const updated = yield* tools.client.updateStatus(ctx, podDisruptionBudgets, { ...budget, status });
  if (!updated.ok)
    return updated.status.reason === 'NotFound' ? done(attempted(report)) : retry(updated.status, attempted(report));
  const due = Object.values(status.disruptedPods ?? {}).length > 0;
  return due ? requeueAfter(deletionTimeoutUs / 1000, report) : done(report);
}

function* fail(tools: Tools, ctx: Context, budget: PodDisruptionBudget, problem: string): Task<Outcome> {
  const text = `Failed to calculate the number of expected pods: ${problem}`;
  tools.recorder.event(ctx, budget, 'Warning', 'CalculateExpectedPodCountFailed', text);
  const status = withSyncFailed(budget.status, problem, tools.sim.clock.timestamp);
  const report = budgetUncountable(problem);
  const written = yield* write(tools, ctx, budget, status, report);
  return written ?? done(report);
}

function warnOfUnmanaged(tools: Tools, ctx: Context, budget: PodDisruptionBudget): void {
  const selector = goSelector(budget.spec.selector ?? {});
  const text = `Pods selected by this PodDisruptionBudget (selector: ${selector}) were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.`;
  tools.recorder.event(ctx, budget, 'Warning', 'UnmanagedPods', text);
}

interface Expectation {
  /** The expected number of pods. */
  readonly count: number;
  /** The number of pods that must be healthy. */
  readonly desired: number;
  readonly unmanaged: readonly Pod[];
}

/** Models getExpectedPodCount: a percentage refers to the replicas of the pods' controllers. */
function* expectation(
  tools: Tools,
  ctx: Context,
  { spec }: PodDisruptionBudget,
  members: readonly Pod[],
): Task<Expectation | { readonly problem: string }> {
  const { minAvailable, maxUnavailable } = spec;
  if (maxUnavailable === undefined && typeof minAvailable === 'number')
    return { count: members.length, desired: minAvailable, unmanaged: [] };
  if (maxUnavailable === undefined && minAvailable === undefined) return { count: 0, desired: 0, unmanaged: [] };
  const scale = yield* expectedScale(tools, ctx, members);
  if ('problem' in scale) return scale;
  const { count, unmanaged } = scale;
  const desired =
    maxUnavailable === undefined ? shareOf(minAvailable, count) : Math.max(0, count - shareOf(maxUnavailable, count));
  return { count, desired, unmanaged };
}

function shareOf(value: IntOrString | undefined, total: number): number {
  if (typeof value === 'number') return value;
  return Math.ceil((Number((value ?? '0%').replace('%', '')) * total) / 100);
}

type Scale = { readonly count: number; readonly unmanaged: readonly Pod[] } | { readonly problem: string };

function* expectedScale(tools: Tools, ctx: Context, members: readonly Pod[]): Task<Scale> {
  const seen = new Set<string>();
  const unmanaged: Pod[] = [];
  let count = 0;
  for (const pod of members) {
    const owner = controllerOf(pod);
    if (owner === undefined) {
      unmanaged.push(pod);
      continue;
    }
    if (seen.has(owner.uid)) continue;
    const kind = tools.custom.catalog.kindOf(owner.apiVersion, owner.kind);
    const found = kind?.custom === undefined ? scaleOf(tools, pod) : yield* customScale(tools, ctx, kind, pod, owner);
    if (found === undefined) return { problem: missingScale(pod, kind) };
    seen.add(owner.uid);
    if (seen.has(found.uid) && found.uid !== owner.uid) continue;
    seen.add(found.uid);
    count += found.replicas;
  }
  return { count, unmanaged };
}

function missingScale(pod: Pod, kind: Kind | undefined): string {
  if (kind === undefined || kind.subresources.includes('scale'))
    return `found no controllers for pod ${JSON.stringify(pod.metadata.name)}`;
  return `${kind.plural}${kind.group === '' ? '' : `.${kind.group}`} does not implement the scale subresource`;
}

interface Replicas {
  readonly uid: string;
  readonly replicas: number;
}

/** Models getScaleController. */
function* customScale(
  { client }: Tools,
  ctx: Context,
  kind: Kind,
  pod: Pod,
  { name, uid }: OwnerReference,
): Task<Replicas | undefined> {
  const scale = yield* client.getScale(ctx, kind, pod.metadata.namespace, name);
  return scale.ok && scale.value.metadata.uid === uid ? { uid, replicas: scale.value.spec.replicas ?? 0 } : undefined;
}

/** The replicas of a pod's controller. For a ReplicaSet of a Deployment, they are the Deployment's replicas. */
function scaleOf(tools: Tools, owned: KubeObject): Replicas | undefined {
  const kind = scalable.find((one) => one.kind === controllerOf(owned)?.kind);
  const object = kind && controllerIn(tools.informer(kind), kind, owned);
  if (object === undefined) return undefined;
  if (kind?.kind === 'ReplicaSet' && controllerOf(object)?.kind === 'Deployment') return scaleOf(tools, object);
  return { uid: object.metadata.uid, replicas: object.spec.replicas ?? 1 };
}

interface Disrupted {
  readonly disrupted: Readonly<Record<string, string>>;
  readonly overdue: readonly Pod[];
  readonly recheckUs: number | undefined;
}

/**
 * The accepted evictions whose pods are not yet deleted, and those whose deletion is overdue. Models
 * buildDisruptedPodMap.
 */
function stillExpected(members: readonly Pod[], { status }: PodDisruptionBudget, { nowUs, calendar }: Now): Disrupted {
  const disrupted: Record<string, string> = {};
  const overdue: Pod[] = [];
  let recheckUs: number | undefined;
  for (const pod of members) {
    const granted = status.disruptedPods?.[pod.metadata.name];
    if (granted === undefined || pod.metadata.deletionTimestamp !== undefined) continue;
    const dueUs = calendar.instantOf(granted) + deletionTimeoutUs;
    if (dueUs < nowUs) overdue.push(pod);
    else {
      recheckUs = Math.min(recheckUs ?? dueUs, dueUs);
      disrupted[pod.metadata.name] = granted;
    }
  }
  return { disrupted, overdue, recheckUs };
}

function statusOf(
  budget: PodDisruptionBudget,
  { count, desired }: Expectation,
  healthy: number,
  disrupted: Readonly<Record<string, string>>,
  now: string,
): PodDisruptionBudgetStatus {
  const { status, metadata } = budget;
  // A budget without pods allows no evictions. This protects its first pods before they are counted.
  const disruptionsAllowed = count <= 0 ? 0 : Math.max(0, healthy - desired);
  const next: PodDisruptionBudgetStatus = {
    observedGeneration: metadata.generation ?? 0,
    ...(Object.keys(disrupted).length === 0 ? {} : { disruptedPods: disrupted }),
    disruptionsAllowed,
    currentHealthy: healthy,
    desiredHealthy: desired,
    expectedPods: count,
    ...(status.conditions === undefined ? {} : { conditions: status.conditions }),
  };
  const same = deepEqual({ ...next, conditions: [] }, { ...status, conditions: [] });
  return same && isConditionCurrent(status) ? status : withDisruptionAllowed(next, now);
}
