// The track below a picture with lanes: named moments on the lanes' own scale, and one handle.
import { html } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { wordingsOf } from '../../lab-cluster/pictures/inside/kit/canvas.ts';
import type { LaneMoment } from '../../lab-cluster/pictures/inside/lane-types.ts';
import { placeMomentNames } from '../../lab-cluster/pictures/inside/lanes/moment-names.ts';
import { timeOnScale, xOfTime } from '../../lab-cluster/pictures/inside/lanes/time-scale.ts';
import { ViewElement } from '../elements/view-element.ts';
import { measuredFont } from '../theme/measure.ts';
import type { TimeTrack } from './screen.ts';
import { TimeDrag } from './time-drag.ts';
import './track-styles.ts';

@customElement('kl-time-track')
export class TimeTrackElement extends ViewElement {
  @property({ attribute: false }) track!: TimeTrack;
  /** From the edge of the panel, as the scale counts. */
  @property({ type: Number }) left = 0;
  @property({ type: Number }) width = 0;
  readonly #drag = new TimeDrag(() => this.track);

  protected override render() {
    const { scale, label, valueText, nowUs, atUs = nowUs } = this.track;
    const xOf = (timeUs: number) => xOfTime(scale, timeUs) - this.left;
    const moments = this.track.moments.filter((moment) => moment.atUs >= scale.fromUs && moment.atUs <= scale.toUs);
    const percent =
      this.track.atUs === undefined
        ? 100
        : Math.round((100 * (xOfTime(scale, atUs) - scale.left)) / (scale.right - scale.left));
    const places = `--from:${xOf(scale.fromUs)}px;--now:${xOf(nowUs)}px;--at:${xOf(atUs)}px;--rest:${this.width - xOf(scale.toUs)}px`;
    const dot = (moment: LaneMoment) =>
      html`<span class="mark ${kindOf(moment, nowUs)}" .style=${`left:${xOf(moment.atUs) - 7}px;width:14px`}></span>`;
    const names = placeMomentNames(measuredNames(), moments, scale).map(
      ({ text, left }) =>
        html`<span class="moment-name" aria-hidden="true" .style=${`left:${left - this.left}px`}>${text}</span>`,
    );
    return html`<div class="history has-future" .style=${places}>
      <div class="rail" role="slider" tabindex="0" aria-label=${label} aria-valuenow=${percent} aria-valuetext=${valueText}
        title="${timeOnScale(scale, atUs)}. Drag to look back" @keydown=${this.#key}
        @pointerdown=${this.#drag.down} @pointermove=${this.#drag.move} @lostpointercapture=${this.#drag.up}></div>
      ${moments.map(dot)}${names}<i class="handle"></i></div>`;
  }

  /** Page Up and Page Down go from one named moment to the next. */
  readonly #key = (event: KeyboardEvent): void => {
    const { moments, scale, nowUs, atUs = nowUs, moveTo } = this.track;
    const past = moments.map((moment) => Math.ceil(moment.atUs)).filter((timeUs) => timeUs >= 0 && timeUs < nowUs);
    const instants = past.sort((a, b) => a - b);
    const start = Math.max(0, scale.fromUs);
    const moves: Readonly<Record<string, () => void>> = {
      PageUp: () => moveTo(instants.findLast((timeUs) => timeUs < atUs) ?? start),
      PageDown: () => moveTo(instants.find((timeUs) => timeUs > atUs)),
      Home: () => moveTo(start),
    };
    const move = event.shiftKey || event.ctrlKey || event.metaKey || event.altKey ? undefined : moves[event.key];
    if (move === undefined) return;
    event.preventDefault();
    move();
  };
}

function kindOf({ atUs, tone }: LaneMoment, nowUs: number): string {
  const kinds: Readonly<Record<string, string>> = { bad: 'failure', warn: 'warning' };
  return atUs > nowUs ? 'due' : (kinds[tone] ?? 'action');
}

function measuredNames(): Parameters<typeof placeMomentNames>[0] {
  const widthOf = (text: string) => measuredFont().width(text, 11);
  return { widthOf, fit: (words, most) => wordingsOf(words).find((text) => widthOf(text) <= most) ?? '' };
}
