// The data of one reconcile pass over a Deployment: the objects that it works on, and its acts for the trace.
import { deployments } from '../../../api/apps/deployment/kind.ts';
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import type { ReplicaSet } from '../../../api/apps/replica-set/kind.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Condition } from '../../../api/shared/object/object.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { Tools } from '../define-controller.ts';
import type { DeploymentAct, StatusAct } from './deployment-decisions.ts';

export interface DeploymentPass {
  readonly tools: Tools;
  readonly ctx: Context;
  /**
   * The Deployment with this pass's changes. As upstream, a status update within a pass does not update its
   * resourceVersion. The next write then causes a conflict, and the pass is repeated with fresh data.
   */
  deployment: Deployment;
  /** The ReplicaSet that already had the current template. */
  current: ReplicaSet | undefined;
  readonly acts: DeploymentAct[];
}

/** The ReplicaSets of a Deployment: the one with the current template, and the older ones. */
export interface Rollout {
  readonly current: ReplicaSet | undefined;
  readonly old: readonly ReplicaSet[];
}

/** The result of a step: a value, or the failed request that ends the pass. */
export type Step<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly status: Status };

export function step<T>(value: T): Step<T> {
  return { ok: true, value };
}

export function allOf({ current, old }: Rollout): readonly ReplicaSet[] {
  return current === undefined ? old : [...old, current];
}

/** The ReplicaSets that want at least one pod. */
export function activeOf(sets: readonly ReplicaSet[]): readonly ReplicaSet[] {
  return sets.filter((set) => (set.spec.replicas ?? 1) > 0);
}

export function byCreation(left: ReplicaSet, right: ReplicaSet): number {
  const [one, other] = [left.metadata.creationTimestamp, right.metadata.creationTimestamp];
  if (one !== other) return one < other ? -1 : 1;
  return left.metadata.name < right.metadata.name ? -1 : left.metadata.name > right.metadata.name ? 1 : 0;
}

export function deploymentCondition(
  pass: DeploymentPass,
  type: 'Progressing' | 'Available',
  status: Condition['status'],
  reason: string,
  message: string,
): Condition {
  const now = pass.tools.sim.clock.timestamp;
  return { type, status, lastUpdateTime: now, lastTransitionTime: now, reason, message };
}

/** Writes the Deployment's status with this pass's changes. */
export function* writeDeploymentStatus(pass: DeploymentPass, act: StatusAct): Task<Status | undefined> {
  const written = yield* pass.tools.client.updateStatus(pass.ctx, deployments, pass.deployment);
  if (!written.ok) return written.status;
  pass.acts.push(act);
  return undefined;
}
