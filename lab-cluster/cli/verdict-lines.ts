// The end of `kubelab run`: the broken objects with their causes, then the risks, then what the results only assume.
import { counted, listed } from '../base/text/phrases.ts';
import { grouped } from '../manifests/application/surroundings.ts';
import { workloadOf } from '../manifests/application/workload.ts';
import { whyLines } from '../features/cluster-commands/why-lines.ts';
import { type Cluster, hasFinding, type KubeObject, rootCauses, sharedAssumptions, type Why } from '../index.ts';
import type { RunScreen } from './run-screen.ts';
import { withoutControllerLines } from './without-controller.ts';

/** A user solves the first problems first, and often the others with them. */
const MAX_PROBLEMS = 20;
const MAX_ASSUMPTIONS = 20;
/** On a terminal, each takes several lines. */
const MAX_SHOWN_ASSUMPTIONS = 2;
const MAY_EXIST = /^missing-(?:config-map|secret|claim|volume|class|service|service-account|gateway)$/;

interface Judged {
  readonly name: string;
  readonly object: KubeObject;
  readonly why: Why;
  readonly isWorkload: boolean;
}

interface Problem extends Judged {
  /** The names of the objects that fail for the same cause. */
  readonly affected: readonly string[];
}

export function verdictLines(cluster: Cluster, applied: readonly KubeObject[]): readonly string[] {
  const judged = judge(cluster, applied);
  const problems = problemsIn(cluster, judged);
  return [
    ...problems.slice(0, MAX_PROBLEMS).flatMap(problemLines),
    ...restLines(problems),
    ...notRunLines(judged),
    ...assumedLines(judged, MAX_ASSUMPTIONS),
  ];
}

/** The same for a terminal, with fewer assumptions. It begins with the workloads that work. */
export function showVerdicts(screen: RunScreen, cluster: Cluster, applied: readonly KubeObject[]): void {
  const judged = judge(cluster, applied);
  const working = judged.filter(({ why, isWorkload }) => isWorkload && why.verdict === 'works' && why.hasRisk !== true);
  for (const { why } of working.slice(0, MAX_PROBLEMS))
    screen.say(why.text, why.next === '' ? 'good' : 'plain', why.next === '' ? '✓' : '·');
  if (working.length > MAX_PROBLEMS)
    screen.say(`  ${counted(working.length - MAX_PROBLEMS, 'more workload')} without a problem`);
  const problems = problemsIn(cluster, judged);
  for (const problem of problems.slice(0, MAX_PROBLEMS)) {
    const [first = '', ...details] = problemLines({ ...problem, why: { ...problem.why, next: '' } });
    const isBroken = problem.why.verdict === 'broken';
    screen.say(first, isBroken ? 'bad' : 'risky', isBroken ? '✗' : '!');
    for (const line of details) screen.say(line);
    if (problem.why.next !== '') screen.say(`  → ${problem.why.next}`, 'strong');
  }
  for (const line of restLines(problems)) screen.say(line, 'bad', '✗');
  for (const line of notRunLines(judged)) screen.say(line, 'strong', '≈');
  const [title, ...assumptions] = assumedLines(judged, MAX_SHOWN_ASSUMPTIONS);
  if (title !== undefined) screen.say(title, 'strong', '≈');
  for (const line of assumptions) screen.say(line);
}

function judge(cluster: Cluster, applied: readonly KubeObject[]): readonly Judged[] {
  return concernedObjects(cluster, applied).flatMap((object): readonly Judged[] => {
    // The lines before already name objects without a controller.
    const why = withoutControllerLines([object]).length > 0 ? undefined : cluster.why(pathOf(cluster, object));
    return why === undefined
      ? []
      : [{ name: `${object.kind} ${object.metadata.name}`, object, why, isWorkload: workloadOf(object) !== undefined }];
  });
}

function problemsIn(cluster: Cluster, judged: readonly Judged[]): readonly Problem[] {
  const broken = judged.filter(({ why }) => why.isProblem);
  const causes = rootCauses(
    [...broken, ...judged.filter(({ why }) => why.hasRisk === true)],
    cluster.parts.application.at(),
  );
  return causes.map(({ root, affected }) => ({ ...root, affected: affected.map(({ name }) => name) }));
}

function problemLines({ why, affected }: Problem): readonly string[] {
  const others = affected.length === 0 ? [] : [`This also affects ${listed(affected, 8)}.`];
  return whyLines({ ...why, assumptions: [], steps: [...(hasFinding(why) ? why.steps : []), ...others] });
}

/** Whether an object misses another one or an image, and no similar name suggests a typo. */
export function lacksSomething(cluster: Cluster, applied: readonly KubeObject[]): boolean {
  const application = cluster.parts.application.at();
  return applied
    .flatMap((object) => cluster.objectAt(pathOf(cluster, object)) ?? [])
    .some((object) => {
      const mistakes = application.mistakesOf(object);
      const isLocal = workloadOf(object)?.containers.some(({ container: { image = '', imagePullPolicy } }) => {
        const found = cluster.parts.images.find(image);
        return (
          imagePullPolicy === 'Never' || (found !== undefined && 'missing' in found && found.missing === 'repository')
        );
      });
      if (isLocal === true)
        return !mistakes.some(({ note, path }) => path.at(-1) === 'image' && note?.near !== undefined);
      return mistakes.some(({ name, repair }) => MAY_EXIST.test(name) && repair.edits === undefined);
    });
}

function restLines({ length }: readonly Judged[]): readonly string[] {
  return length > MAX_PROBLEMS ? [`${length - MAX_PROBLEMS} more objects have problems`] : [];
}

function notRunLines(judged: readonly Judged[]): readonly string[] {
  const names = judged.flatMap(({ name, why }) =>
    why.assumptions?.some((each) => each.name === 'not-run') ? [name] : [],
  );
  return names.length === 0
    ? []
    : [`Not run, so not verified: ${listed(names)}. To wait for the schedule, give --until a duration.`];
}

function pathOf(cluster: Cluster, { apiVersion, kind, metadata: { namespace, name } }: KubeObject): string {
  const plural = cluster.parts.store.catalog.kindOf(apiVersion, kind)?.collection;
  return [plural, ...(namespace === undefined ? [] : [namespace]), name].join('/');
}

/** The applied objects, then those that their operators made, and those that they link to. */
function concernedObjects(cluster: Cluster, applied: readonly KubeObject[]): readonly KubeObject[] {
  const application = cluster.parts.application.at();
  const found = new Map(
    applied
      .flatMap((object) => cluster.objectAt(pathOf(cluster, object)) ?? [])
      .map((object) => [object.metadata.uid, object]),
  );
  const made = grouped(application.around.objects, ({ metadata }) =>
    (metadata.ownerReferences ?? []).map(({ uid }) => uid),
  );
  // A map's iterator also visits the entries that are added on the way.
  for (const object of found.values()) {
    // The answers of workloads and Services include what they make.
    const own =
      workloadOf(object) === undefined && object.kind !== 'Service' ? (made.get(object.metadata.uid) ?? []) : [];
    const linked = application.linksOf(object).flatMap(({ role, targets }) => (role === 'governs' ? [] : targets));
    for (const other of [...own, ...linked]) if (!found.has(other.metadata.uid)) found.set(other.metadata.uid, other);
  }
  return [...found.values()];
}

/** One line for each assumption, with the objects whose result rests on it. */
function assumedLines(judged: readonly Judged[], most: number): readonly string[] {
  const assumed = judged.filter(
    ({ why }) => why.verdict === 'assumed' && why.assumptions?.some(({ name }) => name !== 'not-run'),
  );
  // A risk has its own line.
  const groups = sharedAssumptions(
    assumed,
    ({ name }, why) => name !== 'not-run' && (!why.hasRisk || name !== 'despite-risk'),
  );
  if (groups.length === 0) return [];
  const lines = groups.map(
    ({ assumption: { text, summary }, answers }) =>
      `  ${listed(answers.map(({ name }) => name))}: ${answers.length > 1 ? summary : text}`,
  );
  const rest = lines.length - most;
  const advice = new Set(
    groups.flatMap(({ assumption: { name, next } }) =>
      name === 'unknown-image' || name === 'unknown-program' ? next || [] : [],
    ),
  );
  return [
    `${counted(assumed.length, 'object')} ${assumed.length === 1 ? 'is' : 'are'} only assumed to work:`,
    ...lines.slice(0, most),
    ...(rest > 0 ? [`  ${counted(rest, 'more assumption')}`] : []),
    ...[...advice].map((next) => `  → ${next}`),
  ];
}
