// The track outside a replay: a slider through the past, with the user's actions, bookmarks and what is due.
import { html, nothing } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { withShortNames } from '../../lab-cluster/pictures/legend/short-names.ts';
import { ViewElement } from '../elements/view-element.ts';
import type { Conductor } from '../store/conductor.ts';
import { minutes } from '../store/format.ts';
import type { ViewData } from '../store/view-data.ts';
import { icon } from '../theme/icons.ts';
import { measuredFont } from '../theme/measure.ts';
import { addStyles } from '../theme/styles.ts';
import { type Axis, instantAt, layOutAxis, marksOf, type PlacedMark, xOf } from './axis.ts';
import './track-styles.ts';
import styles from './history-track.css' with { type: 'text' };

/** A pointer that moves less has clicked. */
const dragFromPx = 4;
const listWidth = 24;
const remarks = { change: '', packet: '', read: '', refused: ' (refused)', cluster: ' (by the cluster)' } as const;
const verbs = {
  start: 'Look at the',
  bookmark: 'Look at',
  action: 'Show the steps of',
  failure: 'Failed. Show the steps of',
  own: 'Show what the cluster did by itself:',
  fault: 'Show the steps of',
  due: 'Skip to',
} as const;

@customElement('kl-history')
export class HistoryTrack extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) view!: ViewData;
  @property({ type: Number }) width = 0;
  /** The marks keep their places under the pointer. */
  @state() private drag: { readonly axis: Axis; readonly fromX: number; hasMoved: boolean } | undefined;

  get #hasList(): boolean {
    return this.view.allActions.length > 0;
  }

  #axis(): Axis {
    const font = measuredFont();
    return (
      this.drag?.axis ??
      layOutAxis(marksOf(this.view), this.width - (this.#hasList ? listWidth : 0), (text) => font.width(text, 11))
    );
  }

  protected override render() {
    const { goal, timeline, picture, lab } = this.view;
    const axis = this.#axis();
    const x = goal.at === 'past' ? xOf(axis, timeline, goal.timeUs) : axis.nowX;
    const place = goal.at === 'past' ? `${minutes(goal.timeUs)}, revision ${picture.revision}` : 'Now';
    const percent =
      goal.at === 'past' ? Math.floor((100 * goal.timeUs) / Math.max(1, goal.timeUs, lab?.timeUs ?? 0)) : 100;
    return html`<div class="history ${axis.marks.at(-1)?.kind === 'due' ? 'has-future' : ''}" .style=${`--now:${axis.nowX}px;--at:${x}px`} @pointerdown=${this.#down} @pointermove=${this.#move}
      @pointerup=${this.#up} @pointercancel=${this.#up} @pointerleave=${this.#up}>
      <div class="rail" role="slider" tabindex="0" aria-label="Time" aria-valuenow=${percent} aria-valuetext=${place}
        title="Drag to look back" @keydown=${this.#key}></div>
      ${axis.marks.map((mark) => this.#mark(mark))}<i class="handle"></i>
    </div>${this.#hasList ? this.#list() : nothing}`;
  }

  /** It also has the reads, and the dots that have no room. */
  #list() {
    const pick = ({ target }: Event) => {
      const select = target as HTMLSelectElement;
      this.conductor.replays.showAction(Number(select.value));
      select.value = '';
    };
    const options = repeat(
      this.view.allActions,
      ({ root }) => root,
      ({ root, kind, title, startUs, isRefused }) =>
        html`<option value=${root}>${minutes(startUs)} ${withShortNames(title)}${remarks[isRefused ? 'refused' : kind]}</option>`,
    );
    return html`<span class="drop-down action-list" title="All actions and reads">${icon('history')}<select aria-label="All actions and reads" @change=${pick}>
      <option value="" hidden selected></option><optgroup label="Show the steps of">${options}</optgroup></select></span>`;
  }

  #mark({ kind, label, labels, timeUs, root, x, width }: PlacedMark) {
    const { conductor } = this;
    const act = () => {
      if (kind === 'due') conductor.time.skipTo(timeUs);
      else if (root === undefined) conductor.lookAt(timeUs);
      else conductor.replays.showAction(root);
    };
    return html`<button class="mark ${kind}" .style=${`left:${x - width / 2}px;width:${width}px`}
      title="${verbs[kind]} ${labels[0]}, at ${minutes(timeUs)}" @click=${act}>${label}</button>`;
  }

  readonly #down = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    this.drag = {
      axis: this.#axis(),
      fromX: event.clientX,
      hasMoved: (event.target as Element).closest('.mark') === null,
    };
    this.#move(event);
  };

  readonly #move = ({ clientX, pointerId, currentTarget }: PointerEvent): void => {
    const { drag, conductor } = this;
    if (drag === undefined) return;
    drag.hasMoved ||= Math.abs(clientX - drag.fromX) >= dragFromPx;
    if (!drag.hasMoved) return;
    // With the capture, the mark on which the drag began gets no click.
    (currentTarget as Element).setPointerCapture(pointerId);
    const timeUs = instantAt(drag.axis, this.view.timeline, clientX - this.getBoundingClientRect().left);
    if (timeUs === undefined) conductor.returnToLive();
    else conductor.lookAt(timeUs);
  };

  readonly #up = (): void => {
    this.drag = undefined;
  };

  /** Page Up and Page Down also reach the marks that have no room. */
  readonly #key = (event: KeyboardEvent): void => {
    const { conductor, view } = this;
    const hereUs = view.goal.at === 'past' ? view.goal.timeUs : Number.POSITIVE_INFINITY;
    const instants = marksOf(view).flatMap(({ kind, timeUs }) => (kind === 'due' ? [] : [timeUs]));
    const moves: Readonly<Record<string, () => void>> = {
      ArrowLeft: () => conductor.replays.moveByRevision(-1),
      ArrowRight: () => conductor.replays.moveByRevision(1),
      PageUp: () => conductor.lookAt(instants.findLast((timeUs) => timeUs < hereUs) ?? view.timeline.fromUs),
      PageDown: () => conductor.lookAt(instants.find((timeUs) => timeUs > hereUs) ?? Number.POSITIVE_INFINITY),
      Home: () => conductor.lookAt(view.timeline.fromUs),
    };
    const move = event.shiftKey || event.ctrlKey || event.metaKey || event.altKey ? undefined : moves[event.key];
    if (move === undefined) return;
    event.preventDefault();
    move();
  };
}

addStyles(styles, { '--action-list-width': `${listWidth}px` });
