// A running drill with its clock and points, and the post-mortem after its end.
import { html, nothing, type TemplateResult } from 'lit';
import type { LessonTask, TaskState } from '../../lab-cluster/index.ts';
import {
  banner,
  button,
  docsLink,
  fold,
  footer,
  goalList,
  goTo,
  handInLink,
  heading,
  inline,
  leaveLink,
  numbered,
  placeOf,
  text,
  topLine,
  traceSteps,
} from './parts.ts';
import type { Send } from './parts.ts';
import { counted, type DrillState, entryName, resultText, type RunningPage } from './protocol.ts';
import { answeredQuestion, openQuestion } from './question-part.ts';
import { earlierFiles, fileLink, notices, versionMark } from './task-page.ts';
import { solutionView } from '../solution/solution.ts';

/** `ageMs`: the time since the extension sent the page. */
export function drillPage(page: RunningPage, drill: DrillState, ageMs: number, send: Send): TemplateResult {
  const { entry, lesson, state } = page;
  const [task] = lesson.tasks;
  const [progress] = state.tasks;
  if (task === undefined || progress === undefined) return heading(entry.title);
  if (drill.end !== undefined) return postMortem(page, drill, task, progress, send);
  const { question } = task;
  const { points, maxPoints } = drill.score;
  const asked =
    question && (progress.answer === undefined ? openQuestion(question, send) : answeredQuestion(question, progress));
  const hasMoreHints = progress.hints.some((hint) => !drill.hints.includes(hint));
  return html`${topLine(placeOf(entry), entryName(entry), send)}${clock(page, drill, ageMs, send)}
    ${heading(entry.title)}${notices(page, send)}${text(task.text, send)}${asked}${fileLink(task, send)}
    <p class="strong score">${points} of ${counted(maxPoints, 'point')}${drill.hints.length === 0 ? '' : ` (hints cost ${drill.hints.length})`}</p><progress max=${maxPoints} value=${points} aria-label="Points"></progress>
    ${goalList(task, progress.goals, { showsFound: false, showsPoints: true })}
    ${drill.hints.map((hint) => html`<div class="note">${text(task.hints[hint]?.say ?? '')}</div>`)}
    ${hasMoreHints ? button(`${drill.hints.length === 0 ? 'Hint' : 'Another hint'}, costs 1 point`, () => send({ type: 'buyHint' }), 'second') : nothing}
    ${earlierFiles(page, send)}${footer(
      button('Reset drill', () => send({ type: 'start', id: entry.id, task: 0 }), 'link'),
      button('Undo', () => send({ type: 'undo' }), 'link'),
      button('End and see why', () => send({ type: 'giveUp' }), 'link'),
      handInLink(page, entry, send),
      versionMark(page),
    )}`;
}

function clock({ entry }: RunningPage, { leftMs }: DrillState, ageMs: number, send: Send): TemplateResult {
  const toggle = button(
    leftMs === undefined ? 'Start clock' : 'Stop clock',
    () => send({ type: 'clock', isOn: leftMs === undefined }),
    'link',
  );
  const seconds = Math.max(0, Math.ceil(((leftMs ?? 0) - ageMs) / 1000));
  const time =
    leftMs === undefined
      ? html`<span class="muted">Planned for ${counted(entry.minutes, 'minute')}</span>`
      : html`<span role="timer"><span class="clock">${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}</span>
          <span class="muted">left</span></span>`;
  return html`<p class="split timing">${time}${toggle}</p>`;
}

function postMortem(
  page: RunningPage,
  drill: DrillState,
  task: LessonTask,
  progress: TaskState,
  send: Send,
): TemplateResult {
  const { entry, lesson, next } = page;
  const isSolved = drill.end === 'solved';
  const again = button(
    'Try again',
    () => send({ type: 'start', id: entry.id, task: 0 }),
    isSolved && next ? 'second' : 'main',
  );
  const onwards =
    next === undefined
      ? button('Go to Home', () => send({ type: 'go', route: '#/' }), 'second')
      : button(
          `Next ${entryName(next).toLowerCase()}: ${next.title}`,
          () => send(goTo(next)),
          isSolved ? 'main' : 'second',
        );
  const cost =
    drill.hints.length === 0 ? nothing : html`<p class="muted">Hints cost ${counted(drill.hints.length, 'point')}.</p>`;
  return html`${banner(resultText(page), isSolved ? 'passed' : 'partly')}${heading(entry.title)}${notices(page, send)}
    ${lesson.review.length === 0 ? nothing : html`<h2>What was wrong</h2>${numbered(lesson.review.map(inline))}`}
    ${isSolved ? [onwards, again] : [again, button('Review my attempt', () => send({ type: 'review' }), 'second'), onwards]}
    <h2>The repair</h2>${solutionView(task.solution)}
    ${isSolved || task.explanation === '' ? nothing : html`<p class="muted">After this repair:</p>`}${text(task.explanation)}
    ${progress.trace.length === 0 ? nothing : html`<h2>The steps that led to the fault</h2>${traceSteps(progress.trace, 0, send)}`}
    ${fold('Your points', html`${goalList(task, progress.goals, { showsFound: true, showsPoints: true })}${cost}`)}${docsLink(lesson)}
    ${earlierFiles(page, send)}${footer(
      handInLink(page, entry, send),
      leaveLink(send),
      button('Report a problem', () => send({ type: 'report' }), 'link'),
    )}`;
}
