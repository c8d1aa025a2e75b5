// The data flow of a component as a list, for its card and its explanation.
import { html, type TemplateResult } from 'lit';
import type { FlowLine } from '../store/data-flow.ts';
import { addStyles } from '../theme/styles.ts';

export function flowList(lines: readonly FlowLine[], most = Number.POSITIVE_INFINITY): TemplateResult {
  const text = (items: readonly string[]) =>
    `${items.slice(0, most).join(', ')}${items.length > most ? ` and ${items.length - most} more` : ''}`;
  return html`<dl class="flow">${lines.map(({ title, items }) => html`<dt>${title}</dt><dd>${text(items)}</dd>`)}</dl>`;
}

addStyles(`
.flow{display:grid;grid-template-columns:fit-content(76px) minmax(0,1fr);gap:4px 12px;margin:0}
.flow dt{color:var(--mute)}
.flow dd{margin:0;overflow-wrap:anywhere}
`);
