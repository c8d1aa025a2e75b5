// The answer and the explanation of the subject. Its definition in subjects/ says what they show.
import { html, nothing } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { needsMoreLines } from '../layout/answer-room.ts';
import type { Conductor } from '../store/conductor.ts';
import { answerOf, canClose, explanationColumns, subjectKey } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';
import { measuredFont } from '../theme/measure.ts';
import { addStyles } from '../theme/styles.ts';
import { type AnswerOptions, answerPart } from './answer-part.ts';
import { ScrollMemory } from './scroll-memory.ts';
import { ViewElement } from './view-element.ts';

@customElement('kl-inspector')
export class InspectorElement extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) state!: ViewState;
  /** Undefined below the trace, where this element shows the explanation without the answer. */
  @property({ attribute: false }) shape: AnswerOptions['shape'] | undefined = 'side';
  /** Lines for the sentence of the answer; 0 if there is no limit. */
  @property({ type: Number }) lines = 0;
  /** The row does not grow for a long sentence. */
  @property({ type: Boolean }) hasFixedHeight = false;
  @property({ type: Boolean }) showsFacts = false;
  @property({ type: Boolean }) showsExplanation = false;
  /** The user can open and close the explanation in this panel. */
  @property({ type: Boolean }) canExplain = false;
  @property({ type: Number }) width = 0;
  /** The answer scrolls with the explanation. */
  @property({ type: Boolean }) scrollsWhole = false;

  readonly #scroll = new ScrollMemory('inspector');
  readonly #keepScroll = (event: Event) => this.#scroll.keep(event.target as HTMLElement, this.conductor);

  protected override render() {
    const place = this.shape === 'side' ? 'side' : 'below';
    return html`<div class="inspector ${place} ${this.showsExplanation ? 'opened' : ''}" role="region" aria-label=${this.shape === undefined ? 'Further explanation' : 'Explanation'}
      @scroll=${this.#keepScroll}>
      ${this.shape === undefined ? nothing : this.#answer(this.shape)}
      ${this.showsExplanation ? this.#explanation() : nothing}
    </div>`;
  }

  #answer(shape: AnswerOptions['shape']) {
    const { state, conductor, lines, showsFacts } = this;
    const answer = answerOf(state);
    const buttons = { hasNavigation: !canClose(state) && answer.place !== '', offer: answer.offer?.label };
    const isDense = this.hasFixedHeight && shape === 'wrapped' && needsMoreLines(answer.text, buttons, this.width, measuredFont(), lines);
    return answerPart(answer, {
      shape,
      lines: isDense ? lines + 1 : lines,
      isDense,
      showsFacts,
      isExplained: this.showsExplanation,
      goTo: conductor.goTo,
      repair: conductor.repair,
      open: ({ object }) => conductor.enter(object, 'openService'),
      accept: conductor.accept,
      why: this.canExplain ? conductor.why : undefined,
      close: canClose(state) ? conductor.clear : undefined,
    });
  }

  #explanation() {
    const { state, conductor, width, canExplain } = this;
    const [first, second] = explanationColumns(state, { actions: conductor, width, canExplain });
    return html`<div class="explanation ${width >= 560 ? 'wide' : ''}" tabindex="0" role="group" aria-label="Details" @scroll=${this.#keepScroll}>
      <div>${first}</div>
      <div>${second}</div>
    </div>`;
  }

  protected override updated(): void {
    this.#scroll.restore(this.querySelector(this.scrollsWhole ? '.inspector.opened' : '.explanation'), subjectKey(this.state), this.state);
  }
}

addStyles(`
kl-inspector{display:block;min-width:0;overflow:clip}
.inspector{height:100%;overflow:clip;min-width:0;display:flex;flex-direction:column}
.inspector.side{border-left:1px solid var(--line)}
.inspector.below{border-bottom:1px solid var(--line)}
.side .answer{border-bottom:1px solid var(--line)}
.explanation{font-size:var(--body);line-height:1.35;outline-offset:-2px;flex:1;min-height:0;overflow:auto;padding:10px 12px 16px;scrollbar-width:thin}
.below .explanation{padding-left:40px}
.explanation>div+div .section:first-child{margin-top:14px}
.explanation>div:empty+div .section:first-child{margin-top:0}
.below .explanation.wide{display:grid;grid-template-columns:minmax(0,1fr) minmax(0,1.1fr);gap:0 20px;align-content:start}
.below .explanation.wide>div+div .section:first-child{margin-top:0}
/* What goes on below the edge fades out instead of being cut through. */
.explanation{mask-image:linear-gradient(#000 calc(100% - 14px),transparent)}
body[data-vscode-theme-kind^=vscode-high-contrast] .explanation{mask-image:none}
.actions{display:flex;flex-wrap:wrap;gap:8px;align-items:center}
.inspector .note{margin:0;overflow-wrap:anywhere}
.explanation :is(.monospace,.heading,.note,.keys,table,.code,.command-line,kbd){font-size:var(--small);line-height:1.35}
.links{display:flex;flex-wrap:wrap;gap:0 12px}
/* In a very narrow panel, the facts alone can fill the room. So they scroll with the explanation. */
@media (max-width:359px){.inspector.opened{overflow:hidden auto;scrollbar-width:thin}.opened .explanation{flex:none;padding-left:12px;mask-image:none}}
`);
