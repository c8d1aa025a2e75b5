// The What if of a past incident: repeats the user's history with and without another value of one field.
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import type { TimeWindow } from '../../explain/boxes/workload/workload-source.ts';
import { objectsBehind } from '../../manifests/application/links/objects-behind.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import type { ChangedField } from '../../pictures/inside/what-if/change-types.ts';
import type { WhatIfRefusal } from '../../pictures/inside/what-if/what-if-types.ts';
import { startSeconds, until } from '../runner/waiting.ts';
import type { Field, FieldKind } from './fields/field.ts';
import { triedField } from './fields/tried-field.ts';
import { storedKey, withValue } from './fields/typed-change.ts';
import {
  additionNotes,
  assumptionNotes,
  earlierValueNotes,
  futureNote,
  lateStartNote,
  mismatchText,
  restartNote,
  type ResultNote,
} from './result/notes.ts';
import { boxOfPod } from './result/readings.ts';
import { type Additions, additionsFor, addTo } from './run/additions.ts';
import type { Member } from './run/census.ts';
import { ChangedCluster } from './run/changed-cluster.ts';
import { type Original, originalOf } from './run/counterparts.ts';
import { FirstRun } from './run/first-run.ts';
import { lateStart, outlineOf, type ReplayStart } from './run/late-start.ts';
import { Rerun } from './run/rerun.ts';
import { passing, type CopyRun, type Steps } from './run/copy-run.ts';
import type { FinishedRun, RunPair, Scenario, TriedChange } from './scenario.ts';
import type { WhatIfSubject } from './subject.ts';

const STEP_US = 2_000_000;
/** These fields act only after some periods of a probe or an autoscaler. */
const SLOW_FIELDS: readonly FieldKind[] = ['livenessProbe', 'startupProbe', 'target', 'maxReplicas'];
const SLOW_US = 60_000_000;
/** A cluster needs this long to start from its stored objects, and an autoscaler looks back five minutes. */
const LEAD_SECONDS = { usual: 18, autoscaler: 360 };
const NEVER_WRITTEN = 'No command has written this value: the cluster itself has set it.';

export class Replay implements Scenario {
  readonly #subject: WhatIfSubject;
  readonly #field: Field;
  readonly #change: ChangedField;
  readonly #tried: TriedChange;
  /** The cheapest comes first, and the last one is exact. */
  readonly #starts: readonly ReplayStart[];
  readonly #looks: Cluster['diagrams']['looks']['all'];
  readonly #presentUs: Micros;
  readonly #notes: ResultNote[];
  #first: FirstRun | undefined;
  #additions: Additions | undefined;
  #pod: { readonly member: Member; readonly original: Original } | undefined;
  #progress: { readonly runs: number; readonly current: CopyRun; readonly fromUs: Micros } | undefined;

  /** It reads the user's cluster only here. */
  constructor(cluster: Cluster, options: ClusterOptions, subject: WhatIfSubject, field: Field, change: ChangedField) {
    this.#subject = subject;
    this.#field = field;
    this.#change = change;
    this.#tried = triedField(field, change);
    this.#presentUs = cluster.nowUs;
    this.#looks = cluster.diagrams.looks.all;
    const times = { leadUs: this.#leadSeconds(cluster) * 1e6, matchUs: this.#matchUs };
    const late = this.#isUnchanged ? undefined : lateStart(cluster, options, subject, times);
    this.#starts = [...(late === undefined ? [] : [late]), { options, inputs: [...cluster.inputs] }];
    this.#notes = [
      ...assumptionNotes(cluster, subject),
      ...earlierValueNotes(cluster, change, this.#tried.fields[0]?.before ?? ''),
    ];
    const restartUs = options.resume?.timeUs;
    const createdUs = cluster.parts.kernel.calendar.instantOf(subject.object.metadata.creationTimestamp);
    if (restartUs !== undefined && createdUs < restartUs) this.#notes.push(restartNote(restartUs));
  }

  get share(): number {
    if (this.#progress === undefined) return 0;
    const { runs, current, fromUs } = this.#progress;
    return (runs + Math.min(1, (current.cluster.nowUs - fromUs) / Math.max(1, this.#subject.window.toUs - fromUs))) / 3;
  }

  *runPair(variant: number): Steps<RunPair | WhatIfRefusal> {
    const first = (this.#first ??= yield* this.#runFirst());
    const isFirstEnough = variant === 0 && this.#additions === undefined;
    const before = isFirstEnough
      ? { run: first, pod: this.#pod?.member }
      : yield* this.#rerun(first, variant, undefined);
    const after = yield* this.#rerun(first, variant, this.#change);
    const window = yield* this.#settle([before, after]);
    const mismatches = [before.run, after.run].flatMap((run) => (run instanceof Rerun ? run.mismatches : []));
    const obstacle = mismatches.find((each) => 'refusal' in each || each.atUs >= window.fromUs);
    if (obstacle !== undefined) return unrepeatable(mismatchText(obstacle));
    if (!after.run.hasChanged && !this.#isUnchanged) return unrepeatable(NEVER_WRITTEN);
    // The user's later commands would hide whether the change lasts.
    for (const run of [first, before.run, after.run])
      run.inputs = run.inputs.filter(({ atUs }) => atUs <= after.run.cluster.nowUs);
    const notes = [...additionNotes(this.#additions), ...this.#notes];
    if (mismatches[0]) notes.push({ text: mismatchText(mismatches[0]), brief: 'an earlier command found no pod' });
    if (first.start.late !== undefined) notes.push(lateStartNote(first.start.options.resume?.timeUs ?? 0));
    if (!this.#isUnchanged) notes.push(futureNote(Math.min(this.#presentUs, after.run.cluster.nowUs)));
    const { key, service } = this.#subject;
    const judged = service === undefined ? [key] : [key, storedKey(service)];
    return { runs: [before, after], window, judged, notes, subject: this.#subject, tried: this.#tried };
  }

  get #isUnchanged(): boolean {
    return deepEqual(this.#change.before, this.#change.after);
  }

  /** The pod is matched while it is still active. */
  get #matchUs(): Micros {
    const { pod, window } = this.#subject;
    const deletedUs = pod?.history.deletion?.atUs ?? Infinity;
    return Math.max((pod?.history.createdUs ?? 0) + 1, Math.min(window.toUs, deletedUs - 100_000));
  }

  /** The workload must be ready again before the incident, with either value, and so must all that it calls. */
  #leadSeconds(cluster: Cluster): number {
    const { object, fields } = this.#subject;
    const changed = withValue(this.#field.object, this.#change.path, this.#change.after);
    const needed = [changed, ...objectsBehind(object, cluster.parts.application.at())].flatMap(
      (each) => workloadOf(each) ?? [],
    );
    const hasAutoscaler = fields.some(({ kind }) => kind === 'maxReplicas');
    return (
      LEAD_SECONDS[hasAutoscaler ? 'autoscaler' : 'usual'] +
      Math.ceil(Math.max(0, ...needed.map((each) => startSeconds(each, cluster))))
    );
  }

  *#runFirst(starts = this.#starts): Steps<FirstRun> {
    const subject = this.#subject;
    const [start, ...others] = starts as readonly [ReplayStart, ...ReplayStart[]];
    const first = new FirstRun(start);
    this.#begin(first, 0);
    first.at(this.#matchUs, () => {
      const { pod } = start.late ?? {};
      const member = pod
        ? first.counterparts.of(pod)
        : subject.pod && first.census.members.get(`pods/${subject.pod.address.name}`);
      this.#pod = member && { member, original: originalOf(first.census, member) };
    });
    yield* first.runTo(subject.window.toUs);
    const lacksPod = subject.pod !== undefined && this.#pod === undefined;
    const differs =
      start.late !== undefined &&
      (lacksPod || start.late.outline !== outlineOf(first.cluster, subject.key, subject.window));
    if (differs) return yield* this.#runFirst(others);
    this.#additions = this.#isUnchanged ? undefined : additionsFor(subject, this.#field, first);
    return first;
  }

  *#rerun(
    first: FirstRun,
    variant: number,
    change: ChangedField | undefined,
  ): Steps<FinishedRun & { readonly run: Rerun }> {
    const run = new Rerun(new ChangedCluster(first.start.options, variant, change), first);
    run.isVaried = variant > 0;
    this.#begin(run, change === undefined ? 1 : 2);
    if (this.#additions !== undefined) addTo(run, this.#additions);
    const finished: { run: Rerun; pod: Member | undefined } = { run, pod: undefined };
    // The copy may create the pod later.
    const match = (): void => {
      finished.pod = this.#pod && run.counterparts.of(this.#pod.original);
      if (this.#pod !== undefined && finished.pod === undefined) run.at(run.cluster.nowUs + STEP_US, match);
    };
    run.at(this.#matchUs, match);
    yield* run.runTo(this.#subject.window.toUs);
    return finished;
  }

  #begin(current: CopyRun, runs: number): void {
    current.cluster.diagrams.looks.keep(this.#looks);
    this.#progress = { runs, current, fromUs: current.cluster.nowUs };
  }

  /** Returns the time in which the two are compared. */
  *#settle(both: readonly [FinishedRun, FinishedRun]): Steps<TimeWindow> {
    const { key, window, pod: asked } = this.#subject;
    const { fromUs } = window;
    const runs = both.map(({ run }) => run);
    const { cluster } = both[1].run;
    const leastUs = SLOW_FIELDS.includes(this.#field.kind) ? fromUs + SLOW_US : 0;
    const isOver = (): boolean =>
      this.#isUnchanged || (cluster.nowUs >= leastUs && !runs.some((run) => this.#isBusy(run)));
    if (!isOver()) yield* passing(until({ cluster, keys: [key], stepSeconds: STEP_US / 1e6 }, isOver), ...runs);
    const toUs = Math.max(window.toUs, cluster.nowUs);
    if (asked?.history.deletion === undefined || this.#isUnchanged) return { fromUs, toUs };
    const scales = both.flatMap(
      ({ run, pod }) => (pod?.life === 'gone' && boxOfPod(run.cluster, pod)?.history) || [{ fromUs, untilUs: toUs }],
    );
    return {
      fromUs: Math.min(...scales.map((each) => each.fromUs)),
      toUs: Math.min(toUs, Math.max(...scales.map((each) => each.untilUs))),
    };
  }

  /** The Service rules follow a moment after the last change of a pod. A Job with a failed pod still tries again. */
  #isBusy(run: CopyRun): boolean {
    const { key, object } = this.#subject;
    const log = run.logOf(key);
    if (log.isSettled) return log.isChanging(run.cluster.nowUs);
    if (object.kind === 'Job') return true;
    const why = run.cluster.why(key);
    return why?.verdict !== 'broken' && why?.standing !== 'lasting';
  }
}

export function unrepeatable(obstacle: string): WhatIfRefusal {
  return { stage: 'refused', reason: `This history cannot be repeated. ${obstacle}`, isUndecided: true };
}
