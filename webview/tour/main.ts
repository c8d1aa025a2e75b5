// Entry of the page of Get Started: a list of all steps, in which the current one is open. It only draws.
import { html, nothing, render, type TemplateResult } from 'lit';
import '../lesson/styles.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import type { FromTour, TourPage } from './protocol.ts';
import styles from './main.css' with { type: 'text' };

declare function acquireVsCodeApi(): { postMessage(message: FromTour): void };

addStyles(styles);

const editor = acquireVsCodeApi();

addEventListener('message', ({ data: page }: MessageEvent<TourPage>) => {
  const focused = document.activeElement;
  render(tourPage(page), document.body);
  document.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  if (document.hasFocus() && focused?.isConnected === false)
    document.querySelector<HTMLElement>('[aria-current] .title')?.focus();
});
editor.postMessage({ type: 'ready' });

function tourPage(page: TourPage): TemplateResult {
  const rows = page.steps.map(({ title, isDone }, step) => {
    const mark = isDone ? html`${icon('check')}<span class="screen-reader">Done:</span>` : step + 1;
    return html`<li aria-current=${step === page.current ? 'step' : nothing}>
      ${button(html`<span class="number ${isDone ? 'met' : ''}">${mark}</span>${title}`, 'title', { type: 'go', step })}
      ${step === page.current ? openStep(page) : nothing}
    </li>`;
  });
  return html`<main class="page tour">
    <header class="split"><h1>Get Started</h1><span class="small">Step ${page.current + 1} of ${rows.length}</span></header>
    <ol>${rows}</ol>
    <div class="footer">${button('Close this guide', 'link', { type: 'close' })}</div>
  </main>`;
}

function openStep({ text, action, isDone, current, steps }: TourPage): TemplateResult {
  const next = button(isDone ? 'Next Step' : 'Skip This Step', isDone ? 'main' : 'second', {
    type: 'go',
    step: current + 1,
  });
  return html`<div role="status">${text.map(paragraph)}</div>
    ${action === undefined ? nothing : button(action, isDone ? 'second' : 'main', { type: 'act', label: action })}
    ${current + 1 < steps.length ? next : nothing}`;
}

function button(label: unknown, kind: string, message: FromTour): TemplateResult {
  return html`<button class=${kind} @click=${() => editor.postMessage(message)}>${label}</button>`;
}

/** A parser for Markdown would be most of this page's code. */
function paragraph(text: string): TemplateResult {
  const parts = text.split(/(\*\*.+?\*\*|`.+?`)/).map((part) => {
    if (part.startsWith('**')) return html`<b>${part.slice(2, -2)}</b>`;
    return part.startsWith('`') ? html`<code>${part.slice(1, -1)}</code>` : part;
  });
  return html`<p>${parts}</p>`;
}
