// The page of a running mock exam: the clock, all tasks with their flags, and the text of the current one.
import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { button, heading } from '../lesson/parts.ts';
import { counted } from '../lesson/protocol.ts';
import { terminalNote } from '../lesson/terminal-note.ts';
import { icon } from '../theme/icons.ts';
import { bar, copyableText, isPointer, notice, type Send } from './parts.ts';
import type { TaskPage } from './protocol.ts';
import { clockText } from './times.ts';

export const LATE_MS = 15 * 60_000;

/** `passedMs`: the time since the page arrived. */
export function taskPage(page: TaskPage, passedMs: number, send: Send): TemplateResult {
  const { tasks, current } = page;
  const { isFlagged = false, weight = 0 } = tasks[current] ?? {};
  const leftMs = page.leftMs - passedMs;
  const show = (task: number) => (event: MouseEvent) => send({ type: 'show', task, toTerminal: isPointer(event) });
  const flagged = tasks.filter((task) => task.isFlagged).length;
  const unseen = tasks.filter(({ isSeen }, index) => !isSeen && index !== current).length;
  const tally = [flagged > 0 && `${flagged} flagged`, unseen > 0 && `${counted(unseen, 'task')} not opened`]
    .filter(Boolean)
    .join(', ');
  const chip = (task: TaskPage['tasks'][number], index: number): TemplateResult => {
    const label = `Task ${index + 1}, ${task.weight} %${task.isFlagged ? ', flagged' : ''}${task.isSeen ? '' : ', not opened'}`;
    return html`<button class=${task.isSeen ? 'seen' : ''} aria-label=${label} title=${label} aria-current=${index === current ? 'step' : 'false'}
      @click=${show(index)}>${index + 1}${task.isFlagged ? icon('flag') : nothing}</button>`;
  };
  return html`<div class="head ${leftMs <= LATE_MS ? 'late' : ''}">
      <p class="split"><span><b>${page.exam} mock exam</b> <span class="small">seed ${page.seed}</span></span>
        <span role="timer"><span class="clock">${clockText(leftMs)}</span><span class="small">left</span></span></p>
      ${bar(Math.max(0, leftMs) / (page.minutes * 600))}
      <nav class="chips" aria-label="Tasks" .style=${`--columns:${Math.max(8, Math.ceil(tasks.length / 2))}`}>${tasks.map(chip)}</nav>
    </div>
    <div class="title">${heading(`Task ${current + 1}`)}<span class="muted">${weight} % of the score</span>
      <button class="flag" aria-pressed=${isFlagged} @click=${() => send({ type: 'flag', task: current, isFlagged: !isFlagged })}>
        ${icon('flag')}Flag</button></div>
    ${notice(page.notice)}${terminalNote(page.missingTerminal, send)}
    ${page.waitsForTerminal ? html`<p class="muted">The task appears and the clock starts when the terminal is open.</p>` : keyed(current, copyableText(page.text, send))}
    ${page.kubernetes === undefined ? nothing : html`<p class="small">This task starts on Kubernetes ${page.kubernetes}.</p>`}
    <div class="foot">
      <p class="split"><span class="small">${page.isBusy ? 'The cluster for this task is starting…' : tally}</span>
        ${button('End the exam…', () => send({ type: 'end' }), 'link')}</p>
      <div class="pair">
        <button class="second" ?disabled=${current === 0} @click=${show(current - 1)}>${icon('previous')}Previous</button>
        ${
          current === tasks.length - 1
            ? lastButton(tasks, show)
            : html`<button class="main" @click=${show(current + 1)}>Next${icon('next')}</button>`
        }
      </div>
    </div>`;
}

/** After the last task, the way leads back to those that are flagged or were never opened. */
function lastButton(tasks: TaskPage['tasks'], show: (task: number) => (event: MouseEvent) => void): TemplateResult {
  const open = tasks.slice(0, -1).findIndex(({ isFlagged, isSeen }) => isFlagged || !isSeen);
  return html`<button class="main" ?disabled=${open < 0} @click=${show(open)}>${open < 0 ? 'Next' : `Back to task ${open + 1}`}</button>`;
}
