// Entry of the page of mock exams: draws the page that the extension sends, and runs its clock.
import { render } from 'lit';
import { examPage, keyOf } from './pages.ts';
import type { ExamPage, FromExamPage } from './protocol.ts';
import './styles.ts';

declare function acquireVsCodeApi(): { postMessage(message: FromExamPage): void };

const editor = acquireVsCodeApi();
const CLOCK_MS = 250;

let page: ExamPage | undefined;
let receivedMs = 0;
let clockTimer: ReturnType<typeof setInterval> | undefined;

addEventListener('message', ({ data }: MessageEvent<ExamPage>) => {
  const before = page;
  const isNewPage = before === undefined || keyOf(before) !== keyOf(data);
  const focused = document.activeElement;
  page = data;
  // The date goes on while the computer sleeps, as the clock of the exam does.
  receivedMs = Date.now();
  draw();
  if (isNewPage || (before.kind === 'task' && data.kind === 'task' && before.current !== data.current)) scrollTo(0, 0);
  if (before?.kind === 'practice' && data.kind === 'practice' && before.isBusy && !data.isBusy)
    document.querySelector('.checked')?.scrollIntoView({ block: 'nearest' });
  // The candidate may be typing in the terminal, and keeps the focus there.
  if (document.hasFocus() && (isNewPage || focused?.isConnected === false || focused?.matches(':disabled') === true))
    document.querySelector('h1')?.focus({ preventScroll: true });
  clearInterval(clockTimer);
  if (data.kind === 'task' && data.waitsForTerminal !== true) clockTimer = setInterval(draw, CLOCK_MS);
});
editor.postMessage({ type: 'ready' });

function draw(): void {
  if (page !== undefined)
    render(
      examPage(page, Date.now() - receivedMs, (message) => editor.postMessage(message)),
      document.body,
    );
}
