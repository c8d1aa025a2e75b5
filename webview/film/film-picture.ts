// The picture of a film. It moves the player in each frame, but then only the dots and the bar's handle are drawn anew.
import { html, type PropertyValues } from 'lit';
import { customElement, property, query } from 'lit/decorators.js';
import { type FilmPlan, routeOf } from '../../lab-cluster/pictures/film/film-plan.ts';
import { TRIP_SECONDS } from '../../lab-cluster/pictures/film/film-time.ts';
import type { Painted } from '../../lab-cluster/pictures/inside/painted-types.ts';
import type { Point } from '../../lab-cluster/pictures/layout-types.ts';
import { around, contains, lengthOf, type Path, pieceOf } from '../../lab-cluster/pictures/paint/geometry.ts';
import { ViewElement } from '../elements/view-element.ts';
import { paintedSvg } from '../inside/box-picture.ts';
import { addStyles } from '../theme/styles.ts';
import type { FilmPlayer } from './film-player.ts';
import styles from './film-picture.css' with { type: 'text' };

/** A tick or a cross stays in the picture for this long. */
const MARK_SECONDS = 0.9;
/** After a longer gap between two frames, the film goes on where it was. */
const MAX_FRAME_SECONDS = 0.25;

@customElement('kl-film')
export class FilmPicture extends ViewElement {
  @property({ attribute: false }) player!: FilmPlayer;
  @property({ attribute: false }) plan!: FilmPlan;
  @property({ attribute: false }) painted!: Painted;
  /** The text view takes the place of the picture. */
  @property({ attribute: false }) text: unknown;
  /** Changes with each redraw of the screen. */
  @property({ type: Number }) version = 0;
  @query('.film-dots') private readonly layer!: HTMLElement | null;
  #routes: readonly Path[] = [];
  #frame: number | undefined;
  #lastMs = 0;

  protected override render() {
    const { painted, text } = this;
    return html`${text ?? html`<div class="film-paper kl-dotted" tabindex="0" role="img" aria-label=${painted.lines.join(' ')}>${paintedSvg(painted)}<div class="film-dots"></div></div>`}`;
  }

  protected override firstUpdated(): void {
    // Space must reach the frame, and not press the button that was used last.
    if (document.hasFocus())
      this.querySelector<HTMLElement>('[tabindex]')?.focus({
        preventScroll: true,
        focusVisible: false,
      } as FocusOptions);
  }

  protected override updated(changed: PropertyValues<this>): void {
    const act = this.player.current?.act;
    if (changed.has('plan') && act !== undefined)
      this.#routes = act.requests.map((request) => routeOf(this.plan, act, request));
    this.#drawDots();
    if (this.player.mode !== 'playing' || this.#frame !== undefined) return;
    this.#lastMs = performance.now();
    this.#frame = requestAnimationFrame(this.#step);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    cancelAnimationFrame(this.#frame ?? 0);
    this.#frame = undefined;
  }

  readonly #step = (nowMs: number): void => {
    const { player } = this;
    const { index } = player;
    player.advance(Math.min(MAX_FRAME_SECONDS, Math.max(0, nowMs - this.#lastMs) / 1000));
    this.#lastMs = nowMs;
    if (player.index === index) this.#drawDots();
    this.#frame = player.mode === 'playing' ? requestAnimationFrame(this.#step) : undefined;
  };

  #drawDots(): void {
    const { layer, player } = this;
    if (player.current === undefined) return;
    const { act, timing } = player.current;
    const second = player.pictureSecond;
    const share = player.showsStills ? 1 : second / timing.seconds;
    this.closest('.panel')
      ?.querySelector<HTMLElement>('.act[aria-current=step]')
      ?.style.setProperty('--played', String(share));
    if (layer === null) return;
    const dots = timing.arrivals.flatMap((arrival, index) => {
      const [route = [], left] = [this.#routes[index], arrival - second];
      if (left > (player.showsStills ? 0 : TRIP_SECONDS) || left < -MARK_SECONDS) return [];
      const outcome = act.requests[index]?.isServed ? 'served' : 'turned-away';
      const point = along(route, 1 - left / TRIP_SECONDS);
      if (left <= 0) return [{ point, look: `film-dot ${outcome}` }];
      // It passes behind a pod's card, so that the name stays readable.
      const isInPod = this.painted.parts.some(({ box }) => contains(box, around(point, 1)));
      return isInPod ? [] : [{ point, look: 'film-dot' }];
    });
    while (layer.children.length > dots.length) layer.lastElementChild?.remove();
    for (const [index, { point, look }] of dots.entries()) {
      const element = (layer.children[index] ?? layer.appendChild(document.createElement('i'))) as HTMLElement;
      if (element.className !== look) element.className = look;
      element.style.transform = `translate(${point.x}px,${point.y}px)`;
    }
  }
}

function along(route: Path, share: number): Point {
  return pieceOf(route, 0, share * lengthOf(route)).at(-1) ?? route[0] ?? { x: 0, y: 0 };
}

addStyles(styles);
