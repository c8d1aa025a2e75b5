// The card on which the user chooses a field and its value. It also shows the progress of the run, and why a value is refused.
import { html, nothing, type PropertyValues } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import type { OfferedField } from '../../../lab-cluster/pictures/inside/what-if/change-types.ts';
import { hexagonSvg } from '../../../lab-cluster/pictures/paint/marks.ts';
import { ViewElement } from '../../elements/view-element.ts';
import type { OpenWhatIf } from '../../store/opened-box.ts';
import type { WhatIfs } from '../../store/what-ifs.ts';
import { icon } from '../../theme/icons.ts';
import './styles.ts';
import { narrowBelow } from '../../layout/panel.ts';

@customElement('kl-what-if-fields')
export class FieldCard extends ViewElement {
  @property({ attribute: false }) whatIfs!: WhatIfs;
  @property({ attribute: false }) whatIf!: OpenWhatIf;
  @property() shape = 'usual';
  /** It has room for only two fields. */
  @property({ type: Boolean }) isLow = false;
  /** The field from the menu, which has taken the last place. */
  #added: OfferedField | undefined;

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    returnFocus();
  }

  protected override render() {
    const { offer, state } = this.whatIf;
    const shown = this.#shownFields();
    const isRunning = state?.stage === 'running';
    return html`<section class="card what-if-card ${this.shape}" data-fit=${this.shape === 'usual' ? '' : 'small snug'} aria-label="What if" @keydown=${this.#key}>
      <div class="card-head"><span class="card-sign">${unsafeHTML(hexagonSvg('fork', 'decide'))}</span>
        <p class="card-sentence">${offer.trouble} <b>What if a field were different?</b></p>${this.#menu(shown)}</div>
      <div class="what-if-fields">${repeat(
        shown,
        ({ name }) => name,
        (field) => this.#cell(field),
      )}</div>
      <div class="what-if-foot">
        <p class="card-note ${state?.stage === 'refused' ? 'what-if-refusal' : ''}" role="status">${this.#note()}</p>
        ${isRunning ? html`<progress aria-label="Progress" .value=${state.share}></progress>` : nothing}
        <div class="card-actions"><button class="bar-button filled" @click=${this.#cancel}>${icon('close', 'size-12')}Cancel</button>
          <button class="bar-button filled primary" aria-disabled=${isRunning} @click=${() => this.#run(this.whatIf.field)}>${icon('run', 'size-12')}Run again</button></div>
      </div></section>`;
  }

  protected override updated(changed: PropertyValues<this>): void {
    const hasOtherField = changed.has('whatIf') && changed.get('whatIf')?.field !== this.whatIf.field;
    if (hasOtherField) this.querySelector<HTMLElement>('.chosen input')?.focus({ preventScroll: true });
  }

  #shownFields(): readonly OfferedField[] {
    const { offer, field } = this.whatIf;
    const first = offer.fields.slice(0, this.isLow ? 2 : 4);
    const kept = first.slice(0, -1);
    const others = offer.fields.slice(kept.length);
    this.#added = others.find(({ name }) => name === field) ?? others.find(({ name }) => name === this.#added?.name);
    return this.#added === undefined ? first : [...kept, this.#added];
  }

  #menu(shown: readonly OfferedField[]) {
    const others = this.whatIf.offer.fields.filter((field) => !shown.includes(field));
    const pick = ({ target }: Event) => this.#choose((target as HTMLSelectElement).value);
    return html`<span class="what-if-more link"><span aria-hidden="true">More</span>${icon('down', 'size-12')}
      <select aria-label="More fields" .value=${live('')} @change=${pick}><option value="" hidden></option>
        ${others.map(({ name, present }) => html`<option value=${name}>${name}: ${present}</option>`)}</select></span>`;
  }

  /** The Tab key passes the other fields on its way to the buttons, so the focus alone chooses none. */
  #cell({ name, present, suggested, hint }: OfferedField) {
    const { field, typed, state } = this.whatIf;
    const value = typed[name] ?? suggested;
    const type = ({ target }: Event) => {
      this.whatIfs.back();
      this.whatIfs.set({ field: name, typed: { ...typed, [name]: (target as HTMLInputElement).value } });
    };
    return html`<label class="what-if-field ${name === field ? 'chosen' : ''}" title="${name} is ${present}. ${hint}" @click=${() => this.#choose(name)}>
      <b class="ellipsis">${name}</b><span class="present ellipsis">${present}</span><span aria-hidden="true">→</span>
      <input aria-label="${name}, now ${present}" aria-description="${hint} Enter runs it." aria-current=${name === field}
        aria-invalid=${name === field && state?.stage === 'refused'} spellcheck="false" autocomplete="off" maxlength="200"
        .value=${live(value)} .style=${`--letters:${value.length}`} @input=${type}
        @keydown=${({ key }: KeyboardEvent) => key === 'Enter' && this.#run(name)}></label>`;
  }

  #note(): string {
    const { offer, field, typed, state } = this.whatIf;
    if (state?.stage === 'refused') return state.reason;
    if (state !== undefined) return 'Running on a copy…';
    const hint = field in typed ? offer.fields.find(({ name }) => name === field)?.hint : undefined;
    return hint ?? 'It runs on a copy of your cluster.';
  }

  #choose(field: string): void {
    if (field === this.whatIf.field) return;
    this.whatIfs.back();
    this.whatIfs.set({ field });
  }

  #run(field: string): void {
    if (this.whatIf.state?.stage === 'running') return;
    this.#choose(field);
    this.whatIfs.run();
  }

  readonly #cancel = (): void => (this.whatIf.state?.stage === 'running' ? this.whatIfs.back() : this.whatIfs.close());

  readonly #key = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    this.#cancel();
  };
}

/** A long refusal makes the card higher. */
export function fieldCardHeight(shape: 'short' | 'usual', width: number): number {
  const rows = (shape === 'short' ? 1 : 2) * (width < narrowBelow ? 2 : 1);
  return 32 * rows + (shape === 'short' ? 56 : 74);
}

/** To the button that has opened the What if, unless another of its cards has taken the focus. */
export function returnFocus(): void {
  requestAnimationFrame(() => {
    if (document.hasFocus() && document.activeElement?.matches('body, .box-part'))
      document.querySelector<HTMLElement>('.what-if-button')?.focus({ preventScroll: true });
  });
}
