// Watches nodes, pods, namespaces and budgets: keeps the scheduler's cache, and tells the queue which changes may help
// waiting pods.
// Models pkg/scheduler/eventhandlers.go.
import { namespaces } from '../../api/core/namespace/kind.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import { nodes } from '../../api/core/node/kind.ts';
import { isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { pods } from '../../api/core/pod/kind.ts';
import { podDisruptionBudgets } from '../../api/policy/pod-disruption-budget/kind.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import { createInformer } from '../client/informer.ts';
import type { Context, Task } from '../../base/sim/sim.ts';
import { failedAttempts } from './rejections.ts';
import type { SchedulerState } from './scheduler-state.ts';

/** Starts the watches. Returns a task that waits for the first lists. */
export function watchCluster(state: SchedulerState): () => Task<void> {
  const { sim, client } = state;
  const nodeInformer = createInformer<KubeNode>(sim, client, nodes);
  nodeInformer.handle({
    add: (node, ctx) => {
      state.cache.putNode(node);
      state.queue.change('node-added', ctx, { node: { after: node } });
    },
    update: (node, previous, ctx) => updateNode(state, node, previous, ctx),
    delete: (node, ctx) => {
      state.cache.removeNode(node.metadata.name);
      state.queue.change('node-removed', ctx, { node: { before: node } });
    },
  });
  const podInformer = createInformer<Pod>(sim, client, pods);
  podInformer.handle({
    add: (pod, ctx) => takePod(state, pod, undefined, ctx),
    update: (pod, previous, ctx) => {
      if (pod.metadata.uid !== previous.metadata.uid) dropPod(state, previous, ctx);
      takePod(state, pod, pod.metadata.uid === previous.metadata.uid ? previous : undefined, ctx);
    },
    delete: (pod, ctx) => dropPod(state, pod, ctx),
  });
  state.known = (key) => podInformer.get(key);
  const informers = [nodeInformer, podInformer, ...watchRules(state)];
  for (const informer of informers) informer.start();
  return function* (): Task<void> {
    for (const informer of informers) yield* informer.waitForSync();
  };
}

/** The state gets new lists after each change, because traces keep the old ones. */
function watchRules(state: SchedulerState) {
  const { sim, client } = state;
  const namespaceInformer = createInformer(sim, client, namespaces);
  const readNamespaces = (): void => {
    state.namespaces = new Map(
      [...namespaceInformer.list()].map(({ metadata }) => [metadata.name, metadata.labels ?? {}]),
    );
  };
  namespaceInformer.handle({ add: readNamespaces, update: readNamespaces, delete: readNamespaces });
  const budgetInformer = createInformer(sim, client, podDisruptionBudgets);
  const readBudgets = (): void => {
    state.budgets = [...budgetInformer.list()];
  };
  budgetInformer.handle({ add: readBudgets, update: readBudgets, delete: readBudgets });
  return [namespaceInformer, budgetInformer];
}

function updateNode({ cache, queue }: SchedulerState, node: KubeNode, previous: KubeNode, ctx: Context): void {
  const changed =
    node.spec.unschedulable !== previous.spec.unschedulable ||
    !deepEqual(node.spec.taints, previous.spec.taints) ||
    !deepEqual(node.metadata.labels, previous.metadata.labels) ||
    !deepEqual(node.status.declaredFeatures, previous.status.declaredFeatures) ||
    !deepEqual(node.status.allocatable, previous.status.allocatable);
  if (!changed && deepEqual(node.status.images, previous.status.images)) return;
  cache.putNode(node);
  if (changed) queue.change('node-changed', ctx, { node: { before: previous, after: node } });
}

function takePod(state: SchedulerState, pod: Pod, previous: Pod | undefined, ctx: Context): void {
  const { cache, queue } = state;
  const { uid } = pod.metadata;
  const { nodeName } = pod.spec;
  if (nodeName !== undefined && nodeName !== '') return placePod(state, pod, nodeName, previous, ctx);
  if (state.profileOf(pod) === undefined || isPodTerminal(pod) || pod.metadata.deletionTimestamp !== undefined) {
    cache.nominate(pod, '');
    return queue.remove(uid);
  }
  // A pod with an assumed node must not be queued again when its status changes.
  if (cache.nodeOf(uid) !== undefined) return;
  // Another scheduler, or this one before a restart, may have nominated the pod.
  const { nominatedNodeName = '' } = pod.status;
  if (nominatedNodeName !== (previous?.status.nominatedNodeName ?? '')) cache.nominate(pod, nominatedNodeName);
  // Such a pod waits without events. Models PreEnqueue of the plugins SchedulingGates and DynamicResources.
  if ((pod.spec.schedulingGates?.length ?? 0) > 0 || state.devices.holds(pod)) return;
  queue.put(pod, ctx);
  if (!deepEqual(pod.status.resourceClaimStatuses, previous?.status.resourceClaimStatuses)) queue.retry(uid, ctx);
}

/** For a pod whose ResourceClaims have changed. */
export function requeue(state: SchedulerState, key: string, ctx: Context): void {
  const pod = state.known(key);
  if (pod === undefined || pod.spec.nodeName) return;
  takePod(state, pod, pod, ctx);
  state.queue.retry(pod.metadata.uid, ctx);
}

/** Updates a pod that has a node. It uses the node's resources until it has finished. */
function placePod(
  { cache, queue }: SchedulerState,
  pod: Pod,
  nodeName: string,
  previous: Pod | undefined,
  ctx: Context,
): void {
  const { uid } = pod.metadata;
  queue.remove(uid);
  if (isPodTerminal(pod)) {
    if (cache.nodeOf(uid) === undefined) return;
    cache.removePod(uid);
    return queue.change('pod-removed', ctx, { pod: { before: pod } });
  }
  if (previous?.spec.nodeName !== nodeName) {
    cache.putPod(pod, nodeName);
    return queue.change('pod-placed', ctx, { pod: { after: pod } });
  }
  const hasNewLabels = !deepEqual(pod.metadata.labels, previous.metadata.labels);
  // The generation changes with the requests, and when the pod is deleted. Preemption compares start times.
  const isOther =
    pod.metadata.generation !== previous.metadata.generation || pod.status.startTime !== previous.status.startTime;
  if (hasNewLabels || isOther || cache.nodeOf(uid) !== nodeName) cache.putPod(pod, nodeName);
  if (hasNewLabels) queue.change('pod-labels', ctx, { pod: { before: previous, after: pod } });
  if (pod.spec !== previous.spec && pod.metadata.deletionTimestamp === previous.metadata.deletionTimestamp && isOther)
    queue.change('pod-resized', ctx, { pod: { before: previous, after: pod } });
}

function dropPod({ sim, cache, queue }: SchedulerState, pod: Pod, ctx: Context): void {
  const { uid } = pod.metadata;
  failedAttempts(sim).delete(uid);
  queue.remove(uid);
  cache.nominate(pod, '');
  if (cache.nodeOf(uid) === undefined) return;
  cache.removePod(uid);
  queue.change('pod-removed', ctx, { pod: { before: pod } });
}
