// Finds the edit since which an object has not worked. It asks the judge how the object was before each of the user's
// latest actions.
import { isPodReady, lastingStatuses, podCondition } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { slot } from '../../../base/sim/machine.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { kindKeyOf } from '../../../manifests/application/surroundings.ts';
import { causeOfFinding, located } from '../cause-of-finding.ts';
import { chainOf, type CheckedField, isSameMistake, mistakeIdentityOf } from '../cause.ts';
import { cachedByObject } from '../list-index.ts';
import { podsBehind } from '../owned-pods.ts';
import { type Facts, factsChain, type PastAction, type StoredEdit, type WhySource } from '../question.ts';
import type { Why } from '../why-types.ts';
import { type EditedFields, editedFields, locatedFields, mostSuspect } from './edited-fields.ts';
import { MIN_READY_MS } from './rollback.ts';
import { specFieldAt, touchesCause } from './spec-changes.ts';
import { NOT_OF_TEMPLATE } from './update-held.ts';

export interface BreakingEdit extends StoredEdit, EditedFields {
  readonly action: string;
  /** The object that has stopped working. */
  readonly victim: KubeObject;
  /** False if it only had no known problem before the edit. */
  readonly hadWorked: boolean;
  /** The edited object as it is now. */
  readonly present: KubeObject;
  /**
   * The workload whose pod template has changed since the edit of a ConfigMap or Secret. Its pods must restart again to
   * read an undo.
   */
  readonly reader: KubeObject | undefined;
  /** Two fields disagree, and the rule's advice would change the one that the user has left alone. */
  readonly isOtherSide: boolean;
}

export type Judge = (source: WhySource, object: KubeObject) => Why;

interface Search {
  readonly source: WhySource;
  /** The innermost cause. */
  readonly root: Facts;
  readonly victim: KubeObject;
  /** The object at which the cause was observed, and its top owner. */
  readonly subject: KubeObject;
  readonly owner: KubeObject;
  /** The workload whose pods run there. For a Service, it is the one behind it. */
  readonly workload: KubeObject;
  readonly evidence: readonly CheckedField[];
  /** No object shows the cause, so the judge did not know of it until a request failed. */
  readonly needsRequest: boolean;
  /** The answer about the victim at that time, if it was in order. */
  readonly answerAt: (past: WhySource) => Why | undefined;
}

/**
 * Undefined unless the object was in order right before an action, never since, and the action has edited what the
 * cause rests on.
 */
export function breakingEdit(
  asked: KubeObject,
  facts: Facts,
  source: WhySource,
  judge: Judge,
  isRisk = false,
): BreakingEdit | undefined {
  const root = factsChain(facts).at(-1) ?? facts;
  if (NOT_OF_TEMPLATE.has(root.cause) || root.cause === 'pod-outdated') return undefined;
  const { around } = source.application();
  const [victim, subject] = [around.topOwner(asked), root.subject ?? asked];
  const all = source.actions?.() ?? [];
  const oldest = all.findLastIndex(({ edits }) =>
    edits.some(({ after }) => after.metadata.namespace === subject.metadata.namespace),
  );
  if (oldest < 0) return undefined;
  const answerAt = (past: WhySource): Why | undefined => {
    const why = answerIfWorking(victim, past, judge);
    return isRisk && why?.hasRisk ? undefined : why;
  };
  const evidence = chainOf(causeOfFinding(facts, asked, source)).flatMap(({ checked }) => checked);
  const needsRequest = root.request !== undefined && root.mistake === undefined;
  const workload = around.topOwner(podsBehind(subject, source)[0] ?? subject);
  const search = {
    source,
    root,
    victim,
    subject,
    owner: around.topOwner(subject),
    workload,
    evidence,
    needsRequest,
    answerAt,
  };
  for (const action of suspectActions(all.slice(0, oldest + 1), search)) {
    const edit = blamedIn(action, search);
    if (edit !== undefined) return edit;
  }
  return undefined;
}

/** Newest first. */
function suspectActions(
  actions: readonly PastAction[],
  { source, owner, workload, needsRequest, answerAt }: Search,
): readonly PastAction[] {
  if (needsRequest) return actions.filter(({ before }) => before.dateMs >= lastGoodRequestMs(owner, source));
  const last = actions.find(({ before }) => answerAt(before) !== undefined);
  if (last === undefined || (last.afterTrial.dateMs < source.dateMs && answerAt(last.afterTrial) !== undefined))
    return [];
  if (
    !hasNewTemplate(workload, last.before, source) ||
    last.edits.some((edit) => editedFields(edit, edit.after).length > 0)
  )
    return [last];
  // A restart changes no setting, but the new pods read what has changed since the old ones started.
  const unread = actions
    .slice(actions.indexOf(last) + 1)
    .filter(
      ({ before, edits }) =>
        edits.some(isOfSettings) && hadRunFor(workload, last.before.dateMs - before.dateMs, last.before),
    )
    .map((action) => ({ ...action, edits: action.edits.filter(isOfSettings) }));
  return unread.length === 1 ? unread : [];
}

function blamedIn(action: PastAction, search: Search): BreakingEdit | undefined {
  const { source, root, victim, subject, owner, workload, needsRequest } = search;
  const then = action.edits.length > 0 ? search.answerAt(action.before) : undefined;
  if (then === undefined || wasForeseen(root, then) || askedForAddress(action, search)) return undefined;
  const { place } = located(root, subject, source);
  const isInPod = (object: KubeObject): boolean => subject.kind === 'Pod' && object === owner;
  const isTested = !needsRequest || lastGoodRequestMs(owner, action.before) > 0;
  // A good request to another target says nothing about the one that fails now.
  const hadReached = !needsRequest || lastGoodRequestMs(owner, action.before, root.request) > 0;
  const involved = involvedObjects(search, action.before);
  const suspects = action.edits.flatMap((edit) => {
    const present = involved.has(edit.after.metadata.uid) ? versionIn(source, edit.after) : undefined;
    if (present === undefined) return [];
    const found = locatedFields(edit, present, place, search.evidence);
    // A repair can reveal the next fault, but has not caused it.
    if (wasMistaken(edit.before, found.fields, action.before)) return [];
    const touches = (path: Path): boolean =>
      touchesCause(specFieldAt({ object: present, path }) ?? { field: 'labels' }, root);
    const isRelated = hadReached && found.fields.some((path) => !isInPod(present) || touches(path));
    return found.inEvidence.length > 0 || isRelated ? [{ ...edit, ...found, present }] : [];
  });
  // If both ends of a broken link were edited, and the link's own field was not, its target has changed.
  const links = root.mistake ? source.application().linksOf(root.mistake.object) : [];
  const link = links.find((each) => each.state === 'broken' && each.mistake === root.mistake);
  const edit =
    mostSuspect(suspects) ??
    suspects.find(({ present }) => link?.targets.includes(present) || present === root.mistake?.other);
  // A container that fails only after some minutes may have had its fault before the edit.
  if (edit === undefined || (edit.atCause.length === 0 && !hadRunFor(owner, lastRunMs(subject), action.before)))
    return undefined;
  const isOtherSide = edit.atCause.length === 0 && (place.path.length > 0 || !isInPod(edit.present));
  const reader = isOfSettings(edit) && hasNewTemplate(workload, action.before, source) ? workload : undefined;
  return {
    ...edit,
    action: action.name,
    victim,
    hadWorked: isTested && then.verdict !== 'assumed',
    reader,
    isOtherSide,
  };
}

/**
 * A Service that becomes a LoadBalancer and gets no external address has lost nothing: it still answers wherever it did
 * before.
 */
function askedForAddress({ before }: PastAction, { root, subject }: Search): boolean {
  return root.cause === 'no-load-balancer' && valueAt(versionIn(before, subject), ['spec', 'type']) !== 'LoadBalancer';
}

function wasMistaken(object: KubeObject, fields: readonly Path[], past: WhySource): boolean {
  const mistakes = past.application().mistakesOf(object);
  return fields.every((field) => mistakes.some(({ path }) => deepEqual(path, field)));
}

function isOfSettings({ after }: StoredEdit): boolean {
  return after.kind === 'ConfigMap' || after.kind === 'Secret';
}

function hasNewTemplate(workload: KubeObject, past: WhySource, present: WhySource): boolean {
  const [then, now] = [past, present].map((source) => valueAt(versionIn(source, workload), ['spec', 'template']));
  return !deepEqual(then, now);
}

/** When one of the pods that the object had at that time last gave or got a good answer. 0 if none did. */
function lastGoodRequestMs(object: KubeObject, source: WhySource, like?: Facts['request']): number {
  const then = versionIn(source, object);
  return Math.max(
    0,
    ...(then ? servingPods(then, source) : []).map((pod) => source.lastGoodRequestMs?.(pod, like) ?? 0),
  );
}

const answersAt = cachedByObject((_past: WhySource) => new Map<string, unknown>());

/** The judge's answer at that time, if it found no problem, and a pod had been ready for a while. */
function answerIfWorking(object: KubeObject, past: WhySource, judge: Judge): Why | undefined {
  return slot(answersAt(past), object.metadata.uid, () => {
    const then = versionIn(past, object);
    const why =
      then && servingPods(then, past).some((pod) => readyMs(pod, past) >= MIN_READY_MS) ? judge(past, then) : undefined;
    const isWell = why?.cause?.name === 'update-held' || (why?.isProblem === false && why.standing === undefined);
    return { why: isWell ? why : undefined };
  }).why;
}

/** The pods of a route are those of its Services, and the pods of a policy are those that it governs. */
function servingPods(object: KubeObject, source: WhySource): readonly Pod[] {
  const links = source.application().linksOf(object);
  const behind = links.flatMap(({ role, targets }) =>
    role === 'routes' || object.kind === 'NetworkPolicy' ? targets : [],
  );
  return [object, ...behind].flatMap((each) => podsBehind(each, source));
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
  const ends =
    subject.kind === 'Pod'
      ? lastingStatuses(subject as Pod).flatMap(({ lastState }) => lastState?.terminated ?? [])
      : [];
  return Math.max(
    0,
    ...ends.map(({ startedAt, finishedAt }) => parseDateMs(finishedAt ?? '') - parseDateMs(startedAt ?? '') || 0),
  );
}

/**
 * The fault may be older than the action: its mistake was known, or the pods still lacked a changed template, ConfigMap
 * or Secret.
 */
function wasForeseen({ mistake }: Facts, { cause, remarked = [], reminder }: Why): boolean {
  if (reminder !== undefined || cause?.name === 'update-held') return true;
  return (
    mistake !== undefined &&
    [cause?.mistake, ...remarked].some((each) => isSameMistake(each, mistakeIdentityOf(mistake)))
  );
}

/** The UIDs of the objects in the evidence, and of those that the cause links to or once linked to. */
function involvedObjects(
  { source, root, owner, workload, evidence, needsRequest }: Search,
  past: WhySource,
): ReadonlySet<string> {
  const linked = [source, past].flatMap((each) => {
    const { linksOf, around } = each.application();
    const withTargets = (objects: readonly KubeObject[]) => [
      ...objects,
      ...objects.flatMap(linksOf).flatMap(({ targets }) => targets),
    ];
    const near = withTargets(
      [owner, workload, root.mistake?.object, root.mistake?.other].flatMap(
        (own) => (own && versionIn(each, own)) ?? [],
      ),
    );
    // A request also reaches the workload behind a called Service.
    return (needsRequest ? withTargets(near) : near).map((object) => around.topOwner(object).metadata);
  });
  return new Set([...linked, ...evidence.map(({ object }) => object)].map(({ uid }) => uid));
}

function versionIn(source: WhySource, object: KubeObject): KubeObject | undefined {
  const { namespace, name, uid } = object.metadata;
  const namesakes = source.application().around.named({ kind: kindKeyOf(object), namespace, name });
  return namesakes.find(({ metadata }) => metadata.uid === uid);
}
