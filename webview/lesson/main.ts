// Entry of the lesson page: draws the page that the extension sends, and keeps the keyboard focus at a useful place.
import { html, render, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { announcement } from './announcement.ts';
import { drillPage } from './drill-page.ts';
import { examplePage } from './example-page.ts';
import { button, footer, heading, placeOf, type Send } from './parts.ts';
import { firstTask, type FromPage, type Page, type RunningPage } from './protocol.ts';
import { readingPage } from './reading-page.ts';
import './styles.ts';
import { taskPage } from './task-page.ts';
import { terminalNote } from './terminal-note.ts';
import { endPage } from './milestone/end-page.ts';
import { momentPage } from './milestone/milestone-page.ts';

declare function acquireVsCodeApi(): { postMessage(message: FromPage): void };

const editor = acquireVsCodeApi();
const send: Send = (message) => editor.postMessage(message);

let page: Page | undefined;
let receivedMs = 0;
let spoken = '';
let clockTimer: ReturnType<typeof setInterval> | undefined;

addEventListener('message', ({ data }: MessageEvent<Page>) => {
  const isNewPage = page === undefined || keyOf(page) !== keyOf(data);
  const before = page?.kind === 'running' ? page : undefined;
  const focused = document.activeElement;
  spoken = announcement(page, data) ?? (isNewPage ? '' : spoken);
  page = data;
  receivedMs = performance.now();
  draw();
  const now = data.kind === 'running' ? data : undefined;
  const hasLostTerminal = now?.missingTerminal !== undefined && before?.missingTerminal === undefined;
  if (isNewPage || hasLostTerminal || (now !== undefined && now.notice !== '' && now.notice !== before?.notice))
    scrollTo(0, 0);
  if (now?.whatIf !== undefined && JSON.stringify(now.whatIf) !== JSON.stringify(before?.whatIf)) {
    document.querySelector('.what-if')?.scrollIntoView({ block: 'nearest' });
  }
  // The learner may be typing in the terminal or the editor, and keeps the focus there.
  if (document.hasFocus() && (isNewPage || focused?.isConnected === false)) {
    const next = isNewPage ? null : document.querySelector<HTMLElement>('button.main');
    (next ?? document.querySelector('h1'))?.focus({ preventScroll: next === null });
  }
  // The focus may just have moved past the reply.
  if (now !== undefined && hasNewReply(before, now))
    document.querySelector('.reply, .prediction')?.scrollIntoView({ block: 'nearest' });
  showNewHelp(before, now);
  if (now?.milestone && now.shown === now.taskCount - 1 && now.goal === undefined) send({ type: 'drawGoal' });
  if (now?.milestone?.differences && !before?.milestone?.differences)
    document.querySelector('.comparison')?.scrollIntoView();
  if (hasResult(now) && !hasResult(before))
    document.querySelector('.requirements .failed')?.scrollIntoView({ block: 'nearest' });
  unfoldRequestedHint(isNewPage ? undefined : before, now);
  clearInterval(clockTimer);
  if (data.kind === 'running' && data.drill?.leftMs !== undefined) clockTimer = setInterval(draw, 250);
});
// The files of a project can change where the extension does not see it.
for (const event of ['pointerenter', 'focusin'])
  document.documentElement.addEventListener(
    event,
    () => page?.kind === 'running' && page.milestone && send({ type: 'lookAtFiles' }),
  );
send({ type: 'ready' });

function draw(): void {
  if (page === undefined) return;
  const isBusy = page.kind === 'starting' || ('isBusy' in page && page.isBusy);
  const note = terminalNote(page.kind === 'running' ? page.missingTerminal : undefined, send);
  render(
    html`<main class="page" aria-busy=${isBusy}>${note}${keyed(keyOf(page), content(page))}</main>
      <div class="screen-reader" role="status">${spoken}</div>`,
    document.body,
  );
}

function hasResult(shown: RunningPage | undefined): boolean {
  const { result, progress } = shown?.milestone?.check ?? {};
  return result !== undefined && progress === undefined;
}

function showNewHelp(before: RunningPage | undefined, now: RunningPage | undefined): void {
  if (now?.unfoldedHint === before?.unfoldedHint && now?.state.loss?.text === before?.state.loss?.text) return;
  document.querySelector('.loss, .hint')?.scrollIntoView({ block: 'nearest' });
}

function unfoldRequestedHint(before: RunningPage | undefined, now: RunningPage | undefined): void {
  if ((now?.hintRequests ?? 0) > (before?.hintRequests ?? 0))
    document.querySelector('[data-hint]:not([open])')?.setAttribute('open', '');
}

/** The learner has just answered, or the task has ended and its page has the verdict. */
function hasNewReply(before: RunningPage | undefined, { state, shown, taskCount }: RunningPage): boolean {
  const index = Math.min(shown, taskCount - 1);
  const { answer, status } = state.tasks[index] ?? {};
  const earlier = before?.state.tasks[index];
  if (answer === undefined) return false;
  return answer !== earlier?.answer || status !== earlier.status;
}

/** Pages with the same key keep their open folds and typed text. */
function keyOf(shown: Page): string {
  if (shown.kind === 'running') return `${shown.attempt} ${shown.shown} ${shown.drill?.end}`;
  return shown.kind === 'start' ? 'start' : `${shown.kind} ${shown.entry.id}`;
}

function content(shown: Page): TemplateResult {
  switch (shown.kind) {
    case 'start':
      return html`${heading('No lesson is running')}${button('Open the course', () => send({ type: 'go', route: '#/' }))}`;
    case 'reading':
      return readingPage(shown, send);
    case 'running':
      if (shown.entry.example !== undefined) return examplePage(shown, shown.entry.example, send);
      return shown.drill === undefined
        ? taskPage(shown, send)
        : drillPage(shown, shown.drill, performance.now() - receivedMs, send);
    case 'moment':
      return momentPage(shown, send);
    case 'end':
      return endPage(shown, send);
    case 'starting':
      return html`<p class="small">${placeOf(shown.entry)}</p>${heading(shown.entry.title)}<p class="muted">The cluster is starting…</p>`;
    case 'broken':
      return html`${heading(`${shown.entry.title} cannot start`)}<ul class="review">${shown.problems.map((problem) => html`<li>${problem}</li>`)}</ul>
        ${button('Try again', () => send({ type: 'start', id: shown.entry.id, task: firstTask(shown.entry) }))}
        ${footer(button('Report a problem', () => send({ type: 'report' }), 'link'))}`;
  }
}
