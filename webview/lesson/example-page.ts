// The page of Show me: an answer's example with its one change, or a task of a lesson that counts for nothing.
import { html, nothing, type TemplateResult } from 'lit';
import { hashOf } from '../home/routes.ts';
import { button, docsLink, footer, goalList, heading, type Send, text, topLine } from './parts.ts';
import type { Example, RunningPage } from './protocol.ts';
import { notices, taskPage, versionMark } from './task-page.ts';

export function examplePage(page: RunningPage, { subject, interrupted }: Example, send: Send): TemplateResult {
  const { entry, lesson, state } = page;
  const [task] = lesson.tasks;
  const homework =
    page.hasClass === true
      ? ' If you see the solution of a task that you have not done yet, your hand-in says so.'
      : '';
  if (!subject.startsWith('answer/') || task === undefined)
    return html`<p class="note">This is only an example. Your own cluster and progress stay as they are.${homework}</p>${taskPage(page, send)}`;
  const isEdit = task.reveal !== undefined;
  const goals = goalList(task, state.tasks[0]?.goals ?? [], { showsFound: false, showsPoints: false });
  const before = html`${text(lesson.problem ?? '', send)}<h2>Change one thing</h2>${text(task.text, send)}
    ${isEdit ? button('Change and apply it for me', () => send({ type: 'run', script: task.solution })) : nothing}
    ${goals}`;
  const after = html`${goals}${text(task.explanation, send)}
    ${button(interrupted === undefined ? 'Leave the example' : `Back to ${interrupted}`, () => send({ type: 'leave' }), 'second')}${docsLink(lesson)}`;
  const answer = hashOf({ page: 'manual', place: subject.replace('answer/', 'answers/') });
  return html`${topLine('Example', '', send, entry.example)}${heading(entry.title)}${notices({ ...page, replaced: [] }, send)}${state.current === 0 ? before : after}
    ${footer(
      button('Read the answer', () => send({ type: 'go', route: answer }), 'link'),
      button('Start again', () => send({ type: 'start', id: entry.id, task: 0 }), 'link'),
      versionMark(page),
    )}`;
}
