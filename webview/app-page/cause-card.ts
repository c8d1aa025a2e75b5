// The card that says why a page failed. It only displays the judge's cause.
import { html, nothing, type TemplateResult } from 'lit';
import { withPageLabels } from '../../lab-cluster/base/text/manual-reference.ts';
import type { CitedField, RequestCause } from '../../lab-cluster/pictures/request/cause-types.ts';
import { mismatchOf } from '../../lab-cluster/pictures/request/connections.ts';
import { icon } from '../theme/icons.ts';
import type { FromAppPage } from './protocol.ts';

type Post = (message: FromAppPage) => void;

export function causeCard(cause: RequestCause, post: Post, reload: () => void): TemplateResult {
  const { sentence, advice, fix } = cause;
  const fields = mismatchOf(cause);
  const remedy = advice?.remedy;
  const button = (label: string, message: FromAppPage): TemplateResult =>
    html`<button class="bar-button filled primary" @click=${() => post(message)}>${label}</button>`;
  return html`<section class="cause failed" aria-label="Why it failed" tabindex="0">
    <p class="sentence">${icon('broken')}<span>${sentence.map(wordsOf)}</span></p>
    ${fields && html`<div class="fields">${fieldBox(fields[0], post)}<b role="img" aria-label="does not match">≠</b>${fieldBox(fields[1], post)}</div>`}
    <div class="actions">
      <p class="advice">${withPageLabels(advice?.text ?? '')
        .split('`')
        .map((part, index) => wordsOf(index % 2 === 0 ? part : { code: part }))}</p>
      ${remedy ? button(remedy.label, { type: 'repair', remedy }) : nothing}
      ${fix ? button(fix.label, { type: 'showField', place: fix.place, purpose: 'edit' }) : nothing}
      <button class="bar-button filled" @click=${reload}>Load again</button>
    </div>
  </section>`;
}

function wordsOf(part: RequestCause['sentence'][number]): TemplateResult | string {
  if (typeof part === 'string') return part;
  return 'strong' in part ? html`<b>${part.strong}</b>` : html`<code>${part.code}</code>`;
}

function fieldBox({ title, name, value, place }: CitedField, post: Post): TemplateResult {
  const text = html`<code>${name && `${name}: `}<mark>${value}</mark></code>`;
  if (place === undefined) return html`<div class="field"><span>${title}</span>${text}</div>`;
  return html`<button class="field" title="Show this field" @click=${() => post({ type: 'showField', place, purpose: 'look' })}>
    <span>${title}</span>${text}
  </button>`;
}
