// The review of one exam task or drill: its goals, and for the chosen one what was wanted, what the learner did, and
// what to change.
import './styles.ts';
import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { findStep } from '../../../lab-cluster/features/paths/course-index.ts';
import type { Attempt, Step, StepResult } from '../../../lab-cluster/features/paths/course-types.ts';
import { dayText, isSolved } from '../../../lab-cluster/features/paths/results.ts';
import { counted } from '../../lesson/protocol.ts';
import { type HomeContext, todayOf } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import type { Route } from '../routes.ts';
import { comparison } from './comparison.ts';
import { examOverview } from './exam-overview.ts';
import { phrase, prose, withCode } from './prose.ts';
import { type ReviewState, resultIndex, type TaskDetails } from './review-protocol.ts';
import { isMissed, taskGrid, taskHref } from './task-grid.ts';
import { commandsPane, repairPane, searchingPane, solutionPane, wholeSolution } from './work-panes.ts';

interface Shown {
  readonly context: HomeContext;
  readonly attempt: Attempt;
  readonly index: number;
  readonly result: StepResult;
  readonly step: Step | undefined;
  /** Undefined until the host has answered. */
  readonly review: ReviewState | undefined;
  /** The index of the missed goal that the page explains, or -1. */
  readonly goal: number;
}

const KINDS = { lesson: 'Lesson', drill: 'Drill', task: 'Exam task' };
/** The comparison below the heading has the whole path. */
const POD_TEMPLATE = 'spec.template.spec.';
const LONG_SENTENCE = 66;
let chosen = { task: '', goal: -1 };

export function reviewPage(context: HomeContext, route: Extract<Route, { page: 'review' }>): TemplateResult {
  const { memory, course, review: sent } = context.state;
  const attempt = memory.attempts.find(({ id }) => id === route.attempt);
  if (attempt === undefined)
    return html`<h1>This review is not on this computer</h1><p class="muted">An attempt is only saved on the computer where you made it.
      <a class="link" href=${context.href({ page: 'exams' })}>See your exams</a></p>`;
  const index = resultIndex(attempt, route.task);
  const review = sent?.attempt === attempt.id && sent.index === index ? sent : undefined;
  const result = attempt.results[index ?? -1];
  const task = `${attempt.id}/${index}`;
  if (chosen.task !== task) globalThis.scrollTo?.(0, 0);
  if (chosen.task !== task || result?.goals[chosen.goal]?.isMet !== false)
    chosen = { task, goal: result?.goals.findIndex(({ isMet }) => !isMet) ?? -1 };
  if (index === undefined || result === undefined) return examOverview(context, attempt, review);
  const shown: Shown = {
    context,
    attempt,
    index,
    result,
    step: findStep(course, result.step),
    review,
    goal: chosen.goal,
  };
  return html`<div class="review of-task">${attemptHead(shown)}
    <div class="finding" aria-busy=${review === undefined || review.pending !== undefined}>${finding(shown)}${review?.task && panes(shown, review.task)}${actions(shown)}</div>
    <div class="about">${goalList(shown)}${keyed(task, background(shown))}</div></div>`;
}

function attemptHead({ context, attempt, index, step }: Shown): TemplateResult {
  const { exam, id, atMs } = attempt;
  const back = context.href(exam === undefined ? { page: 'home' } : { page: 'review', attempt: id });
  const day = dayText(atMs, todayOf(context));
  return html`<div class="attempt"><div class="row"><a class="link row smaller back" href=${back}>${icon('previous')}${exam === undefined ? 'Home' : `${exam.name} mock exam, ${day}`}</a>
    <span class="grow"></span>${exam === undefined ? html`<small>${KINDS[step?.kind ?? 'task']}, ${day}</small>` : html`<b>${exam.percent} %</b>`}</div>
    ${exam === undefined ? nothing : taskGrid(context, attempt, index)}</div>`;
}

function goalList({ context, attempt, index, result, step, review, goal }: Shown): TemplateResult {
  const isVoided = result.goals.some(({ points, isMet }) => points === 0 && !isMet);
  const rows = result.goals.map(({ title, points, isMet }, place) => {
    const earned = points === 0 ? 'required' : `${isMet && !isVoided ? points : 0}/${points}`;
    const content = html`${isMet ? icon('check', 'ok') : html`<span class="cut">${icon('cross')}</span>`}<span class="screen-reader">${isMet ? 'Met:' : 'Missed:'}</span>
      <span class="grow">${phrase(title)}</span><span class=${isMet ? 'muted' : 'bad'}>${earned}</span>`;
    const choose = (): void => {
      chosen.goal = place;
      context.redraw();
      document.querySelector('h1')?.scrollIntoView({ block: 'nearest' });
    };
    return isMet
      ? html`<div class="goal">${content}</div>`
      : html`<button class="goal" aria-pressed=${place === goal} @click=${choose}>${content}</button>`;
  });
  const facts = [
    attempt.exam && `Task ${index + 1}`,
    `${result.points} of ${counted(result.maxPoints, 'point')}`,
    review?.task && `Kubernetes ${review.task.kubernetes}`,
  ];
  return html`<small>${facts.filter(Boolean).join(' · ')}</small><h2>${phrase(step?.title ?? result.step)}</h2>${rows}
    ${isVoided ? html`<small>You missed a required goal, so this task earns no points.</small>` : nothing}
    ${step?.kind === 'drill' && result.hints > 0 ? html`<small>Hints cost ${counted(result.hints, 'point')}.</small>` : nothing}`;
}

function background({ context, step, review }: Shown): TemplateResult {
  const task = review?.task;
  const lesson = findStep(context.state.course, step?.lesson);
  const fold = (title: string, content: TemplateResult): TemplateResult =>
    html`<details><summary>${icon('right')}${title}</summary>${content}</details>`;
  const docs = task?.docs;
  return html`${task && fold('The task', prose(task.text))}${task && (task.repair ?? review.pending) && fold('A whole solution', wholeSolution(task))}
    ${
      (lesson ?? docs) &&
      html`<div class="sources"><small>Where to learn it</small>
      ${lesson && html`<a class="row link" href=${context.href({ page: 'step', step: lesson.id })}>${icon('lesson')}Lesson: ${lesson.title}</a>`}
      ${docs && html`<a class="row link" href=${docs.url}>${icon('external')}${docs.url.split('/')[2]}: ${docs.title}</a>`}</div>`
    }`;
}

function finding({ result, review, goal }: Shown): TemplateResult {
  const task = review?.task;
  const missed = task?.goals[goal];
  const cause = missed?.miss?.cause ?? '';
  const [first = '', ...more] = (missed?.found ?? '')
    .replace(cause, '')
    // The comparison below says this.
    .replace(', but the goal needs a successful response', '')
    .trim()
    .split(/(?<=(?<!match|matches|needs \d+)\.) (?=[A-Z][^"]*$)/);
  const general = isSolved(result)
    ? 'You met every goal.'
    : goal < 0
      ? 'This task does not count.'
      : `Not met: ${result.goals[goal]?.title}`;
  const reason = cause || more.join(' ') || missed?.request?.yours.verdict;
  const advice = missed && (task?.repair?.sentence ?? task?.hint);
  return html`<div aria-live="polite"><h1 class=${first.length > LONG_SENTENCE ? 'long' : ''}>${first === '' ? phrase(general) : withCode(first.replaceAll(POD_TEMPLATE, ''))}</h1>
    ${reason && html`<p class="muted">${withCode(reason)}</p>`}${advice && html`<p class="muted">${phrase(advice)}</p>`}
    ${review?.note && html`<p class="muted">${review.note}</p>`}</div>${missed && comparison(missed)}`;
}

function panes({ context, result, review, goal }: Shown, task: TaskDetails): TemplateResult {
  const request = task.goals[goal]?.request;
  const isUntested =
    request !== undefined &&
    request.path !== '' &&
    task.commands?.some(({ line }) => /\b(?:curl|wget)\b/.test(line) && line.includes(request.path)) === false;
  const tip = isUntested
    ? html`<p>Next time, test it: a <code>curl</code> to <code>${request.host}${request.path}</code> shows this result.</p>`
    : nothing;
  const change = task.repair
    ? repairPane(task.repair, result.maxPoints)
    : review?.pending
      ? searchingPane()
      : solutionPane(task);
  return html`<div class="panes">${task.commands && commandsPane(context, task, tip)}${change}</div>`;
}

function actions({ context, attempt, index, step, review }: Shown): TemplateResult {
  const act = (action: 'again' | 'same' | 'cluster') => () => context.send({ type: 'review', action });
  const next = attempt.results.findIndex((result, place) => place > index && isMissed(result));
  const link = (href: string, text: string): TemplateResult =>
    html`<a class="link row" href=${href}>${text}${icon('right')}</a>`;
  const isOpen = step !== undefined && context.state.memory.stopped?.step === step.id;
  const last = attempt.exam
    ? link(context.href({ page: 'review', attempt: attempt.id }), 'Score by domain')
    : isOpen
      ? link(context.href({ page: 'step', step: step.id }), 'Back to the task')
      : nothing;
  return html`<div class="row next-steps">
    ${step && html`<button class="button large" @click=${act('again')}>${icon('again')}Try again${step.kind === 'task' ? ' with new values' : ''}</button>`}
    ${review?.task?.commands && html`<button class="button large second" title="This opens a copy, so your score stays as it is." @click=${act('cluster')}>${icon('terminal')}Open my cluster</button>`}
    ${step && attempt.exam && html`<button class="link same" @click=${act('same')}>Retry with the same values</button>`}
    ${step?.kind === 'task' && context.state.memory.hasClass ? html`<a class="link" href=${context.href({ page: 'hand-in', subject: attempt.id })}>Hand in</a>` : nothing}
    <span class="grow"></span>${next < 0 ? last : link(taskHref(context, attempt, next), 'Next missed task')}</div>`;
}
