// Taint eviction: deletes pods that do not tolerate a NoExecute taint of their node, at once or when their
// tolerationSeconds are over.
// Models pkg/controller/tainteviction/taint_eviction.go.
import { dropDeadline, noteDeadline } from '../../../base/sim/deadlines.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import type { KubeNode, Taint } from '../../../api/core/node/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { noExecuteTaints, toleratedSeconds } from '../../../api/core/node/toleration-time.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { EventSubject } from '../../client/event-recorder.ts';
import { done, requeueAfter, retry, type Outcome } from '../../client/reconcile-loop.ts';
import type { Context, Micros, Task } from '../../../base/sim/sim.ts';
import { defineController, watchWith, type Tools } from '../define-controller.ts';
import type { Decision } from '../../../base/sim/decision.ts';
import { attempted } from '../../client/pass-decisions.ts';
import { objectLeaving } from '../../client/routine-decisions.ts';
import { taintJudged } from './decisions.ts';

interface Memory {
  /** The time since which a pod has been on a tainted node. */
  readonly since: Map<string, Micros>;
}

const byNode = 'node';

export const taintEvictionController = defineController<Memory>({
  name: 'taint-eviction-controller',
  serviceAccount: 'node-controller',
  watches: [watchWith(pods, podHandlers), watchWith(nodes, nodeHandlers)],
  workers: 8,
  memory(tools) {
    tools.informer(pods).addIndex(byNode, (pod) => [pod.spec.nodeName ?? '']);
    return { since: new Map() };
  },
  reconcile,
});

function podHandlers({ queue, memory, informer, sim }: Tools<Memory>) {
  const see = (pod: Pod, ctx: Context): void => {
    const node = pod.spec.nodeName === undefined ? undefined : informer(nodes).get(pod.spec.nodeName);
    if (memory.since.has(keyOf(pod)) || (node !== undefined && noExecuteTaints(node).length > 0))
      queue.add(keyOf(pod), ctx);
  };
  return {
    add: see,
    update: (pod: Pod, previous: Pod, ctx: Context): void => {
      if (pod.spec !== previous.spec || pod.metadata.deletionTimestamp !== previous.metadata.deletionTimestamp)
        see(pod, ctx);
    },
    delete: (pod: Pod): void => {
      if (memory.since.delete(keyOf(pod))) dropDeadline(sim, { kind: 'eviction', object: `pods/${keyOf(pod)}` });
    },
  };
}

function nodeHandlers({ queue, informer }: Tools<Memory>) {
  const enqueuePods = (node: KubeNode, ctx: Context): void => {
    for (const pod of informer(pods).byIndex(byNode, node.metadata.name)) queue.add(keyOf(pod), ctx);
  };
  return {
    add: (node: KubeNode, ctx: Context): void => {
      if (noExecuteTaints(node).length > 0) enqueuePods(node, ctx);
    },
    update: (node: KubeNode, previous: KubeNode, ctx: Context): void => {
      if (text(noExecuteTaints(node)) !== text(noExecuteTaints(previous))) enqueuePods(node, ctx);
    },
  };
}

function text(taints: readonly Taint[]): string {
  return taints.map((taint) => `${taint.key}=${taint.value ?? ''}`).join();
}

function* reconcile(tools: Tools<Memory>, ctx: Context, key: string): Task<Outcome> {
  const { memory, sim } = tools;
  const pod = tools.informer(pods).get(key);
  if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) {
    memory.since.delete(key);
    return done(objectLeaving({ kind: 'pod', key }));
  }
  const node = tools.informer(nodes).get(pod.spec.nodeName ?? '');
  const taints = node === undefined ? [] : noExecuteTaints(node);
  const seconds = toleratedSeconds(pod, taints);
  const deciding = taints.filter((taint) => toleratedSeconds(pod, [taint]) === seconds);
  const verdict = {
    pod: pod.metadata.name,
    node: pod.spec.nodeName ?? '',
    taints: deciding,
    seconds,
    isEvicted: false,
  };
  if (seconds === 'forever' || seconds === 0) cancel(tools, ctx, pod);
  if (seconds === 'forever') return done(taintJudged(verdict));
  const since = memory.since.get(key) ?? sim.clock.nowUs;
  if (seconds > 0) memory.since.set(key, since);
  const leftUs = since + seconds * 1_000_000 - sim.clock.nowUs;
  noteDeadline(sim, { kind: 'eviction', object: `pods/${key}`, sinceUs: since, atUs: sim.clock.nowUs + leftUs });
  if (leftUs > 0) return requeueAfter(leftUs / 1000, taintJudged(verdict));
  return yield* evict(tools, ctx, pod, taintJudged({ ...verdict, isEvicted: true }));
}

/** Ends the countdown of a pod, if it has one. */
function cancel({ memory, recorder, sim }: Tools<Memory>, ctx: Context, pod: Pod): void {
  const key = keyOf(pod);
  dropDeadline(sim, { kind: 'eviction', object: `pods/${key}` });
  if (memory.since.delete(key))
    recorder.event(ctx, podReference(pod), 'Normal', 'TaintManagerEviction', `Cancelling deletion of Pod ${key}`);
}

/** Events of an eviction refer to the pod only by name. */
function podReference({ metadata: { name, namespace = '' } }: Pod): EventSubject {
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace } };
}

function* evict(tools: Tools<Memory>, ctx: Context, pod: Pod, report: Decision): Task<Outcome> {
  const { namespace, name, uid, generation } = pod.metadata;
  const key = keyOf(pod);
  tools.recorder.event(ctx, podReference(pod), 'Normal', 'TaintManagerEviction', `Marking for deletion Pod ${key}`);
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'DeletionByTaintManager',
    message: 'Taint manager: deleting due to NoExecute taint',
    lastProbeTime: null,
    lastTransitionTime: tools.sim.clock.timestamp,
    ...(generation === undefined ? {} : { observedGeneration: generation }),
  };
  const marked = yield* tools.client.patch(
    ctx,
    pods,
    namespace,
    name,
    { metadata: { uid }, status: { conditions: [condition] } },
    'strategic',
    'status',
  );
  if (!marked.ok && marked.status.reason !== 'NotFound') return retry(marked.status, attempted(report));
  const deleted = yield* tools.client.delete(ctx, pods, namespace, name);
  if (!deleted.ok && deleted.status.reason !== 'NotFound') return retry(deleted.status, attempted(report));
  tools.memory.since.delete(key);
  return done(report);
}
