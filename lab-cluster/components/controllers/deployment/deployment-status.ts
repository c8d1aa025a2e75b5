// Calculates and writes a Deployment's status: counts, availability and progress.
// Models pkg/controller/deployment/progress.go and sync.go (calculateStatus).
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import type { Deployment, DeploymentStatus } from '../../../api/apps/deployment/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { type Condition, keyOf } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { conditionOf, withCondition, withoutCondition } from '../shared/conditions.ts';
import {
  availableReplicas,
  hasProgressDeadline,
  maxUnavailable,
  replicasOf,
  wantedReplicas,
} from './deployment-math.ts';
import {
  allOf,
  deploymentCondition,
  writeDeploymentStatus,
  type DeploymentPass,
  type Rollout,
} from './deployment-pass.ts';

/** Whether all wanted pods have the new template and are available, and no other pods exist. */
export function isComplete(deployment: Deployment, status: DeploymentStatus): boolean {
  const wanted = replicasOf(deployment);
  return (
    (status.updatedReplicas ?? 0) === wanted &&
    (status.replicas ?? 0) === wanted &&
    (status.availableReplicas ?? 0) === wanted &&
    (status.observedGeneration ?? 0) >= (deployment.metadata.generation ?? 0)
  );
}

/** Writes only counts and availability, for Deployments that are paused, being scaled or being deleted. */
export function* writeCounts(pass: DeploymentPass, rollout: Rollout): Task<Status | undefined> {
  return yield* writeIfNew(pass, calculateStatus(pass, rollout));
}

/** Writes counts, availability and progress. If nothing changed, the next pass runs at the progress deadline. */
export function* writeRolloutStatus(pass: DeploymentPass, rollout: Rollout): Task<Status | undefined> {
  const { deployment } = pass;
  const counted = calculateStatus(pass, rollout);
  let conditions = counted.conditions ?? [];
  if (!hasProgressDeadline(deployment)) conditions = withoutCondition(conditions, 'Progressing');
  const present = conditionOf(deployment.status.conditions, 'Progressing');
  const wasComplete =
    (counted.replicas ?? 0) === (counted.updatedReplicas ?? 0) && present?.reason === 'NewReplicaSetAvailable';
  if (hasProgressDeadline(deployment) && !wasComplete)
    conditions = withProgress(pass, rollout, counted, conditions, present);
  const failure = replicaFailure(rollout);
  conditions =
    failure === undefined ? withoutCondition(conditions, 'ReplicaFailure') : withCondition(conditions, failure);
  const status = { ...counted, conditions };
  if (deepEqual(deployment.status, status)) {
    requeueAtDeadline(pass);
    return undefined;
  }
  return yield* writeIfNew(pass, status);
}

function* writeIfNew(pass: DeploymentPass, status: DeploymentStatus): Task<Status | undefined> {
  if (deepEqual(pass.deployment.status, status)) return undefined;
  pass.deployment = { ...pass.deployment, status };
  return yield* writeDeploymentStatus(pass, {
    type: 'counts',
    pods: status.replicas ?? 0,
    updated: status.updatedReplicas ?? 0,
    available: status.availableReplicas ?? 0,
  });
}

function calculateStatus(pass: DeploymentPass, rollout: Rollout): DeploymentStatus {
  const { deployment } = pass;
  const all = allOf(rollout);
  const available = availableReplicas(all);
  const unavailable = Math.max(0, wantedReplicas(all) - available);
  const replicas = all.reduce((sum, set) => sum + set.status.replicas, 0);
  const ready = all.reduce((sum, set) => sum + (set.status.readyReplicas ?? 0), 0);
  const updated = rollout.current?.status.replicas ?? 0;
  const enough = available >= replicasOf(deployment) - maxUnavailable(deployment);
  const condition = enough
    ? deploymentCondition(pass, 'Available', 'True', 'MinimumReplicasAvailable', 'Deployment has minimum availability.')
    : deploymentCondition(
        pass,
        'Available',
        'False',
        'MinimumReplicasUnavailable',
        'Deployment does not have minimum availability.',
      );
  const { collisionCount } = deployment.status;
  return {
    ...(deployment.metadata.generation === undefined ? {} : { observedGeneration: deployment.metadata.generation }),
    ...(replicas > 0 ? { replicas } : {}),
    ...(updated > 0 ? { updatedReplicas: updated } : {}),
    ...(ready > 0 ? { readyReplicas: ready } : {}),
    ...(available > 0 ? { availableReplicas: available } : {}),
    ...(unavailable > 0 ? { unavailableReplicas: unavailable } : {}),
    ...(releaseOf(pass.tools.sim).has('DeploymentReplicaSetTerminatingReplicas') && terminatingOf(rollout)),
    conditions: withCondition(deployment.status.conditions, condition),
    ...(collisionCount === undefined ? {} : { collisionCount }),
  };
}

/** The sum is unknown while a ReplicaSet has a status from a controller that did not count them. */
function terminatingOf(rollout: Rollout): Pick<DeploymentStatus, 'terminatingReplicas'> {
  let terminatingReplicas = 0;
  for (const { status } of allOf(rollout)) {
    if (status.terminatingReplicas === undefined && status.observedGeneration !== undefined) return {};
    terminatingReplicas += status.terminatingReplicas ?? 0;
  }
  return { terminatingReplicas };
}

function withProgress(
  pass: DeploymentPass,
  { current }: Rollout,
  status: DeploymentStatus,
  conditions: readonly Condition[],
  present: Condition | undefined,
): readonly Condition[] {
  const { deployment } = pass;
  const what =
    current === undefined ? `Deployment "${deployment.metadata.name}"` : `ReplicaSet "${current.metadata.name}"`;
  if (isComplete(deployment, status)) {
    return withCondition(
      conditions,
      deploymentCondition(
        pass,
        'Progressing',
        'True',
        'NewReplicaSetAvailable',
        `${what} has successfully progressed.`,
      ),
    );
  }
  if (madeProgress(deployment.status, status)) {
    const condition = deploymentCondition(pass, 'Progressing', 'True', 'ReplicaSetUpdated', `${what} is progressing.`);
    const since = present?.status === 'True' ? present.lastTransitionTime : undefined;
    // Removed first, so that lastUpdateTime changes although status and reason stay the same. The deadline counts from
    // that time.
    return withCondition(
      withoutCondition(conditions, 'Progressing'),
      since === undefined ? condition : { ...condition, lastTransitionTime: since },
    );
  }
  if (hasTimedOut(pass, present)) {
    pass.acts.push({
      type: 'time-out',
      seconds: deployment.spec.progressDeadlineSeconds ?? 0,
      isNew: hasDeadline(present),
    });
    return withCondition(
      conditions,
      deploymentCondition(
        pass,
        'Progressing',
        'False',
        'ProgressDeadlineExceeded',
        `${what} has timed out progressing.`,
      ),
    );
  }
  return conditions;
}

function madeProgress(before: DeploymentStatus, after: DeploymentStatus): boolean {
  const oldPods = (status: DeploymentStatus): number => (status.replicas ?? 0) - (status.updatedReplicas ?? 0);
  return (
    (after.updatedReplicas ?? 0) > (before.updatedReplicas ?? 0) ||
    oldPods(after) < oldPods(before) ||
    (after.readyReplicas ?? 0) > (before.readyReplicas ?? 0) ||
    (after.availableReplicas ?? 0) > (before.availableReplicas ?? 0)
  );
}

function hasTimedOut(pass: DeploymentPass, present: Condition | undefined): boolean {
  if (present?.reason === 'ProgressDeadlineExceeded') return true;
  return hasDeadline(present) && deadlineUs(pass, present) < pass.tools.sim.clock.nowUs;
}

/** A finished rollout stays finished even if pods fail later. A rollout that has timed out cannot time out again. */
function hasDeadline(present: Condition | undefined): present is Condition {
  return (
    present !== undefined &&
    present.reason !== 'NewReplicaSetAvailable' &&
    present.reason !== 'ProgressDeadlineExceeded'
  );
}

function deadlineUs({ deployment, tools }: DeploymentPass, condition: Condition): number {
  return (
    tools.sim.clock.calendar.instantOf(condition.lastUpdateTime ?? deployment.metadata.creationTimestamp) +
    (deployment.spec.progressDeadlineSeconds ?? 0) * 1_000_000
  );
}

/**
 * Models requeueStuckDeployment. Upstream also requeues finished rollouts whose pods fail later. After the deadline
 * that causes endless passes, none of which can change anything, so this function does not.
 */
function requeueAtDeadline(pass: DeploymentPass): void {
  const { deployment, tools, ctx } = pass;
  const present = conditionOf(deployment.status.conditions, 'Progressing');
  if (!hasProgressDeadline(deployment) || !hasDeadline(present)) return;
  const leftMs = (deadlineUs(pass, present) - tools.sim.clock.nowUs) / 1000;
  // In the background, because a cluster that only waits for this deadline counts as idle.
  tools.queue.addAfter(keyOf(deployment), leftMs + 1000, ctx, 'background');
}

/** The ReplicaFailure condition of the new ReplicaSet, or else of an old one. */
function replicaFailure({ current, old }: Rollout): Condition | undefined {
  for (const set of current === undefined ? old : [current, ...old]) {
    const failure = conditionOf(set.status.conditions, 'ReplicaFailure');
    if (failure?.status === 'True') return { ...failure, lastUpdateTime: failure.lastTransitionTime ?? '' };
  }
  return undefined;
}
