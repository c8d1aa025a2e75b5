// Schedules one pod: takes it from the queue, chooses a node, and binds the pod to it. If no node fits, the scheduler
// evicts less important pods or reports why. It goes on to the next pod while those requests are still on their way.
// Models pkg/scheduler/schedule_one.go.
import { pods } from '../../api/core/pod/kind.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { releaseOf } from '../../api/shared/releases/process-release.ts';
import type { Context, SpanEnd, Task } from '../../base/sim/sim.ts';
import { bindVolumes, releaseVolumes, reserveVolumes } from './bind-volumes.ts';
import { type Decision, decide } from './cycle.ts';
import { bindDevices, type DevicePlan, freeDevices, reserveDevices, unreserveDevices } from './devices/bind-devices.ts';
import { evictVictims } from './evict.ts';
import { type DecisionDetail } from './explain.ts';
import { fitMessage } from './fit-message.ts';
import type { CycleInput } from './framework.ts';
import { findVictims, type Preemption } from './preemption.ts';
import type { QueuedPod } from './queue.ts';
import { failedAttempts } from './rejections.ts';
import type { SchedulerState } from './scheduler-state.ts';
import { nodeNamed } from './snapshot.ts';
import { planVolumes, type VolumePlan } from './volume-plan.ts';
import { namedObject } from '../client/pass-decisions.ts';
import { foundNoNode, podPlaced, podsPreempted, schedulingFailed } from './decisions.ts';

/**
 * After this many attempts to get devices, retries become background work, because a quota can reject the claim for
 * ever.
 */
const URGENT_ATTEMPTS = 2;

/** One try at scheduling a pod. */
interface Attempt {
  readonly queued: QueuedPod;
  readonly input: CycleInput;
  readonly decision: Decision;
  /** Its span in the trace, which is the cause of all requests that follow from the decision. */
  readonly span: Context;
  /** Lets the cluster view show the filters and scores of each node later. */
  readonly detail: DecisionDetail;
}

/** Schedules the next pod in the queue. Returns false if there is none. */
export function scheduleNext(state: SchedulerState): boolean {
  const queued = state.queue.take();
  if (queued === undefined) return false;
  const profile = state.profileOf(queued.pod);
  if (profile === undefined) return true;

  const span = state.sim.trace.start('decide', queued.ctx, { verb: 'schedule', object: nameOf(queued.pod) });
  // The record of the pod's stay in the queue points to the span that handled it.
  if (queued.turn !== undefined) queued.turn.pass = span.span;
  const input = inputFor(state, queued.pod);
  const decision = decide(profile, input, undefined, state.memos);
  // In a large cluster not all nodes are evaluated, so the next search starts where this one stopped.
  const nodeCount = input.snapshot.size;
  state.nextStart = nodeCount === 0 ? 0 : (state.nextStart + decision.evaluated) % nodeCount;
  failedAttempts(state.sim).delete(queued.pod.metadata.uid);

  const attempt: Attempt = { queued, input, decision, span, detail: { kind: 'scheduling-decision', input, profile } };
  if (decision.error !== undefined) failWithError(state, attempt, decision.error);
  else if (decision.chosen === '') handleNoFit(state, attempt);
  else placePod(state, attempt);
  return true;
}

/**
 * Counts the pod against its node at once, so that the next decision can't give the same room away. Upstream calls this
 * "assume".
 */
function placePod(state: SchedulerState, { queued, input, decision, span, detail }: Attempt): void {
  const { sim, cache } = state;
  const { name, uid } = queued.pod.metadata;
  const { chosen, feasible, evaluated, ties } = decision;
  const volumes = volumePlanOf(input, chosen);
  cache.putPod(queued.pod, chosen);
  if (volumes !== undefined) reserveVolumes(state.claims, volumes, chosen);
  const nodeUid = nodeNamed(input.snapshot, chosen)?.node.metadata.uid;
  const { rule, facts } = podPlaced({ pod: name, node: chosen, nodeUid, feasible, evaluated, ties });
  sim.trace.end(span, { rule, facts, uid, detail, reads: readsOfRetry(input, chosen) });
  const devices = input.devices && reserveDevices(state, decision);
  sim.spawn(bind(state, queued, chosen, { volumes, devices }, span));
}

/** Looks for less important pods to evict. Either way, the pod waits until the cluster changes. */
function handleNoFit(state: SchedulerState, { queued, input, decision, span, detail }: Attempt): void {
  const { sim } = state;
  const { uid } = queued.pod.metadata;
  const preemption = findVictims(input, decision, detail.profile);
  const message = fitMessage(decision, input, preemption);
  sim.trace.end(span, { ...failureOf(input, decision, message, preemption), uid, detail });
  failedAttempts(sim).set(uid, { detail, atUs: sim.clock.nowUs });
  markUnschedulable(state, queued, decision, preemption, message, span);
  if (input.devices !== undefined) sim.spawn(freeDevices(state, span, decision));
}

/**
 * A plugin has failed. The retries run in the background, because the error can last for ever and the cluster must
 * still become idle.
 */
function failWithError(state: SchedulerState, { queued, span, detail }: Attempt, message: string): void {
  const { name, uid } = queued.pod.metadata;
  state.sim.trace.end(span, { ...schedulingFailed({ pod: name, message }), uid, detail });
  reportError(state, queued, message, { ...span, background: true });
}

function inputFor(
  { cache, siblings, claims, devices, nextStart, namespaces, budgets, sim }: SchedulerState,
  pod: Pod,
): CycleInput {
  return {
    snapshot: cache.snapshot(),
    pod: cache.podInfo(pod),
    siblings: siblings.selectorFor(pod),
    claims: claims.of(pod),
    devices: devices.of(pod),
    release: releaseOf(sim),
    startIndex: nextStart,
    nominatedNode: cache.nominatedNodeOf(pod.metadata.uid),
    namespaces,
    budgets,
    draw: sim.rng.unit(),
  };
}

/**
 * The revisions that explain why a waiting pod fits now: its last rejection, and any later change of the chosen node.
 */
function readsOfRetry({ pod: { pod }, snapshot }: CycleInput, chosen: string): readonly number[] | undefined {
  if (pod.status.conditions === undefined) return undefined;
  const own = Number(pod.metadata.resourceVersion);
  const ofNode = Number(nodeNamed(snapshot, chosen)?.node.metadata.resourceVersion);
  return ofNode > own ? [own, ofNode] : [own];
}

/** The decision for the trace if no node fits: whom the scheduler evicts, or that it found nobody. */
function failureOf(
  { pod: podInfo, snapshot }: CycleInput,
  { feasible, evaluated }: Decision,
  message: string,
  preemption: Preemption | undefined,
): SpanEnd {
  const { metadata, spec } = podInfo.pod;
  const attempt = { pod: metadata.name, feasible, evaluated, message };
  if (preemption?.type !== 'found') return foundNoNode(attempt);
  const { nodeName: node, violations } = preemption.candidate;
  const victims = preemption.candidate.victims.map(({ pod, priority }) => ({ ...namedObject(pod), priority }));
  const nodeUid = nodeNamed(snapshot, node)?.node.metadata.uid;
  return podsPreempted({
    ...attempt,
    node,
    nodeUid,
    priority: spec.priority ?? 0,
    priorityClass: spec.priorityClassName,
    victims,
    violations,
  });
}

/** How the pod gets its volumes on the chosen node. Undefined if all are bound. */
function volumePlanOf({ claims, snapshot }: CycleInput, nodeName: string): VolumePlan | undefined {
  if (claims === undefined || claims.delayed.length === 0) return undefined;
  const node = nodeNamed(snapshot, nodeName);
  const plan = node === undefined ? [] : planVolumes(claims, { name: node.name, labels: node.labels });
  return 'bindings' in plan ? plan : undefined;
}

interface Plans {
  readonly volumes: VolumePlan | undefined;
  readonly devices: DevicePlan | undefined;
}

/**
 * Binds the pod's volumes and devices, which must happen before the pod itself is bound. Returns the error, if there is
 * one.
 */
function* preBind(
  state: SchedulerState,
  pod: Pod,
  nodeName: string,
  { volumes, devices }: Plans,
  ctx: Context,
): Task<string | undefined> {
  // This can take minutes, so other components learn where the pod is going.
  if (releaseOf(state.sim).has('NominatedNodeNameForExpectation') && pod.status.nominatedNodeName !== nodeName)
    yield* state.client.patch(
      ctx,
      pods,
      pod.metadata.namespace,
      pod.metadata.name,
      { status: { nominatedNodeName: nodeName } },
      'strategic',
      'status',
    );
  if (volumes !== undefined) {
    const failure = yield* bindVolumes(state, ctx, pod, volumes, nodeName);
    releaseVolumes(state.claims, volumes);
    if (failure !== undefined) return `running PreBind plugin "VolumeBinding": binding volumes: ${failure}`;
  }
  const failure = devices && (yield* bindDevices(state, ctx, pod, devices, nodeName));
  return failure && `running PreBind plugin "DynamicResources": ${failure}`;
}

/** Sends the Binding, which writes the node's name into the pod. The kubelet of that node takes over from there. */
function* bind(state: SchedulerState, queued: QueuedPod, nodeName: string, plans: Plans, ctx: Context): Task<void> {
  const { client, cache, queue } = state;
  const { pod } = queued;
  const { name, namespace = '', uid } = pod.metadata;
  const needsPreBind = plans.volumes !== undefined || plans.devices !== undefined;
  const problem = needsPreBind ? yield* preBind(state, pod, nodeName, plans, ctx) : undefined;
  if (problem !== undefined) {
    if (plans.devices === undefined) return retryPod(state, queued, problem, ctx);
    yield* unreserveDevices(state, ctx, pod, plans.devices);
    return retryPod(state, queued, problem, { ...ctx, background: queued.attempts > URGENT_ATTEMPTS });
  }
  const bound = yield* client.post(ctx, pods, namespace, name, 'binding', {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { name, namespace, uid },
    target: { kind: 'Node', name: nodeName },
  });
  if (bound.ok) {
    const note = `Successfully assigned ${namespace}/${name} to ${nodeName}`;
    state.recorderOf(pod).event(ctx, pod, { type: 'Normal', reason: 'Scheduled', action: 'Binding', note });
    return;
  }
  const present = state.known(podKey(pod));
  // Either the response got lost, the pod was deleted, or another scheduler was faster. The informer shows which.
  if (present?.metadata.uid === uid && (present.spec.nodeName ?? '') !== '') return;
  // The claims stay reserved, because the pod may have been bound. The claim controller frees them when it is gone.
  if (bound.status.reason === 'NotFound') {
    cache.removePod(uid);
    return queue.change('pod-removed', ctx);
  }
  retryPod(state, queued, `running Bind plugin "DefaultBinder": ${bound.status.message ?? ''}`, ctx);
}

/** Frees the chosen node, and schedules the pod again later if it still exists. */
function retryPod(state: SchedulerState, queued: QueuedPod, note: string, ctx: Context): void {
  state.cache.removePod(queued.pod.metadata.uid);
  state.queue.change('pod-removed', ctx);
  reportError(state, queued, note, ctx);
}

/**
 * Records the event FailedScheduling. If the pod still exists, this also writes its condition and puts it back into the
 * queue.
 */
function reportError(state: SchedulerState, queued: QueuedPod, note: string, ctx: Context): void {
  const { pod } = queued;
  const { uid } = pod.metadata;
  const present = state.known(podKey(pod));
  state.recorderOf(pod).event(ctx, pod, { type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling', note });
  if (present?.metadata.uid !== uid || present.metadata.deletionTimestamp !== undefined) return;
  state.sim.spawn(reportUnscheduled(state, present, { reason: 'SchedulerError', message: note }, '', ctx));
  queued.pod = present;
  queued.ctx = ctx;
  state.queue.putFailed(queued);
}

/** Parks the pod in the queue, evicts the victims if there are any, and reports why no node fits. */
function markUnschedulable(
  state: SchedulerState,
  queued: QueuedPod,
  { rejectedBy }: Decision,
  preemption: Preemption | undefined,
  message: string,
  ctx: Context,
): void {
  const { sim, queue, cache } = state;
  const { pod } = queued;
  queue.putUnschedulable(queued, rejectedBy);
  if (preemption?.type === 'found') {
    sim.spawn(evictVictims(state, pod, preemption.candidate, ctx));
    cache.nominate(pod, preemption.candidate.nodeName);
  } else if (preemption?.type === 'hopeless') cache.nominate(pod, '');
  state
    .recorderOf(pod)
    .event(ctx, pod, { type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling', note: message });
  sim.spawn(
    reportUnscheduled(state, pod, { reason: 'Unschedulable', message }, cache.nominatedNodeOf(pod.metadata.uid), ctx),
  );
}

/** Sets the condition PodScheduled to False and the nominated node, unless the pod already has both. */
function* reportUnscheduled(
  { sim, client }: SchedulerState,
  pod: Pod,
  { reason, message }: { readonly reason: string; readonly message: string },
  nominated: string,
  ctx: Context,
): Task<void> {
  const { name, namespace, generation } = pod.metadata;
  const old = pod.status.conditions?.find((condition) => condition.type === 'PodScheduled');
  const isKnown = old?.status === 'False' && old.reason === reason && old.message === message;
  const isNominated = (pod.status.nominatedNodeName ?? '') === nominated;
  if (isKnown && isNominated) return;
  const since = old?.status === 'False' ? old.lastTransitionTime : undefined;
  const condition = {
    type: 'PodScheduled',
    status: 'False',
    reason,
    message,
    lastProbeTime: null,
    lastTransitionTime: since ?? sim.clock.timestamp,
    ...(generation === undefined ? {} : { observedGeneration: generation }),
  };
  // A binding whose answer got lost may have succeeded. The version keeps such a pod from getting this condition.
  const guard = reason === 'SchedulerError' ? { metadata: { resourceVersion: pod.metadata.resourceVersion } } : {};
  // In a patch, null removes the field.
  const nomination = isNominated ? {} : { nominatedNodeName: nominated || null };
  const status = { conditions: [condition], ...nomination };
  // A failed request has no consequence, because the next attempt writes the condition again.
  yield* client.patch(ctx, pods, namespace, name, { ...guard, status }, 'strategic', 'status');
}

function podKey(pod: Pod): string {
  return `${pod.metadata.namespace ?? ''}/${pod.metadata.name}`;
}

function nameOf(pod: Pod): string {
  return `pods/${podKey(pod)}`;
}
