// The live cluster: a client that waits, else its problems one by one, else what the newest request led to.
import { applicationColumns } from '../application/application-columns.ts';
import { objectActions } from '../elements/about-object.ts';
import { etcdColumns } from '../elements/about-etcd.ts';
import { explainedColumns } from '../elements/explained-columns.ts';
import { keysPart, overview } from '../elements/overview-part.ts';
import { type Answer, plainAnswer, type Repair, restartOffer } from '../store/answer.ts';
import { withApplication, withFailingCalls } from '../store/application-answer.ts';
import { factText } from '../store/facts.ts';
import { outcomeAnswer } from '../store/outcome.ts';
import { placeOf } from '../store/places.ts';
import { type Problem, problemsOf } from '../store/problems.ts';
import { waitingClients } from '../store/cluster-state.ts';
import type { TraceModel } from '../store/trace-model.ts';
import { live, type ViewData } from '../store/view-data.ts';
import { defineScene } from './subject-kind.ts';

export interface ClusterNowSubject {
  readonly kind: 'cluster-now';
  /** Which of the cluster's problems the answer describes, from 0. */
  readonly problem: number;
}

export const clusterNow = defineScene<ClusterNowSubject>({
  kind: 'cluster-now',
  canClose: false,
  picture: () => ({ at: live, step: 0, walk: undefined }),
  key(subject, view) {
    const object = problemObject(subject, view);
    return object === '' ? '' : `object ${object}`;
  },
  question(subject, view) {
    const object = problemObject(subject, view);
    return object === '' ? undefined : { object };
  },
  answer: answerOf,
  neighbours(_, view) {
    const problems = problemsOf(view);
    return problems.length === 0 ? [outcomeOrWaiting(view)] : problems.map((_problem, index) => answerOf({ problem: index }, view));
  },
  hasFacts: (_, view) => problemsOf(view).length > 0,
  explanation(subject, view, context) {
    const { actions, canExplain } = context;
    const ofApplication = applicationColumns(view, shownProblem(subject, view), context);
    if (ofApplication !== undefined) {
      return ofApplication;
    }
    const object = problemObject(subject, view);
    const rest = overview(view, answerOf(subject, view).text, actions);
    if (object === '') {
      return [[rest], [keysPart(canExplain)]];
    }
    if (placeOf(object).kind === 'etcd') {
      const [first, second] = etcdColumns(view, object, context);
      return [first, [...second, rest]];
    }
    const [first, second] = explainedColumns(view, context, [objectActions(view, object, actions)], true);
    return [first, [...second, rest]];
  },
});

type ProblemNumber = Pick<ClusterNowSubject, 'problem'>;

/** Solved problems leave the list, so the number may be too high. */
function shownProblem({ problem }: ProblemNumber, view: ViewData): { readonly index: number; readonly problems: readonly Problem[] } {
  const problems = problemsOf(view);
  return { problems, index: Math.min(problem, problems.length - 1) };
}

function problemObject(subject: ProblemNumber, view: ViewData): string {
  const { problems, index } = shownProblem(subject, view);
  return problems[index]?.object ?? '';
}

function answerOf(subject: ProblemNumber, view: ViewData): Answer {
  const { problems, index } = shownProblem(subject, view);
  const problem = problems[index];
  return waitingClients(view).length > 0 || problem === undefined
    ? outcomeOrWaiting(view)
    : withApplication(view, problem, problemAnswer(view, problem, index, problems.length));
}

function outcomeOrWaiting(view: ViewData): Answer {
  const [waiter] = waitingClients(view);
  if (waiter === undefined) {
    return withFailingCalls(view, outcomeAnswer(view));
  }
  const reason = view.lab?.paused === true ? 'The cluster is paused.' : 'The cluster runs slowly.';
  const text = `**${waiter.client}** waits for the answer to ${waiter.request}. ${reason}`;
  return { ...plainAnswer, icon: 'clock', text, place: 'Now' };
}

function problemAnswer(view: ViewData, problem: Problem, index: number, count: number): Answer {
  const { object, process } = problem;
  const answer: Answer = {
    icon: 'warning',
    tone: 'bad',
    text: problem.text,
    place: `Problem ${index + 1} of ${count}`,
    previous: index > 0 ? { to: 'problem', index: index - 1 } : undefined,
    next: index < count - 1 ? { to: 'problem', index: index + 1 } : undefined,
    saw: factText(problem.saw, []),
    decided: factText(problem.decided, []),
    wrote: factText(problem.wrote || lastResult(view.trace, object), [object]),
    repair: repairOf(view, problem),
  };
  if (problem.link !== undefined) {
    return { ...answer, factTitles: ['Field', 'To do'], saw: `\`${problem.link.field}\``, decided: problem.link.repair, wrote: '' };
  }
  return process === '' ? answer : { ...answer, offer: restartOffer(process) };
}

function repairOf({ sources, faultyLines }: ViewData, { manifest, field, cause = 'image' }: Problem): Repair | undefined {
  if (manifest === '') {
    return undefined;
  }
  const source = sources.find(({ object }) => object === manifest);
  if (field !== undefined) {
    const line = faultyLines[field];
    if (typeof line === 'object') return { object: manifest, source: line, line: line.line };
    return { object: manifest, source: line === undefined ? undefined : source, line: line ?? 1 };
  }
  const file = source?.files?.[cause];
  return { object: manifest, source: file === undefined ? source : { file }, line: source?.lines[cause] ?? 1 };
}

/** The last result of a component's work on the object, if the newest request led to it. */
function lastResult(trace: TraceModel | undefined, object: string): string {
  const spans = object === '' ? [] : (trace?.steps.flatMap((step) => step.spans) ?? []);
  return spans.findLast((span) => span.object === object && span.wrote !== '' && span.kind !== 'runtime')?.wrote ?? '';
}
