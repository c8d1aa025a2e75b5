// The box at the top of Home, with the one button: a running exam, the step that the learner has left, or the next one.
import './left-cluster-element.ts';
import { html, nothing, type TemplateResult } from 'lit';
import { type StepState, whereToContinue } from '../../../lab-cluster/features/paths/path-state.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { ownPath } from '../steps/shown-paths.ts';
import { kindTitle } from '../steps/words.ts';
import styles from './continue-box.css' with { type: 'text' };

export function continueBox(context: HomeContext): TemplateResult {
  return html`<section class="box continue-box">${content(context)}</section>`;
}

function content(context: HomeContext): TemplateResult {
  const { state, href, send } = context;
  const { runningExam } = state.memory;
  if (runningExam !== undefined) {
    const button = html`<button class="button large" @click=${() => send({ type: 'continueExam' })}>${icon('play')}Continue</button>`;
    return offer(
      'Where you stopped',
      `${runningExam} mock exam`,
      'Its clock keeps running while you are away.',
      button,
    );
  }
  const next = whereToContinue(state.course, state.memory);
  if (next !== undefined) return html`${stepOffer(context, next)}${beside(context, next)}`;
  const { title = 'This course', exam } = ownPath(state) ?? {};
  const button =
    exam === undefined
      ? html`<a class="button large" href=${href({ page: 'playground' })}>${icon('terminal')}Open the playground</a>`
      : html`<button class="button large" @click=${() => send({ type: 'exam', exam })}>${icon('play')}Start a mock exam</button>`;
  const advice =
    exam === undefined
      ? 'Well done! Why not try what you’ve learned on your own files?'
      : 'Well done! The next step is to practise against the clock.';
  return offer(title, 'You have reached the end', advice, button);
}

function offer(above: string, title: string, sentence: string, actions: TemplateResult): TemplateResult {
  return html`<div class="offer"><p class="muted smaller">${above}</p><h1>${title}</h1><p>${sentence}</p><div class="row">${actions}</div></div>`;
}

function stepOffer(
  { href }: HomeContext,
  { step, isBegun, task, tasks, minutes, minutesLeft }: StepState,
): TemplateResult {
  const button = html`<a class="button large" href=${href({ page: 'step', step: step.id })}>${icon('play')}${isBegun ? 'Continue' : 'Start'}</a>`;
  const above = isBegun ? 'Where you stopped' : 'Your next step';
  if (!isBegun || tasks < 2)
    return offer(above, step.title, step.summary, html`${button}<small>${kindTitle(step)} · ${minutes} min</small>`);
  const bars = Array.from(
    { length: tasks },
    (_, index) => html`<i class=${index < task ? 'is-done' : index === task ? 'is-next' : ''}></i>`,
  );
  const actions = html`${button}<div class="task-bars sky">${bars}</div><small>${minutesLeft} min left</small>`;
  return offer(above, step.title, `Task ${task + 1} of ${tasks}: ${step.taskTitles[task] ?? ''}`, actions);
}

function beside({ state }: HomeContext, { step, isBegun, task, tasks }: StepState): TemplateResult | typeof nothing {
  if (isBegun && state.leftCluster?.step === step.id)
    return html`<kl-left-cluster class="dots" .picture=${state.leftCluster}></kl-left-cluster>`;
  if (tasks < 2) return nothing;
  const first = Math.max(0, Math.min(task - 1, tasks - 8));
  const titles = step.taskTitles
    .slice(0, tasks)
    .map(
      (title, index) =>
        html`<li class="row"><span class="stage-mark ${index === task ? 'is-current' : ''}">${index + 1}</span><span class="ellipsis">${title}</span></li>`,
    );
  return html`<div class="dots task-titles no-phone"><small>In this ${kindTitle(step).toLowerCase()}</small><ol>${titles.slice(first, first + 8)}</ol></div>`;
}

addStyles(styles);
