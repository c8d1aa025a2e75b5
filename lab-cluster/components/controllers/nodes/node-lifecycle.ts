// The node lifecycle controller: detects nodes without heartbeats, updates their conditions, and adds taints that keep
// pods away.
// Models pkg/controller/nodelifecycle/node_lifecycle_controller.go.
import { lastChange } from '../../../base/sim/last-changes.ts';
import { alongWith } from '../../../base/sim/further-causes.ts';
import { leases, type Lease } from '../../../api/coordination/lease/kind.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import type { KubeNode, NodeCondition, Taint } from '../../../api/core/node/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { isParked } from '../../client/parked-pods.ts';
import { done, requeueAfter, retry, type Outcome } from '../../client/reconcile-loop.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { conditionOf } from '../shared/conditions.ts';
import { defineController, watchWith, type Tools } from '../define-controller.ts';
import { createHeartbeats, type Heartbeats } from './node-heartbeats.ts';
import { createNodeEvents, type NodeEvents } from './node-events.ts';
import { nodeReference } from './node-reference.ts';
import { wantedTaints } from './node-taints.ts';
import { NO_OUTAGES, outageOf, type Outages, sameOutages, ZoneTally } from './zone-outage.ts';
import { taintsBeyond } from '../../../api/core/node/taint-difference.ts';
import { afterWrite } from '../../client/after-write.ts';
import { attempted } from '../../client/pass-decisions.ts';
import { objectGone } from '../../client/routine-decisions.ts';
import {
  markedUnreachable,
  type NodeHealth,
  taintsChanged,
  taintsCurrent,
  taintsPostponed,
  taintsThrottled,
} from './decisions.ts';

interface Memory {
  readonly heartbeats: Heartbeats;
  /** When the NoExecute taints of a node must be updated. */
  readonly executeAtUs: Map<string, number>;
  readonly nodeEvents: NodeEvents;
  readonly zones: ZoneTally;
  outages: Outages;
}

/** The longest time without a heartbeat (--node-monitor-grace-period). */
const graceUs = 50_000_000;
/** Kubelets renew their Lease every 10 s, so a later heartbeat means a problem. */
const overdueUs = 15_000_000;
const monitorPeriodUs = 5_000_000;
const evictionPeriodMs = 100;
const byNode = 'node';

export const nodeLifecycleController = defineController<Memory>({
  name: 'node-lifecycle-controller',
  serviceAccount: 'node-controller',
  eventSource: 'node-controller',
  watches: [watchWith(nodes, nodeHandlers), watchWith(leases, leaseHandlers), watchWith(pods, podHandlers)],
  memory(tools) {
    tools.informer(pods).addIndex(byNode, (pod) => [pod.spec.nodeName ?? '']);
    const heartbeats = createHeartbeats(tools.sim, {
      graceUs,
      overdueUs,
      silencedBy: (node) => tools.sim.trace.endOf(kubeletOf(node)) ?? tools.informer(leases).lostBy,
      missed(node, ctx) {
        const fault =
          tools.sim.trace.cutOf(kubeletOf(node))?.span ?? lastChange(tools.sim, 'expired certificate', kubeletOf(node));
        tools.queue.add(node, alongWith(ctx, fault));
      },
    });
    const nodeEvents = createNodeEvents(tools, monitorPeriodUs);
    return { heartbeats, executeAtUs: new Map(), nodeEvents, zones: new ZoneTally(), outages: NO_OUTAGES };
  },
  reconcile,
});

/** The name of the kubelet's process, which sends the node's heartbeats. */
function kubeletOf(node: string): string {
  return `kubelet/${node}`;
}

function nodeHandlers({ queue, memory, informer }: Tools<Memory>) {
  // The start or end of an outage changes the taints of all nodes that are not ready.
  const checkOutages = (ctx: Context): void => {
    const outages = memory.zones.outages();
    if (sameOutages(outages, memory.outages)) return;
    memory.outages = outages;
    for (const other of informer(nodes).list())
      if (conditionOf(other.status.conditions, 'Ready')?.status !== 'True') queue.add(other.metadata.name, ctx);
  };
  return {
    add(node: KubeNode, ctx: Context): void {
      memory.heartbeats.onNode(node, undefined, ctx);
      memory.nodeEvents.changed(node.metadata.name, ctx);
      queue.add(node.metadata.name, ctx);
      if (memory.zones.see(node)) checkOutages(ctx);
    },
    update(node: KubeNode, previous: KubeNode, ctx: Context): void {
      memory.heartbeats.onNode(node, previous, ctx);
      if (memory.zones.see(node)) checkOutages(ctx);
      // A heartbeat without changes needs no pass.
      if (sameReadiness(node, previous) && node.spec === previous.spec) return;
      queue.add(node.metadata.name, ctx);
    },
    delete(node: KubeNode, ctx: Context): void {
      memory.nodeEvents.changed(node.metadata.name, ctx);
      memory.heartbeats.forget(node.metadata.name);
      memory.executeAtUs.delete(node.metadata.name);
      memory.zones.forget(node.metadata.name);
      checkOutages(ctx);
    },
  };
}

function untilNextCheckUs(sim: Sim): number {
  return monitorPeriodUs - (sim.clock.nowUs % monitorPeriodUs);
}

function leaseHandlers({ memory }: Tools<Memory>) {
  return {
    add: (lease: Lease, ctx: Context): void => memory.heartbeats.onLease(lease, undefined, ctx),
    update: (lease: Lease, previous: Lease, ctx: Context): void => memory.heartbeats.onLease(lease, previous, ctx),
  };
}

/** Marks a pod not ready if it was bound to a node that had already failed. */
function podHandlers({ queue, informer }: Tools<Memory>) {
  const see = (pod: Pod, ctx: Context): void => {
    const node = pod.spec.nodeName;
    if (node === undefined || !isPodReady(pod)) return;
    const ready = conditionOf(informer(nodes).get(node)?.status.conditions, 'Ready');
    if (ready !== undefined && ready.status !== 'True') queue.add(node, ctx);
  };
  return {
    add: see,
    update: (pod: Pod, previous: Pod, ctx: Context): void => {
      if (pod.spec.nodeName !== previous.spec.nodeName) see(pod, ctx);
    },
  };
}

function sameReadiness(node: KubeNode, previous: KubeNode): boolean {
  const one = node.status.conditions ?? [];
  const other = previous.status.conditions ?? [];
  return (
    one.length === other.length &&
    one.every((condition, index) => condition.type === other[index]?.type && condition.status === other[index]?.status)
  );
}

function* reconcile(tools: Tools<Memory>, ctx: Context, name: string): Task<Outcome> {
  const node = tools.informer(nodes).get(name);
  if (node === undefined) return done(objectGone({ kind: 'node', key: name }));
  const lastUs = tools.memory.heartbeats.lastUs(name) ?? 0;
  const silentUs = tools.sim.clock.nowUs - lastUs;
  const ready = conditionOf(node.status.conditions, 'Ready');
  if (silentUs >= graceUs && ready?.status !== 'Unknown') return yield* markUnknown(tools, ctx, node, silentUs);
  const marked =
    ready !== undefined && ready.status !== 'True' ? yield* markPodsNotReady(tools, ctx, node) : { count: 0 };
  if (marked.problem !== undefined) return retry(marked.problem);
  return yield* setTaints(tools, ctx, node, marked.count);
}

const kubeletConditions = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];

/** Without heartbeats the node's state is unknown, so its conditions become Unknown. */
function* markUnknown(tools: Tools<Memory>, ctx: Context, node: KubeNode, silentUs: number): Task<Outcome> {
  const { name } = node.metadata;
  const now = tools.sim.clock.timestamp;
  const present = node.status.conditions ?? [];
  const conditions: NodeCondition[] = present.map((condition) => {
    if (!kubeletConditions.includes(condition.type) || condition.status === 'Unknown') return condition;
    return {
      ...condition,
      status: 'Unknown',
      reason: 'NodeStatusUnknown',
      message: 'Kubelet stopped posting node status.',
      lastTransitionTime: now,
    };
  });
  for (const type of kubeletConditions) {
    if (present.some((condition) => condition.type === type)) continue;
    const message = 'Kubelet never posted node status.';
    conditions.push({
      type,
      status: 'Unknown',
      reason: 'NodeStatusNeverUpdated',
      message,
      lastHeartbeatTime: node.metadata.creationTimestamp,
      lastTransitionTime: now,
    });
  }
  const silence = { node: name, seconds: Math.floor(silentUs / 1_000_000), pods: 0 };
  const updated = yield* tools.client.updateStatus(ctx, nodes, { ...node, status: { ...node.status, conditions } });
  if (!updated.ok) return retry(updated.status, attempted(markedUnreachable(silence)));
  // A node that was never ready does not become unready.
  if (conditionOf(present, 'Ready')?.status === 'True') {
    tools.recorder.event(
      ctx,
      nodeReference(name, node.metadata.uid),
      'Normal',
      'NodeNotReady',
      `Node ${name} status is now: NodeNotReady`,
    );
  }
  const marked = yield* markPodsNotReady(tools, ctx, node);
  const finished = markedUnreachable({ ...silence, pods: marked.count });
  return marked.problem === undefined ? done(finished) : retry(marked.problem, finished);
}

/** Marks the node's pods as not ready, so that Services do not use them. Their containers may still be running. */
function* markPodsNotReady(
  tools: Tools<Memory>,
  ctx: Context,
  node: KubeNode,
): Task<{ readonly count: number; readonly problem?: Status }> {
  let count = 0;
  for (const pod of tools.informer(pods).byIndex(byNode, node.metadata.name)) {
    if (!isPodReady(pod) || isParked(tools.sim.machine, pod.metadata.uid)) continue;
    const now = tools.sim.clock.timestamp;
    const conditions = (pod.status.conditions ?? []).map((condition) =>
      condition.type === 'Ready' ? ({ ...condition, status: 'False', lastTransitionTime: now } as const) : condition,
    );
    const updated = yield* tools.client.updateStatus(ctx, pods, { ...pod, status: { ...pod.status, conditions } });
    if (!updated.ok && updated.status.reason === 'NotFound') continue;
    if (!updated.ok) return { count, problem: updated.status };
    count += 1;
    tools.recorder.event(ctx, pod, 'Warning', 'NodeNotReady', 'Node is not ready');
  }
  return { count };
}

/** Updates NoSchedule taints at once, and NoExecute taints, which evict pods, in a later step. */
function* setTaints(tools: Tools<Memory>, ctx: Context, node: KubeNode, markedPods: number): Task<Outcome> {
  const { name } = node.metadata;
  const { memory, sim } = tools;
  const now = sim.clock.timestamp;
  const ready = conditionOf(node.status.conditions, 'Ready')?.status;
  const health = { node: name, ready, markedPods };
  const present = node.spec.taints ?? [];
  const noSchedule = wantedTaints(node, 'NoSchedule', now);
  if (noSchedule !== present && node.spec.taints !== noSchedule && !sameTaints(noSchedule, present)) {
    return yield* patchTaints(tools, ctx, node, noSchedule, health);
  }
  const noExecute = wantedTaints(node, 'NoExecute', now, outageOf(node, memory.outages));
  if (sameTaints(noExecute, present)) {
    memory.executeAtUs.delete(name);
    return done(taintsCurrent(health));
  }
  // Without heartbeats the taint follows at once. A change between Ready and NotReady is handled at the next check,
  // every five seconds.
  const atUs =
    memory.executeAtUs.get(name) ??
    sim.clock.nowUs + (ready === 'Unknown' ? evictionPeriodMs * 1000 : untilNextCheckUs(sim));
  if (sim.clock.nowUs < atUs) {
    memory.executeAtUs.set(name, atUs);
    return requeueAfter((atUs - sim.clock.nowUs) / 1000, taintsPostponed(health));
  }
  // One taint replaces the other without a turn.
  const waitUs = noExecute.length > present.length ? memory.zones.takeTurn(node, sim.clock.nowUs) : 0;
  if (waitUs > 0) return requeueAfter(waitUs / 1000, taintsThrottled(health));
  memory.executeAtUs.delete(name);
  return yield* patchTaints(tools, ctx, node, noExecute, health);
}

function sameTaints(one: readonly Taint[], other: readonly Taint[]): boolean {
  return (
    one.length === other.length &&
    one.every((taint, index) => taint.key === other[index]?.key && taint.effect === other[index]?.effect)
  );
}

function* patchTaints(
  tools: Tools<Memory>,
  ctx: Context,
  node: KubeNode,
  taints: readonly Taint[],
  health: NodeHealth,
): Task<Outcome> {
  const { name, resourceVersion } = node.metadata;
  const change = { metadata: { resourceVersion }, spec: { taints: taints.length === 0 ? null : taints } };
  const patched = yield* tools.client.patch(ctx, nodes, undefined, name, change, 'strategic');
  const old = node.spec.taints ?? [];
  return afterWrite(
    patched,
    taintsChanged({ ...health, added: taintsBeyond(taints, old), removed: taintsBeyond(old, taints) }),
  );
}
