// Draws the maps and lists of a lesson's YAML file as nested boxes, and names the type of each value.
import { html, nothing, type TemplateResult } from 'lit';
import type { FileShape, ValueShape } from '../protocol.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './file-shape.css' with { type: 'text' };

export function filePicture({ name, documents, note }: FileShape): TemplateResult {
  return html`<section class="file-shape" tabindex="0" aria-label="The structure of ${name}">
    <p class="muted">How kubectl reads <span class="monospace">${name}</span></p>
    ${note === undefined ? nothing : html`<p>${note}</p>`}${documents.map(value)}</section>`;
}

function value(shape: ValueShape): TemplateResult {
  if (!('entries' in shape))
    return html`<span class="monospace">${shape.text}</span> <small class="shape-${shape.type}">${shape.type}</small>`;
  const entries = shape.entries.map(
    ([key, item]) => html`<li class="holds-${item.type}"><b class="monospace">${key}</b><div>${value(item)}</div></li>`,
  );
  return html`<div class="shape-${shape.type}"><small>${shape.type}</small><ul>${entries}</ul></div>`;
}

addStyles(styles);
