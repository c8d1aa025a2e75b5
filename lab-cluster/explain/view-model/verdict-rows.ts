// Asks "why?" for the screens, and makes plain rows: what is broken, and what the simulation only assumes. Marks the
// picture with them.
import type { Catalog } from '../../api/catalog.ts';
import { type KubeObject, keyOf as nameKeyOf } from '../../api/shared/object/object.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { Application } from '../../manifests/application/application.ts';
import { rankedEntrances } from '../../manifests/application/entrances/ranked-entrances.ts';
import type { Assumption } from '../../manifests/application/model-types.ts';
import { askedObjects } from './asked-objects.ts';
import { brokenParts } from './broken-parts.ts';
import type { AssumptionRow, ClusterPicture, PartRow, ProblemRow, Verdicts } from './picture-types.ts';
import { OBSERVED, problemRows } from './problem-rows.ts';
import { isBlockedCaller } from '../judge/cause.ts';
import type { WhySource } from '../judge/question.ts';
import { type Why, whyOf } from '../judge/why.ts';
import { sentence } from '../judge/words.ts';
import { distinctAssumptions } from '../../manifests/application/assumptions/wording/define.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';

export interface JudgedRows extends Verdicts {
  /** The answers that have found something, also if it does not last. */
  readonly findings: readonly KeyedAnswer[];
  /** The answers about objects that are not broken, but may fail or have a failing call. */
  readonly risks: readonly KeyedAnswer[];
}

interface KeyedAnswer {
  readonly key: string;
  readonly object: KubeObject;
  readonly why: Why;
}

const NOT_EXAMINED = {
  texts: ['This cluster is large, so kubelab has checked only the manifest of this object.'],
  next: 'Choose "Why?" to examine it',
};

/**
 * Only objects that users write get rows: a Deployment stands for its ReplicaSets and pods. No problem is new yet, or
 * follows another.
 */
export function verdictRows(
  application: Application,
  catalog: Catalog,
  source?: WhySource,
  isWanted?: (object: KubeObject) => boolean,
): JudgedRows {
  const { around } = application;
  const leaving = new Set(
    around.ofKind('Namespace').flatMap((space) => (isLeaving(space) ? [space.metadata.name] : [])),
  );
  const written = around.objects.filter(
    (each) => !leaving.has(each.metadata.namespace ?? '') && around.topOwner(each) === each,
  );
  const { asked, skipped } = source === undefined ? {} : askedObjects(written, application, isWanted);
  const keyOf = (each: KubeObject): string =>
    `${catalog.kindOf(each.apiVersion, each.kind)?.collection ?? ''}/${nameKeyOf(each)}`;
  const problems: ProblemRow[] = [];
  const parts: PartRow[] = [];
  const reminders: ProblemRow[] = [];
  const assumptions: AssumptionRow[] = [];
  const answers: KeyedAnswer[] = [];
  for (const object of written) {
    const why = source && asked?.has(object) ? whyOf(source, object) : undefined;
    if (why !== undefined) answers.push({ key: keyOf(object), object, why });
    if (why?.reminder && why.remedy && !isLeaving(object)) {
      const named = {
        object: keyOf(object),
        title: `${object.kind} ${object.metadata.name}`,
        path: ['metadata', 'name'],
      };
      reminders.push({ ...named, ...why.reminder, remedy: why.remedy, mistake: OBSERVED, isNew: false });
    }
    const rows = problemRows(object, why, { application, keyOf, source });
    // The mistakes of a deleted object no longer matter, but its deletion can hang.
    problems.push(...(isLeaving(object) ? rows.filter(({ note }) => note !== undefined) : rows));
    for (const [part, answer] of source && why ? brokenParts(object, why, source) : [])
      parts.push({ object: keyOf(part), owner: keyOf(object), ...partState(answer) });
    const assumed = skipped?.has(object) ? NOT_EXAMINED : assumedTexts(application.assumptionsOf(object), why);
    if (assumed.texts.length > 0 && !isLeaving(object))
      assumptions.push({ object: keyOf(object), title: `${object.kind} ${object.metadata.name}`, ...assumed });
  }
  const { entrance } =
    rankedEntrances(application).find(({ serves, object }) => serves === 'page' && isServed(object)) ?? {};
  return {
    ...(entrance && { entrance }),
    problems,
    assumptions,
    findings: answers.filter(({ why }) => hasFound(why)),
    risks: answers.filter(({ why }) => why.hasRisk),
    parts: parts.length === 0 ? undefined : parts,
    ...(reminders.length > 0 && { reminders }),
  };
}

function partState({ short, cause }: Why): Omit<PartRow, 'object' | 'owner'> {
  return { state: short?.ownState ?? '', ...(isBlockedCaller(cause) && { waitsForService: true }) };
}

/** A route needs a controller, which then writes its status. */
function isServed(entry: KubeObject): boolean {
  if (entry.kind === 'Service') return true;
  return (
    valueAt(entry, entry.kind === 'Ingress' ? ['status', 'loadBalancer', 'ingress', 0] : ['status', 'parents', 0]) !==
    undefined
  );
}

/** A risk without a cause is a recent restart, which time alone can clear. */
function hasFound({ standing, cause, assumptions = [] }: Why): boolean {
  return (
    standing !== undefined ||
    (cause ? cause.name === 'starting' : assumptions.some(({ name }) => name === 'despite-risk'))
  );
}

/** The sentences are those of `why`, if it was asked. */
export function assumedTexts(assumptions: readonly Assumption[], why?: Why): Pick<AssumptionRow, 'texts' | 'next'> {
  const next = assumptions.find((each) => each.next !== '')?.next ?? (why?.verdict === 'assumed' ? why.next : '');
  return { texts: why?.assumed ?? distinctAssumptions(assumptions).map(({ text }) => sentence(text)), next };
}

/** Stays the same while the user tries other wrong values in the field. */
export function problemKey({ object, mistake, path }: Pick<ProblemRow, 'object' | 'mistake' | 'path'>): string {
  return JSON.stringify([object, mistake, path]);
}

/**
 * Returns `next` with the rows and lists of `before` wherever they are equal, so that they can be compared by identity.
 */
export function keepUnchanged(before: Verdicts, next: Verdicts): Verdicts {
  const problems = keepRows(before.problems, next.problems);
  const assumptions = keepRows(before.assumptions, next.assumptions);
  const parts = next.parts && keepRows(before.parts ?? [], next.parts);
  const reminders = next.reminders && keepRows(before.reminders ?? [], next.reminders);
  const entrance = deepEqual(next.entrance, before.entrance) ? before.entrance : next.entrance;
  return entrance === before.entrance &&
    reminders === before.reminders &&
    problems === before.problems &&
    assumptions === before.assumptions &&
    parts === before.parts
    ? before
    : { ...next, problems, assumptions, parts, ...(entrance && { entrance }), ...(reminders && { reminders }) };
}

/** Simplified: a pod has the mark of its workload, also while it runs an earlier template. */
export function withVerdicts(picture: ClusterPicture, { parts: _parts, ...verdicts }: Verdicts): ClusterPicture {
  const assumed = new Set(verdicts.assumptions.map(({ object }) => object));
  if (assumed.size === 0) return { ...picture, ...verdicts };
  const hasPods = verdicts.assumptions.some(({ object }) => object.startsWith('pods/'));
  return {
    ...picture,
    ...verdicts,
    loops: picture.loops.map((row) => (assumed.has(row.key) ? marked(row) : row)),
    services: picture.services.map((row) => (assumed.has(`services/${row.key}`) ? marked(row) : row)),
    pods: picture.pods.map((row) =>
      assumed.has(row.workload) || (hasPods && assumed.has(`pods/${row.namespace}/${row.name}`)) ? marked(row) : row,
    ),
  };
}

/** A delta compares rows by identity. */
const markedRows = new WeakMap<object, object>();

function marked<Row extends { readonly isAssumed?: true }>(row: Row): Row {
  const known = (markedRows.get(row) as Row | undefined) ?? { ...row, isAssumed: true };
  markedRows.set(row, known);
  return known;
}

function keepRows<Row>(before: readonly Row[], next: readonly Row[]): readonly Row[] {
  if (before === next) return before;
  const known = new Map(before.map((row) => [JSON.stringify(row), row]));
  const rows = next.map((row) => known.get(JSON.stringify(row)) ?? row);
  return rows.length === before.length && rows.every((row, index) => row === before[index]) ? before : rows;
}

function isLeaving({ metadata }: KubeObject): boolean {
  return metadata.deletionTimestamp !== undefined;
}
