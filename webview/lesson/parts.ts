// Small parts that several pages of the course use: texts, buttons, folds, goals, the causal trace and the card of the
// next lesson.
import { html, nothing, type TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import type { Learner, Step } from '../../lab-cluster/features/paths/course-types.ts';
import type { Goal, GoalState, Lesson, LessonTask, TraceStep } from '../../lab-cluster/index.ts';
import { stepIdOf } from '../../lab-cluster/features/paths/course-index.ts';
import { hashOf } from '../home/routes.ts';
import { icon } from '../theme/icons.ts';
import { blockHtml, inlineHtml, linesHtml } from './markdown.ts';
import { type CourseEntry, counted, entryName, type Example, type FromPage } from './protocol.ts';

export type Send = (message: FromPage) => void;
export type Part = TemplateResult | typeof nothing;

/** With `send`, the learner can run the `sh` blocks. */
export function text(markdown: string, send?: Send): Part {
  if (markdown.trim() === '') return nothing;
  const run = ({ target }: Event): void => {
    const script = (target as Element).closest('.run')?.previousElementSibling?.textContent;
    if (typeof script === 'string') send?.({ type: 'run', script });
  };
  return html`<div class="text" @click=${run}>${unsafeHTML(blockHtml(markdown, { canRun: send !== undefined }))}</div>`;
}

/** Each `sh` block says why it cannot run yet. */
export function textBeforeAnswer(markdown: string): TemplateResult {
  return html`<div class="text">${unsafeHTML(blockHtml(markdown, { canRun: false, waitsForAnswer: true }))}</div>`;
}

export function inline(markdown: string): TemplateResult {
  return html`${unsafeHTML(inlineHtml(markdown))}`;
}

export function heading(title: string): TemplateResult {
  return html`<h1 tabindex="-1">${inline(title)}</h1>`;
}

export function button(label: string, act: () => void, kind: 'main' | 'second' | 'link' = 'main'): TemplateResult {
  return html`<button class=${kind} @click=${act}>${label}</button>`;
}

interface FoldOptions {
  readonly isHint?: boolean;
  readonly onOpen?: () => void;
}

export function fold(title: string, content: unknown, { isHint = false, onOpen }: FoldOptions = {}): TemplateResult {
  // A fold at the lower edge would open out of sight.
  const reveal = ({ target }: Event): void => {
    if (!(target instanceof HTMLDetailsElement && target.open)) return;
    target.scrollIntoView({ block: 'nearest' });
    onOpen?.();
  };
  return html`<details ?data-hint=${isHint} @toggle=${reveal}><summary>${icon('next')}${title}</summary><div class="folded">${content}</div></details>`;
}

export function code(script: string): TemplateResult {
  return html`<div class="block"><pre><code>${unsafeHTML(linesHtml(script))}</code></pre></div>`;
}

export function banner(message: string, kind: 'passed' | 'partly'): TemplateResult {
  return html`<p class="banner ${kind}">${icon(kind === 'passed' ? 'check' : 'clock')}${message}</p>`;
}

export interface GoalOptions {
  readonly showsFound: boolean;
  readonly showsPoints: boolean;
  /** The goals were graded once, and do not follow the cluster. */
  readonly isFinal?: boolean;
}

export function goalList(
  { goals }: { readonly goals: readonly Omit<Goal, 'check'>[] },
  states: readonly GoalState[],
  { showsFound, showsPoints, isFinal = false }: GoalOptions,
): Part {
  if (goals.length === 0) return nothing;
  return html`<ul class="goals" aria-label="Goals">${goals.map(({ title, points }, index) => {
    const { isMet = false, isLost = false, isDoubted = false, found = '', miss } = states[index] ?? {};
    const mark = isMet
      ? icon('check', 'met')
      : isLost || isFinal
        ? icon('close', 'lost')
        : html`<span class="open"></span>`;
    const isCompared = showsFound && !isMet && !isDoubted && !isLost && miss !== undefined;
    const isTold = (showsFound || isDoubted) && found !== '' && (isFinal || !isCompared);
    const detail = `${isTold ? `${isFinal ? '' : 'Now: '}${found}` : ''}${isLost ? ' Undo or reset to meet this goal.' : ''}`;
    const worth =
      points === 0 ? 'required' : html`${isMet ? points : `0 of ${points}`}<span class="screen-reader"> points</span>`;
    return html`<li class=${isMet ? 'is-met' : ''}>${mark}
      <span><span class="screen-reader">${isMet ? 'Met: ' : 'Not met: '}</span>${inline(title)}
        ${isMet || detail === '' ? nothing : html`<span class="found">${withPathBreaks(detail)}</span>`}
        ${isCompared ? comparison(isTold ? { wanted: miss.wanted, actual: miss.actual } : miss, isFinal ? 'Yours' : 'Now') : nothing}</span>
      ${showsPoints ? html`<span class="muted points">${worth}</span>` : nothing}
    </li>`;
  })}</ul>`;
}

function comparison({ about, wanted, actual }: NonNullable<GoalState['miss']>, label: string): TemplateResult {
  return html`<span class="found compared">${about === undefined ? nothing : html`<span class="about">${withPathBreaks(about)}</span>`}
    <span>Wanted</span> <span class="value">${wanted}</span> <span>${label}</span> <span class="value">${actual}</span></span>`;
}

/** Lets a long path of fields break after its dots. */
function withPathBreaks(sentence: string): readonly TemplateResult[] {
  return sentence.split(/(?<=\.)(?=[a-z])/).map((part) => html`${part}<wbr>`);
}

export function numbered(items: readonly unknown[]): Part {
  return items.length === 0
    ? nothing
    : html`<ol class="numbered">${items.map((item) => html`<li><div>${item}</div></li>`)}</ol>`;
}

/** Each step opens in the cluster view. */
export function traceSteps(steps: readonly TraceStep[], task: number, send: Send): Part {
  return numbered(
    steps.map(
      (step, index) =>
        html`<button class="link step" title="Show this step in the cluster view"
          @click=${() => send({ type: 'showStep', task, step: index })}>${step.text}</button>`,
    ),
  );
}

export function review(items: readonly string[]): Part {
  return items.length === 0
    ? nothing
    : html`<h2>What you saw</h2><ul class="review">${items.map((item) => html`<li>${inline(item)}</li>`)}</ul>`;
}

export function judgement({ use, misuse }: Lesson): TemplateResult {
  return html`${use === undefined ? nothing : html`<div class="note"><p><b>When to use it.</b> ${inline(use)}</p></div>`}
    ${misuse === undefined ? nothing : html`<div class="note misuse"><p><b>The classic mistake.</b> ${inline(misuse)}</p></div>`}`;
}

export function examFold({ exam }: LessonTask): Part {
  return exam === undefined ? nothing : fold('For the exam', text(exam));
}

export function problemOf({ problem = '' }: Lesson): Part {
  return problem.trim() === ''
    ? nothing
    : html`<section class="problem" aria-label="The problem">${text(problem)}</section>`;
}

export function docsLink({ docs }: Lesson): Part {
  if (docs === undefined) return nothing;
  return html`<p class="docs">Read more on ${docs.url.split('/')[2]}: <a href=${docs.url}>${docs.title}</a></p>`;
}

type Go = Extract<FromPage, { type: 'go' }>;

export function goTo({ id }: Step): Go {
  return { type: 'go', route: hashOf({ page: 'step', step: id }) };
}

export function nextCard(next: Step | undefined, send: (message: Go) => void): TemplateResult {
  if (next === undefined) {
    return html`<section class="card" aria-label="Next"><h2>You have reached the end of this path</h2>
      <p class="muted">You’ll find more paths on Home, along with ideas for what to practise. Or try your own manifests in the cluster.</p>
      ${button('Go to Home', () => send({ type: 'go', route: '#/' }))}
      ${button('Use my own manifests', () => send({ type: 'go', route: '#/playground' }), 'second')}</section>`;
  }
  return html`<section class="card" aria-label="Next"><p class="small">Next, ${counted(next.minutes, 'minute')}</p>
    <h2>${inline(next.title)}</h2><p class="muted">${inline(next.summary)}</p>
    ${button(`Start next ${entryName(next).toLowerCase()}`, () => send(goTo(next)))}</section>`;
}

/** `subject`: a lesson or drill, or the id of a graded attempt. */
export function handInLink(
  { hasClass }: Pick<Learner, 'hasClass'>,
  subject: CourseEntry | string | undefined,
  send: (message: Go) => void,
): Part {
  if (typeof subject === 'object' && subject.example !== undefined) return nothing;
  const isTeachers = typeof subject === 'object' && subject.id.startsWith('workspace/');
  if (subject === undefined || (hasClass !== true && !isTeachers)) return nothing;
  const route = hashOf({ page: 'hand-in', subject: typeof subject === 'string' ? subject : stepIdOf(subject) });
  return button('Hand in', () => send({ type: 'go', route }), 'link');
}

export function leaveLink(send: Send, label = 'Back to my files'): TemplateResult {
  return button(label, () => send({ type: 'leave' }), 'link');
}

/** The first line of a running step. Its button stays in sight, while the footer is often below the edge. */
export function topLine(
  place: string,
  progress: string,
  send: (message: { readonly type: 'leave' }) => void,
  example?: Example,
): TemplateResult {
  const tooltip =
    example === undefined
      ? 'Return to your own cluster. You can continue later.'
      : `End the example, and return to ${example.interrupted ?? 'your own cluster'}.`;
  return html`<p class="small split top"><span title=${place}>${place}</span><span>${progress}</span>
    <button class="link" title=${tooltip} @click=${() => send({ type: 'leave' })}>Leave</button></p>`;
}

export function footer(...links: readonly Part[]): TemplateResult {
  return html`<div class="footer">${links}</div>`;
}

/** `CKA, CKAD: Storage` for a drill, `Lesson: Scheduling` for a lesson. */
export function placeOf(entry: CourseEntry): string {
  if (entry.kind === 'lesson') return `${entryName(entry)}: ${entry.title}`;
  return [entry.exams.join(', '), entry.chapter].filter((part) => part !== '').join(': ');
}
