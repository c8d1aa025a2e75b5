// Keeps one pod of a DaemonSet on each node that should run it, and replaces pods that stopped.
// Models manage and podsShouldBeOnNode of pkg/controller/daemon/daemon_controller.go.
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import { isPodAvailable, isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { type NodeFit, REVISION_HASH_LABEL } from './daemonset-nodes.ts';
import { applyChanges, type DaemonSetPass, podsByNode, type PodsByNode, type Removal } from './daemonset-pass.ts';
import { maxSurge } from './daemonset-limits.ts';

/**
 * A longer wait for the next pod is background work, so that the cluster can be idle although a daemon fails again and
 * again.
 */
const foregroundWaitMs = 30_000;

/** Creates missing pods and deletes those that should not run. */
export function* placePods(pass: DaemonSetPass, hash: string): Task<Status | undefined> {
  const found = yield* podsByNode(pass);
  if (!found.ok) return found.status;
  const removals: Removal[] = [];
  const nodes: string[] = [];
  for (const [node, fit] of pass.nodes) {
    const there = found.value.get(node);
    if (there === undefined) {
      if (fit.starts) nodes.push(node);
    } else if (!fit.keeps) {
      for (const pod of there) if (!isTerminating(pod)) removals.push({ pod, why: 'unfit' });
    } else if (prune(pass, node, fit, there, hash, removals) === 'empty') nodes.push(node);
  }
  removals.push(...unscheduledWithoutNode(pass, found.value));
  return yield* applyChanges(pass, hash, { nodes, isSurge: false, removals });
}

/** Finds the pods to delete on a node that keeps its pod. Returns whether the node needs another pod at once. */
function prune(
  pass: DaemonSetPass,
  node: string,
  fit: NodeFit,
  there: readonly Pod[],
  hash: string,
  removals: Removal[],
): 'empty' | 'settled' {
  const running = there.filter((pod) => !isTerminating(pod) && !removeIfStopped(pass, node, pod, removals)).sort(byAge);
  // Without surge, the next pod waits until the old one has stopped.
  if (maxSurge(pass.set, 1) === 0) {
    for (const pod of running.slice(1)) removals.push({ pod, why: 'duplicate' });
    return 'settled';
  }
  if (running.length === 0 && fit.starts) return 'empty';
  if (running.length > 1) removals.push(...surplusInSurge(pass, running, hash));
  return 'settled';
}

function removeIfStopped({ tools, ctx, set }: DaemonSetPass, node: string, pod: Pod, removals: Removal[]): boolean {
  const { phase } = pod.status;
  if (phase === 'Failed') {
    // The kubelet may reject each new pod, so pods are not replaced at once again and again.
    const key = `${set.metadata.uid}/${set.status.observedGeneration ?? 0}/${node}`;
    const { failures } = tools.memory;
    const { nowUs } = tools.sim.clock;
    const waitMs = failures.isWaiting(key, nowUs) ? failures.delayMs(key) : 0;
    if (waitMs > 0) {
      tools.queue.addAfter(keyOf(set), waitMs, ctx, waitMs > foregroundWaitMs ? 'background' : 'foreground');
      return true;
    }
    failures.clean(nowUs);
    failures.next(key, nowUs, nowUs);
    const message = `Found failed daemon pod ${keyOf(pod)} on node ${node}, will try to kill it`;
    tools.recorder.event(ctx, set, 'Warning', 'FailedDaemonPod', message);
    removals.push({ pod, why: 'failed' });
    return true;
  }
  if (phase !== 'Succeeded') return false;
  const message = `Found succeeded daemon pod ${keyOf(pod)} on node ${node}, will try to delete it`;
  tools.recorder.event(ctx, set, 'Normal', 'SucceededDaemonPod', message);
  removals.push({ pod, why: 'ended' });
  return true;
}

/**
 * In an update with surge, a node keeps two pods only while the old one is ready and the new one is not yet available.
 */
function surplusInSurge({ tools, set }: DaemonSetPass, running: readonly Pod[], hash: string): readonly Removal[] {
  const isNew = (pod: Pod): boolean => pod.metadata.labels?.[REVISION_HASH_LABEL] === hash;
  const newest = running.find(isNew);
  const old = running.find((pod) => !isNew(pod));
  const removals: Removal[] = running
    .filter((pod) => pod !== newest && pod !== old)
    .map((pod) => ({ pod, why: 'surplus' }));
  if (newest === undefined || old === undefined) return removals;
  if (!isPodReady(old)) removals.push({ pod: old, why: 'unready' });
  else if (isPodAvailable(newest, minReadySeconds(set), tools.sim.clock)) removals.push({ pod: old, why: 'replaced' });
  return removals;
}

/** The scheduler never binds these pods, and the pod garbage collector deletes only pods that have a node. */
function unscheduledWithoutNode({ nodes }: DaemonSetPass, found: PodsByNode): readonly Removal[] {
  const removals: Removal[] = [];
  for (const [node, there] of found) {
    if (nodes.has(node)) continue;
    for (const pod of there) if ((pod.spec.nodeName ?? '') === '') removals.push({ pod, why: 'node-gone' });
  }
  return removals;
}

function minReadySeconds(set: DaemonSet): number {
  return set.spec.minReadySeconds ?? 0;
}

function isTerminating(pod: Pod): boolean {
  return pod.metadata.deletionTimestamp !== undefined;
}

/** Pods that have a node come first, then the oldest. */
export function byAge(left: Pod, right: Pod): number {
  const [one, other] = [left, right].map((pod) => ((pod.spec.nodeName ?? '') === '' ? 1 : 0));
  if (one !== other) return (one as number) - (other as number);
  const [since, otherSince] = [left.metadata.creationTimestamp, right.metadata.creationTimestamp];
  if (since !== otherSince) return since < otherSince ? -1 : 1;
  return left.metadata.name < right.metadata.name ? -1 : 1;
}
