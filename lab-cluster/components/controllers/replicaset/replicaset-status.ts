// Calculates and writes the status of a ReplicaSet or ReplicationController.
// Models pkg/controller/replicaset/replica_set_utils.go.
import type { ReplicaSetStatus } from '../../../api/apps/replica-set/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Client } from '../../client/client.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { conditionOf, withCondition, withoutCondition } from '../shared/conditions.ts';
import type { Replicated } from './replicated.ts';

export interface PodCounts {
  readonly active: number;
  readonly fullyLabeled: number;
  readonly ready: number;
  readonly available: number;
}

/** Why pods could not be created or deleted. */
export interface ReplicaFailure {
  readonly reason: 'FailedCreate' | 'FailedDelete';
  readonly problem: Status;
}

export function replicaSetStatus(
  replicaSet: Replicated,
  counts: PodCounts,
  failure: ReplicaFailure | undefined,
  now: string,
  terminatingReplicas: number | undefined,
): ReplicaSetStatus {
  const before = replicaSet.status.conditions;
  const failed = conditionOf(before, 'ReplicaFailure');
  let conditions = before;
  if (failure !== undefined && failed === undefined) {
    const { reason, problem } = failure;
    const condition = {
      type: 'ReplicaFailure',
      status: 'True',
      reason,
      message: problem.message ?? '',
      lastTransitionTime: now,
    } as const;
    conditions = withCondition(before, condition);
  } else if (failure === undefined && failed !== undefined) {
    conditions = withoutCondition(before, 'ReplicaFailure');
  }
  return {
    replicas: counts.active,
    ...(counts.fullyLabeled > 0 ? { fullyLabeledReplicas: counts.fullyLabeled } : {}),
    ...(counts.ready > 0 ? { readyReplicas: counts.ready } : {}),
    ...(counts.available > 0 ? { availableReplicas: counts.available } : {}),
    ...(terminatingReplicas === undefined ? {} : { terminatingReplicas }),
    ...(replicaSet.metadata.generation === undefined ? {} : { observedGeneration: replicaSet.metadata.generation }),
    ...(conditions === undefined || conditions.length === 0 ? {} : { conditions }),
  };
}

/**
 * Writes the status if it changed. After a conflict, reads the object again and writes the status into the newer
 * version.
 */
export function* writeReplicaSetStatus(
  ctx: Context,
  client: Client,
  kind: Kind<Replicated>,
  replicaSet: Replicated,
  status: ReplicaSetStatus,
): Task<Result<Replicated> | undefined> {
  if (deepEqual(replicaSet.status, status)) return undefined;
  const first = yield* client.updateStatus(ctx, kind, { ...replicaSet, status });
  if (first.ok) return first;
  const { namespace, name } = replicaSet.metadata;
  const fresh = yield* client.get(ctx, kind, namespace, name);
  if (!fresh.ok) return fresh;
  return yield* client.updateStatus(ctx, kind, { ...fresh.value, status });
}
