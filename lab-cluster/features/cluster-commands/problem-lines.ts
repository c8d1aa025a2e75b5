// Formats the list of root causes for the terminal.
import { counted, listed } from '../../base/text/phrases.ts';
import type { ProblemReport, Risk, RootProblem } from '../../cluster/observe/problem-report.ts';
import type { ObjectIdentity } from '../../explain/judge/cause.ts';
import { constructionStory } from '../../pictures/architecture/subjects/construction-story.ts';
import type { Construction } from '../../pictures/architecture/subjects/construction-types.ts';
import { remedyLines } from './why-lines.ts';

const MAX_NAMES = 8;

/** `namespace` is the one that the user has asked about. */
export function problemLines(report: ProblemReport, namespace?: string): readonly string[] {
  const { construction, problems, risks, down, waiting, assumed } = report;
  const names = (objects: readonly ObjectIdentity[]): string => titlesOf(objects, namespace);
  const notes = [
    ...risks.flatMap((risk) => riskLines(risk, namespace)),
    ...(down.length === 0
      ? []
      : [`Not running: ${listed(down, MAX_NAMES)}. So the state of some objects may be out of date.`]),
    ...(waiting.length === 0 ? [] : [`Not working yet: ${names(waiting)}.`]),
    ...(assumed.length === 0 ? [] : [`Only assumed to work: ${names(assumed)}.`]),
  ];
  const place = namespace === undefined ? 'this cluster' : `namespace ${namespace}`;
  const missing = construction === undefined ? [] : constructionLines(construction);
  if (problems.length === 0)
    return [...(construction ? missing : [`kubelab found no broken object in ${place}.`]), ...notes];
  const sections = [...problems.map((problem) => linesOf(problem, namespace)), ...(notes.length === 0 ? [] : [notes])];
  const count = `kubelab found ${counted(problems.length, 'problem')} in ${place}.`;
  return [...(construction ? [...missing, ''] : []), count, ...sections.flatMap((lines) => ['', ...lines])];
}

/** The part that the cluster needs next, and the commands that add it. */
export function constructionLines(construction: Construction): readonly string[] {
  const { summary, action } = constructionStory(construction);
  return [
    summary,
    ...(action === undefined ? [] : [`  → ${action}:`]),
    ...construction.commands.map((command) => `      ${command}`),
  ];
}

function linesOf(problem: RootProblem, namespace: string | undefined): readonly string[] {
  const { object, text, since, affected, next } = problem;
  const advice = next === '' ? [] : [`  → ${next}`];
  const edit = since === undefined ? [] : [`  ${since.sentence}`];
  const others = affected.length === 0 ? [] : [`  This also affects ${titlesOf(affected, namespace)}.`];
  return [`✗ ${titlesOf([object], namespace)} ${text}`, ...edit, ...others, ...advice, ...remedyLines(problem)];
}

function riskLines({ object, sentence, since, remedy }: Risk, asked = 'default'): readonly string[] {
  const { namespace = asked } = object;
  const edit = since === undefined ? [] : [`  ${since.sentence}`, ...remedyLines({ ...(remedy && { remedy }) })];
  return [`! ${namespace === asked ? '' : `In namespace ${namespace}, `}${sentence}`, ...edit];
}

/** An object of another namespace is named with it. */
function titlesOf(objects: readonly ObjectIdentity[], asked = 'default'): string {
  const titles = objects.map(
    ({ kind, namespace = asked, name }) => `${kind} ${namespace === asked ? name : `${namespace}/${name}`}`,
  );
  return listed(titles, MAX_NAMES);
}
