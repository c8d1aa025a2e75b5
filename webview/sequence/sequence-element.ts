// The sequence diagram of a flow. It is a list box whose options are the steps, or all messages. Only the rows in sight
// are painted.
import { html, nothing, type PropertyValues } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import { unsafeSVG } from 'lit/directives/unsafe-svg.js';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';
import type { Measure } from '../../lab-cluster/pictures/layout-types.ts';
import type { Part } from '../../lab-cluster/pictures/paint/scene.ts';
import {
  type Band,
  layOutSequence,
  type SequenceLayout,
} from '../../lab-cluster/pictures/sequence/lay-out-sequence.ts';
import { paintBand, paintHead, paintLegend } from '../../lab-cluster/pictures/sequence/paint-sequence.ts';
import { TRUNCATED_TEXT } from '../../lab-cluster/pictures/sequence/texts.ts';
import { ViewElement } from '../elements/view-element.ts';
import { memo } from '../store/memo.ts';
import { drawingMeasure } from '../theme/measure.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './sequence-element.css' with { type: 'text' };

const minWidth = 480;
const scrollbarWidth = 11;
const buttonWidth = 145;
/** Rows are painted in blocks of this height, one block beyond each edge. */
const blockHeight = 300;
const rowsPerPage = 10;

@customElement('kl-sequence')
export class SequenceElement extends ViewElement {
  @property({ attribute: false }) flow: Flow | undefined;
  /** From 1. 0 outside a replay. */
  @property({ type: Number }) step = 0;
  @property({ attribute: false }) selectedSpan: number | undefined;
  @property({ type: Boolean }) showsEveryMessage = false;
  @property({ type: Number }) width = 0;
  @property({ type: Number }) height = 0;
  @query('.sequence-rows') private readonly rows!: HTMLElement | null;
  @state() private block = 0;
  /** The row that the user chose last. A request and its reply have the same span. */
  @state() private chosen = -1;

  /** What was last scrolled into view. The user may then scroll away from it. */
  #revealed = '';
  readonly #layOut = memo((flow: Flow, showsEveryMessage: boolean, width: number, height: number, measure: Measure) => {
    const wish = { width, height, measure, showsEveryMessage };
    const layout = layOutSequence(flow, wish);
    const scrolls = layout.headHeight + layout.bodyHeight + layout.footHeight > height;
    return scrolls ? layOutSequence(flow, { ...wish, width: width - scrollbarWidth }) : layout;
  });

  get #layout(): SequenceLayout | undefined {
    if (this.flow === undefined || this.flow.steps.length === 0) return undefined;
    return this.#layOut(
      this.flow,
      this.showsEveryMessage,
      Math.max(this.width, minWidth),
      this.height,
      drawingMeasure(),
    );
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('showsEveryMessage')) this.chosen = -1;
  }

  protected override render(): unknown {
    const layout = this.#layout;
    const size = `width:${this.width}px;height:${this.height}px`;
    if (layout === undefined) {
      return html`<div class="sequence sequence-empty" .style=${size}>
        <b>No request to show yet</b>
        <span>Apply a manifest or run a kubectl command. Its messages then appear here, in order.</span>
      </div>`;
    }
    const { flow, bands, isUnfolded } = layout;
    const current = this.#currentIn(layout);
    const [top, bottom] = [(this.block - 1) * blockHeight, (this.block + 2) * blockHeight + this.height];
    const shown = [...bands.entries()].filter(
      ([index, { y }]) => !isUnfolded || index === current || (y >= top && y < bottom),
    );
    return html`<div class="sequence" .style=${size}>
      ${guard([layout], () => drawn(paintHead(layout)))}
      <div class="sequence-rows" role="listbox" tabindex="0" .style=${`min-width:${layout.width}px`}
        aria-label=${`Sequence diagram: ${flow.title}${flow.isTruncated ? `. ${TRUNCATED_TEXT}` : ''}`}
        aria-activedescendant=${current < 0 ? nothing : `sequence-row-${current}`} @scroll=${this.#noteScroll} @keydown=${this.#press}>
        <div .style=${`height:${layout.bodyHeight}px`}></div>
        ${repeat(
          shown,
          ([index]) => index,
          ([index, band]) =>
            guard([layout, this.step, index === current], () => this.#option(layout, band, index, current)),
        )}
      </div>
      <div class="sequence-foot">
        ${guard([layout], () => drawn(paintLegend(layout, layout.width - buttonWidth)))}
        <button class="link" @click=${() => this.#send('kl-every-message', { isShown: !this.showsEveryMessage })}>
          ${this.showsEveryMessage ? 'Show only the steps' : 'Show every message'}
        </button>
      </div>
    </div>`;
  }

  protected override updated(): void {
    const [layout, rows] = [this.#layout, this.rows];
    const current = layout === undefined ? -1 : this.#currentIn(layout);
    const wanted = `${layout?.flow.root} ${layout?.isUnfolded} ${current} ${this.height}`;
    if (wanted === this.#revealed) return;
    this.#revealed = wanted;
    if (layout === undefined || rows === null) return;
    const { y = 0, height = 0 } = layout.bands[current] ?? {};
    const room = this.height - layout.headHeight - layout.footHeight;
    // A glimpse of the next row shows that the diagram goes on.
    const margin = Math.max(0, Math.min(layout.rowHeight, (room - height) / 2));
    rows.scrollTop = Math.max(0, Math.min(y - margin, Math.max(rows.scrollTop, y + height + margin - room)));
    this.#noteScroll();
  }

  #option(layout: SequenceLayout, band: Band, index: number, current: number): unknown {
    const isCurrent = index === current;
    const part = paintBand(layout, band, { index, step: this.step, isCurrent });
    const click = ({ target }: Event): void => {
      const span = (target as Element).closest('[data-span]')?.getAttribute('data-span');
      if (isCurrent && span) this.#send('kl-message', { span: Number(span), step: band.number });
      else this.#choose(index);
    };
    return html`<div id=${`sequence-row-${index}`} role="option" aria-selected=${isCurrent} aria-posinset=${index + 1}
      aria-setsize=${layout.bands.length} .style=${`top:${band.y}px`} @click=${click}>
      <span class="screen-reader">${part.label}</span>${drawn(part)}
    </div>`;
  }

  /** The index of the highlighted band, or -1. */
  #currentIn({ bands, isUnfolded }: SequenceLayout): number {
    if (isUnfolded && this.selectedSpan !== undefined) {
      const selected =
        bands[this.chosen]?.span === this.selectedSpan
          ? this.chosen
          : bands.findIndex(({ span }) => span === this.selectedSpan);
      if (selected >= 0) return selected;
    }
    return this.step === 0 ? -1 : bands.findIndex(({ number }) => number === this.step);
  }

  #choose(index: number): void {
    const band = this.#layout?.bands[index];
    if (band === undefined) return;
    this.chosen = index;
    if (band.step === undefined) this.#send('kl-message', { span: band.span, step: band.number });
    else this.#send('kl-step', { number: band.number });
  }

  readonly #press = (event: KeyboardEvent): void => {
    const layout = this.#layout;
    if (layout === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    const { bands } = layout;
    const current = this.#currentIn(layout);
    const moves: Readonly<Record<string, number>> = {
      ArrowUp: -1,
      ArrowDown: 1,
      PageUp: -rowsPerPage,
      PageDown: rowsPerPage,
      Home: -Infinity,
      End: Infinity,
      Enter: 0,
    };
    const move = moves[event.key];
    if (move === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const band = bands[current];
    if (move === 0 && band !== undefined)
      this.#send('kl-message', { span: band.messages.at(-1)?.span ?? band.span, step: band.number });
    else this.#choose(Math.max(0, Math.min(current + move, bands.length - 1)));
  };

  readonly #noteScroll = (): void => {
    this.block = Math.floor((this.rows?.scrollTop ?? 0) / blockHeight);
  };

  #send(type: 'kl-step' | 'kl-message' | 'kl-every-message', detail: object): void {
    this.dispatchEvent(new CustomEvent(type, { detail, bubbles: true, composed: true }));
  }
}

/** The painter escapes all texts. */
function drawn({ box, markup }: Part): unknown {
  return html`<svg class="kl-picture" width=${box.width} height=${box.height} aria-hidden="true">${unsafeSVG(markup)}</svg>`;
}

addStyles(styles);
