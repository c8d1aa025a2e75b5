// Shows a file that couldn't be applied: its line, what is wrong and the fix, with the original error folded
// underneath.
import { html, nothing, type TemplateResult } from 'lit';
import type { RejectedFile, RequirementResult } from '../../../lab-cluster/index.ts';
import { icon } from '../../theme/icons.ts';
import { addStyles } from '../../theme/styles.ts';
import { button, fold, type Send } from '../parts.ts';
import styles from './rejection-card.css' with { type: 'text' };

/** `requirement`: its index in the result. */
export function rejectionCard(
  { sentence, original, fix }: RejectedFile,
  place: RequirementResult['place'],
  requirement: number,
  send: Send,
): TemplateResult {
  const show = (): void => send({ type: 'milestone', act: 'showLine', requirement });
  const apply = (): void => send({ type: 'milestone', act: 'fix', requirement });
  return html`<div class="rejection">
    ${place && html`<button class="link strong" @click=${show}>${icon('file')}${place.file}, line ${place.line}</button>`}
    <p>${withCode(sentence)}</p>
    ${fix && place && html`<div class="fix">${fix.lines.length === 0 ? nothing : html`<pre><code>${fix.lines.join('\n')}</code></pre>`}${button(fix.title, apply, 'second')}</div>`}
    ${original === '' ? nothing : fold('The original error', html`<p class="muted">${original}</p>`)}</div>`;
}

/** The sentence quotes the learner's file, so it's never read as Markdown. */
function withCode(sentence: string): readonly unknown[] {
  return sentence.split(/`([^`]+)`/).map((part, index) => (index % 2 === 0 ? part : html`<code>${part}</code>`));
}

addStyles(styles);
