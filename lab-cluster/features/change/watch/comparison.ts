// Tells the troubles that a change brings from those that both versions have.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { ObservedName } from '../../../base/causes/catalogue.ts';
import { isIgnored } from '../../../base/causes/ignored.ts';
import type { Ruled } from '../../../explain/judge/settled/ruling.ts';
import { isDone } from '../../../explain/judge/settled/workload-state.ts';
import { sharedCauseKey } from '../../../manifests/application/cause-key.ts';
import { objectsBehind } from '../../../manifests/application/links/objects-behind.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { nameKey, objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { repositoryOf } from '../../../manifests/application/successors.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import {
  type Findings,
  isQuestion,
  newFindings,
  type Question,
  type Finding as RunFinding,
} from '../../runner/result/ledger.ts';
import type { EnvironmentReport } from '../change-types.ts';
import { hooksOf } from '../../runner/hooks.ts';
import { editedFields, isAltered } from './object-changes.ts';
import type { Observed } from './observed.ts';
import { idOf, isWell, namesakeIn, type Snapshot, type Version } from './snapshot.ts';

/** A failure or a question of a run. */
export type Trouble = RunFinding & { readonly type: 'failure' | Question['type'] };

type Past = Pick<Observed, 'before' | 'asked' | 'previous' | 'next'> & Partial<Pick<Observed, 'successors'>>;

/** The id of the question about files without a workload. A change may well remove the last one. */
const NOTHING_TO_RUN = 'pending workloads';

/** The judge explains these causes from what it observes, and does not name the warning that foretells them. */
const RISKS: Partial<Record<ObservedName, readonly Mistake['name'][]>> = {
  'volume-not-mounted': ['disk-blocks-update', 'disk-shared-by-replicas'],
  unschedulable: ['no-room-for-update'],
  'no-node': ['no-room-for-update'],
  'pods-refused': ['no-room-for-update'],
};

/**
 * The failures and questions of a run that the previous version didn't have. `snapshot` is from the end of that run.
 */
export function addedTroubles(run: Findings, snapshot: Snapshot, observed: Observed): readonly Trouble[] {
  const { previous } = observed.runs;
  const ids = new Set(troublesIn(run).map(({ id }) => id));
  const gone = new Set(troublesIn(previous).filter(({ id }) => !ids.has(id)));
  return troublesIn(newFindings(previous, run)).filter((trouble) => {
    const ruled = rulingBehind(trouble, snapshot);
    if (ruled !== undefined && isFailing(ruled)) return !hadTrouble(ruled, observed);
    const twin = [...gone].find((old) => isSameTrouble(old, trouble, observed));
    // One old trouble excuses only one new one.
    return twin === undefined || !gone.delete(twin);
  });
}

/** Without the questions about what the cluster must have, which `newNeeds` compares. */
function troublesIn({ failures, ledger }: Findings): readonly Trouble[] {
  const questions = ledger.filter(isQuestion).filter(({ id, need }) => need === undefined && id !== NOTHING_TO_RUN);
  return [...failures.map((failure): Trouble => ({ ...failure, type: 'failure' })), ...questions];
}

/** The ruling that the trouble comes from. Undefined for a warning about the files, and for a failed request. */
export function rulingBehind({ type, name, objects: [object] }: Trouble, { rulings }: Snapshot): Ruled | undefined {
  const ruled = object && rulings.get(nameKey(object));
  if (ruled === undefined || isWell(ruled)) return undefined;
  const own = ruled.ruling.mistake?.name;
  const isWarning = type === 'predicted-failure' || type === 'disagreement';
  return own === name || (own === undefined && !isWarning) || !isFailing(ruled) ? ruled : undefined;
}

/**
 * A trouble gets another id when its object is renamed, or gets another image. A second absent object is another
 * trouble.
 */
function isSameTrouble(old: Trouble, trouble: Trouble, observed: Observed): boolean {
  const isWorse = trouble.type === 'failure' && old.type !== 'failure';
  if (old.name !== trouble.name || isWorse || trouble.type === 'made-up-value') return false;
  const [name] = trouble.objects;
  const stored = name && observed.changes.get(nameKey(name))?.after;
  if (stored === undefined) return false;
  const mistakes = mistakesIn(observed.after, observed.next, stored).filter((each) => each.name === trouble.name);
  if (mistakes.length > 0) return mistakes.every((each) => hadMistake(each, observed));
  const predecessor = predecessorOf(stored, observed);
  return predecessor !== undefined && old.objects.map(nameKey).includes(idOf(predecessor));
}

/** The object as it was, also under another name or in another namespace. A hook may have only a manifest. */
function predecessorOf(object: KubeObject, { before, previous, next, successors }: Past): KubeObject | undefined {
  const isOwn = (each: KubeObject): boolean => before.rulings.has(idOf(each));
  const renamed = [...(successors ?? [])].find(([, successor]) => idOf(successor.object) === idOf(object));
  return (
    namesakeIn(before, object) ??
    renamed?.[0].object ??
    namesakeIn(previous, object) ??
    before.model.around.named({ kind: object.kind, name: object.metadata.name }).find(isOwn) ??
    renamedFrom(object, previous, next) ??
    previous.model.around
      .ofKind(object.kind)
      .find((each) => namesakeIn(next, each) === undefined && runsSameImages(each, object))
  );
}

/** Workloads of one kind, with images that differ at most in their tags. */
export function runsSameImages(left: KubeObject, right: KubeObject): boolean {
  const [first, second] = [left, right].map((each) => workloadOf(each)?.containers.map(repositoryOf).join());
  return left.kind === right.kind && first !== undefined && first === second;
}

/** A file that loses one object of a kind and gains one has renamed it. */
function renamedFrom(object: KubeObject, previous: Version, next: Version): KubeObject | undefined {
  const fileOf = ({ release }: Version, each: KubeObject): string | undefined =>
    release.placeOf(objectNameOf(each), [])?.path.split('/').at(-1);
  const file = fileOf(next, object);
  const onlyIn = (own: Version, other: Version): readonly KubeObject[] =>
    own.model.around
      .ofKind(object.kind)
      .filter((each) => namesakeIn(other, each) === undefined && fileOf(own, each) === file);
  const gone = onlyIn(previous, next);
  return gone.length === 1 && onlyIn(next, previous).length === 1 ? gone[0] : undefined;
}

/** Those that the cluster shows, and those that only the files show. */
export function mistakesIn(snapshot: Snapshot, version: Version, object: KubeObject): readonly Mistake[] {
  return [snapshot, version].flatMap((each) => {
    const own = namesakeIn(each, object);
    return own === undefined ? [] : each.model.mistakesOf(own);
  });
}

/** A new value in a field that was wrong in the same way is the same mistake. A second absent object is another one. */
function isAlike(left: Mistake, right: Mistake): boolean {
  const wanted = ({ name, object, path }: Mistake): unknown => {
    const value = name.startsWith('missing-') ? valueAt(object, path) : undefined;
    return typeof value === 'string' ? value : undefined;
  };
  return (
    left.name === right.name &&
    (left.outcome === 'fails' || right.outcome !== 'fails') &&
    wanted(left) === wanted(right)
  );
}

export function hadMistake(mistake: Mistake, past: Past, owner = mistake.object): boolean {
  // A cluster that runs one withdrawn image has a mirror.
  if (
    mistake.name === 'image-tag-withdrawn' &&
    [...past.before.rulings.values()].some(({ ruling }) => ruling.mistake?.name === mistake.name)
  )
    return true;
  if (mistake.name === 'image-cannot-be-pulled' && hadCause(mistake, past)) return true;
  const old = predecessorOf(mistake.object, past) ?? predecessorOf(owner, past);
  return old !== undefined && mistakesIn(past.before, past.previous, old).some((each) => isAlike(each, mistake));
}

/** A pipeline that replaces the name of an image does that for each workload. */
function hadCause(mistake: Mistake, { previous: { model } }: Past): boolean {
  const key = sharedCauseKey(mistake);
  return model.around.objects.some((object) => model.mistakesOf(object).some((each) => sharedCauseKey(each) === key));
}

/** Without a new mistake, a failure of an object that failed before may only have been hidden by the first. */
export function hadTrouble({ object, why, ruling: { mistake } }: Ruled, past: Past): boolean {
  const old = predecessorOf(object, past);
  const earlier = old && past.before.rulings.get(idOf(old));
  if (mistake !== undefined) {
    if (earlier?.ruling.mistake !== undefined && isAlike(earlier.ruling.mistake, mistake)) return true;
    return hadMistake(mistake, past, object);
  }
  if (old !== undefined && why.cause && past.asked.rulings.get(idOf(old))?.why.cause?.name === why.cause.name)
    return true;
  const risks = RISKS[why.cause?.name ?? 'note'] ?? [];
  if (old !== undefined && mistakesIn(past.before, past.previous, old).some(({ name }) => risks.includes(name)))
    return true;
  if (earlier !== undefined) return !isWell(earlier) && earlier.ruling.state !== 'off';
  if (old === undefined || hooksOf(object) === undefined) return false;
  // The previous version of a hook may never have run.
  const edited = editedFields({ previous: namesakeIn(past.previous, object), next: namesakeIn(past.next, object) });
  return why.cause?.name !== 'config-invalid' && edited.every((field) => field.includes('metadata'));
}

/** Whether the new files lack the mistake for which the object has failed. */
export function isRepairedInFiles({ ruling: { mistake }, object }: Ruled, { next }: Past): boolean {
  const own = namesakeIn(next, object);
  return (
    mistake !== undefined && own !== undefined && !next.model.mistakesOf(own).some(({ name }) => name === mistake.name)
  );
}

/** The previous version was not restarted, and a program may fail at each second start. */
export function followsFromChange({ object, why, ruling }: Ruled, { before, after, changes }: Observed): boolean {
  // The rollout had hung, so these are the first pods of the new version.
  if (!isDone(namesakeIn(after, object) ?? object)) return true;
  if (ruling.mistake !== undefined || why.cause?.name === 'pods-refused' || why.cause?.name === 'access-denied')
    return true;
  return objectsBehind(namesakeIn(before, object) ?? object, before.model)
    .slice(1)
    .some((each) => isAltered(changes.get(idOf(each))));
}

/** The workload ran before, and now fails through a risk that both versions have. */
export function failsByOldRisk(ruled: Ruled, observed: Observed): boolean {
  const wasWell = isWell(observed.before.rulings.get(idOf(ruled.object)));
  return workloadOf(ruled.object) !== undefined && wasWell && isFailing(ruled) && hadTrouble(ruled, observed);
}

export function isFailing({ ruling }: Ruled): boolean {
  return ruling.state === 'broken' || ruling.state === 'incomplete';
}

/** A clause for each mistake that both versions have, and the number of questions that both leave open. */
export function sharedTroubles(observed: Observed): Pick<EnvironmentReport, 'shared' | 'sharedQuestions'> {
  const { runs, after, asked, steps } = observed;
  const added = new Set(addedTroubles(runs.next, after, observed).map(({ id }) => id));
  const clauses = troublesIn(runs.next).flatMap((trouble) => {
    const [object] = trouble.objects;
    if (trouble.type !== 'failure' || added.has(trouble.id) || object === undefined) return [];
    const ruled = rulingBehind(trouble, after);
    // Only the update has shown this risk, so it is an effect.
    if (ruled !== undefined && isWell(asked.rulings.get(nameKey(object)))) return [];
    return `${titleOf(object)} ${ruled?.why.short?.state ?? 'does not work'}`;
  });
  const rejections = steps.flatMap((step) =>
    step.type === 'rejected' && step.isShared
      ? `${step.object?.name ? titleOf(step.object) : 'a manifest'} is rejected`
      : [],
  );
  const oldIds = new Set(runs.previous.ledger.map(({ id }) => id));
  const questions = runs.next.ledger
    .filter((each) => isQuestion(each) && each.id !== NOTHING_TO_RUN && oldIds.has(each.id))
    .filter(({ name, objects: [object] }) => !isIgnored(name, object?.name, observed.next.written.request.ignored));
  return { shared: [...rejections, ...clauses], sharedQuestions: questions.length };
}
