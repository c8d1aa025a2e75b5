// A running lesson: one task at a time, and the page after the last task.
import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import type { LessonTask, TaskState } from '../../lab-cluster/index.ts';
import { roleText } from '../role-text.ts';
import { lastLook } from './markdown.ts';
import {
  banner,
  button,
  docsLink,
  examFold,
  fold,
  footer,
  goalList,
  handInLink,
  heading,
  inline,
  judgement,
  leaveLink,
  nextCard,
  placeOf,
  problemOf,
  review,
  text,
  textBeforeAnswer,
  topLine,
  traceSteps,
} from './parts.ts';
import type { Part, Send } from './parts.ts';
import { firstTask, hidesTitle, resultText, type RunningPage } from './protocol.ts';
import { answeredQuestion, openQuestion, prediction } from './question-part.ts';
import { hasVerdict } from './verdict.ts';
import { whatIfPart } from './what-if-part.ts';
import { solutionView } from '../solution/solution.ts';
import { goalPicture } from './goal-picture.ts';
import { openAppButton } from './milestone/check-part.ts';
import { filesFold, stageNote } from './milestone/files-part.ts';
import { afterPass, backToMilestone, requirementsTask, takeAlongCard, workLinks } from './milestone/milestone-page.ts';

const statusWords: Readonly<Record<TaskState['status'], string>> = {
  ahead: 'ahead',
  current: 'current',
  done: 'done',
  skipped: 'skipped',
};

export function taskPage(page: RunningPage, send: Send): TemplateResult {
  const { entry, lesson, state, shown } = page;
  const task = lesson.tasks[shown];
  const progress = state.tasks[shown];
  if (task === undefined || progress === undefined) return passPage(page, send);
  const body = progress.status === 'current' ? currentTask : progress.status === 'ahead' ? taskAhead : finishedTask;
  const isCurrent = progress.status === 'current';
  const title = hidesTitle(page, shown) ? `Task ${shown + 1}` : task.title;
  return html`${topLine(placeOf(entry), shown < page.taskCount ? `Task ${shown + 1} of ${page.taskCount}` : 'Optional task', send, entry.example)}
    ${backToMilestone(page, 'link', send)}${segments(page, send)}${page.milestone && stageNote(page.milestone, send)}${shown === 0 && isCurrent ? problemOf(lesson) : nothing}${heading(title)}${notices(page, send)}${keyed(progress.status, body(page, task, progress, send))}
    ${earlierFiles(page, send)}${footer(
      button(
        page.milestone ? 'Reset cluster' : 'Reset lesson',
        () => send({ type: 'start', id: entry.id, task: firstTask(entry) }),
        'link',
      ),
      isCurrent ? button('Undo', () => send({ type: 'undo' }), 'link') : nothing,
      isCurrent ? button('Skip task', () => send({ type: 'skip' }), 'link') : nothing,
      handInLink(page, entry, send),
      versionMark(page),
    )}`;
}

function segments({ lesson, state, shown, taskCount }: RunningPage, send: Send): TemplateResult {
  return html`<nav class="segments" aria-label="Tasks">${state.tasks.slice(0, taskCount).map(({ status }, task) => {
    const title = hidesTitle({ lesson, state }, task) ? '' : `: ${lesson.tasks[task]?.title}`;
    const label = `Task ${task + 1}, ${statusWords[status]}${title}`;
    return html`<button class=${status} title=${label} aria-label=${label} aria-current=${task === shown ? 'step' : 'false'}
      @click=${() => send({ type: 'showTask', task })}></button>`;
  })}</nav>`;
}

export function versionMark({ kubernetes }: RunningPage): Part {
  return kubernetes === undefined
    ? nothing
    : html`<span class="small version" title=${`The cluster runs Kubernetes ${kubernetes}`}>v${kubernetes}</span>`;
}

function lossNote({ entry, state: { loss, current }, shown, drill }: RunningPage, send: Send): Part {
  if (loss === undefined || shown !== current || drill?.end !== undefined) return nothing;
  const rescue = loss.canUndo
    ? button('Undo back to before that', () => send({ type: 'undo' }))
    : button('Start this task again', () => send({ type: 'start', id: entry.id, task: current }));
  return html`<div class="note wrong loss"><p>${inline(loss.text)}</p>${rescue}</div>`;
}

export function notices(page: RunningPage, send: Send): TemplateResult {
  const { notice, replaced } = page;
  const copies = compareLinks(replaced, send);
  return html`${lossNote(page, send)}${notice === '' ? nothing : html`<p class="note">${notice}</p>`}
    ${copies.length === 0 ? nothing : html`<p class="note copies">The lesson replaced your edits, and kept a copy.${copies}</p>`}`;
}

/** The copies that the notice at the top does not offer. */
export function earlierFiles({ copies, replaced, milestone }: RunningPage, send: Send): Part {
  if (milestone !== undefined) return filesFold(milestone, send);
  const earlier = copies.filter((file) => !replaced.includes(file));
  return earlier.length === 0
    ? nothing
    : fold('Your earlier files', html`<p class="copies">${compareLinks(earlier, send)}</p>`);
}

function compareLinks(files: readonly string[], send: Send): readonly TemplateResult[] {
  return files.map((file) => button(`Compare your ${file}`, () => send({ type: 'openReplaced', file }), 'link'));
}

function currentTask(page: RunningPage, task: LessonTask, progress: TaskState, send: Send): TemplateResult {
  const { question, solution } = task;
  const { milestone, shown, taskCount } = page;
  const links = milestone ? workLinks(milestone, task, send) : fileLink(task, send);
  // Commands, goals, hints and the analogy would all give the answer away.
  if (question !== undefined && progress.answer === undefined)
    return html`${textBeforeAnswer(question.given ?? task.text)}${openQuestion(question, send)}${milestone?.paths.includes(task.open ?? '') === false ? nothing : fileLink(task, send)}`;
  if (milestone && shown === taskCount - 1)
    return html`${reply(task, progress)}${requirementsTask(page, milestone, task, progress, send)}`;
  return html`${reply(task, progress)}${text(task.text, send)}${links}${applyButton(task, send)}
    ${goalList(task, progress.goals, { showsFound: true, showsPoints: false })}${hints(page, task, progress, send)}${milestone ? nothing : goalPicture(page, task, send)}
    ${solution.trim() === '' ? nothing : fold('Solution', solutionView(solution), { onOpen: () => send({ type: 'opened' }) })}${analogy(page, send)}
    ${question?.given === undefined ? nothing : fold('Before the question', text(question.given))}${whatIfPart(page, send)}`;
}

function reply(task: LessonTask, progress: TaskState): Part {
  if (task.question === undefined) return nothing;
  return hasVerdict(task, progress)
    ? answeredQuestion(task.question, progress)
    : prediction(task.question, progress.answer ?? 0);
}

export function fileLink({ open }: LessonTask, send: Send): Part {
  return open === undefined
    ? nothing
    : html`<p class="file">${button(`Open ${open}`, () => send({ type: 'openFile', file: open }), 'link')}</p>`;
}

/** The CodeLens that the text names scrolls out of sight in a long file. */
function applyButton({ open, text: instruction }: LessonTask, send: Send): Part {
  if (open === undefined || !/\.ya?ml$/.test(open) || !/\*\*Apply\*\*|\bapply (?:it|the file)\b/i.test(instruction))
    return nothing;
  return button(`Apply ${open}`, () => send({ type: 'applyFile', file: open }), 'second');
}

/** Each hint has the next one folded inside, so the learner reads only as many as needed. */
function hints({ unfoldedHint }: RunningPage, task: LessonTask, progress: TaskState, send: Send): TemplateResult {
  const say = (hint: number): Part => text(task.hints[hint]?.say ?? '');
  const folded = progress.hints
    .filter((hint) => hint !== unfoldedHint)
    .reduceRight<Part>((rest, hint, place) => {
      const title = place === 0 && unfoldedHint === undefined ? 'Hint' : 'Another hint';
      return fold(title, html`${say(hint)}${rest}`, { isHint: true, onOpen: () => send({ type: 'opened', hint }) });
    }, nothing);
  return html`${unfoldedHint === undefined ? nothing : html`<div class="note hint"><p class="strong">Hint</p>${say(unfoldedHint)}</div>`}${folded}`;
}

function analogy({ role, roleTitle, analogy: chosen }: RunningPage, send: Send): Part {
  if (role === undefined) return nothing;
  return fold(
    `Analogy: ${roleTitle}`,
    roleText(role, chosen, (picked) => send({ type: 'analogy', analogy: picked })),
  );
}

function taskAhead(
  { entry, lesson, state, shown }: RunningPage,
  task: LessonTask,
  _progress: TaskState,
  send: Send,
): TemplateResult {
  const preview = hidesTitle({ lesson, state }, shown)
    ? html`<p>This task would give the answer away, so it stays hidden until you’ve answered the question.</p>`
    : text(task.question?.given ?? task.text);
  return html`${preview}<p class="muted">You are at task ${state.current + 1}. If you jump here, we’ll start a new cluster and solve the earlier tasks for you.</p>
    ${button('Jump to this task', () => send({ type: 'start', id: entry.id, task: shown }))}
    ${button(`Back to task ${state.current + 1}`, () => send({ type: 'showTask', task: state.current }), 'second')}`;
}

function finishedTask(page: RunningPage, task: LessonTask, progress: TaskState, send: Send): TemplateResult {
  const { entry, lesson, state, shown } = page;
  const isLast = shown + 1 >= page.taskCount;
  const isPaused = state.waitsForAnswer && shown + 1 === state.current;
  const isSkipped = progress.status === 'skipped';
  const solution = task.solution.trim() === '' ? nothing : solutionView(task.solution);
  return html`${isSkipped ? html`<p class="muted">The lesson solved this task for you.</p>${solution}` : nothing}
    ${goalList(task, progress.goals, { showsFound: false, showsPoints: false })}${outcome(task, progress)}${lookAgain(task, send)}
    ${page.milestone && task.goals.length > 0 ? openAppButton(page.milestone.application, send) : nothing}
    ${isPaused ? html`<p class="muted">The cluster is paused for the next question.</p>` : nothing}
    <div class="onwards">${button(isLast ? 'Show the result' : 'Next task', () => send({ type: 'showTask', task: isLast ? lesson.tasks.length : shown + 1 }))}</div>
    ${trace(progress, shown, send)}${analogy(page, send)}
    ${fold(
      'The task',
      html`${text(task.question?.given ?? '')}${text(task.text, send)}${isSkipped ? nothing : solution}
        ${button('Do this task again', () => send({ type: 'start', id: entry.id, task: shown }), 'link')}`,
    )}`;
}

function outcome(task: LessonTask, progress: TaskState): TemplateResult {
  return html`${reply(task, progress)}${text(task.explanation)}${examFold(task)}`;
}

/** A task can pass before the learner has looked at its result. Not if looking is a goal. */
function lookAgain({ text: markdown, goals }: LessonTask, send: Send): Part {
  return goals.some(({ check }) => check.key === 'printed' || check.key === 'requested')
    ? nothing
    : text(lastLook(markdown), send);
}

function trace({ trace: steps }: TaskState, task: number, send: Send): Part {
  return steps.length === 0 ? nothing : html`<h2>The steps that led here</h2>${traceSteps(steps, task, send)}`;
}

function optionalTask({ lesson, taskCount }: RunningPage, send: Send): Part {
  const task = lesson.tasks[taskCount];
  if (task === undefined) return nothing;
  return html`<button class="second" @click=${() => send({ type: 'showTask', task: taskCount })}>Optional task: ${inline(task.title)}</button>`;
}

function passPage(page: RunningPage, send: Send): TemplateResult {
  const { entry, lesson, state, skipped } = page;
  const last = page.taskCount - 1;
  const task = lesson.tasks[last];
  const progress = state.tasks[last];
  const hasTask = task !== undefined && progress !== undefined;
  return html`${banner(resultText(page), skipped === 0 ? 'passed' : 'partly')}${heading(entry.title)}${notices(page, send)}
    ${hasTask ? html`${outcome(task, progress)}${lookAgain(task, send)}` : nothing}${judgement(lesson)}
    ${takeAlongCard(page, send)}${page.origin === undefined ? nextCard(page.next, send) : backToMilestone(page, 'main', send)}${optionalTask(page, send)}
    ${review(lesson.review)}${docsLink(lesson)}${afterPass(page, send)}
    ${hasTask ? html`${trace(progress, last, send)}${analogy(page, send)}` : nothing}${whatIfPart(page, send)}
    ${fold(
      'The tasks',
      html`<ol class="review">${lesson.tasks.map(
        ({ title }, index) =>
          html`<li><button class="link" @click=${() => send({ type: 'showTask', task: index })}>${inline(title)}</button></li>`,
      )}</ol>`,
    )}
    ${earlierFiles(page, send)}${footer(
      button('Do it again', () => send({ type: 'start', id: entry.id, task: firstTask(entry) }), 'link'),
      handInLink(page, entry, send),
      leaveLink(send, page.milestone && 'Leave the project'),
      button('Report a problem', () => send({ type: 'report' }), 'link'),
    )}`;
}
