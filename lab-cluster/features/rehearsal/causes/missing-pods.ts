// Explains why a scenario leaves a workload without a ready pod, or why a drain cannot evict one.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { imageOf } from '../../../manifests/application/hazards/reading/image-facts.ts';
import { autoscalersOf } from '../../../manifests/application/hazards/reading/replicas.ts';
import { titleOf } from '../../../manifests/application/object-names.ts';
import { type Workload, workloadOf } from '../../../manifests/application/workload.ts';
import { dataFoldersOf } from '../run/data-folders.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import type { SymptomOf, WorkloadLoss } from '../run/symptom.ts';
import { wantedPods } from '../run/workloads.ts';
import { defineWording, type Explanation } from './cause.ts';
import { budgetsOf } from './evidence.ts';

const OWN_STATE =
  '. A second one helps only if copies can share their state, which no run checks: two pods of a database would have different data';

const words = defineWording({
  noController: () => ({
    because: 'no controller replaces a Pod that is deleted, evicted or lost with its node',
    advice: safe('Use a Deployment'),
  }),
  recreate: () => ({ because: 'the strategy Recreate stops all pods before it starts new ones' }),
  allUnavailable: (most: string) => ({
    because: `maxUnavailable: ${most} lets the update stop all pods before a new one is ready`,
  }),
  onePod: ({ hasAutoscaler, mayHaveState }: { hasAutoscaler: boolean; mayHaveState: boolean }) => ({
    because: `${hasAutoscaler ? 'its autoscaler lets it run with' : 'it has'} only one pod${mayHaveState ? OWN_STATE : ''}`,
  }),
  noBudget: () => ({
    because: 'no PodDisruptionBudget selects its pods, so drains evict the last one before a replacement is ready',
  }),
  allowsAll: (budget: KubeObject) => ({
    because: `${titleOf(budget)} has ${limitOf(budget).text}, which lets drains evict all its pods`,
  }),
  allowsNone: ({ budget, pods }: { budget: KubeObject; pods: number }) => ({
    because: `${titleOf(budget)} has ${limitOf(budget).text}, which allows no eviction with ${counted(pods, 'pod')}`,
  }),
  overlap: (budgets: readonly KubeObject[]) => ({
    because: `the budgets ${listed(budgets.map(({ metadata }) => metadata.name))} select the same pod, so the API server refuses to evict it`,
    advice: safe('Keep one PodDisruptionBudget for these pods'),
  }),
  pinned: ({ rule, deadNodes }: { rule: string | undefined; deadNodes: number }) => ({
    because: `${rule} can keep all its pods ${placeText(deadNodes)}`,
    advice: safe('Allow nodes in several zones'),
  }),
  together: (deadNodes: number) => ({ because: `all its pods could land ${placeText(deadNodes)}` }),
});

export function barePod({ kind }: KubeObject, run: RehearsalRun): Explanation | undefined {
  return kind === 'Pod' && run.disturbance !== 'none' ? { cause: 'bare-pod', ...words.noController() } : undefined;
}

export function whyNoPodIsReady({ workload }: WorkloadLoss, run: RehearsalRun): Explanation | undefined {
  const ofStrategy = run.disturbance === 'update' ? allPodsReplaced(workload) : undefined;
  return (
    ofStrategy ??
    singleReplica(workload, run) ??
    (run.disturbance === 'eviction' ? weakBudget(workload, run) : notSpread(workload, run))
  );
}

export function whyNotEvicted({ object }: SymptomOf<'not-evicted'>, run: RehearsalRun): Explanation | undefined {
  const workload = workloadOf(object);
  const budgets = workload === undefined ? [] : budgetsOf(run, workload);
  const budget = budgets.at(-1);
  if (workload === undefined || budget === undefined) return undefined;
  if (budgets.length > 1)
    return { cause: 'overlapping-budgets', object: budget, field: ['spec', 'selector'], ...words.overlap(budgets) };
  if (!run.isComplete(workload)) return undefined;
  return {
    cause: 'strict-budget',
    object: budget,
    field: limitOf(budget).field,
    ...words.allowsNone({ budget, pods: wantedPods(workload) }),
  };
}

function allPodsReplaced({ object }: Workload): Explanation | undefined {
  const cause = 'all-pods-replaced';
  const pods = wantedPods({ object });
  // No limit can keep the only pod of a StatefulSet.
  if (object.kind === 'StatefulSet' && pods === 1) return undefined;
  const strategy = ['spec', object.kind === 'Deployment' ? 'strategy' : 'updateStrategy'];
  if (valueAt(object, [...strategy, 'type']) === 'Recreate')
    return { cause, field: [...strategy, 'type'], ...words.recreate() };
  const field = [...strategy, 'rollingUpdate', 'maxUnavailable'];
  const most = String(valueAt(object, field));
  const hasNoSurge = valueAt(object, [...strategy, 'rollingUpdate', 'maxSurge']) === 0;
  const stopsAll = most === '100%' || Number(most) >= pods || (pods === 1 && hasNoSurge);
  return stopsAll ? { cause, field, ...words.allUnavailable(most) } : undefined;
}

function singleReplica(workload: Workload, run: RehearsalRun): Explanation | undefined {
  const { object, containers } = workload;
  // A rolling update of a Deployment starts the new pod first.
  const startsNewPodFirst = run.disturbance === 'update' && object.kind === 'Deployment';
  if (run.disturbance === 'none' || wantedPods(workload) !== 1 || startsNewPodFirst) return undefined;
  const { around } = run.application;
  const [scaler] = autoscalersOf(object, around);
  const hasUnknownImage = containers.some(
    ({ container, role }) => role === 'main' && imageOf(container, around).definition === undefined,
  );
  const mayHaveState = hasUnknownImage || dataFoldersOf(run, workload).length > 0;
  const place =
    scaler === undefined ? { field: ['spec', 'replicas'] } : { object: scaler, field: ['spec', 'minReplicas'] };
  return { cause: 'single-replica', ...place, ...words.onePod({ hasAutoscaler: scaler !== undefined, mayHaveState }) };
}

function weakBudget(workload: Workload, run: RehearsalRun): Explanation {
  const [budget] = budgetsOf(run, workload);
  if (budget === undefined) return { cause: 'no-budget', field: ['spec', 'replicas'], ...words.noBudget() };
  return { cause: 'loose-budget', object: budget, field: limitOf(budget).field, ...words.allowsAll(budget) };
}

/** All its pods were on the machines that died. */
function notSpread(workload: Workload, run: RehearsalRun): Explanation | undefined {
  const deadNodes = run.deadNodes.size;
  if (deadNodes === 0 || !run.podsOf(workload).every(({ spec }) => run.deadNodes.has(spec.nodeName ?? '')))
    return undefined;
  const { spec, path } = workload;
  const namesPlace = (steps: readonly string[]): boolean =>
    /\/(?:zone|hostname)"/.test(JSON.stringify(valueAt(spec, steps) ?? ''));
  const rule =
    spec.nodeName === undefined ? [['nodeSelector'], ['affinity', 'nodeAffinity']].find(namesPlace) : ['nodeName'];
  if (rule === undefined)
    return { cause: 'not-spread', field: [...path, 'spec', 'topologySpreadConstraints'], ...words.together(deadNodes) };
  return { cause: 'not-spread', field: [...path, 'spec', ...rule], ...words.pinned({ rule: rule.at(-1), deadNodes }) };
}

function placeText(deadNodes: number): string {
  return deadNodes === 1 ? 'on one node' : 'in one zone';
}

/** The field that limits evictions, and its words: `minAvailable: 2`. */
function limitOf(budget: KubeObject): { readonly field: readonly string[]; readonly text: string } {
  const name = valueAt(budget, ['spec', 'minAvailable']) === undefined ? 'maxUnavailable' : 'minAvailable';
  const value = valueAt(budget, ['spec', name]) as number | string | undefined;
  return { field: ['spec', name], text: value === undefined ? 'no limit' : `${name}: ${value}` };
}
