// Explain: plain sentences first, then raw material in folds, then a page to read. It never covers the picture.
import { html, nothing } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { ScrollMemory } from '../elements/scroll-memory.ts';
import { ViewElement } from '../elements/view-element.ts';
import type { Conductor } from '../store/conductor.ts';
import { subjectKey } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import { evidenceBlock, phrase, rowsOf } from './evidence.ts';
import type { ExplainContent } from './screen.ts';
import type { Story } from './story.ts';
import styles from './explain-panel.css' with { type: 'text' };

@customElement('kl-explain')
export class ExplainPanel extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) view!: ViewState;
  @property({ attribute: false }) content!: ExplainContent;
  @property({ attribute: false }) story!: Story;

  readonly #scroll = new ScrollMemory('inspector');
  readonly #keepScroll = (event: Event) => this.#scroll.keep(event.target as HTMLElement, this.conductor);

  protected override render() {
    const { content, conductor } = this;
    const [sentences, raw] = content.parts();
    const { evidence, source, note, reading } = this.story;
    const page =
      reading &&
      html`<button class="text-button reading" data-manual=${reading.place}>${icon('book')}Read: ${reading.title}</button>`;
    return html`<section class="explain" aria-label="Explanation">
      <div class="explain-head"><h2>${phrase([content.title])}</h2>
        <button class="bar-button" aria-label="Close the explanation" title="Close (Esc)" @click=${conductor.toggleExplain}>${icon('close', 'size-14')}</button></div>
      <div class="inspector explanation" tabindex="0" role="group" aria-label=${content.title} @scroll=${this.#keepScroll}>
        <div>${sentences}</div>
        <div class="rest-of-card">${evidenceBlock(rowsOf(evidence), { source, accept: conductor.accept })}${note ? html`<p class="muted note">${phrase([note])}</p>` : nothing}</div>
        <div>${raw}${page}</div>
      </div></section>`;
  }

  protected override updated(): void {
    this.#scroll.restore(this.querySelector('.explanation'), subjectKey(this.view), this.view);
  }
}

addStyles(styles);
