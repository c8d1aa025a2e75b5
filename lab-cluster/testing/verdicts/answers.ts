// Asks "why?" about all that a user has written, and holds the screens and the next minutes against the answers.
import { type KubeObject, keyOf } from '../../api/shared/object/object.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { Cause } from '../../explain/judge/cause.ts';
import type { Why } from '../../explain/judge/why.ts';
import { verdictLines } from '../../cli/verdict-lines.ts';
import { brokenStates } from '../../explain/view-model/judged-picture.ts';

export interface Answer {
  readonly key: string;
  readonly object: KubeObject;
  readonly why: Why;
}

const LATER_US = 300_000_000;

export function answersIn(cluster: Cluster): readonly Answer[] {
  const { application, store } = cluster.parts;
  const { around } = application.at();
  return around.objects.flatMap((object) => {
    const key = `${store.catalog.kindOf(object.apiVersion, object.kind)?.collection}/${keyOf(object)}`;
    const isWritten =
      around.topOwner(object) === object && !/^(?:endpoints|persistentvolumes\/pvc-)|\/system:/.test(key);
    const why = isWritten ? cluster.why(key) : undefined;
    return why === undefined ? [] : [{ key, object, why }];
  });
}

export function isFailing({ why }: Answer): boolean {
  return why.verdict === 'broken';
}

function causeName(cause: Cause | undefined): string | undefined {
  return cause?.mistake?.name ?? cause?.name;
}

/** One line for each object without a plain ✓. */
export function verdictsOf(answers: readonly Answer[]): readonly string[] {
  return answers
    .filter(({ why }) => why.verdict !== 'works' || why.hasRisk)
    .map(({ key, why }) => `why ${key} ${why.verdict} ${causeName(why.cause)}`);
}

/** Where the rows of the screens, the Application picture or the lines of `run` differ from the answers. */
export function* disagreements(cluster: Cluster, answers: readonly Answer[]): Generator<string> {
  const verdicts = cluster.verdicts();
  const drawn = cluster.diagrams.at(undefined, cluster.diagrams.basisAt(undefined, verdicts)).problems;
  // A Namespace whose deletion hangs stands for its content.
  const hanging = answers.filter(({ why }) => why.cause?.name === 'terminating').map(({ key }) => key);
  const failing = answers.filter(
    (each) => isFailing(each) && !hanging.includes(`namespaces/${each.object.metadata.namespace}`),
  );
  const printed = verdictLines(
    cluster,
    failing.map(({ object }) => object),
  ).join('\n');
  for (const { key, object, why } of failing) {
    const row = verdicts.problems.find((each) => each.object === key && causeName(each.cause) === causeName(why.cause));
    const isRoot = row !== undefined && row.follows === undefined;
    if (row === undefined) yield `the screens lack ${causeName(why.cause)}: ${why.text}`;
    if (!printed.includes(isRoot ? why.text : object.metadata.name)) yield `run lacks: ${why.text}`;
    const isInPicture = isRoot && !/^(?:kube-system)?$/.test(object.metadata.namespace ?? '');
    if (
      isInPicture &&
      !drawn.some(
        (each) =>
          each.object === key ||
          each.effects?.includes(key) ||
          each.object === row.elsewhere?.object ||
          each.sentence.includes(row.because),
      )
    )
      yield `the picture lacks: ${why.text}`;
  }
  // The picture marks the faulty field, even in an object that works. It also marks a blocked call, which an answer
  // names as a risk.
  if (!answers.some(({ why }) => why.isProblem))
    for (const { sentence } of drawn)
      if (
        !answers.some(
          ({ object, why }) =>
            (why.hasRisk || why.verdict === 'assumed') &&
            why.cause &&
            sentence.startsWith(`${object.kind} ${object.metadata.name} `),
        )
      )
        yield `only the picture shows: ${sentence}`;
  const red = brokenStates(verdicts);
  for (const { namespace, name } of cluster.picture().pods) {
    const key = `pods/${namespace}/${name}`;
    const why = cluster.why(key);
    const isSettled = verdicts.problems.every(({ isNew }) => !isNew);
    if (isSettled && red.has(key) !== (why?.verdict === 'broken')) yield `a pod has another colour: ${why?.text}`;
  }
  for (const { key, why } of answers)
    if (why.verdict !== 'broken' && verdicts.problems.some(({ object, isNew }) => object === key && !isNew))
      yield `only the screens show a problem: ${why.text}`;
}

/** Runs for five minutes, and returns the objects that had a plain ✓ and fail now. */
export function brokenLater(cluster: Cluster, answers: readonly Answer[]): readonly string[] {
  const ticked = new Set(
    answers.flatMap(({ key, why }) => (why.verdict === 'works' && why.cause === undefined ? [key] : [])),
  );
  cluster.runUntil(cluster.nowUs + LATER_US);
  return answersIn(cluster).flatMap((answer) => (ticked.has(answer.key) && isFailing(answer) ? [answer.key] : []));
}
