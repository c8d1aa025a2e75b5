// An open box as text, with all that its picture folds or shortens.
import { html, nothing, type TemplateResult } from 'lit';
import type { Box } from '../../lab-cluster/pictures/inside/box.ts';
import type { Painted } from '../../lab-cluster/pictures/inside/painted-types.ts';
import type { Boxes } from '../store/boxes.ts';
import { plainText } from '../store/steps.ts';
import { addStyles } from '../theme/styles.ts';
import type { FlowStep } from '../../lab-cluster/pictures/flow-types.ts';
import styles from './box-text.css' with { type: 'text' };

export function boxText({ title, point }: Box, picture: Painted, lanes: Painted, boxes: Boxes): TemplateResult {
  const content = html`<p>${plainText(point.sentence)} ${point.note}</p>${list('Parts', picture.lines)}${list('History', lanes.lines)}`;
  return textPage(title, content, picture, boxes);
}

export function requestText(title: string, steps: readonly FlowStep[], picture: Painted, boxes: Boxes): TemplateResult {
  const told = steps.map(({ sentence, note = '', caveat = '' }) => `${plainText(sentence)} ${note} ${caveat}`);
  return textPage(title, html`${list('Path', picture.lines)}${list('Steps', told)}`, picture, boxes);
}

function list(heading: string, items: readonly unknown[]) {
  return items.length === 0
    ? nothing
    : html`<h2>${heading}</h2><ul>${items.map((item) => html`<li>${item}</li>`)}</ul>`;
}

function textPage(title: string, content: TemplateResult, picture: Painted, boxes: Boxes): TemplateResult {
  const links = picture.parts.flatMap(({ label, opens }) =>
    opens === undefined ? [] : [html`<button class="link" @click=${() => boxes.open(opens)}>${label}</button>`],
  );
  return html`<div class="box-text"><div class="text-view" tabindex="0" role="region" aria-label="${title} as text">
    <h2>${title}</h2>${content}${list('Open', links)}
  </div></div>`;
}

addStyles(styles);
