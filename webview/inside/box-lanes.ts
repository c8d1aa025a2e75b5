// The lanes below the picture of an open box. They have the scale of the bar's track, and a drag in them moves its
// handle.
import { html, nothing } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import type { Lanes } from '../../lab-cluster/pictures/inside/lane-types.ts';
import type { PaintedLanes } from '../../lab-cluster/pictures/inside/lanes/paint-lanes.ts';
import { xOfTime } from '../../lab-cluster/pictures/inside/lanes/time-scale.ts';
import { ViewElement } from '../elements/view-element.ts';
import type { TimeTrack } from '../frame/screen.ts';
import { nearPx, TimeDrag } from '../frame/time-drag.ts';
import type { Conductor } from '../store/conductor.ts';
import type { ViewState } from '../store/view-state.ts';
import { addStyles } from '../theme/styles.ts';
import { paintedSvg } from './box-picture.ts';
import styles from './box-lanes.css' with { type: 'text' };
import type { Operation } from '../store/operation.ts';
import { levelOf } from '../store/levels.ts';

@customElement('kl-lanes')
export class BoxLanes extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) view!: ViewState;
  @property({ attribute: false }) lanes!: Lanes;
  @property({ attribute: false }) painted!: PaintedLanes;
  @property({ attribute: false }) track!: TimeTrack;
  readonly #drag = new TimeDrag(() => this.track);

  protected override render() {
    const { view, painted } = this;
    const { left, right } = painted.scale;
    return html`<div class="box-lanes" role="group" aria-label="Lanes" @pointerup=${this.#showLine} .style=${`width:${painted.width}px`}>
      ${paintedSvg(painted)}${this.#unfold()}${this.#failures()}
      <div class="lane-rail" title="Drag to look back" .style=${`left:${left - nearPx}px;width:${right - left + 4 * nearPx}px`}
        @pointerdown=${this.#down} @pointermove=${this.#drag.move} @lostpointercapture=${this.#drag.up}></div>
      ${view.textView ? nothing : html`<p class="screen-reader">${painted.lines.join('. ')}</p>`}
    </div>`;
  }

  /** All folds open together, so one button covers them. */
  #unfold() {
    const folds = this.painted.parts.filter(({ action }) => action?.kind === 'toggle-lanes');
    const [first, last] = [folds[0]?.box, folds.at(-1)?.box];
    if (first === undefined || last === undefined) return nothing;
    const isUnfolded = levelOf(this.view, 'box')?.isUnfolded === true;
    const height = Math.max(24, last.y + last.height - first.y);
    return html`<button class="absolute" aria-label="All lanes" aria-expanded=${isUnfolded}
      .style=${`left:${first.x}px;top:${last.y + last.height - height}px;width:${first.width}px;height:${height}px`}
      @click=${() => this.conductor.boxes.setLanes({ isUnfolded: !isUnfolded })}></button>`;
  }

  #failures() {
    const part = this.painted.parts.find(({ action }) => action?.kind === 'failed-request');
    if (part?.action?.kind !== 'failed-request') return nothing;
    const { box, label, action } = part;
    // The rail reaches a little beyond the scale.
    const left = this.painted.scale.right + 3 * nearPx;
    return html`<button class="absolute lane-link" aria-label=${label} title=${label}
      .style=${`left:${left}px;top:${box.y + box.height - 24}px;width:${box.x + box.width - left}px;height:24px`}
      @click=${() => this.conductor.accept({ do: 'showFailedRequest', object: action.object, nearUs: action.nearUs })}></button>`;
  }

  /** The cross of a failed request under the pointer. */
  #failureAt({ clientX, offsetY }: PointerEvent): Operation | undefined {
    const { parts, scale } = this.painted;
    const { failuresAt, id, marks = [] } = this.lanes.lanes.find((lane) => lane.failuresAt !== undefined) ?? {};
    const row = parts.find((part) => part.id === `lane/${id}`)?.box;
    if (failuresAt === undefined || row === undefined || offsetY < row.y || offsetY > row.y + row.height)
      return undefined;
    const x = clientX - this.getBoundingClientRect().left + this.scrollLeft;
    const mark = marks.find(({ kind, atUs }) => kind === 'kill' && Math.abs(xOfTime(scale, atUs) - x) <= nearPx + 1);
    return mark && { do: 'showFailedRequest', object: failuresAt, nearUs: mark.atUs };
  }

  /** The name of a probe's lane stands for the probe. A limit of the chart opens its What if. */
  readonly #showLine = ({ target }: Event): void => {
    const id = (target as Element).closest('[data-part]')?.getAttribute('data-part');
    const place = this.painted.parts.find((part) => part.id === id)?.place;
    if (id?.startsWith('limit/')) this.conductor.boxes.whatIfs.choose(place);
    else if (place !== undefined) this.conductor.boxes.select(levelOf(this.view, 'box')?.selected, place);
  };

  readonly #down = (event: PointerEvent): void => {
    const failure = event.button === 0 ? this.#failureAt(event) : undefined;
    if (failure === undefined) this.#drag.down(event);
    else this.conductor.accept(failure);
  };
}

addStyles(styles);
