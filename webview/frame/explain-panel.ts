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
        <div class="rest-of-card">${evidenceBlock(rowsOf(evidence), source)}${note ? html`<p class="muted note">${phrase([note])}</p>` : nothing}</div>
        <div>${raw}${page}</div>
      </div></section>`;
  }

  protected override updated(): void {
    this.#scroll.restore(this.querySelector('.explanation'), subjectKey(this.view), this.view);
  }
}

/** Explain does not repeat what the card shows. If the card has no room for evidence, the evidence comes first here. */
const withoutRepeats = (card: string): string => `
.panel:has(${card}:not([data-fit~=no-evidence])) .rest-of-card{order:0}
.panel:has(${card}:not([data-fit~=no-evidence])) .rest-of-card :is([data-rank="1"],.evidence-source,.evidence:not(:has([data-rank="2"]))){display:none}
.panel:has(${card}:not([data-fit~=no-evidence],[data-fit~=one-row])) .rest-of-card :is([data-rank="2"],.evidence:not(:has([data-rank="3"]))){display:none}`;

addStyles(`
kl-explain{display:block;overflow:clip}
kl-explain.below{grid-area:below;padding:4px 10px}
kl-explain.beside{grid-area:beside;padding:8px 10px 4px 0}
.explain{display:flex;flex-direction:column;height:100%;border-radius:10px;
 background:color-mix(in srgb,var(--kl-raised) 60%,var(--bg));box-shadow:inset 0 0 0 1px var(--quiet),0 2px 8px #00000014}
.explain-head{display:flex;align-items:center;gap:8px;flex:none;padding:3px 4px 0 12px}
.beside .explain-head{padding-block:7px 3px}
.explain-head h2{flex:1;min-width:0;margin:0;font-size:13px;font-weight:600;color:var(--kl-strong);overflow-wrap:anywhere}
.explanation{display:flex;flex-direction:column;flex:1;min-height:0;margin:0 1px 1px;padding:2px 11px 10px;border-radius:0 0 9px 9px;font-size:var(--body);line-height:1.35;outline-offset:-2px;overflow:auto;scrollbar-width:thin}
.rest-of-card{order:-1}
.rest-of-card>*,.inspector .rest-of-card>.note{margin-block:8px}
.rest-of-card .evidence{flex-wrap:wrap;padding-block:5px;font-size:12px;line-height:17px}
${withoutRepeats('.card:not(.low)')}
@media (min-width:800px){${withoutRepeats('.card.low')}}
.panel:has(.card:not([data-fit~=no-note])) .rest-of-card .note{display:none}
.text-button{display:flex;align-items:center;gap:4px;min-height:24px;padding:0 4px;color:var(--kl-link)}
.text-button:hover{text-decoration:underline}
.text-button.reading{width:100%;margin-top:4px;padding:4px 0 0;border-top:1px solid var(--line)}
.inspector .note{margin:0;overflow-wrap:anywhere}
.explanation :is(.monospace,.heading,.note,table,.code,.command-line){font-size:var(--small);line-height:1.35}
.explanation{--acct:var(--kl-link);--mute:var(--kl-muted)}
.links{display:flex;flex-wrap:wrap;gap:0 12px}
`);
