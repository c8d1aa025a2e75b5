// Finds the edit since which an object has not worked. It asks the judge how the object was before each of the user's latest actions.
import { isPodReady, lastingStatuses, podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { slot } from '../../../base/sim/machine.ts';
import { kindKeyOf } from '../../../manifests/application/surroundings.ts';
import { causeOfFinding } from '../cause-of-finding.ts';
import { isSameMistake, mistakeIdentityOf } from '../cause.ts';
import { placeOf } from '../faulty-field.ts';
import { podsBehind } from '../owned-pods.ts';
import { type Facts, factsChain, type StoredEdit, type WhySource } from '../question.ts';
import type { Why } from '../why-types.ts';
import { editedFields } from './edited-fields.ts';
import { MIN_READY_MS } from './rollback.ts';
import { specFieldAt, touchesCause } from './spec-changes.ts';
import { NOT_OF_TEMPLATE } from './update-held.ts';

export interface BreakingEdit extends StoredEdit {
  readonly action: string;
  /** The object that has stopped working. */
  readonly victim: KubeObject;
  readonly wasAssumed: boolean;
  /** The edited object as it is now. */
  readonly present: KubeObject;
  /** All fields that the action has changed in it, and that still differ. */
  readonly fields: readonly Path[];
  /** Those of `fields` at which the rule has found the cause. */
  readonly atCause: readonly Path[];
  /** Two fields disagree, and the rule's advice would change the one that the user has left alone. */
  readonly isOtherSide: boolean;
}

type Judge = (source: WhySource, object: KubeObject) => Why;

/** Undefined unless the object worked right before the action, never since, and the action has edited what the cause rests on. */
export function breakingEdit(broken: KubeObject, finding: Facts, source: WhySource, judge: Judge): BreakingEdit | undefined {
  const root = factsChain(finding).at(-1) ?? finding;
  if (root.isAssumed || NOT_OF_TEMPLATE.has(root.cause) || root.cause === 'pod-outdated') return undefined;
  const { around } = source.application();
  const victim = around.topOwner(broken);
  const subject = root.subject ?? broken;
  const actions = source.actions?.() ?? [];
  const oldest = actions.findLastIndex(({ edits }) => edits.some(({ after }) => after.metadata.namespace === subject.metadata.namespace));
  const action = actions.slice(0, oldest + 1).find(({ before }) => answerIfWorking(victim, before, judge) !== undefined);
  const then = action && answerIfWorking(victim, action.before, judge);
  if (action === undefined || then === undefined || wasForeseen(root, then)) return undefined;
  if (action.afterTrial.dateMs < source.dateMs && answerIfWorking(victim, action.afterTrial, judge) !== undefined) return undefined;

  const place = placeOf(causeOfFinding(root, subject, source), subject, source);
  const owner = around.topOwner(subject);
  const isInPod = (object: KubeObject): boolean => subject.kind === 'Pod' && object === owner;
  const involved = involvedObjects([owner, root.mistake?.object, root.mistake?.other], [source, action.before]);
  const suspects = action.edits.flatMap((edit) => {
    const present = involved.has(edit.after.metadata.uid) ? versionIn(source, edit.after) : undefined;
    if (present === undefined) return [];
    const fields = editedFields(edit, present);
    const isAtPlace = present.metadata.uid === place.object.uid && place.path.length > 0;
    const atCause = fields.filter((path) => isAtPlace && isOnSamePath(path, place.path));
    const touches = (path: Path): boolean => touchesCause(specFieldAt({ object: present, path }) ?? { field: 'labels' }, root);
    const isSuspect = atCause.length > 0 || fields.some((path) => !isInPod(present) || touches(path));
    return isSuspect ? [{ ...edit, present, fields, atCause }] : [];
  });
  const edit = suspects.find(({ atCause }) => atCause.length > 0) ?? (suspects.length === 1 ? suspects[0] : undefined);
  if (edit === undefined) return undefined;
  // A container that fails only after some minutes may have had its fault before the edit.
  if (edit.atCause.length === 0 && !hadRunFor(owner, lastRunMs(subject), action.before)) return undefined;
  const isOtherSide = edit.atCause.length === 0 && (place.path.length > 0 || !isInPod(edit.present));
  return { ...edit, action: action.name, victim, wasAssumed: then.verdict === 'assumed', isOtherSide };
}

/** Whether the paths are equal, or one lies inside the other. */
function isOnSamePath(one: Path, other: Path): boolean {
  return one.slice(0, other.length).every((step, depth) => step === other[depth]);
}

const pastAnswers = new WeakMap<WhySource, Map<string, { readonly why: Why | undefined }>>();

/** The judge's answer at that time, if it found no problem, and a pod had been ready for a while. */
function answerIfWorking(object: KubeObject, past: WhySource, judge: Judge): Why | undefined {
  const known = pastAnswers.get(past) ?? new Map<string, { readonly why: Why | undefined }>();
  pastAnswers.set(past, known);
  return slot(known, object.metadata.uid, () => {
    const then = versionIn(past, object);
    const why = then && hasServingPod(then, past) ? judge(past, then) : undefined;
    return { why: why?.isProblem === false && why.standing === undefined ? why : undefined };
  }).why;
}

/** The pods of a route are those of its Services. */
function hasServingPod(object: KubeObject, source: WhySource): boolean {
  const services = source
    .application()
    .linksOf(object)
    .flatMap(({ role, targets }) => (role === 'routes' ? targets : []));
  return [object, ...services].some((each) => podsBehind(each, source).some((pod) => readyMs(pod, source) >= MIN_READY_MS));
}

function hadRunFor(workload: KubeObject, ms: number, past: WhySource): boolean {
  const then = versionIn(past, workload);
  return ms === 0 || (then !== undefined && podsBehind(then, past).some((pod) => readyMs(pod, past) > ms));
}

function readyMs(pod: Pod, { dateMs }: WhySource): number {
  return isPodReady(pod) ? dateMs - parseDateMs(podCondition(pod, 'Ready')?.lastTransitionTime ?? '') : 0;
}

/** How long a restarted container of the pod ran before it ended. */
function lastRunMs(subject: KubeObject): number {
  const ends = subject.kind === 'Pod' ? lastingStatuses(subject as Pod).flatMap(({ lastState }) => lastState?.terminated ?? []) : [];
  return Math.max(0, ...ends.map(({ startedAt, finishedAt }) => parseDateMs(finishedAt ?? '') - parseDateMs(startedAt ?? '') || 0));
}

/** The fault may be older than the action: its mistake was known, or the pods had not read a changed ConfigMap or Secret yet. */
function wasForeseen({ mistake }: Facts, { cause, remarked = [], reminder }: Why): boolean {
  if (reminder !== undefined) return true;
  return mistake !== undefined && [cause?.mistake, ...remarked].some((each) => isSameMistake(each, mistakeIdentityOf(mistake)));
}

/** The UIDs of the objects, and of those that they link to or once linked to. */
function involvedObjects(objects: readonly (KubeObject | undefined)[], sources: readonly WhySource[]): ReadonlySet<string> {
  const linked = sources.flatMap((source) => {
    const { linksOf, around } = source.application();
    const own = objects.flatMap((object) => (object && versionIn(source, object)) ?? []);
    return [...own, ...own.flatMap(linksOf).flatMap(({ targets }) => targets)].map((object) => around.topOwner(object));
  });
  return new Set(linked.map(({ metadata }) => metadata.uid));
}

function versionIn(source: WhySource, object: KubeObject): KubeObject | undefined {
  const { namespace, name, uid } = object.metadata;
  return source
    .application()
    .around.named({ kind: kindKeyOf(object), namespace, name })
    .find(({ metadata }) => metadata.uid === uid);
}
