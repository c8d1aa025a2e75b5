// Replaces the pods of a Deployment's old ReplicaSets: a few at a time, or all at once with the strategy Recreate.
// Models pkg/controller/deployment/rolling.go and recreate.go.
import type { ReplicaSet } from '../../../api/apps/replica-set/kind.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { availableReplicas, maxUnavailable, newReplicasWanted, replicasOf, wantedReplicas } from './deployment-math.ts';
import { activeOf, allOf, byCreation, step, type DeploymentPass, type Rollout, type Step } from './deployment-pass.ts';
import { findRollout } from './deployment-revisions.ts';
import { deleteOldRevisions, scaleTo } from './deployment-scale.ts';
import { isComplete, writeRolloutStatus } from './deployment-status.ts';

/** Makes one step: scales the new ReplicaSet up or the old ones down. The next pass sees the result. */
export function* rollForward(pass: DeploymentPass, sets: readonly ReplicaSet[]): Task<Status | undefined> {
  const found = yield* findRollout(pass, sets, 'create');
  if (!found.ok) return found.status;
  const rollout = found.value;
  const { current } = rollout;
  if (current === undefined) return undefined;
  const up = yield* growCurrent(pass, rollout, current);
  if (!up.ok) return up.status;
  // As upstream, the status contains the sizes from before this step.
  if (up.value) return yield* writeRolloutStatus(pass, rollout);
  const down = yield* shrinkOld(pass, rollout, current);
  if (!down.ok) return down.status;
  if (down.value) return yield* writeRolloutStatus(pass, rollout);
  return yield* finish(pass, rollout);
}

/** Removes all old pods, waits until the last one has stopped, and then creates the new ones. */
export function* replaceAll(
  pass: DeploymentPass,
  sets: readonly ReplicaSet[],
  podsOf: (set: ReplicaSet) => readonly Pod[],
): Task<Status | undefined> {
  const before = yield* findRollout(pass, sets, 'leave');
  if (!before.ok) return before.status;
  const active = activeOf(before.value.old);
  for (const set of active) {
    const scaled = yield* scaleTo(pass, set, 0, 'recreate');
    if (!scaled.ok) return scaled.status;
  }
  if (active.length > 0) return yield* writeRolloutStatus(pass, before.value);
  const lingering = before.value.old.some(
    (set) => set.status.replicas > 0 || podsOf(set).some((pod) => !isPodTerminal(pod)),
  );
  if (lingering) {
    pass.acts.push({ type: 'await-stop' });
    return yield* writeRolloutStatus(pass, before.value);
  }
  const found = before.value.current === undefined ? yield* findRollout(pass, sets, 'create') : before;
  if (!found.ok) return found.status;
  const { current } = found.value;
  if (current === undefined) return undefined;
  const scaled = yield* scaleTo(pass, current, replicasOf(pass.deployment), 'restore');
  if (!scaled.ok) return scaled.status;
  return yield* finish(pass, { ...found.value, current: scaled.value });
}

function* finish(pass: DeploymentPass, rollout: Rollout): Task<Status | undefined> {
  if (isComplete(pass.deployment, pass.deployment.status)) {
    const problem = yield* deleteOldRevisions(pass, rollout.old);
    if (problem !== undefined) return problem;
  }
  return yield* writeRolloutStatus(pass, rollout);
}

/** Scales the new ReplicaSet. Returns whether its size changed. */
function* growCurrent(pass: DeploymentPass, rollout: Rollout, current: ReplicaSet): Task<Step<boolean>> {
  const wanted = replicasOf(pass.deployment);
  const size = replicasOf(current);
  if (size === wanted) return step(false);
  const next = size > wanted ? wanted : newReplicasWanted(pass.deployment, allOf(rollout), size);
  if (next === size) return step(false);
  const scaled = yield* scaleTo(
    pass,
    current,
    next,
    next > size && wantedReplicas(rollout.old) > 0 ? 'surge' : 'restore',
  );
  return scaled.ok ? step(true) : scaled;
}

/**
 * Scales old ReplicaSets down: first unavailable pods, then as many others as availability allows. Returns whether a
 * size changed.
 */
function* shrinkOld(pass: DeploymentPass, rollout: Rollout, current: ReplicaSet): Task<Step<boolean>> {
  const active = activeOf(rollout.old);
  if (wantedReplicas(active) === 0) return step(false);
  const minAvailable = replicasOf(pass.deployment) - maxUnavailable(pass.deployment);
  const newUnavailable = replicasOf(current) - (current.status.availableReplicas ?? 0);
  const most = wantedReplicas(allOf(rollout)) - minAvailable - newUnavailable;
  if (most <= 0) {
    pass.acts.push({ type: 'hold', unavailable: newUnavailable });
    return step(false);
  }

  const unhealthy = yield* shrink(pass, [...active].sort(byCreation), most, 'unhealthy');
  if (!unhealthy.ok) return unhealthy;
  const spare = availableReplicas([...unhealthy.value.sets, current]) - minAvailable;
  const healthy = yield* shrink(pass, unhealthy.value.sets, Math.max(0, spare), 'spare');
  if (!healthy.ok) return healthy;
  return step(unhealthy.value.removed + healthy.value.removed > 0);
}

interface Shrunk {
  readonly sets: readonly ReplicaSet[];
  readonly removed: number;
}

/** Removes at most `most` pods, from the oldest ReplicaSet first. With `unhealthy`, the available pods stay. */
function* shrink(
  pass: DeploymentPass,
  sets: readonly ReplicaSet[],
  most: number,
  rule: 'unhealthy' | 'spare',
): Task<Step<Shrunk>> {
  const after: ReplicaSet[] = [];
  let removed = 0;
  for (const set of sets) {
    const kept = rule === 'unhealthy' ? (set.status.availableReplicas ?? 0) : 0;
    const part = Math.max(0, Math.min(most - removed, replicasOf(set) - kept));
    const scaled = yield* scaleTo(pass, set, replicasOf(set) - part, rule);
    if (!scaled.ok) return scaled;
    after.push(scaled.value);
    removed += part;
  }
  return step({ sets: after, removed });
}
