// The data flow of a component as a list, for its card and its explanation.
import { html, type TemplateResult } from 'lit';
import type { FlowLine } from '../store/data-flow.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './flow-list.css' with { type: 'text' };

export function flowList(lines: readonly FlowLine[], most = Number.POSITIVE_INFINITY): TemplateResult {
  const text = (items: readonly string[]) =>
    `${items.slice(0, most).join(', ')}${items.length > most ? ` and ${items.length - most} more` : ''}`;
  return html`<dl class="flow">${lines.map(({ title, items }) => html`<dt>${title}</dt><dd>${text(items)}</dd>`)}</dl>`;
}

addStyles(styles);
