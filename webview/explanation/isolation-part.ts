// The part of a pod's explanation that says what separates its containers from their node.
import { html } from 'lit';
import type { Explanation } from '../../lab-cluster/index.ts';
import { foldedPart, type Part } from './inspector-parts.ts';

/** Containers with different settings have a table each. */
export function isolationParts(tables: Explanation['isolation'] = []): readonly Part[] {
  return tables.map(({ containers, rows }) =>
    foldedPart(
      tables.length === 1 ? 'What isolates its containers' : `What isolates ${containers.join(', ')}`,
      html`<table>
        ${rows.map(({ name, text }) => html`<tr><td class="muted">${name}</td><td>${text}</td></tr>`)}
      </table>`,
    ),
  );
}
