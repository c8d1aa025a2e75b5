// The trace: a lane for each component with a bar for each step, and above it the scrubber that leads through all revisions.
import { html, nothing, svg } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import type { Micros } from '../../lab-cluster/index.ts';
import { type Font, wideFont } from '../layout/font.ts';
import { layoutScrubber } from '../layout/scrubber.ts';
import {
  axisEnds,
  axisHeight,
  barAt,
  layoutTrace,
  namesRoom,
  timeAtX,
  traceHead,
  type TraceGeometry,
  type TraceLabel,
  xAtTime,
} from '../layout/trace.ts';
import { laneLabel, titleLines } from '../layout/trace-names.ts';
import type { Conductor } from '../store/conductor.ts';
import { memo } from '../store/memo.ts';
import type { RequestStep } from '../store/request-steps.ts';
import type { Lane, TraceModel } from '../store/trace-model.ts';
import type { BookmarkRow } from '../../lab-cluster/host/protocol.ts';
import type { Timeline } from '../store/view-data.ts';
import { count, span } from '../store/format.ts';
import { addStyles } from '../theme/styles.ts';
import { hiddenLanes } from './hidden-lanes.ts';
import { arrowPaths, barPaths } from './trace-paths.ts';
import { ViewElement } from './view-element.ts';

@customElement('kl-trace')
export class TraceView extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  /** Its bars have the numbers of `steps`. */
  @property({ attribute: false }) trace: TraceModel | undefined;
  @property({ attribute: false }) steps: readonly RequestStep[] = [];
  /** A template at the right end of the scrubber. */
  @property({ attribute: false }) choice: unknown;
  @property({ type: Number }) choiceWidth = 0;
  @property({ attribute: false }) timeline!: Timeline;
  @property({ attribute: false }) bookmarks: readonly BookmarkRow[] = [];
  @property({ type: Number }) step = 0;
  /** The instant in the past that the view shows, or -1. */
  @property({ type: Number }) cursorUs = -1;
  @property({ type: Number }) nowUs = 0;
  @property({ type: Number }) width = 0;
  @property({ type: Number }) height = 0;
  @property({ attribute: false }) font: Font = wideFont;
  @state() private dragX = -1;
  /** How far the lanes are scrolled. */
  @state() private top = 0;
  @query('.lanes') private readonly lanes!: HTMLElement | null;

  readonly #layout = memo(layoutTrace);
  readonly #scrub = memo(layoutScrubber);
  readonly #bars = memo(barPaths);
  #shownStep = 0;

  protected override render() {
    return html`<div class="trace" role="group" aria-label="Trace" tabindex="0" @keydown=${this.#keys}>
      ${this.#overview()}<div class="choice">${this.choice}</div>${
        this.trace === undefined || this.trace.bars.length === 0 ? this.#nothing() : this.#waterfall(this.trace)
      }
    </div>`;
  }

  protected override updated(): void {
    if (this.step !== this.#shownStep && this.trace !== undefined) {
      this.#shownStep = this.step;
      this.#revealStep(this.trace);
    }
  }

  #nothing() {
    const text = 'You have not changed this cluster yet. What you apply is traced here, component by component.';
    return html`<div class="quiet muted">${text}</div>`;
  }

  #overview() {
    const [x0, x1] = this.#scrubEnds();
    const scrub = this.#scrub(this.timeline, x0, x1);
    const { revisions } = this.timeline;
    const at = this.cursorUs < 0 ? x1 : scrub.xOf(this.cursorUs);
    const x = this.dragX >= 0 ? this.dragX : at;
    const shown = revisions[this.cursorUs < 0 ? revisions.length - 1 : scrub.indexAt(at)];
    const label = `Revision ${shown?.revision ?? 0} of ${revisions.at(-1)?.revision ?? 0}; drag to look at the past`;
    const isShown = (tick: { readonly x: number }) => tick.x <= at + 0.5;
    return html`${this.#title(x0)}
      <svg class="scrubber" width=${this.width} height=${traceHead} role="img" aria-label=${label}
        @pointerdown=${this.#grab} @pointermove=${this.#drag} @pointerup=${this.#release} @pointercancel=${this.#release}>
        <path class="rule" d="M${x0 - 8} ${traceHead - 0.5}H${this.width}"/>
        <rect x="0" y="0" width=${this.width} height=${traceHead} fill="transparent"/>
        <path class="rule" d="M${x0} 20H${x1}"/>
        <path class="tick" d=${tickPath(scrub.ticks.filter(isShown))}/>
        <path class="tick later" d=${tickPath(scrub.ticks.filter((tick) => !isShown(tick)))}/>
        ${scrub.labels
          .filter((revision) => Math.abs(revision.x + 10 - x) >= 18)
          .map((revision) => svg`<text class="revision" x=${revision.x} y="12">${revision.text}</text>`)}
        ${this.bookmarks.map(({ name, timeUs, revision, leftUs }) => {
          const flag = `M${scrub.xOf(leftUs ?? timeUs) - 3} 20h6v7l-3 -2.5 -3 2.5z`;
          const title = leftUs === undefined ? `Bookmark: ${name}, revision ${revision}` : `Another timeline parts here: ${name}`;
          return svg`<path class="flag ${leftUs === undefined ? '' : 'other'}" d=${flag}><title>${title}</title></path>`;
        })}
        <path class="thumb-line" d="M${x} 8V24"/><circle class="thumb" cx=${x} cy="8" r="4"/>
      </svg>`;
  }

  #scrubEnds(): readonly [number, number] {
    const { x0, x1 } = axisEnds(this.width);
    return [x0, Math.max(x0 + 60, x1 - this.choiceWidth)];
  }

  #title(x0: number) {
    const { trace } = this;
    const words = trace === undefined ? 'No change yet' : `${trace.title}${trace.truncated ? ' (not all steps)' : ''}`;
    const lines = titleLines(words, namesRoom(x0), this.font).map((line) => html`<span>${line}</span>`);
    const style = `width:${x0 - 12}px;height:${traceHead + axisHeight}px`;
    return html`<div class="title" title=${words} .style=${style}>${lines}</div>`;
  }

  #geometry(trace: TraceModel): TraceGeometry {
    return this.#layout(trace, this.width, this.height, trace.open ? this.nowUs : 0, this.step, this.font);
  }

  #waterfall(trace: TraceModel) {
    const geometry = this.#geometry(trace);
    const { lanesTop, lanesHeight, viewHeight } = geometry;
    const scrolled = (event: Event) => (this.top = (event.currentTarget as HTMLElement).scrollTop);
    const pick = (event: MouseEvent) => this.#pick(event, geometry);
    const name = (event: PointerEvent) => this.#name(event, geometry);
    return html`${this.#axis(geometry)}
      <div class="lanes" tabindex=${lanesHeight > viewHeight ? 0 : nothing} role="group" aria-label="Lanes" @scroll=${scrolled} .style=${`top:${lanesTop}px;height:${viewHeight}px`}>
        <div class="sheet" .style=${`height:${lanesHeight}px`} @click=${pick} @pointermove=${name}>
          ${trace.lanes.map((lane, index) => this.#lane(lane, index, geometry))}
          <svg width=${this.width} height=${lanesHeight} aria-hidden="true">
            <path class="grid" d=${geometry.ticks.map(({ at }) => `M${xAt(geometry, at).toFixed(1)} 0V${lanesHeight}`).join('')}/>
            ${arrowPaths(trace, this.steps, geometry, this.step, this.cursorUs)}
            ${this.#bars(trace, geometry, this.step, this.cursorUs)}
            ${geometry.labels.map((label) => this.#label(label))}
            ${this.#cursor(trace, geometry)}
          </svg>
        </div>
      </div>
      ${hiddenLanes(geometry, this.top, (top) => this.lanes?.scrollTo({ top }))}`;
  }

  #lane({ key, label, band }: Lane, index: number, { x0, laneHeight }: TraceGeometry) {
    const isCurrent = this.steps[this.step - 1]?.lane === key;
    const style = `top:${index * laneHeight}px;height:${laneHeight}px`;
    return html`<div class="lane ${band ? 'band' : ''} ${isCurrent ? 'current' : ''}" .style=${style}>
      <span class="ellipsis" title=${label} .style=${`width:${x0 - 16}px`}>${laneLabel(label, namesRoom(x0), this.font)}</span>
    </div>`;
  }

  #label({ x, y, text, step, band, timeUs }: TraceLabel) {
    const isCurrent = step > 0 && step === this.step;
    const classes = `label ${band ? 'on-band' : ''} ${isCurrent ? 'current' : ''} ${this.#isLater(timeUs) ? 'later' : ''}`;
    return svg`<text class=${classes} x=${x} y=${y}>${text}</text>`;
  }

  /** The instant in the past that the view shows, if the trace contains it. */
  #cursor({ startUs, endUs }: TraceModel, geometry: TraceGeometry) {
    const isInside = this.cursorUs >= 0 && this.cursorUs >= startUs && this.cursorUs <= endUs + 10_000;
    return isInside ? svg`<path class="now" d="M${xAtTime(geometry, this.cursorUs)} 0V${geometry.lanesHeight}"/>` : nothing;
  }

  #isLater(timeUs: Micros): boolean {
    return this.cursorUs >= 0 && timeUs > this.cursorUs;
  }

  #axis(geometry: TraceGeometry) {
    const ticks = geometry.ticks.map(({ at, label }) => {
      const x = xAt(geometry, at);
      return svg`<path class="grid" d="M${x.toFixed(1)} 15V19"/><text x=${x + 3} y="12">${label}</text>`;
    });
    const folds = geometry.axis.segments
      .filter((segment) => segment.folded)
      .map(({ start, end, fromUs, toUs }) => {
        const middle = xAt(geometry, (start + end) / 2);
        const title = `${span(toUs - fromUs)} with nothing in it`;
        return svg`<path class="fold" d="M${middle - 3} 16l3 -7M${middle + 1} 16l3 -7"><title>${title}</title></path>`;
      });
    return html`<svg class="axis" width=${this.width} height="19" aria-hidden="true">${ticks}${folds}</svg>`;
  }

  #pick(event: MouseEvent, geometry: TraceGeometry): void {
    const point = this.#point(event);
    const bar = barAt(geometry, point.x, point.y);
    if (bar !== undefined && bar.step > 0) {
      this.conductor.goToStep(bar.step);
    } else if (point.x >= geometry.x0) {
      this.conductor.lookAt(bar?.endUs !== undefined && bar.endUs >= 0 ? bar.endUs : timeAtX(geometry, point.x));
    }
  }

  #point(event: MouseEvent): { readonly x: number; readonly y: number } {
    const sheet = (event.currentTarget as HTMLElement).getBoundingClientRect();
    return { x: event.clientX - sheet.left, y: event.clientY - sheet.top };
  }

  #name(event: PointerEvent, geometry: TraceGeometry): void {
    const point = this.#point(event);
    const bar = barAt(geometry, point.x, point.y);
    const step = bar === undefined || bar.step === 0 ? undefined : this.steps[bar.step - 1];
    const main = step?.span;
    const sheet = event.currentTarget as HTMLElement;
    const title =
      step === undefined || main === undefined
        ? bar === undefined
          ? ''
          : `${span(Math.max(0, bar.endUs - bar.startUs))}${bar.revision > 0 ? `, revision ${count(bar.revision)}` : ''}`
        : `${step.number}  ${step.verb} ${step.object}, ${span(Math.max(0, main.endUs - main.startUs))}\n${main.decided}`;
    if (sheet.title !== title) {
      sheet.title = title;
    }
  }

  #grab(event: PointerEvent): void {
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
    this.#scrubTo(event);
  }

  #drag(event: PointerEvent): void {
    if (this.dragX >= 0) {
      this.#scrubTo(event);
    }
  }

  #scrubTo(event: PointerEvent): void {
    const [x0, x1] = this.#scrubEnds();
    const box = (event.currentTarget as Element).getBoundingClientRect();
    const x = event.clientX - box.left;
    if (x < x0 - 12) {
      return;
    }
    this.dragX = Math.max(x0, Math.min(x1, x));
    const { revisions } = this.timeline;
    const index = this.#scrub(this.timeline, x0, x1).indexAt(this.dragX);
    const at = revisions[index];
    this.dispatchEvent(new CustomEvent('scrub', { detail: true, bubbles: true }));
    if (index >= revisions.length - 1) {
      this.conductor.returnToLive();
    } else if (at !== undefined) {
      this.conductor.lookAt(at.timeUs);
    }
  }

  #release(): void {
    this.dragX = -1;
    this.dispatchEvent(new CustomEvent('scrub', { detail: false, bubbles: true }));
  }

  #keys(event: KeyboardEvent): void {
    const { trace } = this;
    // While the lanes have the focus, these keys scroll them.
    if (trace === undefined || event.target === this.lanes || (event.key !== 'ArrowUp' && event.key !== 'ArrowDown')) {
      return;
    }
    event.preventDefault();
    const next = this.step === 0 ? this.steps.length : this.step + (event.key === 'ArrowDown' ? 1 : -1);
    this.conductor.goToStep(Math.max(1, Math.min(this.steps.length, next)));
  }

  /** Scrolls to the lane of the current step. */
  #revealStep(trace: TraceModel): void {
    const lane = this.steps[this.step - 1]?.lane;
    const geometry = this.#geometry(trace);
    const index = lane === undefined ? -1 : (geometry.laneIndex.get(lane) ?? -1);
    if (index < 0 || this.lanes === null || geometry.lanesHeight <= geometry.viewHeight) {
      return;
    }
    const top = index * geometry.laneHeight;
    const { scrollTop } = this.lanes;
    if (top < scrollTop || top + geometry.laneHeight > scrollTop + geometry.viewHeight) {
      this.lanes.scrollTop = Math.round(Math.max(0, top - geometry.viewHeight / 2) / geometry.laneHeight) * geometry.laneHeight;
    }
  }
}

/** `at` is a part of the axis, from 0 to 1. */
function xAt({ x0, x1 }: TraceGeometry, at: number): number {
  return x0 + (x1 - x0) * at;
}

function tickPath(ticks: readonly { readonly x: number; readonly long: boolean }[]): string {
  return ticks.map(({ x, long }) => `M${x.toFixed(1)} 20V${long ? 13 : 16}`).join('');
}

addStyles(`
kl-trace{display:block;min-width:0;overflow:clip}
.trace{position:relative;height:100%;border-top:1px solid var(--line);overflow:clip}
.trace:focus-visible{outline-offset:-2px}
.trace svg{position:absolute;left:0;fill:none;overflow:hidden}
.trace svg text{font:12px var(--vscode-font-family);fill:var(--mute);font-variant-numeric:tabular-nums}
.trace svg text.revision{font-size:12px}
.trace .title{position:absolute;left:12px;top:0;display:flex;flex-direction:column;justify-content:center;font-size:12px;line-height:15px;color:var(--fg);white-space:nowrap;z-index:1}
.trace .note{position:absolute;left:12px;font-size:12px;line-height:14px;white-space:nowrap}
.trace .note:hover{text-decoration:underline}
.trace .scrubber{top:0;cursor:ew-resize;touch-action:none}
.trace .axis{top:28px}
.trace .rule{stroke:var(--line)}
.trace .grid{stroke:var(--grid)}
.trace .fold{stroke:var(--mute)}
.trace .tick{stroke:var(--work)}
.trace .tick.later{stroke:var(--quiet)}
.trace .flag{fill:var(--fg)}
.trace .flag.other{fill:transparent;stroke:var(--past);stroke-width:1.5}
.trace .thumb{fill:var(--acc)}
.trace .thumb-line{stroke:var(--acc);stroke-width:2}
.trace .quiet{position:absolute;left:12px;right:12px;top:52px;font-size:12px}
.lanes{outline-offset:-1px;position:absolute;left:0;right:0;overflow-x:hidden;overflow-y:auto;scrollbar-width:none}
.sheet{position:relative;cursor:pointer}
.lane{position:absolute;left:0;right:0;display:flex;align-items:center;font-size:12px;line-height:14px;color:var(--mute);white-space:nowrap;padding-left:12px}
.lane.band{background:var(--tint)}
.lane.current{background:var(--acc0);color:var(--fg);font-weight:600}
body[data-vscode-theme-kind^=vscode-high-contrast] .lane.current{outline:2px solid var(--acc);outline-offset:-2px}
.sheet text.label{paint-order:stroke;stroke:var(--bg);stroke-width:4px;stroke-linejoin:round}
.trace svg text.label:not(.current){fill:var(--num)}
.sheet text.on-band{stroke:var(--tint)}
.trace svg text.current{stroke:var(--acc0);fill:var(--acct);font-weight:600}
.sheet text.later{opacity:.85}
.sheet .bar{fill:var(--work)}
.sheet .bar.context{fill:var(--quiet)}
.sheet .bar.current{fill:var(--acc)}
.sheet .bar.later{fill:var(--bg);stroke:var(--quiet)}
.sheet .arrow{stroke:var(--quiet)}
.sheet .arrow.lit{stroke:var(--acc1)}
.sheet .arrow.current{stroke:var(--acc);stroke-width:1.5}
.sheet .arrow.watch{stroke-dasharray:1.5 3;stroke-linecap:round}
.sheet .now{stroke:var(--acc)}
`);
