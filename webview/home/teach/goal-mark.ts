// One goal as a tick, a cross, a dash or a question mark.
import { html, type TemplateResult } from 'lit';
import type { GradedGoal } from '../../../lab-cluster/features/hand-in/class/class-types.ts';
import { icon } from '../frame/icons.ts';

export function goalMark({ title, state, found }: Pick<GradedGoal, 'title' | 'state' | 'found'>): TemplateResult {
  if (state === 'claimed')
    return html`<span class="tile claimed" role="img" title="${title}: claimed, not verified${found ? `. In the replay: ${found}` : ''}">?</span>`;
  const label = `${title}: ${state}${found ? `. ${found}` : ''}`;
  const sign = state === 'not tried' ? '–' : icon(state === 'missed' ? 'cross' : 'check');
  return html`<span class="tile ${state === 'missed' ? 'missed' : 'bare'} ${state === 'reached' ? 'ok' : ''}" role="img" title=${label}>${sign}</span>`;
}

/** The titles and hints of lessons mark code with backticks. */
export function withCode(text: string): readonly (TemplateResult | string)[] {
  return text
    .split('`')
    .map((part, index) => (index % 2 === 1 ? html`<code>${part}</code>` : part.replaceAll('**', '')));
}
