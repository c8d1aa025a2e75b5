// Offers the progress that an earlier installation of the extension has left in the projects folder.
import { html, nothing, type TemplateResult } from 'lit';
import { addStyles } from '../../theme/styles.ts';
import type { HomeContext } from './context.ts';
import styles from './backup-offer.css' with { type: 'text' };

export function backupOffer({ state: { backupFolder }, send }: HomeContext): TemplateResult | typeof nothing {
  if (backupFolder === undefined) return nothing;
  return html`<section class="box backup-offer" aria-label="Backup of your progress">
    <p><b>Do you want to restore your work?</b> Another installation of Kubelab left a backup of your progress and homework in ${backupFolder}.</p>
    <button class="button" @click=${() => send({ type: 'backup', choice: 'restore' })}>Restore my progress</button>
    <button class="button second" @click=${() => send({ type: 'backup', choice: 'decline' })}>No, thanks</button>
  </section>`;
}

addStyles(styles);
