// Answers "What is wrong here?" for a cluster or a namespace, from the same verdicts as the tree and the pictures.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type ObjectIdentity, objectIdentityOf } from '../../explain/judge/cause.ts';
import type { Why } from '../../explain/judge/why-types.ts';
import { sentence } from '../../explain/judge/words.ts';
import type { ProblemRow } from '../../explain/view/picture-types.ts';
import { type JudgedRows, verdictRows } from '../../explain/view/verdict-rows.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { blamedField, countedProblems } from '../../pictures/counted-problems.ts';
import { componentsOf } from '../faults/switches.ts';
import { markedProblems } from './observe-verdicts.ts';
import { rootCauses } from './root-causes.ts';
import { createWhySource, type WhyParts } from './why-source.ts';

export interface ProblemReport {
  /** The root causes, worst first. */
  readonly problems: readonly RootProblem[];
  /** The objects that are not broken but may fail, or whose last request failed. Each cause is listed once. */
  readonly risks: readonly { readonly object: ObjectIdentity; readonly sentence: string }[];
  /** The processes of Kubernetes that don't run, such as `kube-scheduler`. Those of a broken node are left out. */
  readonly down: readonly string[];
  /** The objects that don't work yet, but are not known to be broken. */
  readonly waiting: readonly ObjectIdentity[];
  /** The objects that work only if an assumption of the simulation holds. */
  readonly assumed: readonly ObjectIdentity[];
}

export interface RootProblem extends Pick<ProblemRow, 'mistake' | 'cause' | 'since' | 'remedy'>, Pick<Why, 'next' | 'repair'> {
  readonly object: ObjectIdentity;
  /** The state and its cause, as the rest of a sentence that begins with the object's name. */
  readonly text: string;
  /** The faulty field, which may belong to another object. */
  readonly place: NonNullable<Why['place']>;
  /** The other objects that this cause breaks. */
  readonly affected: readonly ObjectIdentity[];
}

/** With a namespace, it also has the causes outside it that break one of its objects. Undefined while a drill hides the causes. */
export function problemReport(parts: WhyParts, namespace?: string): ProblemReport | undefined {
  if (parts.faults.hidesCauses) return undefined;
  const model = parts.application.at();
  const identityOf = (key: string): ObjectIdentity => objectIdentityOf(parts.store.objectAt(key, undefined) as KubeObject);
  const isInside = (object: Pick<ObjectIdentity, 'namespace'>): boolean => namespace === undefined || object.namespace === namespace;
  // Every cluster has stand-ins in kube-system, which say nothing about the user's objects.
  const isWanted = (object: ObjectIdentity): boolean => namespace !== undefined || object.namespace !== 'kube-system';

  // The screens skip objects of a large cluster to stay quick. Here the user has asked, and waits for a whole answer.
  const rows = verdictRows(model, parts.store.catalog, createWhySource(parts), ({ metadata }) => isInside(metadata));
  const problems = markedProblems(rows, parts);
  const broken = new Set(problems.filter(({ isNew }) => !isNew).map(({ object }) => object));
  const unready = rows.findings.filter(({ why }) => why.verdict === 'waiting' || why.verdict === 'broken').map(({ key }) => key);
  const waiting = new Set([...unready, ...problems.map(({ object }) => object)].filter((key) => !broken.has(key)));
  const assumed = rows.assumptions.map(({ object }) => object).filter((key) => !broken.has(key) && !waiting.has(key));
  const risky = rows.risks.filter(({ key, object }) => isInside(object.metadata) && !broken.has(key));
  const stopped = componentsOf(parts.kernel).filter(({ up, machine }) => !up && !broken.has(`nodes/${machine.name}`));
  return {
    problems: rootProblems(problems, rows, identityOf).filter(({ object, affected }) => [object, ...affected].some(isInside)),
    risks: rootCauses(risky, model).map(({ root }) => ({ object: objectIdentityOf(root.object), sentence: root.why.text })),
    down: stopped.map(({ name }) => name),
    waiting: [...waiting].map(identityOf).filter(isInside),
    assumed: assumed.map(identityOf).filter(isInside).filter(isWanted),
  };
}

/** A broken node comes first, and then the cause that breaks the most objects. */
function rootProblems(
  rows: readonly ProblemRow[],
  { findings }: JudgedRows,
  identityOf: (key: string) => ObjectIdentity,
): readonly RootProblem[] {
  const answers = new Map(findings.map(({ key, why }) => [key, why]));
  const followers = grouped(rows, ({ follows, isNew }) => (follows === undefined || isNew ? [] : [follows]));
  const roots = countedProblems(rows).map((row, index, all): RootProblem => {
    const { object, mistake, cause, since, state, because, repair, remedy } = row;
    // An object's first row has the cause of its state. Its other rows are further mistakes.
    const isFirst = all[index - 1]?.object !== object;
    const affected = new Set(isFirst ? followers.get(object)?.map((each) => each.object) : []);
    const place = blamedField(row);
    // The advice of an observed problem can end in a command, which must stay as the judge wrote it.
    const why = row.note && answers.get(object);
    return {
      object: identityOf(object),
      mistake,
      cause,
      text: sentence(`${state}: ${because}`),
      next: why?.next ?? repair,
      ...(why?.repair && { repair: why.repair }),
      ...(since && { since }),
      ...(remedy && { remedy }),
      place: { object: identityOf(place.object), path: place.path },
      affected: [...affected].map(identityOf),
    };
  });
  const rankOf = ({ object }: RootProblem): number => Number(object.kind === 'Node');
  return roots.toSorted((a, b) => rankOf(b) - rankOf(a) || b.affected.length - a.affected.length);
}
