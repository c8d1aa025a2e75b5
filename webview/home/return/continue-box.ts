// The box at the top of Home, with the one button: a running exam, the step that the learner has left, or the next one.
import './left-cluster-element.ts';
import { html, nothing, type TemplateResult } from 'lit';
import { type StepState, whereToContinue } from '../../../lab-cluster/features/paths/path-state.ts';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import { ownPath } from '../steps/shown-paths.ts';
import { kindTitle } from '../steps/words.ts';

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
  return html`<div class="dots task-titles no-phone"><small>In this lesson</small><ol>${titles.slice(first, first + 8)}</ol></div>`;
}

addStyles(`
.continue-box{display:grid;grid-auto-flow:column;grid-auto-columns:minmax(0,1fr);margin:12px 0 30px}
.continue-box .offer{padding:26px 28px;background:var(--tint)}
.continue-box h1{font-size:30px;line-height:38px;margin:4px 0 2px;letter-spacing:-.7px}
.continue-box .offer .row{gap:20px;margin-top:22px}
.continue-box>.dots{border-left:1px solid var(--line)}
.task-bars{display:flex;gap:4px;flex:0 1 200px}
.task-bars i{flex:1;height:5px;border-radius:3px;background:var(--line)}
[data-vscode-theme-kind*=contrast] .task-bars i:not(.is-done){background:none;outline:1px solid var(--quiet)}
.task-bars .is-done{background:var(--k)}
.task-bars .is-next{box-shadow:inset 0 0 0 1px var(--k);background:none}
.task-titles{padding:26px 28px 20px;font-size:13px}
.task-titles ol{display:grid;grid:repeat(4,auto)/auto-flow minmax(0,1fr);gap:10px 20px;margin:12px 0 0;padding:0}
.task-titles li{gap:10px}
@media(max-height:740px){.continue-box{margin:0 0 22px}}
@media(max-width:760px){
  .continue-box{grid-auto-flow:row;margin:0 0 24px}
  .continue-box .offer{padding:20px}
  .continue-box .offer .row{gap:14px}
  .continue-box>.dots{border-left:0;border-top:1px solid var(--line)}}
`);
