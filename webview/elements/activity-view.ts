// How busy each component was in the last 60 seconds. It replaces the trace when there are too many pods to follow one request.
import { html, nothing, svg } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { wideFont } from '../layout/font.ts';
import { axisEnds, axisHeight, noteHeight, traceHead } from '../layout/trace.ts';
import { type Activity, type ActivityLane, binCount } from '../store/activity.ts';
import { addStyles } from '../theme/styles.ts';
import { hiddenLanes } from './hidden-lanes.ts';
import { ViewElement } from './view-element.ts';

const lanesTop = traceHead + axisHeight;

interface Lanes {
  readonly lanes: readonly ActivityLane[];
  readonly lanesTop: number;
  readonly laneHeight: number;
  readonly lanesHeight: number;
  readonly viewHeight: number;
}

@customElement('kl-activity')
export class ActivityView extends ViewElement {
  @property({ attribute: false }) activity: Activity | undefined;
  @property({ type: Number }) width = 0;
  @property({ type: Number }) height = 0;
  /** How far the lanes are scrolled. */
  @state() private top = 0;
  @query('.lanes') private readonly lanes!: HTMLElement | null;

  protected override render() {
    const lanes = layoutLanes(this.activity?.lanes ?? [], this.height - lanesTop);
    const scrolled = (event: Event) => (this.top = (event.currentTarget as HTMLElement).scrollTop);
    const { x0 } = axisEnds(this.width);
    return html`<div class="trace" role="group" aria-label="Activity of the last 60 seconds">
      <div class="title" .style=${`width:${x0 - 12}px;height:${traceHead}px`}>Activity, last 60 s</div>
      ${this.#axis()}
      <div class="lanes" tabindex="0" role="group" aria-label="Components" @scroll=${scrolled} .style=${`top:${lanesTop}px;height:${lanes.viewHeight}px`}>${this.#sheet(lanes)}</div>
      ${hiddenLanes(lanes, this.top, (top) => this.lanes?.scrollTo({ top }))}
      ${this.activity?.lanes.length === 0 ? html`<div class="quiet muted">No component has worked in this time.</div>` : nothing}
    </div>`;
  }

  #axis() {
    const { x0, x1 } = axisEnds(this.width);
    return html`<svg class="axis" width=${this.width} height="19" aria-hidden="true">
      <path class="rule" d="M0 .5H${this.width}"/>
      ${marks(x1 - x0).map((ago) => {
        const x = x0 + ((60 - ago) / 60) * (x1 - x0) + (ago === 0 ? -3 : 3);
        return svg`<text x=${x} y="12" text-anchor=${ago === 0 ? 'end' : 'start'}>${ago === 0 ? 'now' : `−${ago} s`}</text>`;
      })}
    </svg>`;
  }

  #sheet({ lanes, laneHeight, lanesHeight }: Lanes) {
    const { x0, x1 } = axisEnds(this.width);
    const binWidth = (x1 - x0) / binCount;
    const grid = [0, 1, 2, 3, 4, 5, 6].map((at) => `M${x0 + (at / 6) * (x1 - x0)} 0V${lanesHeight}`).join('');
    const bars = lanes.map(({ bins }, index) => histogram(bins, x0, (index + 1) * laneHeight - 2, binWidth, laneHeight - 4)).join('');
    return html`<div class="sheet" .style=${`height:${lanesHeight}px`}>
      ${lanes.map(
        ({ label }, index) => html`<div class="lane" .style=${`top:${index * laneHeight}px;height:${laneHeight}px`}>
          <span class="ellipsis" .style=${`width:${x0 - 28}px`}>${label}</span>
        </div>`,
      )}
      <svg width=${this.width} height=${lanesHeight} aria-hidden="true"><path class="grid" d=${grid}/><path class="bar" d=${bars}/></svg>
    </div>`;
  }
}

/** Only whole lanes are in sight. If some are not, there is a line that says how many. */
function layoutLanes(lanes: readonly ActivityLane[], height: number): Lanes {
  const laneHeight = Math.max(16, Math.min(18, Math.floor((height - 6) / Math.max(1, lanes.length))));
  const lanesHeight = lanes.length * laneHeight;
  const room = lanesHeight <= height - 4 ? height - 4 : height - noteHeight;
  return { lanes, lanesTop, laneHeight, lanesHeight, viewHeight: Math.max(1, Math.floor(room / laneHeight)) * laneHeight };
}

/** Seconds ago. A narrow axis has no mark beside "now". */
function marks(width: number): readonly number[] {
  const hasRoom = width / 6 >= wideFont.width('\u221210 snow', 12) + 10;
  return [60, 50, 40, 30, 20, ...(hasRoom ? [10] : []), 0];
}

/** The highest bar of each lane is its busiest half second. The scale is a square root, so that low bars can be seen too. */
function histogram(bins: readonly number[], x0: number, bottom: number, binWidth: number, height: number): string {
  const most = bins.reduce((max, bin) => Math.max(max, bin), 1);
  const width = Math.max(0.8, binWidth - 1).toFixed(1);
  return bins
    .map((bin, index) => {
      const barHeight = bin === 0 ? 0.6 : Math.max(1, Math.sqrt(bin / most) * height);
      return `M${(x0 + index * binWidth).toFixed(1)} ${bottom.toFixed(1)}h${width}v${(-barHeight).toFixed(1)}h-${width}z`;
    })
    .join('');
}

addStyles(`kl-activity{display:block;min-width:0;overflow:clip}`);
