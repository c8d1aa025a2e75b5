// The field on Home in which the user pastes a manifest, to see it drawn in the playground.
import { html, nothing, type TemplateResult } from 'lit';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from '../frame/context.ts';
import { icon } from '../frame/icons.ts';
import styles from './paste-box.css' with { type: 'text' };

export function pasteBox({ state, send }: HomeContext): TemplateResult {
  const problem = state.pasteProblem;
  const paste = (event: ClipboardEvent): void => {
    // A user who has typed something is still writing, and clicks the button when they are done.
    if ((event.currentTarget as HTMLTextAreaElement).value.trim() !== '') return;
    event.preventDefault();
    send({ type: 'paste', text: event.clipboardData?.getData('text/plain') ?? '' });
  };
  const draw = ({ currentTarget }: Event): void =>
    send({ type: 'paste', text: (currentTarget as Element).parentElement?.querySelector('textarea')?.value ?? '' });
  return html`<div class="paste-box">
    <div class="paste-field">
      ${icon('code')}
      <textarea rows="1" wrap="off" spellcheck="false" autocapitalize="off" placeholder="Paste your YAML to see it drawn"
        aria-label="Paste your YAML to see it drawn in the playground" aria-invalid=${problem !== undefined}
        aria-describedby=${problem === undefined ? nothing : 'paste-problem'} @paste=${paste}></textarea>
      <button class="button second" @click=${draw}>Draw it</button>
    </div>
    ${problem === undefined ? nothing : html`<p id="paste-problem" class="bad smaller" role="alert">${problem}</p>`}
  </div>`;
}

addStyles(styles);
