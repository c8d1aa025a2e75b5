// The form below a box's picture in which the user chooses a field and its value, and the story that goes with it.
import { html, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import type { OfferedField } from '../../../lab-cluster/pictures/inside/what-if/change-types.ts';
import { ViewElement } from '../../elements/view-element.ts';
import { narrowBelow, type Size } from '../../frame/frame-layout.ts';
import type { Story } from '../../frame/story.ts';
import type { OpenWhatIf } from '../../store/opened-box.ts';
import { markedText } from '../../store/steps.ts';
import type { WhatIfs } from '../../store/what-ifs.ts';
import { icon } from '../../theme/icons.ts';
import './styles.ts';

/** A lower picture has room for only two fields. */
const fourFieldsFrom = 300;

export function fieldForm(whatIfs: WhatIfs, whatIf: OpenWhatIf, { height }: Size): TemplateResult {
  return html`<kl-what-if-fields .whatIfs=${whatIfs} .whatIf=${whatIf} .isLow=${height < fourFieldsFrom}></kl-what-if-fields>`;
}

export function fieldFormHeight({ width, height }: Size): number {
  const rows = (height < fourFieldsFrom ? 1 : 2) * (width < narrowBelow ? 2 : 1);
  return 32 * rows + 8;
}

export function fieldStory({ offer, field, typed, state }: OpenWhatIf): Story {
  const sign = { hexagon: 'fork', ink: 'decide' } as const;
  const run = { label: 'Run again', icon: 'run', do: 'whatIf', action: 'run' } as const;
  if (state?.stage === 'refused') return { tone: 'bad', sign, sentence: markedText([state.reason]), offers: [run] };
  if (state !== undefined) {
    const cancel = { label: 'Cancel', icon: 'close', do: 'whatIf', action: 'back' } as const;
    return { tone: 'plain', sign, sentence: 'Running on a copy…', progress: state.share, offers: [cancel] };
  }
  const hint = field in typed ? offer.fields.find(({ name }) => name === field)?.hint : undefined;
  const sentence = markedText([`${offer.trouble} `.trimStart(), { strong: 'What if a field were different?' }]);
  const story = {
    tone: 'plain',
    sign,
    sentence,
    note: hint ?? 'It runs on a copy of your cluster.',
    offers: [run],
  } as const;
  if (offer.repair === undefined) return story;
  const repair = { label: 'Try the repair', do: 'tryEdit', question: { broken: offer.repair.object } } as const;
  if (field in typed) return { ...story, offers: [run, repair] };
  const proposal = markedText([
    'The diagnosis points to ',
    { strong: offer.repair.name },
    '. What if that were repaired?',
  ]);
  return { ...story, sentence: proposal, offers: [repair, run] };
}

@customElement('kl-what-if-fields')
export class FieldForm extends ViewElement {
  @property({ attribute: false }) whatIfs!: WhatIfs;
  @property({ attribute: false }) whatIf!: OpenWhatIf;
  /** It has room for only two fields. */
  @property({ type: Boolean }) isLow = false;
  /** The field from the menu, which has taken the last place. */
  #added: OfferedField | undefined;

  protected override render() {
    const shown = this.#shownFields();
    const fields = repeat(
      shown,
      ({ name }) => name,
      (field) => this.#cell(field),
    );
    return html`<div class="what-if-form" role="group" aria-label="What if" @keydown=${this.#key}>
      <div class="what-if-fields">${fields}</div>${this.#menu(shown)}</div>`;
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
    return html`<span class="drop-down link"><span aria-hidden="true">More</span>${icon('down', 'size-12')}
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
