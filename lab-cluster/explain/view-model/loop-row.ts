// The row of a control loop in the picture: desired and actual state, why they differ, and whether its pods fail.
import { controllerIn } from '../../api/networking/ingress/controllers.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { runsStandIn } from '../judge/uncertainty.ts';
import type { DaemonSet } from '../../api/apps/daemon-set/types.ts';
import type { Deployment } from '../../api/apps/deployment/types.ts';
import type { ReplicaSet } from '../../api/apps/replica-set/kind.ts';
import type { StatefulSet } from '../../api/apps/stateful-set/types.ts';
import type { ReplicationController } from '../../api/core/replication-controller/kind.ts';
import type { Condition } from '../../api/shared/object/object.ts';
import type { LoopRow, PodRow } from './picture-types.ts';
import { workloadCounts } from './workload-counts.ts';

export type Workload = Deployment | ReplicaSet | StatefulSet | DaemonSet | ReplicationController;

/** The pods of one workload that are not ready. */
export interface Unready {
  /** How many there are, by the reason that their row gives. */
  readonly counts: Map<string, number>;
  /** The reason of the first broken pod, or an empty text. */
  brokenReason: string;
}

/** `isReplaced`: the pod has failed permanently, and its controller creates another one. */
export function countUnready(unready: Map<string, Unready>, row: PodRow, isReplaced: boolean): void {
  if (row.ready || row.workload === '') return;
  let podsOfLoop = unready.get(row.workload);
  if (podsOfLoop === undefined) {
    podsOfLoop = { counts: new Map(), brokenReason: '' };
    unready.set(row.workload, podsOfLoop);
  }
  const isBroken = row.health === 'broken' && !isReplaced;
  if (isBroken && podsOfLoop.brokenReason === '') podsOfLoop.brokenReason = row.healthReason;
  // "Running" alone would suggest that the pod has no problem.
  const word = isBroken ? row.healthReason : row.status === 'Running' ? 'not ready' : row.status;
  podsOfLoop.counts.set(word, (podsOfLoop.counts.get(word) ?? 0) + 1);
}

const rows = new WeakMap<Workload, LoopRow>();

/** Returns the same row for the same object, as long as the reasons of its pods do not change. */
export function loopRow(
  object: Workload,
  unready: ReadonlyMap<string, Unready>,
  edited: ReadonlySet<Workload>,
): LoopRow {
  const { namespace = '', name } = object.metadata;
  const key = `${object.kind.toLowerCase()}s/${namespace}/${name}`;
  const podsOfLoop = unready.get(key);
  const health = workloadHealth(object, podsOfLoop?.brokenReason ?? '');
  const reason = reasonOf(object, podsOfLoop);
  const { wanted, ready, updated, total } = workloadCounts(object);
  const hasOldPods = updated < total || edited.has(object);
  const known = rows.get(object);
  const hasSameHealth = known?.health === health.health && known.healthReason === health.healthReason;
  if (known?.reason === reason && hasSameHealth && (known.hasOldPods ?? false) === hasOldPods) return known;
  const row: LoopRow = {
    key,
    kind: object.kind,
    namespace,
    name,
    desired: wanted,
    actual: ready,
    ...health,
    reason,
    ...(hasOldPods && { hasOldPods }),
    ...((controllerIn(workloadOf(object)?.spec.containers) !== undefined || runsStandIn(object)) && {
      isSupporting: true,
    }),
  };
  rows.set(object, row);
  return row;
}

/**
 * `brokenReason` is the reason of a broken pod, or empty. It counts only while the workload has not reached its desired
 * state.
 */
function workloadHealth(object: Workload, brokenReason: string): Pick<LoopRow, 'health' | 'healthReason'> {
  const failed = failedCondition(object);
  const isDone = isSatisfied(object);
  if (brokenReason !== '' && !isDone) return { health: 'broken', healthReason: brokenReason };
  if (failed !== undefined) return { health: 'broken', healthReason: failed.reason ?? failed.type };
  return { health: isDone ? 'ready' : 'waiting', healthReason: '' };
}

function isSatisfied(object: Workload): boolean {
  const { wanted, ready, updated, toUpdate } = workloadCounts(object);
  return ready >= wanted && updated >= toUpdate;
}

function failedCondition({ kind, status }: Workload): Condition | undefined {
  const failure = conditionOf(status.conditions, 'ReplicaFailure');
  if (failure?.status === 'True') return failure;
  const progressing = kind === 'Deployment' ? conditionOf(status.conditions, 'Progressing') : undefined;
  return progressing?.status === 'False' ? progressing : undefined;
}

/** Empty when desired and actual state agree. */
function reasonOf(object: Workload, unready: Unready | undefined): string {
  const isDone = isSatisfied(object);
  const failed = failedCondition(object);
  // The reason of a broken pod is more specific than the condition that follows from it.
  const isExplained = !isDone && unready !== undefined && unready.brokenReason !== '';
  if (failed !== undefined && !isExplained) return failed.message ?? failed.reason ?? '';
  if (!isExplained) {
    if (object.kind === 'Deployment' && object.spec.paused === true) return 'paused';
    const { updated, total, toUpdate } = workloadCounts(object);
    if (updated < total && updated < toUpdate) return `${updated} of ${toUpdate} updated`;
  }
  if (isDone) return '';
  return [...(unready?.counts ?? [])].map(([word, count]) => `${count} ${word}`).join(', ');
}

export function conditionOf(conditions: readonly Condition[] | undefined, type: string): Condition | undefined {
  return conditions?.find((condition) => condition.type === type);
}
