// The one card: a sentence, at most two rows of evidence, one main button, and Explain. A report lists more, and
// scrolls.
import { html, nothing } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import { hexagonSvg } from '../../lab-cluster/pictures/legend/shapes.ts';
import { withShortNames } from '../../lab-cluster/pictures/legend/short-names.ts';
import { stateMarkSvg } from '../../lab-cluster/pictures/legend/state-marks.ts';
import { ViewElement } from '../elements/view-element.ts';
import { marked } from '../explanation/inspector-parts.ts';
import type { Offer } from '../store/caption.ts';
import type { Conductor } from '../store/conductor.ts';
import { icon } from '../theme/icons.ts';
import './card-styles.ts';
import { cardEvidence, phrase } from './evidence.ts';
import type { CardShape } from './frame-layout.ts';
import { iconOf } from './offer-icons.ts';
import type { Sign, Story } from './story.ts';

/**
 * The card takes the first form in which its content fits, and Explain has what that form leaves out. `tall` takes room
 * from the picture.
 */
const forms = [
  '',
  'small',
  'no-note',
  'small no-note',
  'one-row',
  'small no-note one-row',
  'no-evidence',
  'no-evidence no-note',
  'small no-evidence no-note',
  'small no-evidence no-note tall',
];

@customElement('kl-card')
export class CardElement extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) story!: Story;
  @property() shape: CardShape = 'stacked';
  @property({ attribute: false }) report: unknown;
  /** Undefined if there is nothing to explain. */
  @property({ attribute: false }) isExplained: boolean | undefined;
  /** Changes with the size and the font. */
  @property() room = '';

  protected override render() {
    if (this.report !== undefined) return this.#reportCard();
    const { tone, sign, heading, sentence, caveat, evidence, source, offers, progress } = this.story;
    // A rollout changes the card many times a second. The view announces its end.
    const isBusy = progress !== undefined || ('icon' in sign && sign.icon === 'clock');
    return html`<section class="card ${this.shape} ${tone}" aria-label="Card" aria-live=${isBusy ? 'off' : 'polite'}
      data-number=${'step' in sign ? sign.step : nothing}>
      <div class="card-head"><span class="card-sign">${signOf(sign)}</span>
        <p class="card-sentence">${heading ? html`<span class="card-heading">${marked(heading)} </span>` : nothing}${marked(sentence)}${caveat ? html` <span class="card-caveat">${caveat}</span>` : nothing}</p></div>
      ${cardEvidence(evidence, { source, accept: this.conductor.accept })}${this.#foot()}
      <div class="card-buttons">${offers[0] && this.#mainButton(offers[0])}${this.#explainButton()}</div>
    </section>`;
  }

  #reportCard() {
    const { tone, sign, sentence } = this.story;
    return html`<section class="card ${this.shape} ${tone}" aria-label="Card">
      <div class="card-head"><span class="card-sign">${signOf(sign)}</span>
        <p class="card-sentence" aria-live="polite">${sentence}</p>${this.#explainButton()}</div>
      <div class="report-body" tabindex="0" role="group" aria-label="Details">${this.report}</div>
    </section>`;
  }

  #foot() {
    const { conductor } = this;
    const { problem, isSelection, progress, note } = this.story;
    const parts = [
      progress !== undefined && html`<progress aria-label="Progress" .value=${progress}></progress>`,
      problem && problem.of > 1 && this.#pager(problem),
      isSelection &&
        html`<button class="link" title="Clear the selection (Esc)" @click=${conductor.clear}>Clear selection</button>`,
      note && html`<p class="card-note">${phrase([note])}</p>`,
    ].filter(Boolean);
    return parts.length === 0 ? nothing : html`<div class="card-foot">${parts}</div>`;
  }

  #pager({ index, of, text }: NonNullable<Story['problem']>) {
    const link = (label: string, by: number) =>
      html` · <button class="link" aria-label="${label} problem" @click=${() => this.conductor.showProblem((index + by) % of)}>${label}</button>`;
    return html`<span class="card-place number">${text}${link('Next', 1)}${index > 0 ? link('Previous', -1) : nothing}</span>`;
  }

  /** A button that is replaced while it is pressed gets no click. */
  #mainButton(offer: Offer) {
    const { label, tooltip = label } = offer;
    const button = html`<button class="bar-button filled primary main-button" title=${tooltip} @click=${() => this.conductor.accept(offer)}>
      ${icon(iconOf(offer), 'size-14')}<span>${withShortNames(label)}</span></button>`;
    return keyed(label, button);
  }

  #explainButton() {
    const { isExplained } = this;
    if (isExplained === undefined) return nothing;
    return html`<button class="bar-button filled explain-button" aria-expanded=${isExplained}
      title="${isExplained ? 'Close' : 'Open'} the explanation (W)" @click=${this.conductor.toggleExplain}>Explain</button>`;
  }

  protected override updated(): void {
    const card = this.querySelector<HTMLElement>('.card');
    if (card === null || this.report !== undefined) return;
    for (const form of forms) {
      card.dataset['fit'] = form;
      if (card.scrollHeight <= card.clientHeight + 1 && card.scrollWidth <= card.clientWidth) break;
    }
  }
}

function signOf(sign: Sign): unknown {
  if ('icon' in sign) return icon(sign.icon);
  if ('state' in sign)
    return html`<span role="img" aria-label=${sign.state}>${unsafeHTML(stateMarkSvg(sign.state))}</span>`;
  if ('hexagon' in sign) return unsafeHTML(hexagonSvg(sign.hexagon, sign.ink));
  const { step, from, of } = sign;
  if (from === step)
    return html`<span class="card-number" role="img" aria-label="Step ${step} of ${of}">${step}</span>`;
  return html`<span class="card-number folded" role="img" aria-label="Steps ${from} to ${step} of ${of}">${from}–${step}</span>`;
}
