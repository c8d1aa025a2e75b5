// The page of one exam task that the learner practises: no clock, and the result whenever the learner asks for it.
import { html, nothing, type TemplateResult } from 'lit';
import { banner, button, fold, footer, handInLink, heading, nextCard } from '../lesson/parts.ts';
import { counted } from '../lesson/protocol.ts';
import { terminalNote } from '../lesson/terminal-note.ts';
import { copyableText, goalsOf, notice, type Send, solutionOf } from './parts.ts';
import type { PracticePage } from './protocol.ts';

export function practicePage(page: PracticePage, send: Send): TemplateResult {
  const { task, isBusy } = page;
  const { name, lesson, points, maxPoints } = task;
  const isSolved = points === maxPoints;
  const result = html`<section class="checked" aria-label="Result"><h2>${points} of ${counted(maxPoints, 'point')}</h2>${goalsOf(task)}
    ${isSolved || isBusy ? nothing : button('Review my attempt', () => send({ type: 'go', route: `#/review/${page.attempt}` }), 'second')}</section>`;
  return html`${isSolved ? banner('Solved', 'passed') : nothing}<p class="small">Exam task${task.kubernetes === undefined ? '' : ` on Kubernetes ${task.kubernetes}`}, planned for ${counted(task.minutes, 'minute')}</p>
    ${heading(isSolved ? task.title : 'Practice')}${notice(page.notice)}${terminalNote(page.missingTerminal, send)}
    ${copyableText(task.text, send)}
    ${button(isBusy ? 'Checking…' : 'Check my work', () => send({ type: 'check' }), isSolved ? 'second' : 'main')}
    ${task.results === undefined ? nothing : result}
    ${isSolved ? [nextCard(page.next, send), button('Retry with new values', () => send({ type: 'practise', name }), 'second')] : nothing}
    ${fold('A solution', solutionOf(task), { onOpen: () => send({ type: 'opened' }) })}
    ${lesson === undefined ? nothing : html`<p>${button(lesson.title, () => send({ type: 'lesson', id: lesson.id }), 'link')}</p>`}
    ${footer(
      button('Start over', () => send({ type: 'practise', name, seed: page.seed }), 'link'),
      page.hasReview ? button('Review my last exam', () => send({ type: 'review' }), 'link') : nothing,
      handInLink(page, task.results && page.attempt, send),
      button('Back to my files', () => send({ type: 'leave' }), 'link'),
    )}`;
}
