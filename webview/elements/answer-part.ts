// The answer as a template: icon, sentence, place among its neighbours, buttons and facts.
import { html, nothing, type TemplateResult } from 'lit';
import type { AnswerShape } from '../layout/answer-room.ts';
import type { Answer, Move, Offer, Page, Repair } from '../store/answer.ts';
import { factTitles } from '../store/facts.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import { iconButton } from '../theme/toolkit.ts';
import { prose, withNames } from './inspector-parts.ts';
import { shortNamesIn } from './short-name.ts';

export interface AnswerOptions {
  readonly shape: AnswerShape;
  /** Lines for the sentence; 0 if there is no limit. */
  readonly lines: number;
  /** A smaller font makes room for one more line. */
  readonly isDense: boolean;
  readonly showsFacts: boolean;
  readonly isExplained: boolean;
  readonly goTo: (move: Move) => void;
  readonly repair: (repair: Repair) => void;
  readonly open: (page: Page) => void;
  readonly accept: (offer: Offer) => void;
  /** Opens and closes the explanation. Undefined if it is always open. */
  readonly why: (() => void) | undefined;
  /** Closes the subject. Undefined if the user did not open it. */
  readonly close: (() => void) | undefined;
}

export function answerPart(answer: Answer, options: AnswerOptions): TemplateResult {
  const { shape, lines, showsFacts, why, close } = options;
  return html`<section class="answer ${shape} ${answer.tone} ${options.isDense ? 'dense' : ''}" aria-label="Answer" .style=${lines === 0 ? '' : `--lines:${lines}`}>
    ${icon(answer.icon, answer.icon === 'assumed' ? 'answer-icon assumed' : 'answer-icon')}
    <p title=${answer.text.replaceAll('**', '')}>${marked(answer.text)}</p>
    <div class="answer-buttons">
      ${close === undefined ? places(answer, options.goTo) : closeButton(close)}
      <span class="actions">
        ${offerButton(answer, options.accept)}
        ${why === undefined ? nothing : whyButton(answer, options.isExplained, why)}
      </span>
    </div>
    ${showsFacts ? facts(answer, options) : nothing}
  </section>`;
}

function closeButton(close: () => void): TemplateResult {
  return iconButton({ label: 'Clear selection (Esc)', content: icon('close'), act: close });
}

function offerButton({ offer }: Answer, accept: AnswerOptions['accept']) {
  return offer === undefined ? nothing : html`<button class="text-button" @click=${() => accept(offer)}>${offer.label}</button>`;
}

/** The label stays the same while the explanation is open. Only the pressed state changes. */
function whyButton({ tone }: Answer, isOpen: boolean, toggle: () => void): TemplateResult {
  const title = `${isOpen ? 'Close' : 'Open'} the explanation (W)`;
  const label = tone === 'ok' ? 'Details' : 'Why?';
  return html`<button class="text-button why-button ${isOpen ? 'on' : ''}" aria-expanded=${isOpen} title=${title} @click=${toggle}>
    ${label}${icon(isOpen ? 'up' : 'down')}
  </button>`;
}

function places({ place, previous, next }: Answer, goTo: (move: Move) => void) {
  if (place === '') {
    return nothing;
  }
  const turn = (label: string, shape: 'previous' | 'next', move: Move | undefined) =>
    iconButton({ label, content: icon(shape), act: () => move !== undefined && goTo(move), disabled: move === undefined });
  return html`<span class="navigation">
    ${turn('Previous', 'previous', previous)}
    <span class="muted number">${place}</span>
    ${turn('Next', 'next', next)}
  </span>`;
}

const usualTitles = [factTitles.saw, factTitles.decided, factTitles.wrote];

function facts({ saw, decided, wrote, repair, page, factTitles: titles = usualTitles }: Answer, options: AnswerOptions): TemplateResult {
  const texts = [saw, decided, wrote];
  return html`<dl class="answer-facts">
    ${titles.map((title, index) => fact(title, texts[index] ?? ''))}
    ${repair === undefined ? nothing : html`<dt>Repair</dt><dd>${repairButton(repair, options.repair)}</dd>`}
    ${page === undefined ? nothing : html`<dt>Browser</dt><dd>${pageButton(page, options.open)}</dd>`}
  </dl>`;
}

function fact(title: string, text: string): TemplateResult {
  return html`<dt>${title}</dt><dd title=${text}>${text === '' ? html`<span class="muted">nothing</span>` : /^`[^`]+`$/.test(text) ? withNames(text) : prose(text, 'short')}</dd>`;
}

function repairButton(repair: Repair, act: AnswerOptions['repair']): TemplateResult {
  const { source, line } = repair;
  const label = source === undefined ? 'Open YAML' : `Open ${source.file}, line ${line}`;
  return html`<button class="repair" @click=${() => act(repair)}>${label}</button>`;
}

function pageButton(page: Page, act: AnswerOptions['open']): TemplateResult {
  const title = 'Open the Service from this computer';
  return html`<button class="repair" title=${title} @click=${() => act(page)}>${page.address}</button>`;
}

/** Names between two asterisks are bold. */
export function marked(text: string): unknown {
  return text.split('**').map((piece, index) => (index % 2 === 1 ? html`<b>${shortNamesIn(piece)}</b>` : withNames(piece, 'short')));
}

addStyles(`
.answer{display:grid;grid-template-columns:16px minmax(0,1fr) auto;gap:0 12px;padding:8px 8px 0 12px;font-size:13px;line-height:19px;align-content:start;flex:none}
.answer p{margin:0;display:-webkit-box;-webkit-box-orient:vertical;-webkit-line-clamp:var(--lines,none);overflow:hidden;overflow-wrap:anywhere;min-height:38px;align-self:start;text-wrap:pretty}
.answer.dense p{font-size:12px;line-height:16px;margin-top:-4px}
.answer b{font-weight:600}
.answer p .monospace{font-size:12px}
/* Names are not broken at their hyphens. */
.answer p :is(b,.monospace){display:inline-block;max-width:100%}
.answer .icon.answer-icon{margin-top:2px;color:var(--acct)}
.answer.ok .icon.answer-icon{color:var(--ok)}
.answer .icon.answer-icon.assumed{color:var(--fg)}
.answer.bad .icon.answer-icon{color:var(--bad)}
.answer .answer-buttons{display:flex;flex-direction:column;align-items:flex-end;font-size:12px;line-height:16px;margin-top:-3px}
.answer .navigation{display:flex;align-items:center}
.answer .navigation .number{min-width:78px;text-align:center}
.answer .answer-buttons .toolkit-icon{width:24px;height:24px}
.answer .answer-buttons .toolkit-icon::part(control){padding:4px 0}
.text-button{font-size:13px;display:flex;align-items:center;gap:4px;height:24px;padding:0 4px;color:var(--acct);white-space:nowrap}
.text-button:hover{text-decoration:underline}
.text-button.on{background:var(--pressed);color:var(--fg);border-radius:4px;outline:1px solid var(--ring);outline-offset:-1px}
.answer .actions{gap:4px;flex-wrap:nowrap}
.answer.line p,.answer.two p{min-height:0}
.answer.line{padding-top:10px}
.answer.line .answer-buttons,.answer.two .answer-buttons{flex-direction:row-reverse;align-items:center;align-self:start;gap:8px}
.answer.tall{grid-template-columns:16px minmax(0,1fr)}
.answer.tall .answer-buttons{grid-row:1;grid-column:1/-1;flex-direction:row;justify-content:space-between;margin:-4px 0 0 -4px}
.answer.side{grid-template-columns:16px minmax(0,1fr);padding-bottom:8px}
.answer.side p{min-height:57px}
.answer.side .answer-buttons{grid-row:1;grid-column:1/-1;flex-direction:row-reverse;margin:-4px 0 4px;min-height:24px}
.answer-facts{margin:6px 0 0;grid-column:2/-1;display:grid;grid-template-columns:66px minmax(0,1fr);line-height:17px;gap:7px 12px;padding-top:3px}
.answer-facts dt{color:var(--mute)}
.answer-facts dd{margin:0;overflow:hidden;display:-webkit-box;-webkit-box-orient:vertical;-webkit-line-clamp:2;overflow-wrap:anywhere}
.answer-facts .monospace{font-size:12px}
.answer-facts dd:has(.repair){display:block;overflow:visible}
.repair{min-height:24px;margin:-3px 0;color:var(--acct);text-align:left}
.repair:hover{text-decoration:underline}
.tall .answer-facts{grid-column:1/-1;margin-left:28px}
.side .answer-facts{grid-column:1/-1;line-height:17px;gap:6px 8px;margin-top:8px}
.side .answer-facts dd,.opened .answer-facts dd{-webkit-line-clamp:8}
.opened .answer-facts{line-height:18px;gap:4px 12px}
`);
