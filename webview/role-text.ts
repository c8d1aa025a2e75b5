// Explains a role in the user's analogy, and offers the other analogies.
import { html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Analogy, Role } from '../lab-cluster/index.ts';
import { analogies, analogyLabels } from './lesson/protocol.ts';
import { addStyles } from './theme/styles.ts';

/** A role without a text for the analogy is explained in plain words. */
export function roleText(role: Role, chosen: Analogy, pick: (analogy: Analogy) => void): TemplateResult {
  const change = ({ target }: Event): void => pick((target as HTMLSelectElement).value as Analogy);
  // The cluster view has shortcuts on the keys that operate a select.
  const keepKey = (event: KeyboardEvent): void => event.stopPropagation();
  return html`<select class="analogy" aria-label="Analogy for all explanations" @change=${change} @keydown=${keepKey}>
      ${analogies.map((name) => html`<option value=${name} .selected=${live(name === chosen)}>${analogyLabels[name]}</option>`)}
    </select><p class="telling">${role[chosen] ?? role.plain}</p>`;
}

addStyles(`
select.analogy{max-width:100%;min-height:24px;padding:0 4px;font:inherit;border-radius:2px;color:var(--vscode-dropdown-foreground);
  background:var(--vscode-dropdown-background);border:1px solid var(--vscode-dropdown-border)}
select.analogy:focus-visible{outline:1px solid var(--vscode-focusBorder);outline-offset:-1px}
.telling{margin-top:6px}
`);
