// The Deployment controller: creates a ReplicaSet for each version of the template, and replaces pods gradually.
// Models pkg/controller/deployment/deployment_controller.go.
import { deployments } from '../../../api/apps/deployment/kind.ts';
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import { replicaSets, type ReplicaSet } from '../../../api/apps/replica-set/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { controllerIn, controllerOf, keyOf } from '../../../api/shared/object/object.ts';
import { isEmptySelector, matchesSelector } from '../../../api/shared/selectors/selector.ts';
import type { InformerHandlers } from '../../client/informer-types.ts';
import { done, retry, type Outcome, type PassReport } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { claim } from '../shared/adoption.ts';
import { conditionOf, withCondition } from '../shared/conditions.ts';
import { defineController, watch, watchFor, watchWith, type Tools } from '../define-controller.ts';
import { availableReplicas, hasProgressDeadline, replicasOf, wantedReplicas } from './deployment-math.ts';
import { deploymentCondition, writeDeploymentStatus, type DeploymentPass } from './deployment-pass.ts';
import { findRollout } from './deployment-revisions.ts';
import { replaceAll, rollForward } from './deployment-rollout.ts';
import { deleteOldRevisions, isScalingEvent, scaleRollout } from './deployment-scale.ts';
import { writeCounts } from './deployment-status.ts';
import { indexByController, ownedBy } from '../shared/owner-index.ts';
import { isNamespaceTerminating } from '../shared/pod-writes.ts';
import { objectGone } from '../../client/routine-decisions.ts';
import { MAX_NAMED, recorded } from '../shared/workload-decisions.ts';
import { deploymentSynced } from './deployment-decisions.ts';

export const deploymentController = defineController({
  name: 'deployment-controller',
  watches: [watch(deployments), watchFor(replicaSets, keysOfReplicaSet), watchWith(pods, podHandlers)],
  // This controller remembers nothing between passes. It only needs indexes, to find objects by their owner.
  memory(tools) {
    indexByController(tools.informer(replicaSets));
    indexByController(tools.informer(pods));
    return undefined;
  },
  reconcile,
});

/**
 * Runs one pass for the Deployment with this key. Like all work in the simulation, it is a generator: `yield*` waits in
 * virtual time, as `await` would in real time.
 */
function* reconcile(tools: Tools, ctx: Context, key: string): Task<Outcome> {
  const deployment = tools.informer(deployments).get(key);
  if (deployment === undefined) return done(objectGone({ kind: 'Deployment', key }));
  const pass: DeploymentPass = { tools, ctx, deployment, current: undefined, acts: [] };
  // Adopts the ReplicaSets that match the selector and have no owner, and releases those that no longer match.
  const { objects: sets, problem: claimProblem } = yield* claim<Deployment, ReplicaSet>(ctx, {
    client: tools.client,
    ownerKind: deployments,
    owner: deployment,
    selector: deployment.spec.selector,
    ownedKind: replicaSets,
    owned: tools.informer(replicaSets),
    acts: pass.acts,
  });
  const problem = claimProblem ?? (yield* sync(pass, sets));
  const report = reportOf(pass, sets);
  // In a terminating namespace no object can be created. The Deployment will be deleted with the namespace.
  if (problem !== undefined && !isNamespaceTerminating(problem)) return retry(problem, report);
  return done(report);
}

/** What the pass saw and did, as facts for the trace. The cluster view turns them into a sentence. */
function reportOf({ deployment, current, acts }: DeploymentPass, sets: readonly ReplicaSet[]): PassReport {
  const newPods = current === undefined ? 0 : replicasOf(current);
  return deploymentSynced({
    name: deployment.metadata.name,
    wanted: replicasOf(deployment),
    strategy: deployment.spec.strategy,
    minReadySeconds: deployment.spec.minReadySeconds ?? 0,
    setCount: sets.length,
    firstSets: sets.slice(0, MAX_NAMED).map((set) => ({
      name: set.metadata.name,
      uid: set.metadata.uid,
      size: replicasOf(set),
      available: set.status.availableReplicas ?? 0,
    })),
    current: current?.metadata.uid,
    oldPods: wantedReplicas(sets) - newPods,
    newPods,
    available: availableReplicas(sets),
    acts: recorded(acts),
  });
}

/**
 * Decides whether to roll out, only to scale, or only to update the status. Returns the error of a request that failed,
 * if any.
 */
function* sync(pass: DeploymentPass, sets: readonly ReplicaSet[]): Task<Status | undefined> {
  const { deployment } = pass;
  if (isEmptySelector(deployment.spec.selector)) return yield* rejectEmptySelector(pass);
  if (deployment.metadata.deletionTimestamp !== undefined) {
    pass.acts.push({ type: 'deleting' });
    return yield* countOnly(pass, sets);
  }
  const problem = yield* writePauseCondition(pass);
  if (problem !== undefined) return problem;
  if (deployment.spec.paused === true) return yield* scaleOnly(pass, sets);
  // With 'leave', a missing ReplicaSet is not created yet. `replaceAll` or `rollForward` creates it.
  const rollout = yield* findRollout(pass, sets, 'leave');
  if (!rollout.ok) return rollout.status;
  if (isScalingEvent(pass, rollout.value)) return yield* scaleOnly(pass, sets);
  if (deployment.spec.strategy?.type === 'Recreate') {
    const podInformer = pass.tools.informer(pods);
    return yield* replaceAll(pass, sets, (set) => ownedBy(podInformer, set.metadata.uid));
  }
  return yield* rollForward(pass, sets);
}

/** Updates the numbers in the status, and neither creates nor resizes a ReplicaSet. */
function* countOnly(pass: DeploymentPass, sets: readonly ReplicaSet[]): Task<Status | undefined> {
  const rollout = yield* findRollout(pass, sets, 'leave');
  return rollout.ok ? yield* writeCounts(pass, rollout.value) : rollout.status;
}

/** Resizes the existing ReplicaSets, and starts no new revision. */
function* scaleOnly(pass: DeploymentPass, sets: readonly ReplicaSet[]): Task<Status | undefined> {
  const rollout = yield* findRollout(pass, sets, 'leave');
  if (!rollout.ok) return rollout.status;
  const problem = yield* scaleRollout(pass, rollout.value);
  if (problem !== undefined) return problem;
  if (pass.deployment.spec.paused === true) {
    pass.acts.push({ type: 'paused' });
    const cleanupProblem = yield* deleteOldRevisions(pass, rollout.value.old);
    if (cleanupProblem !== undefined) return cleanupProblem;
  }
  return yield* writeCounts(pass, rollout.value);
}

function* rejectEmptySelector(pass: DeploymentPass): Task<Status | undefined> {
  const { deployment, tools, ctx } = pass;
  tools.recorder.event(
    ctx,
    deployment,
    'Warning',
    'SelectingAll',
    'This deployment is selecting all pods. A non-empty selector is required.',
  );
  const { generation = 0 } = deployment.metadata;
  if ((deployment.status.observedGeneration ?? 0) >= generation) return undefined;
  pass.deployment = { ...deployment, status: { ...deployment.status, observedGeneration: generation } };
  return yield* writeDeploymentStatus(pass, { type: 'selects-all' });
}

/**
 * Writes a condition when a rollout is paused or resumed, because the progress deadline does not run during a pause.
 */
function* writePauseCondition(pass: DeploymentPass): Task<Status | undefined> {
  const { deployment } = pass;
  const present = conditionOf(deployment.status.conditions, 'Progressing');
  if (!hasProgressDeadline(deployment) || present?.reason === 'ProgressDeadlineExceeded') return undefined;
  const paused = deployment.spec.paused === true;
  if (paused === (present?.reason === 'DeploymentPaused')) return undefined;
  const reason = paused ? 'DeploymentPaused' : 'DeploymentResumed';
  const message = paused ? 'Deployment is paused' : 'Deployment is resumed';
  const condition = deploymentCondition(pass, 'Progressing', 'Unknown', reason, message);
  pass.deployment = {
    ...deployment,
    status: { ...deployment.status, conditions: withCondition(deployment.status.conditions, condition) },
  };
  return yield* writeDeploymentStatus(pass, { type: paused ? 'pause' : 'resume' });
}

/** The Deployment that controls a ReplicaSet, or for an orphan, all Deployments that can adopt it. */
function keysOfReplicaSet(set: ReplicaSet, tools: Tools): readonly string[] {
  const owner = controllerOf(set);
  const { namespace, labels } = set.metadata;
  if (owner !== undefined) return owner.kind === 'Deployment' ? [`${namespace}/${owner.name}`] : [];
  const keys: string[] = [];
  for (const deployment of tools.informer(deployments).list()) {
    if (deployment.metadata.namespace === namespace && matchesSelector(deployment.spec.selector, labels))
      keys.push(keyOf(deployment));
  }
  return keys;
}

/** Only the strategy Recreate waits for pods to stop. For all else, changes of the ReplicaSets are enough. */
function podHandlers(tools: Tools): InformerHandlers<Pod> {
  return {
    delete(pod, ctx) {
      const set = controllerIn(tools.informer(replicaSets), replicaSets, pod);
      const deployment = set && controllerIn(tools.informer(deployments), deployments, set);
      if (deployment?.spec.strategy?.type === 'Recreate') tools.queue.add(keyOf(deployment), ctx);
    },
  };
}
