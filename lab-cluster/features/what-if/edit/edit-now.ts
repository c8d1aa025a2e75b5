// The What if of an edit: one copy of the present cluster gets it now, another one does not, and both get the same
// requests.
import type { Service } from '../../../api/core/service/types.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { restartsIn } from '../../../explain/boxes/workload/pod-lives.ts';
import type { ProblemEdit } from '../../../explain/judge/edits/edit-types.ts';
import { isSettled } from '../../../explain/judge/settled/workload-state.ts';
import { whyOf } from '../../../explain/judge/why.ts';
import { titleOf } from '../../../manifests/application/object-names.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { Release } from '../../../manifests/project/release.ts';
import type { EditedFile } from '../../../pictures/inside/what-if/change-types.ts';
import type { WhatIfRefusal } from '../../../pictures/inside/what-if/what-if-types.ts';
import { changedFields } from '../../forecast/changed-fields.ts';
import { deletePodsOf } from '../../runner/restart.ts';
import { storeKeyOf, until, untilProgramsRun, type Wait, workloadsOf } from '../../runner/waiting.ts';
import type { ResultNote } from '../result/notes.ts';
import { warningSigns } from '../result/warning-signs.ts';
import { addTraffic, LEAD_US } from '../run/additions.ts';
import { awaited, passing, type CopyRun, type Steps } from '../run/copy-run.ts';
import { podsOf } from '../run/workload-pods.ts';
import type { RunPair, Scenario } from '../scenario.ts';
import { isForClients } from '../subject.ts';
import { type AppliedEdit, applyFiles, applyRepair, type EditedObject } from './applied-edit.ts';
import { concernedKeys, userObjects } from './concerned.ts';
import { type Present, sizeObstacle, startCopy } from './copy.ts';
import { type EditedCopy, editedData, podDoubts, ruleDoubts, staleWorkloads, unrepeatedDoubts } from './doubts.ts';
import { triedEdit } from './edited-fields.ts';
import { hiddenCallers } from './hidden-callers.ts';
import { beyondEdit, type Parked, undisturbed } from './parking.ts';
import { editedWorkloads, restartRollouts } from './plain-rollout.ts';
import { withMeasuredMemory, withNextRepair } from './proposal.ts';
import { questionsOfEdit } from './questions.ts';

export type Edit = { readonly files: readonly EditedFile[]; readonly namespace: string } | ProblemEdit;

/** What a pair of runs has found. `judged` also has the objects that the edit has broken unexpectedly. */
interface FinishedEdit {
  readonly runs: readonly [before: CopyRun, after: CopyRun];
  readonly copy: EditedCopy;
  readonly judged: readonly string[];
  readonly applied: AppliedEdit;
  /** Those that got requests. */
  readonly services: readonly string[];
}

/** Requests a second. The gaps of a rollout are short, but a long one would cost too much at the first rate. */
const RATES = { first: 10, later: 2 };
const FIRST_RATE_US = 30_000_000;
const MAX_SERVICES = 4;
/** After the last pod has settled, the rules of the Services follow, and a program without a probe may still crash. */
const AFTERWARDS_US = 6_000_000;
/** What restarts cost the unchanged copy shows only after some of them. */
const RESTARTS_US = 120_000_000;
const START_NOTE =
  'Both copies start from the objects and disks that your cluster has now. Their containers start anew.';

/** The keys of the objects that the edit names. An invalid file may name none. */
export function namedKeys(cluster: Cluster, edit: Edit): readonly string[] {
  if ('edits' in edit) return [storeKeyOf(cluster, edit.object)];
  const parts = edit.files.map(({ name, text }) => ({ path: name, text }));
  return new Release(parts, edit.namespace).objects.map((object) => {
    const metadata = { ...object.metadata, namespace: object.metadata.namespace || edit.namespace };
    return storeKeyOf(cluster, { ...object, metadata });
  });
}

export class EditNow implements Scenario {
  share = 0;
  #present: Present;
  #edit: Edit;

  constructor(present: Present, edit: Edit) {
    this.#present = present;
    this.#edit = edit;
  }

  *runPair(variant: number, calm?: CopyRun): Steps<RunPair | WhatIfRefusal> {
    const present = this.#present;
    this.share = 0;
    const tooLarge = sizeObstacle(present);
    if (tooLarge !== undefined) return { stage: 'refused', reason: tooLarge, isUndecided: true };
    if ('edits' in this.#edit) this.#edit = yield* withMeasuredMemory(this.#edit, present);
    const edit = this.#edit;
    const after = yield* startCopy(present, variant);
    this.share = 0.3;
    const { cluster } = after;
    const atUs = cluster.nowUs;
    const oldPods = new Set(cluster.parts.store.listAt('pods').map(({ metadata }) => metadata.uid));
    const applied = yield* 'edits' in edit ? applyRepair(after, edit) : applyFiles(after, edit.files, edit.namespace);
    if (typeof applied === 'string')
      return { stage: 'refused', reason: `The cluster would reject this edit: ${applied}` };
    const podCount = applied.objects.reduce((sum, each) => sum + addedPods(each), present.podCount);
    const tooMany = sizeObstacle({ podCount, parked: present.parked });
    if (tooMany !== undefined) return { stage: 'refused', reason: tooMany, isUndecided: true };
    after.catchUp();
    const edited = applied.objects.filter(({ before, after: stored }) => changedFields(before, stored).length > 0);
    if (edited.length === 0)
      return {
        stage: 'refused',
        reason: 'Your cluster has all of this already, so there is nothing to try.',
        isUndecided: true,
      };
    if (variant === 0 && this.#keepParked(beyondEdit(present.parked, cluster, edited))) return yield* this.runPair(0);
    const before = calm ?? (yield* startCopy(present, variant));
    yield* before.runTo(cluster.nowUs);
    this.share = 0.6;
    const keys = edited.map(({ key }) => key);
    const callers = hiddenCallers(cluster, edited).filter((key) => !present.objects.broken.includes(key));
    const concerned = [
      ...new Set([...concernedKeys(cluster, keys), ...concernedKeys(before.cluster, keys), ...callers]),
    ];
    const services = concerned.filter((key) => takesRequests(before.cluster, key)).slice(0, MAX_SERVICES);
    const runs = calm === undefined ? [before, after] : [after];
    for (const run of runs) sendRequests(run, services, atUs);
    const copy = { cluster, edited, judged: concerned, callers, atUs, oldPods };
    yield* settle({ before, after, runs }, copy);
    const unparkDisturbed = (): boolean => this.#keepParked(undisturbed(this.#present.parked, cluster));
    if (unparkDisturbed()) return yield* this.runPair(variant, calm);
    const longer = variant === 0 && 'edits' in edit ? withNextRepair(edit, cluster) : undefined;
    if (longer !== undefined) {
      this.#edit = longer;
      return yield* this.runPair(variant);
    }
    this.share = 1;
    const judged = [...new Set([...concerned, ...(yield* newlyBroken(before.cluster, cluster, present.parked))])];
    const parts = { runs: [before, after], copy, judged, applied, services } as const;
    return this.#pairOf(parts, variant, unparkDisturbed);
  }

  /** Returns whether that unparks any application. */
  #keepParked(parked: Parked): boolean {
    const hasFewer = parked.length < this.#present.parked.length;
    this.#present = { ...this.#present, parked };
    return hasFewer;
  }

  #pairOf(parts: FinishedEdit, variant: number, unparkDisturbed: () => boolean): RunPair {
    const { runs, copy, judged, applied, services } = parts;
    const [before, after] = runs;
    const { cluster, edited, atUs } = copy;
    const [edit, toUs] = [this.#edit, cluster.nowUs];
    const [key = ''] = judged.filter((each) => workloadsOf({ cluster, keys: [each] }).length > 0);
    const object = cluster.objectAt(key);
    const broken = this.#present.objects.broken.filter((each) => judged.includes(each));
    const troubled = this.#present.objects.troubled.filter((each) => judged.includes(each));
    const notes = [...this.#notes(applied, services, judged)];
    return {
      runs: [
        { run: before, pod: undefined },
        { run: after, pod: undefined },
      ],
      window: { fromUs: atUs - LEAD_US / 2, toUs },
      judged,
      tried: triedEdit(edited, 'edits' in edit ? edit : undefined),
      subject: object && { key, object, atUs: toUs, pod: undefined, autoscaler: undefined },
      notes,
      edit: {
        atUs,
        troubled,
        runPlainRollout: () => this.#runPlainRollout(variant, parts, toUs),
        unparkDisturbed,
        *restartStalePods() {
          notes.push(...(yield* restartStalePods(after, copy)));
        },
        questions: () => questionsOfEdit({ ...copy, judged }, before.cluster, applied.objects),
        doubts: (problems) => [
          ...unrepeatedDoubts(cluster, broken, problems),
          ...podDoubts({ ...copy, judged }),
          ...ruleDoubts(edited, problems),
        ],
      },
    };
  }

  /** Undefined unless the edit has replaced or removed the pods of a working application. */
  *#runPlainRollout(variant: number, parts: FinishedEdit, toUs: number): Steps<CopyRun | undefined> {
    const { copy, services } = parts;
    const { cluster, judged, atUs } = copy;
    const workloads = editedWorkloads(copy.edited);
    const hasFailure = judged.some((key) => isBroken(cluster, key) || this.#present.objects.broken.includes(key));
    if (workloads.length === 0 || hasFailure) return undefined;
    const run = yield* startCopy(this.#present, variant);
    restartRollouts(run, workloads);
    run.catchUp();
    sendRequests(run, services, atUs);
    yield* run.runTo(toUs);
    const hasUnparked = this.#keepParked(undisturbed(this.#present.parked, run.cluster));
    return hasUnparked ? yield* this.#runPlainRollout(variant, parts, toUs) : run;
  }

  #notes({ notes }: AppliedEdit, services: readonly string[], judged: readonly string[]): readonly ResultNote[] {
    const names = listed(services.map((key) => key.slice(key.lastIndexOf('/') + 1)));
    const receivers = services.length === 1 ? `Service ${names}` : `each of the Services ${names}`;
    const traffic = `Until the edit had taken effect, ${receivers} got up to ${RATES.first} requests a second. No NetworkPolicy applies to them.`;
    const others = this.#present.objects.broken.filter((key) => !judged.includes(key));
    const unrelated = `These are broken too, but have nothing to do with the edit: ${others.join(', ')}.`;
    const texts = [START_NOTE, ...(services.length > 0 ? [traffic] : []), ...(others.length > 0 ? [unrelated] : [])];
    return [...notes, ...this.#present.notes, ...texts.map((text) => ({ text }))];
  }
}

function addedPods({ before, after }: EditedObject): number {
  return workloadOf(after) === undefined ? 0 : Math.max(0, podsAtOnce(after) - podsAtOnce(before));
}

function podsAtOnce(workload: unknown): number {
  const spec = valueAt(workload, ['spec', 'jobTemplate', 'spec']) ?? valueAt(workload, ['spec']);
  const wanted = Number(valueAt(spec, ['replicas']) ?? valueAt(spec, ['parallelism']) ?? 0);
  return Math.min(wanted, Number(valueAt(spec, ['completions']) ?? wanted));
}

function sendRequests(run: CopyRun, services: readonly string[], editUs: number): void {
  for (const service of services)
    addTraffic(run, service, () => (run.cluster.nowUs < editUs + FIRST_RATE_US ? RATES.first : RATES.later));
}

/**
 * A pod reads its variables and most of its files only when it starts, and may call a Service only then. So a wrong
 * ConfigMap or port would otherwise fail days later.
 */
function* restartStalePods(run: CopyRun, copy: EditedCopy): Steps<readonly ResultNote[]> {
  const { cluster, api } = run;
  const stale = staleWorkloads(copy);
  if (stale.length === 0) return [];
  run.stopTraffic();
  const readers = stale.filter((workload) => editedData(workload, copy) !== undefined);
  // Callers restart one by one. Otherwise one could fail just because another one, which it calls, is restarting too.
  const callers = stale.filter((workload) => !readers.includes(workload)).map((workload) => [workload]);
  for (const workloads of [readers, ...callers].filter((each) => each.length > 0)) {
    yield* awaited(deletePodsOf(cluster, api, workloads));
    yield* run.runTo(cluster.nowUs + AFTERWARDS_US);
    yield* passing(untilOver(run, copy), run);
  }
  yield* passing(untilProgramsRun({ cluster, keys: copy.judged, stepSeconds: 2 }), run);
  const text = `Running pods may never notice an edited ConfigMap, Secret or port, so the copy also restarted the pods of ${listed(stale.map(titleOf))}.`;
  return [{ text, brief: 'pods restarted after the edit' }];
}

function takesRequests(cluster: Cluster, key: string): boolean {
  const service = key.startsWith('services/') ? (cluster.objectAt(key) as Service | undefined) : undefined;
  return service !== undefined && isForClients(service);
}

function isBroken(cluster: Cluster, key: string): boolean {
  return cluster.why(key)?.verdict === 'broken';
}

function* newlyBroken(before: Cluster, after: Cluster, parked: Parked): Steps<readonly string[]> {
  const skipped = new Set(parked.flatMap(({ keys }) => keys));
  const source = after.whySource();
  const keys: string[] = [];
  for (const [key, object] of userObjects(after)) {
    if (skipped.has(key)) continue;
    if (whyOf(source, object).verdict === 'broken' && !isBroken(before, key)) keys.push(key);
    yield;
  }
  return keys;
}

/** Waits until each workload of the edited copy has settled, or has a new pod that is broken. */
function untilOver(after: CopyRun, { cluster, judged, oldPods }: EditedCopy): Wait<unknown> {
  const watched = { cluster, keys: judged, stepSeconds: 2 };
  const isOver = (key: string): boolean => {
    const [workload] = workloadsOf({ cluster, keys: [key] });
    if (workload === undefined) return true;
    if (isSettled(workload.object)) return !after.logOf(key).isChanging(cluster.nowUs);
    const { verdict, standing, cause } = cluster.why(key) ?? {};
    const isOfNewPod = cause?.object.kind === 'Pod' && !oldPods.has(cause.object.uid);
    return verdict === 'broken' && standing === 'lasting' && isOfNewPod && workload.object.kind !== 'Job';
  };
  return until(watched, () => judged.every(isOver));
}

/** `runs` are those of the two that have yet to run. */
function* settle(
  { before, after, runs }: { readonly before: CopyRun; readonly after: CopyRun; readonly runs: readonly CopyRun[] },
  copy: EditedCopy,
): Steps {
  const { cluster, judged, atUs } = copy;
  yield* passing(untilOver(after, copy), ...runs);
  yield* passing(untilProgramsRun({ cluster, keys: judged, stepSeconds: 2 }), ...runs);
  const isFailing = warningSigns(before, judged, before.cluster.nowUs).some(({ type }) => type === 'probe-fails');
  const keepsRestarting =
    isFailing || judged.some((key) => podsOf(before.cluster, key).some((pod) => restartsIn(pod) > 0));
  const endUs = Math.max(cluster.nowUs + AFTERWARDS_US, keepsRestarting ? atUs + RESTARTS_US : 0);
  for (const run of runs) yield* run.runTo(endUs);
}
