// Arranges the view around the two runs of a What if: breadcrumb, picture, card and axis.
import { html, nothing, type TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import type { Box } from '../../../lab-cluster/pictures/inside/box.ts';
import type { Painted } from '../../../lab-cluster/pictures/inside/painted-types.ts';
import { headlineText, paintSharedAxis, paintWhatIf, RUN_NAMES } from '../../../lab-cluster/pictures/inside/what-if/paint-what-if.ts';
import type { RunComparison } from '../../../lab-cluster/pictures/inside/what-if/what-if-types.ts';
import type { Measure } from '../../../lab-cluster/pictures/layout-types.ts';
import { hexagonSvg } from '../../../lab-cluster/pictures/paint/marks.ts';
import { withShortNames } from '../../../lab-cluster/pictures/short-names.ts';
import { phrase } from '../../card/evidence.ts';
import { lowBelow, narrowBelow, topHeightOf } from '../../layout/panel.ts';
import type { Boxes } from '../../store/boxes.ts';
import { memo } from '../../store/memo.ts';
import type { OpenWhatIf } from '../../store/opened-box.ts';
import { icon } from '../../theme/icons.ts';
import { drawingMeasure } from '../../theme/measure.ts';
import { actionButton } from '../box-card.ts';
import { paintedSvg } from '../box-picture.ts';
import { backButton } from '../breadcrumb.ts';
import './shared-axis.ts';
import './styles.ts';

interface Shown {
  readonly box: Box;
  readonly whatIf: OpenWhatIf;
  readonly comparison: RunComparison;
  readonly isText: boolean;
}

/** `sideWidth` is 0 if the card is below the picture. */
interface PanelSize {
  readonly width: number;
  readonly height: number;
  readonly sideWidth: number;
}

const axisHeight = 40;
const inks = { good: 'ok', bad: 'bad', assumed: 'edge', plain: 'decide' } as const;

export class ResultPanel {
  readonly #boxes: Boxes;
  readonly #paint = memo((comparison: RunComparison, measure: Measure, atUs: number | undefined, ...[width, height]: [number, number]) =>
    paintWhatIf(comparison, { width, height, measure }, atUs),
  );

  constructor(boxes: Boxes) {
    this.#boxes = boxes;
  }

  render(shown: Shown, { width, height, sideWidth }: PanelSize) {
    const { whatIf, comparison } = shown;
    const measure = drawingMeasure();
    const card = sideWidth > 0 ? 'side' : height < lowBelow ? 'short' : 'usual';
    const cardHeight = sideWidth > 0 ? 0 : width < narrowBelow ? 116 : card === 'short' ? 76 : 92;
    const pictureHeight = height - topHeightOf(height) - axisHeight - cardHeight;
    const painted = this.#paint(comparison, measure, whatIf.atUs, width - sideWidth, pictureHeight);
    const axis = paintSharedAxis(comparison, { width, height: axisHeight, measure }, painted.scale, whatIf.atUs);
    const picture = shown.isText || whatIf.showsDetails ? details(shown, painted) : this.#picture(comparison, painted);
    const rows = sideWidth > 0 ? '"picture card" minmax(0,1fr)' : '"picture picture" minmax(0,1fr) "card card" max-content';
    return {
      card,
      grid: `"top top" max-content ${rows} "time time" ${axisHeight}px / ${width - sideWidth}px ${sideWidth}px`,
      crumbs: this.#crumbs(shown.box),
      content: html`${picture}<div class="in-card what-if-result" .style=${`min-height:${cardHeight}px`}>${this.#card(shown, card)}</div>`,
      timeline: html`<kl-what-if-axis .whatIfs=${this.#boxes.whatIfs} .whatIf=${whatIf} .comparison=${comparison} .painted=${axis}></kl-what-if-axis>`,
    };
  }

  #crumbs({ title }: Box): TemplateResult {
    const arrow = icon('next', 'size-12');
    return html`<nav class="breadcrumb" aria-label="Breadcrumb">${backButton('Cluster', this.#boxes.close)}${arrow}
      <button class="link crumb ellipsis" title=${title} @click=${this.#boxes.whatIfs.close}>${withShortNames(title).replace(/^\S+ /, '')}</button>${arrow}
      <span class="crumb-here" aria-current="location"><b>What if</b></span></nav>`;
  }

  /** Its blue labels are shortcuts for the pointer. The card offers the same fields to the keyboard. */
  #picture(comparison: RunComparison, painted: Painted): TemplateResult {
    const press = ({ target }: Event): void => {
      const id = (target as Element).closest('[data-part^="limit/"]')?.getAttribute('data-part');
      const place = painted.parts.find((part) => part.id.endsWith(`/${id}`))?.place;
      if (place !== undefined) this.#boxes.whatIfs.choose(place);
    };
    return html`<div class="in-picture"><div class="box-paper what-if-paper kl-dotted" role="img" tabindex="0" @click=${press}
      aria-label="${headlineText(comparison)}: ${comparison.caption}" aria-description="T shows both runs as text.">${paintedSvg(painted)}</div></div>`;
  }

  #card({ whatIf: { state, file, done, showsDetails = false }, comparison }: Shown, shape: string): TemplateResult {
    const { whatIfs } = this.#boxes;
    const { tone, sentence, price, outcome, isUnchanged } = comparison;
    const isChecking = state?.stage === 'checking';
    const effect = file
      ? 'Makes one edit, which you can undo. It applies nothing.'
      : 'Copies the field as YAML. No open manifest can take it.';
    const keep = html`<button class="bar-button filled ${outcome === 'better' ? 'primary' : ''}" title=${effect} @click=${whatIfs.keep}>
      ${icon(file ? 'edit' : 'copy', 'size-12')}<span class="ellipsis">${file ? `Write to ${file}` : 'Copy the change'}</span></button>`;
    return html`<section class="card what-if-card ${shape} tone-${tone}" aria-label="Card">
      <div class="card-head"><span class="card-sign">${unsafeHTML(hexagonSvg('fork', inks[tone]))}</span>
        <p class="card-sentence" aria-live="polite">${phrase(sentence)}</p>
        <button class="link why-button" aria-expanded=${showsDetails} title="All figures and assumptions (W)"
          @click=${() => whatIfs.set({ showsDetails: !showsDetails })}>Why?</button></div>
      <div class="what-if-foot">${isChecking ? html`<progress aria-label="Progress" .value=${state.share}></progress>` : nothing}
        <p class="card-note" role="status">${done ?? price}</p>
        <div class="card-actions">${actionButton(isChecking ? 'Cancel' : 'Try another', isChecking ? 'close' : 'fork', whatIfs.back)}
          ${file === undefined || isUnchanged ? nothing : keep}</div></div></section>`;
  }
}

function details({ comparison, isText }: Shown, { lines }: Painted): TemplateResult {
  const { field, runs, table, notes } = comparison;
  const list = (heading: string, items: readonly string[]) =>
    items.length === 0 ? nothing : html`<h2>${heading}</h2><ul>${items.map((item) => html`<li>${item}</li>`)}</ul>`;
  return html`<div class="in-picture box-text"><div class="text-view what-if-details" tabindex="0" role="region" aria-label="What if as text">
    <h2>${headlineText(comparison)}</h2>
    <p>Your commands ran again at their times. Where the seeds differ, a cell has a figure for each, and the picture shows the first.
      A difference counts only if all seeds show it.</p>
    <table><tr><th scope="col">Measure</th>${RUN_NAMES.map((name) => html`<th scope="col">${name}</th>`)}</tr>
      <tr><th scope="row">${field}</th>${runs.map(({ value }) => html`<td>${value}</td>`)}</tr>
      ${table.map(({ name, before, after }) => html`<tr><th scope="row">${name}</th><td>${before}</td><td>${after}</td></tr>`)}</table>
    ${list('Added and assumed', notes)}${list('History', isText ? lines : [])}</div></div>`;
}
