// Chooses and deletes pods of a Job: all of them at its end, or those that it does not need.
// Models deleteActivePods, deleteJobPods and activePodsForRemoval of pkg/controller/job/job_controller.go.
import { pods } from '../../../api/core/pod/kind.ts';
import { isPodReady, podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { finalizerRemoval } from '../shared/adoption.ts';
import type { JobPass } from './job-pass.ts';
import { isIndexed, isTracked, TRACKING_FINALIZER, validIndexOf } from './job-pods.ts';
import { inParallel } from '../shared/parallel.ts';
import { deletePod } from '../shared/pod-writes.ts';
import { batchOf } from '../shared/workload-decisions.ts';
import type { JobDeletion } from './job-decisions.ts';

/**
 * Deletes pods, and updates the counts of the pass. Pods that the Job does not need (`unneeded`) lose their finalizer
 * first, so that they count neither as succeeded nor as failed. Returns a failed request, if any.
 */
export function* deletePods(
  pass: JobPass,
  victims: readonly Pod[],
  kind: 'unneeded' | 'counted',
  why: JobDeletion,
): Task<Status | undefined> {
  const { tools, key, counts } = pass;
  const { expectations } = tools.memory;
  if (victims.length === 0) return undefined;
  if (kind === 'unneeded') expectations.expectDeletions(key, victims.map(keyOf));
  const problems = yield* inParallel(
    tools.sim,
    victims.map((pod) => deleteOne(pass, pod, kind)),
  );
  victims.forEach((pod, position) => {
    const problem = problems[position];
    if (problem !== undefined) expectations.deletionObserved(key, keyOf(pod));
    if (problem !== undefined && problem.reason !== 'NotFound') return;
    counts.active -= 1;
    counts.terminating += 1;
    if (isPodReady(pod)) counts.ready -= 1;
  });
  const deleted = victims.filter((_, position) => problems[position] === undefined);
  pass.acts.push({ type: 'delete', pods: batchOf(victims.length, deleted), why });
  return problems.find((problem) => problem !== undefined && problem.reason !== 'NotFound');
}

function* deleteOne(pass: JobPass, pod: Pod, kind: 'unneeded' | 'counted'): Task<Status | undefined> {
  const { tools, ctx, job } = pass;
  if (kind === 'unneeded' && isTracked(pod)) {
    const released = yield* releasePod(pass, pod);
    if (released !== undefined) return released;
  }
  const deleted = yield* deletePod(tools, ctx, job, pod);
  return deleted.ok ? undefined : deleted.status;
}

/** Removes the tracking finalizer, so that the pod can disappear. */
export function* releasePod(
  { tools, ctx }: Pick<JobPass, 'ctx'> & { readonly tools: Pick<JobPass['tools'], 'client'> },
  pod: Pod,
): Task<Status | undefined> {
  const { namespace, name } = pod.metadata;
  const patched = yield* tools.client.patch(
    ctx,
    pods,
    namespace,
    name,
    { metadata: finalizerRemoval(TRACKING_FINALIZER) },
    'strategic',
  );
  return patched.ok ? undefined : patched.status;
}

/** At least `count` active pods: first those with an invalid or a repeated index, then those that are least useful. */
export function unneededPods({ job, activePods }: JobPass, count: number): readonly Pod[] {
  const sorted = activePods.toSorted(byUse);
  if (!isIndexed(job)) return sorted.slice(0, count);
  const holders = new Map<number, Pod>();
  for (const pod of sorted) {
    const index = validIndexOf(pod, job);
    // The last one is the most useful.
    if (index !== undefined) holders.set(index, pod);
  }
  const useful = new Set(holders.values());
  const surplus = sorted.filter((pod) => !useful.has(pod));
  return [...surplus, ...sorted.filter((pod) => useful.has(pod)).slice(0, Math.max(0, count - surplus.length))];
}

const phaseOrder: Readonly<Record<string, number>> = { Pending: 0, Unknown: 1, Running: 2 };

/**
 * Negative if `left` is less useful: unassigned, pending, not ready, young. Models the order of controller.ActivePods.
 */
function byUse(left: Pod, right: Pod): number {
  const assigned = (pod: Pod): number => (pod.spec.nodeName ? 1 : 0);
  const phase = (pod: Pod): number => phaseOrder[pod.status.phase ?? 'Unknown'] ?? 1;
  const ready = (pod: Pod): number => (isPodReady(pod) ? 1 : 0);
  const readySince = (pod: Pod): string =>
    isPodReady(pod) ? (podCondition(pod, 'Ready')?.lastTransitionTime ?? '') : '';
  const restarts = (pod: Pod): number =>
    Math.max(0, ...(pod.status.containerStatuses ?? []).map((one) => one.restartCount));
  return (
    assigned(left) - assigned(right) ||
    phase(left) - phase(right) ||
    ready(left) - ready(right) ||
    newestFirst(readySince(left), readySince(right)) ||
    restarts(right) - restarts(left) ||
    newestFirst(left.metadata.creationTimestamp, right.metadata.creationTimestamp)
  );
}

function newestFirst(left: string, right: string): number {
  return left === right ? 0 : left > right ? -1 : 1;
}
