// The pod garbage collector: deletes pods that no kubelet will end, and the oldest finished pods of a cluster that has
// too many.
// Models pkg/controller/podgc/gc_controller.go. Upstream checks all pods every 20 s; this one waits for that instant
// only if it has work.
import { nodes } from '../../api/core/node/kind.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import { pods } from '../../api/core/pod/kind.ts';
import { isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { done, type Outcome, requeueAfter, retry } from '../client/reconcile-loop.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import type { Context, Micros, Task } from '../../base/sim/sim.ts';
import { conditionOf } from './shared/conditions.ts';
import { defineController, type Tools, watchFor, watchWith } from './define-controller.ts';
import { nothingToDo } from '../client/routine-decisions.ts';
import { type GarbageCause, garbageDeleted, garbageFound, nodeReturned } from './decisions.ts';

interface Memory {
  /** When the garbage of a key can be deleted. */
  readonly dueUs: Map<string, Micros>;
  finishedPods: number;
}

interface Garbage {
  readonly pods: readonly Pod[];
  readonly cause: GarbageCause;
}

const checkPeriodUs = 20_000_000;
/** A waiting time, because the node may be created again, or the local copy of the nodes may be stale. */
const quarantineUs = 40_000_000;
/** The default of --terminated-pod-gc-threshold. */
const MAX_FINISHED = 12_500;
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';
const byNode = 'node';
/** Keys are names of nodes, and these two, which no node can have. */
const UNSCHEDULED = '(unscheduled)';
const FINISHED = '(finished)';

export const podGarbageCollector = defineController<Memory>({
  name: 'pod-garbage-collector',
  watches: [
    watchFor(nodes, ({ metadata: { name } }, tools) => (isLost(tools, name) ? [name] : [])),
    watchWith(pods, podHandlers),
  ],
  memory(tools) {
    tools.informer(pods).addIndex(byNode, (pod) => [pod.spec.nodeName ?? '']);
    return { dueUs: new Map(), finishedPods: 0 };
  },
  nameOf: (key) => (key === UNSCHEDULED || key === FINISHED ? 'pods' : `nodes/${key}`),
  role: {
    plain:
      'The pod garbage collector deletes pods that no kubelet will end, for example because their node no longer exists.',
    port: 'The clerk who removes the crates of lost ships from the list.',
    office: 'The person who clears the desks in rooms that no longer exist.',
  },
  reconcile,
});

function isTerminating({ metadata }: Pod): boolean {
  return metadata.deletionTimestamp !== undefined;
}

/** Nearly all changes concern working nodes and need no pass. */
function isLost({ informer }: Tools<Memory>, name: string): boolean {
  const node = informer(nodes).get(name);
  return node === undefined || isOutOfService(node);
}

function isOutOfService({ spec, status }: KubeNode): boolean {
  return (
    spec.taints?.some(({ key }) => key === OUT_OF_SERVICE) === true &&
    conditionOf(status.conditions, 'Ready')?.status !== 'True'
  );
}

function podHandlers(tools: Tools<Memory>) {
  const { memory, queue } = tools;
  const see = (pod: Pod, previous: Pod | undefined, ctx: Context): void => {
    memory.finishedPods += Number(isPodTerminal(pod)) - Number(previous !== undefined && isPodTerminal(previous));
    if (memory.finishedPods > MAX_FINISHED) queue.add(FINISHED, ctx);
    const { nodeName } = pod.spec;
    if (nodeName ? isLost(tools, nodeName) : isTerminating(pod) && !isPodTerminal(pod))
      queue.add(nodeName || UNSCHEDULED, ctx);
  };
  return {
    add: (pod: Pod, ctx: Context): void => see(pod, undefined, ctx),
    update: (pod: Pod, previous: Pod, ctx: Context): void => see(pod, previous, ctx),
    delete(pod: Pod): void {
      if (isPodTerminal(pod)) memory.finishedPods--;
    },
  };
}

function* reconcile(tools: Tools<Memory>, ctx: Context, key: string): Task<Outcome> {
  const { client, memory, sim } = tools;
  const { pods: found, cause } = garbageOf(tools, key);
  const isOrphaned = cause.type === 'nodeGone';
  // Only a finalizer keeps such a pod.
  const garbage = found.filter((pod) => !isPodTerminal(pod) || pod.metadata.deletionGracePeriodSeconds !== 0);
  if (garbage.length === 0) {
    memory.dueUs.delete(key);
    return done(nothingToDo);
  }
  const { nowUs } = sim.clock;
  const dueUs =
    memory.dueUs.get(key) ?? nowUs + checkPeriodUs - (nowUs % checkPeriodUs) + (isOrphaned ? quarantineUs : 0);
  memory.dueUs.set(key, dueUs);
  if (nowUs < dueUs) return requeueAfter((dueUs - nowUs) / 1000, garbageFound(cause));
  if (isOrphaned) {
    const live = yield* client.get(ctx, nodes, undefined, key);
    if (!live.ok && live.status.reason !== 'NotFound') return retry(live.status);
    if (live.ok) {
      memory.dueUs.delete(key);
      return done(nodeReturned(key));
    }
  }
  for (const pod of garbage) {
    const problem = yield* remove(tools, ctx, pod, isOrphaned ? [disruptionOf(tools, pod)] : []);
    if (problem !== undefined) return retry(problem);
  }
  memory.dueUs.delete(key);
  return done(garbageDeleted({ cause, pods: garbage.length }));
}

function garbageOf({ informer }: Tools<Memory>, key: string): Garbage {
  if (key === FINISHED) {
    const finished = [...informer(pods).list()].filter(isPodTerminal).sort(evictedThenOldest);
    return {
      pods: finished.slice(0, -MAX_FINISHED),
      cause: { type: 'finished', kept: MAX_FINISHED },
    };
  }
  if (key === UNSCHEDULED) {
    const unscheduled = informer(pods).byIndex(byNode, '').filter(isTerminating);
    return { pods: unscheduled, cause: { type: 'unscheduled' } };
  }
  const here = informer(pods).byIndex(byNode, key);
  const node = informer(nodes).get(key);
  if (node === undefined) return { pods: here, cause: { type: 'nodeGone', node: key } };
  const terminating = isOutOfService(node) ? here.filter(isTerminating) : [];
  return { pods: terminating, cause: { type: 'outOfService', node: key } };
}

function evictedThenOldest(left: Pod, right: Pod): number {
  const rank = ({ status, metadata }: Pod): string =>
    `${Number(status.reason !== 'Evicted')} ${metadata.creationTimestamp} ${metadata.name}`;
  return rank(left) < rank(right) ? -1 : Number(rank(left) > rank(right));
}

/** Tells the controllers of Jobs and ReplicaSets that the pod did not fail by its own fault. */
function disruptionOf({ sim }: Tools<Memory>, { metadata: { generation } }: Pod): object {
  return {
    ...{ type: 'DisruptionTarget', status: 'True', reason: 'DeletionByPodGC', message: 'PodGC: node no longer exists' },
    ...{ lastProbeTime: null, lastTransitionTime: sim.clock.timestamp },
    ...(generation === undefined ? {} : { observedGeneration: generation }),
  };
}

/** First marks the pod as failed, because no kubelet will. */
function* remove(
  { client }: Tools<Memory>,
  ctx: Context,
  pod: Pod,
  conditions: readonly object[],
): Task<Status | undefined> {
  const { namespace, name, uid, generation } = pod.metadata;
  if (!isPodTerminal(pod)) {
    const status = { phase: 'Failed', observedGeneration: generation, ...(conditions.length > 0 && { conditions }) };
    const marked = yield* client.patch(
      ctx,
      pods,
      namespace,
      name,
      { metadata: { uid }, status },
      'strategic',
      'status',
    );
    if (!marked.ok) return marked.status.reason === 'NotFound' ? undefined : marked.status;
  }
  const deleted = yield* client.delete(ctx, pods, namespace, name, { gracePeriodSeconds: 0 });
  return deleted.ok || deleted.status.reason === 'NotFound' ? undefined : deleted.status;
}
