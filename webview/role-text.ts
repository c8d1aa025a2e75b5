// Explains a role in the user's analogy, and offers the other analogies.
import { html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Analogy, Role } from '../lab-cluster/index.ts';
import { analogies, analogyLabels } from './lesson/protocol.ts';
import { addStyles } from './theme/styles.ts';
import styles from './role-text.css' with { type: 'text' };

/** A role without a text for the analogy is explained in plain words. */
export function roleText(role: Role, chosen: Analogy, pick: (analogy: Analogy) => void): TemplateResult {
  const change = ({ target }: Event): void => pick((target as HTMLSelectElement).value as Analogy);
  // The cluster view has shortcuts on the keys that operate a select.
  const keepKey = (event: KeyboardEvent): void => event.stopPropagation();
  return html`<select class="analogy" aria-label="Analogy for all explanations" @change=${change} @keydown=${keepKey}>
      ${analogies.map((name) => html`<option value=${name} .selected=${live(name === chosen)}>${analogyLabels[name]}</option>`)}
    </select><p class="telling">${role[chosen] ?? role.plain}</p>`;
}

addStyles(styles);
