// The StatefulSet controller: runs pods with stable names and volumes, and changes them one after the other.
// Models pkg/controller/statefulset/stateful_set.go.
import { nextAvailability } from '../shared/next-availability.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { controllerRevisions } from '../../../api/apps/controller-revision/kind.ts';
import { statefulSets } from '../../../api/apps/stateful-set/kind.ts';
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { done, type Outcome, type PassReport, requeueAfter, retry } from '../../client/reconcile-loop.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { claim } from '../shared/adoption.ts';
import { defineController, type Tools, watch } from '../define-controller.ts';
import { indexByController } from '../shared/owner-index.ts';
import { isOrdered, type Step, takeStep } from './statefulset-order.ts';
import { membersOf, type StatefulSetPass } from './statefulset-pass.ts';
import { ordinalOf, replicasOf, REVISION_LABEL } from './statefulset-pods.ts';
import { deleteOldRevisions, findRevisions, listRevisions } from './statefulset-revisions.ts';
import { statusOf, writeStatus } from './statefulset-status.ts';
import { watchOwnedPods } from '../shared/watch-owned-pods.ts';
import { objectGone } from '../../client/routine-decisions.ts';
import { recorded } from '../shared/workload-decisions.ts';
import { type StatefulAct, statefulSetSynced } from './statefulset-decisions.ts';

export const statefulSetController = defineController({
  name: 'statefulset-controller',
  watches: [watch(statefulSets), watchOwnedPods(statefulSets)],
  memory(tools) {
    indexByController(tools.informer(pods));
    indexByController(tools.informer(controllerRevisions));
    tools.informer(persistentVolumeClaims);
    return undefined;
  },
  reconcile,
});

function* reconcile(tools: Tools, ctx: Context, key: string): Task<Outcome> {
  const set = tools.informer(statefulSets).get(key);
  if (set === undefined) return done(objectGone({ kind: 'StatefulSet', key }));
  const known = yield* listRevisions(tools, ctx, set);
  if (!known.ok) return retry(known.status);
  const acts: StatefulAct[] = [];
  const { objects, problem } = yield* claim<StatefulSet, Pod>(ctx, {
    client: tools.client,
    ownerKind: statefulSets,
    owner: set,
    selector: set.spec.selector,
    ownedKind: pods,
    owned: tools.informer(pods),
    acts,
    filter: (pod) => ordinalOf(set, pod) !== undefined,
  });
  if (problem !== undefined) return retry(problem);
  const revisions = yield* findRevisions(tools, ctx, set, known.value);
  if (!revisions.ok) return retry(revisions.status);

  const pass: StatefulSetPass = { tools, ctx, set, revisions: revisions.value, acts };
  // A pod that becomes available during this pass needs another one.
  const passStart = { nowUs: tools.sim.clock.nowUs, calendar: tools.sim.clock.calendar };
  const isDeleted = set.metadata.deletionTimestamp !== undefined;
  const step: Step = isDeleted
    ? { progress: 'wait', replaced: 0 }
    : yield* takeStep(pass, membersOf(set, objects, revisions.value));
  const status = statusOf(pass, objects, step.replaced);
  const unwritten = yield* writeStatus(pass, status);
  const untidied = yield* deleteOldRevisions(tools, ctx, set, known.value, revisions.value, objects);
  const report = reportOf(pass, objects, status.readyReplicas ?? 0);
  if (typeof step.progress === 'object') return retry(step.progress.problem, report);
  if (unwritten !== undefined) return unwritten.reason === 'NotFound' ? done(report) : retry(unwritten, report);
  if (untidied !== undefined) return retry(untidied, report);
  const { minReadySeconds = 0 } = set.spec;
  if (minReadySeconds > 0 && releaseOf(tools.sim).has('ExactStatefulSetAvailability')) {
    const nextMs = nextAvailability(minReadySeconds, objects, passStart);
    return nextMs === undefined ? done(report) : requeueAfter(nextMs, report);
  }
  const waits = minReadySeconds > 0 && status.availableReplicas !== replicasOf(set);
  return waits ? requeueAfter(minReadySeconds * 1000, report) : done(report);
}

function reportOf(pass: StatefulSetPass, found: readonly Pod[], ready: number): PassReport {
  const { set, revisions, acts } = pass;
  const {
    updateStrategy,
    minReadySeconds = 0,
    volumeClaimTemplates = [],
    persistentVolumeClaimRetentionPolicy,
  } = set.spec;
  return statefulSetSynced({
    wanted: replicasOf(set),
    pods: found.length,
    ready,
    outdated: found.filter(({ metadata }) => metadata.labels?.[REVISION_LABEL] !== revisions.update.metadata.name)
      .length,
    isOrdered: isOrdered(pass),
    isOnDelete: updateStrategy?.type === 'OnDelete',
    partition: updateStrategy?.rollingUpdate?.partition ?? 0,
    minReadySeconds,
    whenScaled:
      volumeClaimTemplates.length === 0 ? undefined : (persistentVolumeClaimRetentionPolicy?.whenScaled ?? 'Retain'),
    isDeleting: set.metadata.deletionTimestamp !== undefined,
    acts: recorded(acts),
  });
}
