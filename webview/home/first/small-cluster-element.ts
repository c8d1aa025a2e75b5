// The small cluster of the first screen. It asks for one frame after the other, so its cluster stands still when it
// stops asking.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import { unsafeSVG } from 'lit/directives/unsafe-svg.js';
import { paintOverview, type PlacedPod } from '../../../lab-cluster/pictures/overview/paint-overview.ts';
import { podTileSvg, TILE } from '../../../lab-cluster/pictures/legend/pod-tile.ts';
import { reducedMotion } from '../../elements/view-element.ts';
import { drawingMeasure } from '../../theme/measure.ts';
import { addStyles } from '../../theme/styles.ts';
import { icon } from '../frame/icons.ts';
import { PictureElement } from '../frame/picture-element.ts';
import type { FromHome, HomeState, SmallClusterFrame } from '../protocol.ts';
import { captionOf } from './caption.ts';
import styles from './small-cluster-element.css' with { type: 'text' };

const FRAME_MS = 250;
const BEAD_MS = 2200;
/** A forgotten tab pauses after this time. */
const UNTOUCHED_MS = 180_000;

@customElement('kl-small-cluster')
export class SmallClusterElement extends PictureElement {
  @property({ attribute: false }) answer: HomeState['smallCluster'];
  @property({ attribute: false }) send: (message: FromHome) => void = () => undefined;
  #pods: readonly PlacedPod[] = [];
  #isPaused = false;
  #untouchedMs = 0;
  #isAsking = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  override connectedCallback(): void {
    super.connectedCallback();
    this.listen('visibilitychange', () => this.#ask());
  }

  get #frame(): SmallClusterFrame | undefined {
    return this.answer === undefined || 'problem' in this.answer || this.answer.command === ''
      ? undefined
      : this.answer;
  }

  get #hasFailed(): boolean {
    return this.answer !== undefined && 'problem' in this.answer;
  }

  protected override render(): TemplateResult {
    const frame = this.#frame;
    const painted = frame && this.size.width > 0 ? paintOverview(frame, this.size, drawingMeasure()) : undefined;
    this.#pods = painted?.pods ?? [];
    const ready = frame?.pods.filter(({ state }) => state === 'ready').length;
    const waiting = this.#hasFailed ? 'This cluster has stopped.' : 'Starting a cluster…';
    const isStill = this.#isPaused || this.#hasFailed;
    return html`<section class="box small-cluster" aria-label="A running cluster">
      <div class="row command-line no-phone">
        <code class="muted" aria-hidden="true">$</code><code class="ellipsis grow" title=${frame?.command ?? ''}>${frame?.command}</code>
        ${frame && html`<span class="lamp ${ready === frame.replicas ? '' : 'is-waiting'}"></span><span class="muted number">${ready} of ${frame.replicas} ready</span>`}
      </div>
      <button class="icon-button" aria-label=${isStill ? 'Run the cluster' : 'Pause the cluster'} @click=${() => (isStill ? this.#run() : this.#pause())}>
        ${icon(isStill ? 'play' : 'pause')}
      </button>
      <div class="dots picture-area">
        <svg class="kl-picture" aria-hidden="true">${unsafeSVG(painted?.markup)}</svg>
        <div class="beads" .style=${`color:var(--kl-line${frame?.look?.colour ?? 0})`}></div>
        ${
          frame === undefined
            ? html`<p class="muted">${waiting}</p>`
            : repeat(
                this.#pods,
                ({ name }) => name,
                (pod) => this.#podButton(pod),
              )
        }
      </div>
      <p class="caption" aria-live="polite">${this.#caption()}</p>
    </section>`;
  }

  #podButton({ name, node, state, box }: PlacedPod): TemplateResult {
    const place = `left:${box.x}px;top:${box.y}px;width:${box.width}px;height:${box.height}px;--scale:${box.width / TILE}`;
    const label = `Delete the pod ${name} on ${node} (${state})`;
    return html`<button class="small-pod" data-state=${state} .style=${place} title=${label} aria-disabled=${state === 'stopping'}
      @click=${() => this.#delete(name)}>${unsafeHTML(podTileSvg({ look: this.#frame?.look, state }))}</button>`;
  }

  #caption(): TemplateResult | typeof nothing {
    if (this.answer !== undefined && 'problem' in this.answer) return html`${this.answer.problem}`;
    const frame = this.#frame;
    if (frame === undefined) return nothing;
    const [lead, rest] = captionOf(frame);
    if (frame.hasDeleted) return html`<b>${lead}</b> ${rest}`;
    const verb = matchMedia('(pointer: coarse)').matches ? 'Tap' : 'Click';
    return html`<b>Each tile is a pod</b><span class="no-phone">, a running copy of the app</span>. ${verb} one to delete it.`;
  }

  protected override update(changed: PropertyValues): void {
    const hadFocus = this.contains(document.activeElement);
    const isFirst = !this.hasUpdated;
    super.update(changed);
    if (hadFocus && !this.contains(document.activeElement))
      this.querySelector<HTMLElement>('.small-pod')?.focus({ preventScroll: true });
    // A pod that moves or ends takes its line along.
    for (const bead of this.querySelectorAll<HTMLElement>('.beads > *'))
      if (
        !this.#pods.some(({ way, isEndpoint, state }) => way === bead.dataset['way'] && isEndpoint && state === 'ready')
      )
        bead.remove();
    if (isFirst) this.#ask();
    else if (changed.has('answer')) this.#receive();
  }

  #receive(): void {
    const frame = this.#frame;
    this.#isAsking = false;
    clearTimeout(this.#timer);
    if (this.#hasFailed || this.#isPaused) return;
    if (frame === undefined) return this.#ask();
    this.#untouchedMs += FRAME_MS;
    if (frame.isSettled && (reducedMotion() || this.#untouchedMs > UNTOUCHED_MS)) return this.#pause();
    if (!reducedMotion()) for (const name of frame.answers) this.#addBead(name);
    this.#timer = setTimeout(() => this.#ask(), FRAME_MS);
  }

  #ask(): void {
    if (this.#isAsking || this.#isPaused || !this.isConnected || document.hidden) return;
    this.#isAsking = true;
    this.send({ type: 'smallCluster', request: { elapsedMs: FRAME_MS } });
  }

  /** One bead stands for one request that the pod has answered. */
  #addBead(pod: string): void {
    const way = this.#pods.find(({ name, isEndpoint }) => name === pod && isEndpoint)?.way;
    if (way === undefined) return;
    const bead = document.createElement('i');
    bead.dataset['way'] = way;
    bead.style.offsetPath = `path("${way}")`;
    this.querySelector('.beads')?.append(bead);
    bead.animate({ offsetDistance: ['0%', '100%'] }, BEAD_MS).onfinish = () => bead.remove();
  }

  #delete(name: string): void {
    this.#isAsking = true;
    this.send({ type: 'smallCluster', request: { elapsedMs: 0, deletePod: name } });
    this.#run();
  }

  #pause(): void {
    this.#isPaused = true;
    for (const animation of this.getAnimations({ subtree: true })) animation.pause();
    this.requestUpdate();
  }

  #run(): void {
    this.#isPaused = false;
    this.#untouchedMs = 0;
    for (const animation of this.getAnimations({ subtree: true })) animation.play();
    this.#ask();
    this.requestUpdate();
  }
}

addStyles(styles);
