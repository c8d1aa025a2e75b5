// A lesson without a cluster: an overview before the learner has finished it, and the whole text as a reference
// afterwards.
import { html, nothing, type TemplateResult } from 'lit';
import type { LessonTask } from '../../lab-cluster/index.ts';
import {
  button,
  docsLink,
  examFold,
  fold,
  footer,
  handInLink,
  heading,
  inline,
  judgement,
  numbered,
  type Part,
  placeOf,
  review,
  type Send,
  text,
} from './parts.ts';
import { counted, entryName, firstTask, type ReadingPage } from './protocol.ts';
import { solutionView } from '../solution/solution.ts';

export function readingPage(page: ReadingPage, send: Send): TemplateResult {
  const { entry, lesson, record, running } = page;
  const isDrill = entry.kind === 'drill';
  const place = isDrill ? placeOf(entry) : [entry.chapter, entryName(entry)].filter((part) => part !== '').join(' › ');
  const best =
    record.score && `Your best result: ${record.score.points} of ${counted(record.score.maxPoints, 'point')}.`;
  const overview = isDrill
    ? nothing
    : numbered(lesson.tasks.map(({ title, isOptional }) => inline(isOptional ? `${title} (optional)` : title)));
  return html`<p class="small split"><span>${place}</span><span>${record.isFinished ? 'Finished' : counted(entry.minutes, 'minute')}</span></p>
    ${heading(entry.title)}${text(lesson.problem ?? '')}<p>${inline(entry.summary)}</p>
    ${best === undefined ? nothing : html`<p class="muted">${best}</p>`}
    ${isDrill ? clockChoice(page, send) : nothing}${startButtons(page, send)}${record.isFinished || page.isPreview ? [judgement(lesson), reference(page), docsLink(lesson)] : overview}
    ${footer(record.doneTasks.length > 0 || record.score !== undefined ? handInLink(page, entry, send) : nothing, running === undefined ? nothing : button(`Back to ${running}`, () => send({ type: 'open' }), 'link'))}`;
}

function startButtons({ entry, lesson, record }: ReadingPage, send: Send): TemplateResult {
  const start = (task: number) => () => send({ type: 'start', id: entry.id, task });
  if (record.task > 0 && record.task < lesson.tasks.length) {
    return html`${button(`Continue at task ${record.task + 1}`, start(record.task))}${button('Start from the beginning', start(firstTask(entry)), 'second')}`;
  }
  return record.isFinished
    ? button('Do it again', start(firstTask(entry)), 'second')
    : button(`Start ${entryName(entry).toLowerCase()}`, start(firstTask(entry)));
}

function clockChoice({ entry, hasClock }: ReadingPage, send: Send): TemplateResult {
  const change = ({ target }: Event): void => send({ type: 'clock', isOn: (target as HTMLInputElement).checked });
  return html`<label class="choice"><input type="checkbox" .checked=${hasClock} @change=${change}>
    <span>With a time limit of ${counted(entry.minutes, 'minute')}</span></label>`;
}

function reference({ lesson: { kind, tasks, review: items } }: ReadingPage): TemplateResult {
  if (kind === 'lesson') {
    return html`${review(items)}${tasks.map((task, index) => html`<h2 class="ruled">${index + 1}. ${inline(task.title)}</h2>${taskText(task)}`)}`;
  }
  // The learner may want to try the drill again without seeing the cause.
  return fold('What was wrong, and the repair', html`${numbered(items.map(inline))}${tasks.map(taskText)}`);
}

function taskText(task: LessonTask): TemplateResult {
  const solution = task.solution.trim() === '' ? nothing : fold('Solution', solutionView(task.solution));
  return html`${text(task.question?.given ?? '')}${text(task.text)}${rightAnswer(task)}${text(task.explanation)}${examFold(task)}${solution}`;
}

function rightAnswer({ question }: LessonTask): Part {
  const right = question?.choices.find(({ isRight }) => isRight);
  if (question === undefined || right === undefined) return nothing;
  return html`<p class="strong">${inline(question.ask)}</p><div class="note"><p>${inline(right.text)}</p>${text(right.why)}</div>`;
}
