// The ReplicaSet controller: keeps exactly the wanted number of pods of one template.
// Models pkg/controller/replicaset/replica_set.go.
import { nextAvailability } from '../shared/next-availability.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { controllerIn, controllerOf, keyOf } from '../../../api/shared/object/object.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { replicaSets } from '../../../api/apps/replica-set/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import { isPodActive, isPodAvailable, isPodReady } from '../../../api/core/pod/readiness.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { createExpectations, type Expectations } from '../../client/expectations.ts';
import type { InformerHandlers } from '../../client/informer-types.ts';
import { done, requeueAfter, retry, type Outcome, type PassReport } from '../../client/reconcile-loop.ts';
import type { Context, Now, Task } from '../../../base/sim/sim.ts';
import { claim } from '../shared/adoption.ts';
import { defineController, watch, watchWith, type Controller, type Tools } from '../define-controller.ts';
import { indexByController, orphansIn, ownedBy } from '../shared/owner-index.ts';
import { inParallel } from '../shared/parallel.ts';
import { podsToDelete } from '../shared/pod-deletion-order.ts';
import { createPodTally, type PodTally } from '../shared/pod-tally.ts';
import { createPodsSlowly, deletePod } from '../shared/pod-writes.ts';
import { type Replicated, selectorOf, templateOf } from './replicated.ts';
import { replicaSetStatus, writeReplicaSetStatus, type PodCounts, type ReplicaFailure } from './replicaset-status.ts';
import { objectGone } from '../../client/routine-decisions.ts';
import { batchOf, recorded } from '../shared/workload-decisions.ts';
import { type ReplicaAct, type ReplicaFacts, replicasSynced } from './replicaset-decisions.ts';

interface Memory {
  /** The kind that the controller runs. */
  readonly kind: Kind<Replicated>;
  readonly expectations: Expectations;
  readonly tally: PodTally;
}

/** The largest number of pods that one pass creates or deletes. */
const burstReplicas = 500;

export const replicaSetController = defineReplicaController('replicaset-controller', replicaSets);

/** A controller for ReplicaSets, or for ReplicationControllers, which work in the same way. */
export function defineReplicaController(name: string, kind: Kind<Replicated>): Controller {
  return defineController<Memory>({
    name,
    watches: [watch(kind), watchWith(pods, podHandlers)],
    memory(tools) {
      indexByController(tools.informer(pods));
      indexByController(tools.informer(kind));
      return { kind, expectations: createExpectations(tools.sim), tally: createPodTally(kind.kind) };
    },
    reconcile,
  });
}

function* reconcile(tools: Tools<Memory>, ctx: Context, key: string): Task<Outcome> {
  const { client, memory, sim } = tools;
  const replicaSet = tools.informer(tools.memory.kind).get(key);
  if (replicaSet === undefined) {
    memory.expectations.forget(key);
    return done(objectGone({ kind: memory.kind.kind, key }));
  }
  const settled = memory.expectations.satisfied(key);
  const acts: ReplicaAct[] = [];
  const survey = yield* countPods(tools, ctx, replicaSet, acts);
  const { active, ready } = survey.counts;
  const reportOf = (state: ReplicaFacts['state'], wroteStatus: boolean): PassReport =>
    replicasSynced({
      kind: memory.kind.kind,
      wanted: replicaSet.spec.replicas ?? 1,
      active,
      ready,
      state,
      wroteStatus,
      acts: recorded(acts),
    });
  if (survey.problem !== undefined) return retry(survey.problem, reportOf('unclaimed', false));
  const terminating = countTerminating(tools, replicaSet);
  const deleting = replicaSet.metadata.deletionTimestamp !== undefined;
  const managed = settled && !deleting ? yield* manage(tools, ctx, replicaSet, survey) : undefined;
  const status = replicaSetStatus(replicaSet, survey.counts, managed?.failure, sim.clock.timestamp, terminating);
  const written = yield* writeReplicaSetStatus(ctx, client, memory.kind, replicaSet, status);
  if (managed !== undefined) acts.push(managed.act);
  const report = reportOf(deleting ? 'deleting' : settled ? 'settled' : 'unsettled', written?.ok === true);
  if (managed?.failure !== undefined) return retry(managed.failure.problem, report);
  if (written !== undefined && !written.ok)
    return written.status.reason === 'NotFound' ? done(report) : retry(written.status, report);
  return survey.nextAvailableMs === undefined ? done(report) : requeueAfter(survey.nextAvailableMs, report);
}

/** Undefined if the status has no such field. */
function countTerminating({ sim, memory }: Tools<Memory>, replicaSet: Replicated): number | undefined {
  if (memory.kind.kind !== 'ReplicaSet' || !releaseOf(sim).has('DeploymentReplicaSetTerminatingReplicas'))
    return undefined;
  let terminating = 0;
  for (const { labels, count } of memory.tally.terminatingSets(replicaSet.metadata.uid))
    if (matchesSelector(selectorOf(replicaSet), labels)) terminating += count;
  return terminating;
}

interface Survey {
  readonly counts: PodCounts;
  /** The active pods. Needed only if some must be deleted. */
  pods(): readonly Pod[];
  /** The time until the next ready pod becomes available, because of minReadySeconds. */
  readonly nextAvailableMs?: number;
  readonly problem?: Status;
}

/**
 * Counts the ReplicaSet's pods. Uses the tally if no pod must be adopted or released, and counts one by one otherwise.
 */
function* countPods(tools: Tools<Memory>, ctx: Context, replicaSet: Replicated, acts: ReplicaAct[]): Task<Survey> {
  const { uid } = replicaSet.metadata;
  const selector = selectorOf(replicaSet);
  const { tally } = tools.memory;
  const podInformer = tools.informer(pods);
  let hasUnmatched = false;
  let fullyLabeled = 0;
  for (const { labels, count } of tally.labelSets(uid)) {
    hasUnmatched ||= !matchesSelector(selector, labels);
    if (carriesTemplateLabels(replicaSet, labels)) fullyLabeled += count;
  }
  const orphans = orphansIn(podInformer, replicaSet.metadata.namespace);
  const adoptable = orphans.some((pod) => isPodActive(pod) && matchesSelector(selector, pod.metadata.labels));
  if (!hasUnmatched && !adoptable && (replicaSet.spec.minReadySeconds ?? 0) === 0) {
    const ready = tally.ready(uid);
    return {
      counts: { active: tally.active(uid), fullyLabeled, ready, available: ready },
      pods: () => ownedBy(podInformer, replicaSet.metadata.uid).filter(isPodActive),
    };
  }
  const { objects, problem } = yield* claim<Replicated, Pod>(ctx, {
    client: tools.client,
    ownerKind: tools.memory.kind,
    owner: replicaSet,
    selector,
    ownedKind: pods,
    owned: podInformer,
    filter: isPodActive,
    acts,
  });
  const nextAvailableMs = nextAvailability(replicaSet.spec.minReadySeconds ?? 0, objects, tools.sim.clock);
  return {
    counts: countOneByOne(replicaSet, objects, tools.sim.clock),
    pods: () => objects,
    ...(problem === undefined ? {} : { problem }),
    ...(nextAvailableMs === undefined ? {} : { nextAvailableMs }),
  };
}

function countOneByOne(replicaSet: Replicated, active: readonly Pod[], now: Now): PodCounts {
  const minReadySeconds = replicaSet.spec.minReadySeconds ?? 0;
  let fullyLabeled = 0;
  let ready = 0;
  let available = 0;
  for (const pod of active) {
    if (carriesTemplateLabels(replicaSet, pod.metadata.labels)) fullyLabeled += 1;
    if (!isPodReady(pod)) continue;
    ready += 1;
    if (isPodAvailable(pod, minReadySeconds, now)) available += 1;
  }
  return { active: active.length, fullyLabeled, ready, available };
}

function carriesTemplateLabels(replicaSet: Replicated, labels: Readonly<Record<string, string>> | undefined): boolean {
  const wanted = templateOf(replicaSet).metadata?.labels;
  for (const key in wanted) if (labels?.[key] !== wanted[key]) return false;
  return true;
}

interface Managed {
  readonly act: ReplicaAct;
  readonly failure?: ReplicaFailure;
}

function* manage(
  tools: Tools<Memory>,
  ctx: Context,
  replicaSet: Replicated,
  survey: Survey,
): Task<Managed | undefined> {
  const missing = (replicaSet.spec.replicas ?? 1) - survey.counts.active;
  if (missing > 0) return yield* createMissing(tools, ctx, replicaSet, Math.min(missing, burstReplicas));
  if (missing < 0)
    return yield* deleteSurplus(tools, ctx, replicaSet, survey.pods(), Math.min(-missing, burstReplicas));
  return undefined;
}

function* createMissing(tools: Tools<Memory>, ctx: Context, replicaSet: Replicated, count: number): Task<Managed> {
  const key = keyOf(replicaSet);
  const { expectations } = tools.memory;
  expectations.expectCreations(key, count);
  const { created, missed, problem } = yield* createPodsSlowly(tools, ctx, replicaSet, templateOf(replicaSet), count);
  // The informer will not show the pods that were not created.
  for (let pod = 0; pod < missed; pod++) expectations.creationObserved(key);
  const act: ReplicaAct = { type: 'create', pods: batchOf(count, created) };
  return problem === undefined ? { act } : { act, failure: { reason: 'FailedCreate', problem } };
}

function* deleteSurplus(
  tools: Tools<Memory>,
  ctx: Context,
  replicaSet: Replicated,
  active: readonly Pod[],
  count: number,
): Task<Managed> {
  const key = keyOf(replicaSet);
  const { expectations } = tools.memory;
  const victims = podsToDelete(active, relatedPods(tools, replicaSet), count, tools.sim.clock);
  expectations.expectDeletions(key, victims.map(keyOf));
  const results = yield* inParallel(
    tools.sim,
    victims.map((pod) => deletePod(tools, ctx, replicaSet, pod)),
  );
  let problem: Status | undefined;
  results.forEach((result, index) => {
    if (result.ok) return;
    expectations.deletionObserved(key, keyOf(victims[index] as Pod));
    if (result.status.reason !== 'NotFound') problem ??= result.status;
  });
  const deleted = victims.filter((_, index) => results[index]?.ok);
  const act: ReplicaAct = { type: 'delete', pods: batchOf(count, deleted) };
  return problem === undefined ? { act } : { act, failure: { reason: 'FailedDelete', problem } };
}

/** The active pods of all ReplicaSets of the same Deployment, because old and new pods share the nodes. */
function relatedPods(tools: Tools<Memory>, replicaSet: Replicated): readonly Pod[] {
  const podInformer = tools.informer(pods);
  const owner = controllerOf(replicaSet);
  if (owner === undefined) return ownedBy(podInformer, replicaSet.metadata.uid).filter(isPodActive);
  const siblings = ownedBy(tools.informer(tools.memory.kind), owner.uid);
  return siblings.flatMap((sibling) => ownedBy(podInformer, sibling.metadata.uid).filter(isPodActive));
}

function podHandlers(tools: Tools<Memory>): InformerHandlers<Pod> {
  const { tally, expectations } = tools.memory;
  const ownerKey = (pod: Pod): string | undefined => {
    const owner = controllerIn(tools.informer(tools.memory.kind), tools.memory.kind, pod);
    return owner && keyOf(owner);
  };

  function gone(pod: Pod, ctx: Context): void {
    const key = ownerKey(pod);
    if (key === undefined) return;
    expectations.deletionObserved(key, keyOf(pod));
    tools.queue.add(key, ctx);
  }

  function enqueueAdopters(pod: Pod, ctx: Context): void {
    for (const replicaSet of tools.informer(tools.memory.kind).list()) {
      if (replicaSet.metadata.namespace !== pod.metadata.namespace) continue;
      if (matchesSelector(selectorOf(replicaSet), pod.metadata.labels)) tools.queue.add(keyOf(replicaSet), ctx);
    }
  }

  return {
    add(pod, ctx) {
      tally.add(pod, ctx);
      // After a restart, the first list can contain pods that are already being deleted.
      if (pod.metadata.deletionTimestamp !== undefined) return gone(pod, ctx);
      if (controllerOf(pod) === undefined) return enqueueAdopters(pod, ctx);
      const key = ownerKey(pod);
      if (key === undefined) return;
      expectations.creationObserved(key);
      tools.queue.add(key, ctx);
    },
    update(pod, previous, ctx) {
      tally.update(pod, previous, ctx);
      if (pod.metadata.deletionTimestamp !== undefined) return gone(pod, ctx);
      const key = ownerKey(pod);
      const keyBefore = pod.metadata.ownerReferences === previous.metadata.ownerReferences ? key : ownerKey(previous);
      if (keyBefore !== undefined && keyBefore !== key) tools.queue.add(keyBefore, ctx);
      if (key !== undefined) return tools.queue.add(key, ctx);
      const moved = keyBefore !== undefined || pod.metadata.labels !== previous.metadata.labels;
      if (moved && controllerOf(pod) === undefined) enqueueAdopters(pod, ctx);
    },
    delete(pod, ctx) {
      tally.delete(pod, ctx);
      gone(pod, ctx);
    },
  };
}
