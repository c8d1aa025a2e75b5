// The one bar: Previous, Play and Next, the track, and To now.
import { html, nothing } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { ViewElement } from '../elements/view-element.ts';
import type { Conductor } from '../store/conductor.ts';
import { dueOf } from '../store/view-data.ts';
import type { ViewState } from '../store/view-state.ts';
import { icon, type IconName } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import { narrowBelow } from './frame-layout.ts';
import './history-track.ts';
import type { Screen, Track, Transport } from './screen.ts';
import { stepTrack } from './step-track.ts';
import './time-track.ts';
import styles from './bar.css' with { type: 'text' };

/**
 * The room of the buttons before and after the track. The track keeps its width, so that it stays in place during a
 * drag.
 */
const buttonsWidth = { start: 84, end: 112, time: 92 };
const narrowPadding = 7;

@customElement('kl-bar')
export class Bar extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) view!: ViewState;
  @property({ attribute: false }) screen!: Screen;
  @property({ type: Number }) width = 0;

  protected override render() {
    const { clock, track, transport } = this.screen;
    const isNarrow = this.width < narrowBelow;
    const left = isNarrow ? narrowPadding : buttonsWidth.start;
    const right = track.kind === 'acts' ? buttonsWidth.time : buttonsWidth.end;
    const width = this.width - left - (isNarrow ? narrowPadding : right);
    return html`<div class="time-bar ${track.kind === 'acts' ? 'of-film' : clock.kind}" role="group" aria-label="Timeline">
      ${tool('Previous', '←', 'previous', transport?.previous)}${playButton(transport)}${tool('Next', '→', 'next', transport?.next)}
      <div class="track" .style=${`width:${width}px`}>${this.#track(track, left, width)}</div>
      <div class="bar-end">${track.kind === 'acts' ? html`<span class="number muted">${track.time}</span>` : [this.#skipButton(), this.#nowButton()]}</div>
    </div>`;
  }

  #track(track: Track, left: number, width: number) {
    const { view, conductor } = this;
    if (track.kind === 'acts') return track.acts;
    if (track.kind === 'steps') return stepTrack(track, width, conductor.goToStep);
    if (track.kind === 'time')
      return html`<kl-time-track .track=${track} .left=${left} .width=${width}></kl-time-track>`;
    return track.kind === 'history'
      ? html`<kl-history .conductor=${conductor} .view=${view} .width=${width}></kl-history>`
      : nothing;
  }

  /** Lessons also wait for things without a deadline, such as new metrics. */
  #skipButton() {
    const { view, conductor, screen } = this;
    const isWaiting = dueOf(view).length > 0 || view.lesson !== undefined;
    const canSkip = screen.clock.kind === 'now' && screen.transport !== undefined && isWaiting;
    return canSkip ? tool('Skip ahead', 'S', 'skip', conductor.time.skipAhead) : nothing;
  }

  /** It keeps the focus when it has done its work, so it is never `disabled`. */
  #nowButton() {
    const { clock, transport } = this.screen;
    const isNow = clock.kind === 'now';
    return html`<button class="bar-button filled to-now" aria-disabled=${isNow || transport === undefined} title="Return to the present (End)"
      @click=${isNow ? undefined : transport?.toNow}>${icon('to-end', 'size-14')}To now</button>`;
  }
}

function playButton(transport: Transport | undefined) {
  const { plays = 'cluster', isPlaying = false } = transport ?? {};
  const start = plays === 'cluster' ? 'Run' : 'Play';
  return tool(`${isPlaying ? 'Pause' : start} ${plays}`, 'Space', isPlaying ? 'pause' : 'run', transport?.playOrPause);
}

function tool(label: string, key: string, shape: IconName, act: (() => void) | undefined) {
  return html`<button class="bar-button ${key === 'Space' ? 'filled play' : ''}" aria-label=${label} title="${label} (${key})"
    ?disabled=${act === undefined} @click=${act}>${icon(shape)}</button>`;
}

addStyles(styles);
