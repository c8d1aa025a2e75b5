// Deletes the pods that must leave a node for a pod of higher priority. Models prepareCandidateAsync of
// pkg/scheduler/framework/preemption.
import { pods } from '../../api/core/pod/kind.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Context, Task } from '../../base/sim/sim.ts';
import { Promised } from '../../base/sim/task.ts';
import type { Candidate } from './preemption.ts';
import type { SchedulerState } from './scheduler-state.ts';

/** The pod is not tried again before its last victim is being deleted. Then each deleted pod leads to a new attempt. */
export function* evictVictims(
  state: SchedulerState,
  preemptor: Pod,
  { nodeName, victims }: Candidate,
  ctx: Context,
): Task<void> {
  const { cache, queue } = state;
  const { uid } = preemptor.metadata;
  const priority = preemptor.spec.priority ?? 0;
  queue.hold(uid);
  for (const rival of cache.snapshot().nominated.get(nodeName) ?? []) {
    if (rival.priority < priority) yield* dropNomination(state, rival.pod, ctx);
  }
  const others = victims.slice(0, -1).map(({ pod }) => {
    const evicted = new Promised<boolean>();
    state.sim.spawn(
      (function* (): Task<void> {
        evicted.settle(yield* evict(state, preemptor, pod, nodeName, ctx));
      })(),
    );
    return evicted;
  });
  let succeeded = true;
  for (const evicted of others) if (!(yield* evicted.wait())) succeeded = false;
  // The deletion of the last victim must already lead to a new attempt.
  queue.release(uid);
  const last = victims.at(-1);
  if (last !== undefined && !(yield* evict(state, preemptor, last.pod, nodeName, ctx))) succeeded = false;
  if (!succeeded) queue.retry(uid, ctx);
}

/** A pod of lower priority loses its reserved place, and looks for another one. */
function* dropNomination({ cache, queue, client }: SchedulerState, pod: Pod, ctx: Context): Task<void> {
  const { name, namespace, uid } = pod.metadata;
  cache.nominate(pod, '');
  yield* client.patch(ctx, pods, namespace, name, { status: { nominatedNodeName: null } }, 'strategic', 'status');
  queue.retry(uid, ctx);
}

/** False if the API server did not delete the pod. */
function* evict(state: SchedulerState, preemptor: Pod, victim: Pod, nodeName: string, ctx: Context): Task<boolean> {
  const { sim, client } = state;
  const { name, namespace, generation } = victim.metadata;
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'PreemptionByScheduler',
    message: `${preemptor.spec.schedulerName ?? 'default-scheduler'}: preempting to accommodate a higher priority pod`,
    lastProbeTime: null,
    lastTransitionTime: sim.clock.timestamp,
    ...(generation === undefined ? {} : { observedGeneration: generation }),
  };
  const marked = yield* client.patch(
    ctx,
    pods,
    namespace,
    name,
    { status: { conditions: [condition] } },
    'strategic',
    'status',
  );
  if (!marked.ok) return marked.status.reason === 'NotFound';
  const deleted = yield* client.delete(ctx, pods, namespace, name);
  if (!deleted.ok) return deleted.status.reason === 'NotFound';
  const note = `Preempted by pod ${preemptor.metadata.uid} on node ${nodeName}`;
  state.recorderOf(preemptor).event(ctx, victim, { type: 'Normal', reason: 'Preempted', action: 'Preempting', note });
  return true;
}
