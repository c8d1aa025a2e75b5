// Calculates and writes a StatefulSet's status.
// Models updateStatus and completeRollingUpdate of pkg/controller/statefulset, and stateful_set_status_updater.go.
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { statefulSets } from '../../../api/apps/stateful-set/kind.ts';
import type { StatefulSet, StatefulSetStatus } from '../../../api/apps/stateful-set/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { StatefulSetPass } from './statefulset-pass.ts';
import { isAvailable, isRunningAndReady, isTerminating, replicasOf, REVISION_LABEL } from './statefulset-pods.ts';

const attempts = 5;
const retryMs = 10;
const compared = [
  'replicas',
  'currentReplicas',
  'readyReplicas',
  'updatedReplicas',
  'currentRevision',
  'availableReplicas',
  'updateRevision',
] as const;

/** `replaced` pods had the old template when the pass started, and were deleted since. */
export function statusOf(
  { set, revisions, tools }: StatefulSetPass,
  pods: readonly Pod[],
  replaced: number,
): StatefulSetStatus {
  const { current, update, collisionCount } = revisions;
  const count = (matches: (pod: Pod) => boolean): number => pods.filter(matches).length;
  const ofRevision = (name: string): number =>
    count((pod) => !isTerminating(pod) && pod.metadata.labels?.[REVISION_LABEL] === name);
  const replicas = pods.length;
  const readyReplicas = count(isRunningAndReady);
  const updatedReplicas = ofRevision(update.metadata.name);
  const wanted = replicasOf(set);
  const canComplete =
    set.spec.updateStrategy?.type === 'RollingUpdate' || releaseOf(tools.sim).has('OnDeleteCompletesRevision');
  const isComplete = canComplete && [updatedReplicas, readyReplicas, replicas].every((number) => number === wanted);
  const currentReplicas = isComplete ? updatedReplicas : Math.max(0, ofRevision(current.metadata.name) - replaced);
  return {
    ...(set.metadata.generation === undefined ? {} : { observedGeneration: set.metadata.generation }),
    replicas,
    ...(readyReplicas > 0 ? { readyReplicas } : {}),
    ...(currentReplicas > 0 ? { currentReplicas } : {}),
    ...(updatedReplicas > 0 ? { updatedReplicas } : {}),
    currentRevision: (isComplete ? update : current).metadata.name,
    updateRevision: update.metadata.name,
    collisionCount,
    availableReplicas: count((pod) => isRunningAndReady(pod) && isAvailable(set, pod, tools.sim.clock)),
  };
}

/** Writes the status if it changed. After a conflict, writes it into the newer version of the object. */
export function* writeStatus(
  { tools, ctx, set, acts }: StatefulSetPass,
  status: StatefulSetStatus,
): Task<Status | undefined> {
  const { observedGeneration = 0 } = set.status;
  const isSame = compared.every((field) => (status[field] ?? 0) === (set.status[field] ?? 0));
  if (isSame && (status.observedGeneration ?? 0) <= observedGeneration) return undefined;
  let latest: StatefulSet = set;
  for (let attempt = 1; ; attempt++) {
    const written = yield* tools.client.updateStatus(ctx, statefulSets, { ...latest, status });
    if (written.ok) {
      acts.push({ type: 'status', updated: status.updatedReplicas ?? 0 });
      return undefined;
    }
    if (written.status.reason !== 'Conflict' || attempt === attempts) return written.status;
    yield* sleep(tools.sim, retryMs, ctx.background);
    latest = tools.informer(statefulSets).get(keyOf(set)) ?? latest;
  }
}
