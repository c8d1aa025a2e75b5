// Chooses the template of an exam page, and says what a screen reader must hear of it.
import { html, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { button, heading } from '../lesson/parts.ts';
import { introPage } from './intro-page.ts';
import { bar, notice, type Send } from './parts.ts';
import { practicePage } from './practice-page.ts';
import type { ExamPage } from './protocol.ts';
import { reviewPage } from './review-page.ts';
import { LATE_MS, taskPage } from './task-page.ts';

/** `passedMs`: the time since the page arrived. */
export function examPage(page: ExamPage, passedMs: number, send: Send): TemplateResult {
  const isBusy = page.kind === 'starting' || page.kind === 'grading' || ('isBusy' in page && page.isBusy);
  return html`<main class="page exam at-${page.kind}" aria-busy=${isBusy}>${keyed(keyOf(page), content(page, passedMs, send))}</main>
    <div class="screen-reader" role="status">${spoken(page, passedMs)}</div>`;
}

/** Pages with the same key keep their open folds, their typed text and the focus. */
export function keyOf(page: ExamPage): string {
  if (page.kind === 'practice') return `practice ${page.task.name} ${page.seed}`;
  return 'exam' in page ? `${page.kind} ${page.exam} ${page.seed}` : page.kind;
}

function content(page: ExamPage, passedMs: number, send: Send): TemplateResult {
  switch (page.kind) {
    case 'intro':
      return introPage(page, send);
    case 'task':
      return taskPage(page, passedMs, send);
    case 'review':
      return reviewPage(page, send);
    case 'practice':
      return practicePage(page, send);
    case 'starting':
      return html`${heading('The cluster is starting…')}`;
    case 'grading':
      return html`${heading('Grading your exam')}${bar((100 * page.graded) / page.total)}
        <p class="muted">${page.graded} of ${page.total} tasks</p>`;
    case 'stopped':
      return html`${heading('The cluster is not running')}${notice(page.problem)}
        ${button('Try again', () => send({ type: 'continue' }))}${button('Back to my files', () => send({ type: 'leave' }), 'link')}`;
  }
}

function spoken(page: ExamPage, passedMs: number): string {
  if (page.kind === 'review') return `${page.score.isPassed ? 'Passed' : 'Not passed'}, with ${page.score.percent} %.`;
  if (page.kind === 'practice')
    return page.isBusy || page.task.results === undefined
      ? ''
      : `${page.task.points} of ${page.task.maxPoints} points.`;
  if (page.kind !== 'task') return '';
  const late = page.leftMs - passedMs <= LATE_MS ? ` Less than ${LATE_MS / 60_000} minutes are left.` : '';
  return `Task ${page.current + 1} of ${page.tasks.length}.${late}`;
}
