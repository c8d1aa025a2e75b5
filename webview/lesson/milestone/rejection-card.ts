// Shows a file that couldn't be applied: its line, what is wrong and the fix, with the original error folded
// underneath.
import { html, nothing, type TemplateResult } from 'lit';
import type { RejectedFile, RequirementResult } from '../../../lab-cluster/index.ts';
import { icon } from '../../theme/icons.ts';
import { addStyles } from '../../theme/styles.ts';
import { button, fold, type Send } from '../parts.ts';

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

addStyles(`
.rejection{margin-top:6px;padding:5px 10px 2px;border:1px solid var(--bad);border-radius:8px;background:color-mix(in srgb,var(--bad) 6%,var(--bg));color:var(--fg)}
.rejection>.link{display:flex;align-items:center;gap:6px;font-weight:600}
.goals .rejection .icon{margin:0;stroke-width:1.2}
.rejection p{margin:0 0 6px}
.rejection p code{display:inline-block}
.rejection details{border:0}
.rejection summary{min-height:26px}
.fix{display:flex;flex-wrap:wrap;align-items:center;gap:0 6px;margin-bottom:4px;padding:2px 4px;border:1px solid var(--line);border-radius:6px;background:var(--bg)}
.fix pre{flex:1 1 auto;padding:4px}
.fix .second{width:auto;margin:2px 0;padding-inline:10px}
.is-old .rejection{border-color:var(--line);background:none}
.is-old .fix{display:none}
`);
