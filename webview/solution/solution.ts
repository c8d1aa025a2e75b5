// Shows a solution as a person would follow it: comments, commands, and each edit as a coloured diff.
import { html, type TemplateResult } from 'lit';
import {
  type DiffLine,
  type Edit,
  type SolutionPart,
  solutionParts,
} from '../../lab-cluster/features/course/solution/solution-parts.ts';
import './styles.ts';

export function solutionView(solution: string): TemplateResult {
  return html`<div class="solution">${solutionParts(solution).map(partView)}</div>`;
}

function partView(part: SolutionPart): TemplateResult {
  if (part.type === 'edit') return html`${commands(part.command)}${diffView(part.hunks)}`;
  return part.type === 'comment' ? html`<p class="solution-comment">${part.text}</p>` : commands(part.text);
}

function commands(text: string): TemplateResult {
  const lines = text.split(/(?<=\n)/).map((line) => html`<code>${words(line)}</code>`);
  return html`<pre class="solution-commands">${lines}</pre>`;
}

/** Lines break between words, because a browser would also break `--replicas` after its dashes. */
function words(line: string): readonly unknown[] {
  return line.split(/(\s+)/).map((word) => (word.includes('-') ? html`<span>${word}</span>` : word));
}

export function diffView(hunks: Edit['hunks']): TemplateResult {
  return html`<div class="solution-diff" role="group" aria-label="The change in the editor">
    ${hunks.map((hunk) => html`<pre>${hunk.map((line, index) => lineView(line, counterpart(hunk, index)))}</pre>`)}</div>`;
}

/** The styles add the signs, so that a copy of the lines has none. */
function lineView({ change, text }: DiffLine, other: string | undefined): TemplateResult {
  const known = other?.split(/([\s=,]+)/);
  const marked = text
    .split(/([\s=,]+)/)
    .map((word) => (known === undefined || known.includes(word) ? word : html`<b>${word}</b>`));
  if (change === 'kept') return html`<span>${text}${'\n'}</span>`;
  return change === 'added' ? html`<ins>${marked}${'\n'}</ins>` : html`<del>${marked}${'\n'}</del>`;
}

/** If one line replaces one line, the text of the other one. */
function counterpart(hunk: readonly DiffLine[], index: number): string | undefined {
  const first = hunk[index]?.change === 'added' ? index - 1 : index;
  const [before, removed, added, after] = [-1, 0, 1, 2].map((offset) => hunk[first + offset]);
  const isPair =
    removed?.change === 'removed' &&
    added?.change === 'added' &&
    before?.change !== 'removed' &&
    after?.change !== 'added';
  return isPair ? (first === index ? added : removed).text : undefined;
}
