// The parts of the explanation that many subjects use. A part without content is left out.
import { type Reference, splitAtReferences } from '../../lab-cluster/base/text/manual-reference.ts';
import { html, nothing, type TemplateResult } from 'lit';
import type { Analogy, DiffLine, Explanation, Reason } from '../../lab-cluster/index.ts';
import { roleText } from '../role-text.ts';
import { begun, sentence } from '../store/format.ts';
import { splitAtCode } from '../../lab-cluster/pictures/legend/short-names.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import { iconButton } from '../theme/toolkit.ts';
import { shortNamesIn } from '../elements/short-name.ts';
import { factText, factTitles } from '../store/facts.ts';
import { flowList } from './flow-list.ts';
import styles from './inspector-parts.css' with { type: 'text' };

export type Part = TemplateResult | symbol;

export function section(title: string, body: unknown): TemplateResult {
  return html`<section class="section">${title === '' ? nothing : html`<h2 class="heading">${title}</h2>`}${body}</section>`;
}

/** Advice has whole names, because the user may type them. So has a text between backticks. */
type NameForm = 'whole' | 'short';

/** A sentence, with names and addresses in the font of the editor. */
export function prose(text: string, names: NameForm = 'whole'): unknown {
  const link = ({ page, label }: Reference) => html`<button class="link" data-manual=${page}>${label}</button>`;
  return splitAtReferences(sentence(text), link).map((piece) =>
    typeof piece === 'string' ? withNames(piece, names) : piece,
  );
}

/** The same for a part of a sentence. */
export function withNames(text: string, names: NameForm = 'whole'): unknown {
  // The quoted characters of a rule, such as '-', stay on one line.
  const pieces = splitAtCode(text.replace(/-(?=['"”])/g, '-\u2060'));
  const code = (piece: string) =>
    names === 'short' && !piece.startsWith('`') ? shortNamesIn(piece) : piece.replaceAll('`', '');
  return pieces.map((piece, index) => (index % 2 === 1 ? html`<span class="monospace">${code(piece)}</span>` : piece));
}

/** Names between two asterisks are bold. Three stand for the value of a Secret. */
export function marked(text: string): unknown {
  return text
    .split(/(?<!\*)\*\*(?!\*)/)
    .map((piece, index) => (index % 2 === 1 ? html`<b>${shortNamesIn(piece)}</b>` : withNames(piece, 'short')));
}

/** A step in the words of its component. */
export function factsPart(explanation: Explanation | undefined): Part {
  const lines = (['saw', 'decided', 'wrote'] as const).flatMap((fact) =>
    explanation?.[fact] ? [{ title: factTitles[fact], items: [factText(explanation[fact], [])] }] : [],
  );
  return lines.length === 0 ? nothing : section('', flowList(lines));
}

export function pipelinePart(pipeline: Explanation['pipeline']): Part {
  if (pipeline.length === 0) {
    return nothing;
  }
  const items = pipeline.map(({ step, text }) => html`<li><span>${step}</span><span class="muted">${text}</span></li>`);
  return foldedPart('Inside the API server', html`<ol class="steps">${items}</ol>`);
}

/** What is wrong, the most important statement first. */
export function causePart(reasons: readonly Reason[], open: (reason: Reason) => void): Part {
  const items = reasons
    .filter(({ isCause }) => isCause)
    .map((reason, index) => reasonItem(reason, index === 0 ? 'on root' : '', open));
  return items.length === 0 ? nothing : section('Cause', html`<ol class="steps chain cause">${items}</ol>`);
}

const brokenWords = /\b(down|killed?|failed|NotReady|unreachable|crash\w*|no heartbeat)\b/i;

/**
 * The steps that led here, from the first to the nearest. With `isTrouble`, the first failure and the nearest step have
 * colours.
 */
export function reasonsPart(reasons: readonly Reason[], isTrouble: boolean, open: (reason: Reason) => void): Part {
  const ordered = reasons.filter(({ isCause }) => !isCause).reverse();
  const root = ordered.findIndex((reason) => brokenWords.test(reason.text));
  const toneOf = (index: number) =>
    !isTrouble ? '' : index === root ? 'on root' : index === ordered.length - 1 ? 'on last' : '';
  const items = ordered.map((reason, index) => reasonItem(reason, toneOf(index), open));
  const title = ordered.length < reasons.length ? 'What led to this' : 'Because';
  return items.length === 0 ? nothing : section(title, html`<ol class="steps chain">${items}</ol>`);
}

function reasonItem(reason: Reason, tone: string, open: (reason: Reason) => void): TemplateResult {
  return html`<li class=${tone}><button class="why" @click=${() => open(reason)}>${prose(begun(reason.text, []), 'short')}</button></li>`;
}

/** Raw material, which the user can unfold. */
export function foldedPart(title: string, body: unknown): TemplateResult {
  return html`<details class="section folded"><summary>${icon('next', 'size-12')}${title}</summary>${body}</details>`;
}

/** What the user can do about a problem. */
export function nextPart(next: string): Part {
  return next === '' ? nothing : section('What you can do', html`<p class="sentence">${prose(next)}</p>`);
}

const maxDiffLines = 60;

export function diffPart(diff: readonly DiffLine[]): Part {
  if (diff.length === 0) {
    return nothing;
  }
  const rest = diff.length - maxDiffLines;
  const more = html`<div class="muted">${rest} more ${rest === 1 ? 'line' : 'lines'} in the editor</div>`;
  return foldedPart(
    'The object',
    html`<div class="code">${diff.slice(0, maxDiffLines).map(diffLine)}${rest > 0 ? more : nothing}</div>`,
  );
}

/** Spaces are visible in the code, so there are none between these tags. */
function diffLine({ mark, text }: DiffLine): TemplateResult {
  const change = mark === '+' ? 'added' : mark === '-' ? 'removed' : '';
  return html`<div class=${change}><i role=${change === '' ? nothing : 'img'} aria-label=${change === '' ? nothing : change}>${mark}</i>${text}</div>`;
}

export function commandPart(command: string, copy: (text: string) => void, heading?: string): Part {
  if (command === '') {
    return nothing;
  }
  const title = command.startsWith('kubectl') ? 'Check with kubectl' : 'Check on the node';
  const copyButton = iconButton({ label: 'Copy command', content: icon('copy'), act: () => copy(command) });
  return section(heading ?? title, html`<div class="command-line"><span>${command}</span>${copyButton}</div>`);
}

export function rolePart({ roleTexts }: Explanation, analogy: Analogy, pick: (analogy: Analogy) => void): Part {
  return roleTexts === undefined ? nothing : section('Role', roleText(roleTexts, analogy, pick));
}

addStyles(styles);
