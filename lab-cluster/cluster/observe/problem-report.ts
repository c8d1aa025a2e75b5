// Answers "What is wrong here?" for a cluster or a namespace, from the same verdicts as the tree and the pictures.
import { withoutSecrets } from '../../explain/judge/report-filter.ts';
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { type Cause, chainOf, type ObjectIdentity, objectIdentityOf } from '../../explain/judge/cause.ts';
import { causeOfFinding } from '../../explain/judge/cause-of-finding.ts';
import type { WhySource } from '../../explain/judge/question.ts';
import { podsBehind } from '../../explain/judge/owned-pods.ts';
import type { Why } from '../../explain/judge/why-types.ts';
import { sentence } from '../../explain/judge/words.ts';
import type { ProblemRow } from '../../explain/view-model/picture-types.ts';
import { type JudgedRows, problemKey, verdictRows } from '../../explain/view-model/verdict-rows.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import type { Construction } from '../../pictures/architecture/subjects/construction-types.ts';
import { blamedField, countedProblems } from '../../pictures/counted-problems.ts';
import { componentsOf } from '../faults/switches.ts';
import { hasJoined } from '../wiring/machine-roles.ts';
import { markedProblems } from './observe-verdicts.ts';
import { rootCauses } from './root-causes.ts';
import { createWhySource, type WhyParts } from './why-source.ts';

export interface ProblemReport {
  /** Only while the user builds the cluster on bare machines. */
  readonly construction?: Construction | undefined;
  /** The root causes, worst first. */
  readonly problems: readonly RootProblem[];
  /** The objects that are not broken but may fail, or whose last request failed. Each cause is listed once. */
  readonly risks: readonly Risk[];
  /**
   * The processes of Kubernetes that don't run, such as `kube-scheduler`. Those of a broken node, or of a machine that
   * has not joined, are left out.
   */
  readonly down: readonly string[];
  /** The objects that don't work yet, but are not known to be broken. */
  readonly waiting: readonly ObjectIdentity[];
  /** The objects that work only if an assumption of the simulation holds. */
  readonly assumed: readonly ObjectIdentity[];
}

export interface Risk extends Partial<Pick<RootProblem, 'cause' | 'place' | 'since' | 'remedy'>> {
  readonly object: ObjectIdentity;
  /** It begins with the kind and the name of the object. */
  readonly sentence: string;
}

export interface RootProblem extends Pick<ProblemRow, 'since' | 'remedy'>, Pick<Why, 'next' | 'repair'> {
  readonly object: ObjectIdentity;
  readonly cause: Cause;
  /** The state and its cause, as the rest of a sentence that begins with the object's name. */
  readonly text: string;
  /** The faulty field, which may belong to another object. */
  readonly place: NonNullable<Why['place']>;
  /** The other objects that this cause breaks. */
  readonly affected: readonly ObjectIdentity[];
}

/** With a namespace, it also has the causes outside it that break one of its objects. */
export function problemReport(parts: WhyParts, namespace?: string): ProblemReport {
  const model = parts.application.at();
  const source = createWhySource(parts);
  const identityOf = (key: string): ObjectIdentity => objectIdentityOf(storedAt(key, parts));
  const isInside = (object: Pick<ObjectIdentity, 'namespace'>): boolean =>
    namespace === undefined || object.namespace === namespace;
  // Every cluster has stand-ins in kube-system, which say nothing about the user's objects.
  const isWanted = (object: ObjectIdentity): boolean => namespace !== undefined || object.namespace !== 'kube-system';

  // The screens skip objects of a large cluster to stay quick. Here the user has asked, and waits for a whole answer.
  const rows = verdictRows(model, parts.store.catalog, source, ({ metadata }) => isInside(metadata));
  const problems = markedProblems(rows, parts);
  const broken = new Set(problems.filter(({ isNew }) => !isNew).map(({ object }) => object));
  const unready = rows.findings
    .filter(({ why }) => why.verdict === 'waiting' || why.verdict === 'broken')
    .map(({ key }) => key);
  const waiting = new Set([...unready, ...problems.map(({ object }) => object)].filter((key) => !broken.has(key)));
  const assumed = rows.assumptions.map(({ object }) => object).filter((key) => !broken.has(key) && !waiting.has(key));
  const stated = new Set(problems.filter(({ isNew }) => !isNew).flatMap(causeIdsOf));
  const repeatsProblem = (why: Why): boolean => causeIdsOf(why).some((id) => stated.has(id));
  const risky = rows.risks.filter(
    ({ key, object, why }) => isInside(object.metadata) && !broken.has(key) && !repeatsProblem(why),
  );
  const isOutside = (machine: Machine): boolean =>
    parts.machines.isBare &&
    parts.store.objectAt(`nodes/${machine.name}`, undefined) === undefined &&
    !hasJoined(machine);
  const stopped = componentsOf(parts.kernel).filter(
    ({ up, machine }) => !up && !broken.has(`nodes/${machine.name}`) && !isOutside(machine),
  );
  const report: ProblemReport = {
    problems: rootProblems(problems, rows, parts, source).filter(({ object, affected }) =>
      [object, ...affected].some(isInside),
    ),
    risks: rootCauses(risky, model).map(({ root }) => riskOf(root.object, root.why)),
    down: stopped.map(({ name }) => name),
    waiting: [...waiting].map(identityOf).filter(isInside),
    assumed: assumed.map(identityOf).filter(isInside).filter(isWanted),
  };
  return withoutSecrets(report, parts.store.listAt('secrets'), () => model.around.objects);
}

/** The most severe cause comes first. Among equal ones, it is the one that breaks the most objects. */
function rootProblems(
  rows: readonly ProblemRow[],
  { findings }: JudgedRows,
  parts: WhyParts,
  source: WhySource,
): readonly RootProblem[] {
  const identityOf = (key: string): ObjectIdentity => objectIdentityOf(storedAt(key, parts));
  const answers = new Map(findings.map(({ key, why }) => [key, why]));
  const followers = grouped(rows, ({ follows, isNew }) => (follows === undefined || isNew ? [] : [follows]));
  const roots = countedProblems(rows).map((row, index, all) => {
    const { object, since, state, because, repair, remedy } = row;
    // An object's first row has the cause of its state. Its other rows are further mistakes.
    const isFirst = all[index - 1]?.object !== object;
    const affected = new Set(isFirst ? followers.get(object)?.map((each) => each.object) : []);
    const place = blamedField(row);
    // A row without a faulty field has this path, so that the editor has a line to mark.
    const isWholeSpec = row.note !== undefined && place.path.join() === 'spec';
    // The advice of an observed problem can end in a command, which must stay as the judge wrote it.
    const why = row.note && answers.get(object);
    const problem: RootProblem = {
      object: identityOf(object),
      cause: row.cause ?? causeOfMistake(row, storedAt(object, parts), source),
      text: sentence(`${state}: ${because}`),
      next: why?.next ?? repair,
      ...(why?.repair && { repair: why.repair }),
      ...(since && { since }),
      ...(remedy && { remedy }),
      place: { object: identityOf(place.object), path: isWholeSpec ? [] : place.path },
      affected: [...affected].map(identityOf),
    };
    return {
      problem,
      severity: Math.max(...[object, ...affected].map((key) => severityOf(storedAt(key, parts), source))),
    };
  });
  const sorted = roots.toSorted(
    (a, b) => b.severity - a.severity || b.problem.affected.length - a.problem.affected.length,
  );
  return sorted.map(({ problem }) => problem);
}

const SEVERITY = { degraded: 0, down: 1, lostNode: 2, failsForVisitors: 3 };
const ENTRANCE_KINDS = ['Ingress', 'Gateway', 'HTTPRoute'];
const OPEN_SERVICE_TYPES: readonly unknown[] = ['LoadBalancer', 'NodePort'];

/** A workload that still has a ready pod, as in a stuck rollout, is only degraded. */
function severityOf(broken: KubeObject, source: WhySource): number {
  const { kind } = broken;
  const isOpenService = kind === 'Service' && OPEN_SERVICE_TYPES.includes(valueAt(broken, ['spec', 'type']));
  if (isOpenService || ENTRANCE_KINDS.includes(kind)) return SEVERITY.failsForVisitors;
  if (kind === 'Node') return SEVERITY.lostNode;
  const hasNoReadyPod = workloadOf(broken) !== undefined && !podsBehind(broken, source).some(isPodReady);
  return kind === 'Service' || hasNoReadyPod ? SEVERITY.down : SEVERITY.degraded;
}

/** Two answers with a common ID have the same cause, or come from the same edit. */
function causeIdsOf({ cause, since }: Pick<ProblemRow, 'cause' | 'since'>): readonly string[] {
  const causes = chainOf(cause).map(({ name, object, mistake }) => mistake ?? [name, object.uid]);
  return [...causes, ...(since ? [since.place] : [])].map((id) => JSON.stringify(id));
}

function riskOf(object: KubeObject, { text, cause, place, since, remedy }: Why): Risk {
  return {
    object: objectIdentityOf(object),
    sentence: text,
    ...(cause && place && { cause, place: since?.isOtherSide ? since.place : place }),
    ...(since && { since }),
    ...(remedy && { remedy }),
  };
}

/** The cause of an object's further mistake, which only its manifest shows. */
function causeOfMistake(row: ProblemRow, object: KubeObject, source: WhySource): Cause {
  const mistakes = source.application().mistakesOf(object);
  const mistake = mistakes.find(({ name, path }) => problemKey({ ...row, mistake: name, path }) === problemKey(row));
  return causeOfFinding({ cause: 'mistake', mistake }, object, source);
}

function storedAt(key: string, { store }: WhyParts): KubeObject {
  return store.objectAt(key, undefined) as KubeObject;
}
