// The parts of the lesson page that only a milestone has: its last task, its end, and the moment of a failure.
import { html, nothing, type TemplateResult } from 'lit';
import type { LessonTask, TaskState } from '../../../lab-cluster/index.ts';
import { addStyles } from '../../theme/styles.ts';
import { button, heading, inline, type Part, placeOf, type Send, text } from '../parts.ts';
import type { MilestoneState, MomentPage, RunningPage } from '../protocol.ts';
import { assumptions, checkBar, openAppButton, otherGoals, requirementList } from './check-part.ts';
import { figuresFold } from './figures-table.ts';
import { takeAlongButton } from './files-part.ts';
import { goalSketch } from './goal-sketch.ts';
import { hintFolds, solutionFold } from './help-part.ts';
import styles from './milestone-page.css' with { type: 'text' };

const MAX_FILE_LINKS = 30;

export function requirementsTask(
  page: RunningPage,
  milestone: MilestoneState,
  task: LessonTask,
  progress: TaskState,
  send: Send,
): Part {
  return html`${text(task.text, send)}${goalBox(page)}${requirementList(milestone, send)}${otherGoals(milestone, task, progress.goals)}
    ${checkBar(milestone, 'main', send)}${fileLinks(milestone, task, send)}
    ${hintFolds(page, milestone, task, progress, send)}${figuresFold(milestone.check.result?.figures, milestone.check)}${assumptions(milestone.check.result)}`;
}

/** The box is there before its picture, so the requirements move as little as possible. */
function goalBox({ goal }: RunningPage): Part {
  if (typeof goal === 'string' || goal?.cards.some(({ role }) => role === 'workload') === false) return nothing;
  return html`<figure class="goal-box"><figcaption><b>The goal</b>, as our solution does it</figcaption>${goal && goalSketch(goal, 'across')}</figure>`;
}

export function workLinks(milestone: MilestoneState, task: LessonTask, send: Send): Part {
  return html`${openAppButton(milestone.application, send)}${fileLinks(milestone, task, send)}`;
}

/** Most milestones change several manifests, so each is one click away. */
function fileLinks({ paths }: MilestoneState, { open }: Partial<LessonTask>, send: Send): Part {
  const files = paths.filter((path) => path === open || /\.ya?ml$/.test(path));
  const link = (file: string): TemplateResult => button(file, () => send({ type: 'openFile', file }), 'link');
  return html`<p class="file work-files">${files.length > MAX_FILE_LINKS ? files.filter((file) => file === open).map(link) : files.map(link)}</p>`;
}

/** After the last milestone, the folder is what comes next. */
export function takeAlongCard({ milestone, next }: RunningPage, send: Send): Part {
  if (milestone === undefined || (next?.project === milestone.name && milestone.check.result?.figures === undefined))
    return nothing;
  const { hasPassed, figures } = milestone.check.result ?? {};
  const hasEnd = hasPassed === true && figures !== undefined;
  return html`<section class="card" aria-label="Your project"><h2>Take your project along</h2>
    <p class="muted">So far it has run only in the simulation. It comes with the commands for a real cluster.</p>
    ${takeAlongButton(milestone, 'main', send)}${hasEnd ? button('Visit your running application', () => send({ type: 'detour', to: 'end' }), 'second') : nothing}</section>`;
}

/** The learner can go on improving files that have passed. */
export function afterPass({ milestone, lesson }: RunningPage, send: Send): Part {
  const task = lesson.tasks.at(-1);
  if (milestone === undefined || task === undefined) return nothing;
  return html`${requirementList(milestone, send)}${checkBar(milestone, 'second', send)}${fileLinks(milestone, {}, send)}
    ${figuresFold(milestone.check.result?.figures, milestone.check)}${solutionFold(milestone, task, send)}${assumptions(milestone.check.result)}`;
}

export function backToMilestone({ origin }: RunningPage, kind: 'main' | 'link', send: Send): Part {
  return origin === undefined
    ? nothing
    : button(`Back to your project: ${origin}`, () => send({ type: 'detour', to: 'milestone' }), kind);
}

export function momentPage(
  { entry, title, text: failure, shows, isOfFilm, isBusy }: MomentPage,
  send: Send,
): TemplateResult {
  const shown = shows === 'request' ? 'the path of this request' : 'the workload from inside';
  const state = `The cluster view shows ${shown}. This is the check’s cluster, paused at that moment. Changes to it are not kept, so make the repair in your files.`;
  return html`<p class="small">${placeOf(entry)}</p>${heading(isOfFilm ? 'One customer’s request' : 'The moment it failed')}
    <div class="note ${isOfFilm ? '' : 'wrong'}"><p class="strong">${isOfFilm ? '' : 'Not met: '}${inline(title)}</p><p>${failure}</p></div>
    <p class="muted">${isBusy ? 'Replaying the check…' : state}</p>
    <div class="onwards">${button('Back to the milestone', () => send({ type: 'detour', to: 'milestone' }))}</div>`;
}

addStyles(styles);
