// The architecture diagram in the view. It takes plain properties and sends events, and knows neither the store nor the
// conductor.
import { html, type PropertyValues } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { Architecture } from '../../lab-cluster/pictures/architecture/architecture-types.ts';
import { mainCountdown } from '../../lab-cluster/pictures/architecture/countdown.ts';
import {
  type PaintedArchitecture,
  paintArchitecture,
} from '../../lab-cluster/pictures/architecture/paint-architecture.ts';
import { holds } from '../../lab-cluster/pictures/architecture/seating.ts';
import type { Flow, PartKind } from '../../lab-cluster/pictures/flow-types.ts';
import { PartLayer } from '../application/part-layer.ts';
import { ViewElement } from '../elements/view-element.ts';
import { memo } from '../store/memo.ts';
import { emptyPicture, type Picture } from '../store/picture.ts';
import { drawingMeasure } from '../theme/measure.ts';
import { addStyles } from '../theme/styles.ts';
import { architectureOf } from '../../lab-cluster/explain/view-model/architecture/architecture-of.ts';
import type { ArchitectureFilter } from '../../lab-cluster/explain/symptoms/architecture.ts';
import { runBeads } from './beads.ts';
import styles from './architecture-element.css' with { type: 'text' };

const EVERYWHERE = { x: -1e6, y: -1e6, width: 2e6, height: 2e6 };

@customElement('kl-architecture')
export class ArchitectureElement extends ViewElement {
  @property({ attribute: false }) picture: Picture = emptyPicture;
  @property({ attribute: false }) width = 0;
  @property({ attribute: false }) height = 0;
  @property({ attribute: false }) flow: Flow | undefined;
  /** From 1. With 0 there is no replay, and the new steps of the flow run as beads. */
  @property({ attribute: false }) step = 0;
  /** The clock of the countdowns. By default the time of the picture. */
  @property({ attribute: false }) nowUs: number | undefined;
  @property({ attribute: false }) selected = '';
  @property({ attribute: false }) taught: readonly PartKind[] | undefined;
  /** Takes parts out of the diagram before it is painted. */
  @property({ attribute: false }) filter: ArchitectureFilter | undefined;
  @property({ attribute: false }) showsSystemPods = false;
  @property({ attribute: false }) isLive = false;
  @state() isUnfolded = false;
  readonly #layer = new PartLayer();
  #painted: PaintedArchitecture | undefined;
  #opened: string | undefined;

  /** The arguments of these two only say when to compute again. */
  readonly #cluster = memo(
    (..._changes: unknown[]) => this.filter?.(architectureOf, this.picture, this) ?? architectureOf(this.picture, this),
  );
  readonly #paint = memo((cluster: Architecture, ..._changes: unknown[]) => {
    const { width, height, flow, step, selected, taught, isLive, picture, nowUs = picture.timeUs } = this;
    // A node stays opened while the user selects what is in it.
    const machine = [...cluster.planes, ...cluster.workers].find((each) => holds(each, selected))?.name;
    this.#opened = selected === `nodes/${machine}` || machine === this.#opened ? machine : undefined;
    const choices = {
      flow,
      step,
      selected,
      taught,
      opened: this.#opened,
      isUnfolded: this.isUnfolded,
      canSkip: isLive,
    };
    return paintArchitecture({ cluster, width, height, nowUs, measure: drawingMeasure(), ...choices });
  });

  protected override render() {
    // Time and heartbeats alone change nothing that is painted.
    const { revision: _revision, heartbeats: _heartbeats, timeUs, ...lists } = this.picture;
    const cluster = this.#cluster(...Object.values(lists), this.filter, this.showsSystemPods);
    const seconds = cluster.countdowns
      .slice(0, 3)
      .map(({ atUs }) => Math.ceil((atUs - (this.nowUs ?? timeUs)) / 1_000_000));
    const choices = [this.step, this.step > 0 && this.flow, this.selected, this.taught, this.isLive, this.isUnfolded];
    this.#painted = this.#paint(cluster, this.width, this.height, drawingMeasure(), seconds.join(), ...choices);
    const { width, height, scale } = this.#painted.plan;
    const [across, down] = [Math.floor(width * scale + 0.01), Math.floor(height * scale + 0.01)];
    const overflow = across > this.width || down > this.height ? 'auto' : 'hidden';
    return html`<div class="architecture kl-dotted" .style=${`width:${this.width}px;height:${this.height}px;overflow:${overflow}`}>
      <svg class="kl-picture" role="group" aria-label="Architecture of the cluster" width=${across} height=${down}
        aria-description="The up and down keys follow a request through the components. Enter selects one."
        viewBox="0 0 ${width} ${height}" @click=${this.#click} @keydown=${this.#key}></svg>
      <div class="architecture-beads" aria-hidden="true"></div>
    </div>`;
  }

  protected override updated(changed: PropertyValues<this>): void {
    const [root, beads, painted] = [
      this.querySelector('svg'),
      this.querySelector('.architecture-beads'),
      this.#painted,
    ];
    if (root === null || beads === null || painted === undefined) return;
    const isFirst = root.firstChild === null;
    this.#layer.draw(root, painted.parts, this.selected, EVERYWHERE);
    if (isFirst) this.#layer.setStop(painted.stops[0]?.key ?? '');
    const { flow, step, picture } = this;
    const { scale } = painted.plan;
    const before = changed.has('flow') ? changed.get('flow') : flow;
    if (changed.has('step') || changed.has('width') || changed.has('height')) beads.replaceChildren();
    const current = flow?.steps[step - 1];
    if (current && (changed.has('step') || before?.root !== flow?.root)) {
      runBeads(beads, painted.pathsOf(current), scale, 'order');
    }
    if (current && (changed.has('step') || changed.has('height') || before?.root !== flow?.root))
      this.#reveal(painted, step);
    if (step > 0 || !this.isLive || changed.has('isLive')) return;
    if (flow !== before) {
      const seen = new Set(before?.steps.map(({ span }) => span));
      runBeads(
        beads,
        (flow?.steps ?? []).filter(({ span }) => !seen.has(span)).flatMap(painted.pathsOf),
        scale,
        'order',
      );
    }
    const earlier = changed.get('picture')?.heartbeats;
    if (earlier === undefined || earlier === picture.heartbeats || beads.childElementCount > 5) return;
    const beating = Object.entries(picture.heartbeats ?? {}).flatMap(([node, revision]) =>
      earlier[node] === revision ? [] : [node],
    );
    runBeads(beads, beating.map(painted.heartbeatPath), scale, 'heartbeat');
  }

  /** A diagram that has to scroll shows the subject of the step, or else its number. */
  #reveal({ plan: { width, height, scale, band } }: PaintedArchitecture, step: number): void {
    if (width * scale <= this.width + 1 && height * scale <= this.height + 1) return;
    const scroller = this.querySelector('.architecture');
    if (band && scroller) scroller.scrollTop = (band.y - 6) * scale;
    else this.#layer.groupOf(`step ${step}`)?.scrollIntoView({ block: 'nearest', inline: 'center' });
  }

  /** The view itself selects what has `data-object` or `data-component`. */
  #click({ target }: Event): void {
    const part = this.#layer.partAt(target);
    if (part && this.#painted?.stops.includes(part)) this.#layer.setStop(part.key);
    const control = part && this.#layer.groupOf(part.key)?.querySelector('[data-step],[data-action]');
    const [number, action] = [control?.getAttribute('data-step'), control?.getAttribute('data-action')];
    const send = (type: string, detail?: object) =>
      this.dispatchEvent(new CustomEvent(type, { detail, bubbles: true, composed: true }));
    if (number) send('kl-step', { number: Number(number) });
    else if (action === 'skip') send('kl-skip', { atUs: mainCountdown(this.picture.due ?? [])?.atUs });
    else if (action === 'close') send('kl-deselect');
    else if (action === 'fold') this.isUnfolded = !this.isUnfolded;
  }

  #key(event: KeyboardEvent): void {
    const stops = this.#painted?.stops ?? [];
    const own = this.#layer.partAt(event.target)?.key;
    if (own === undefined || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const index = stops.findIndex(({ key }) => key === own);
    // In a replay, left and right belong to the timeline.
    const sideways = this.step === 0 ? { ArrowRight: index + 1, ArrowLeft: index - 1 } : {};
    const goals: Readonly<Record<string, number | undefined>> = {
      ArrowDown: index + 1,
      ArrowUp: index - 1,
      Home: 0,
      End: -1,
      ...sideways,
    };
    const goal = goals[event.key];
    if (goal !== undefined) {
      const key = stops.at(goal % stops.length)?.key ?? own;
      this.#layer.setStop(key);
      this.#layer.groupOf(key)?.focus();
    } else if (event.key === 'Enter' || event.key === ' ')
      event.target?.dispatchEvent(new CustomEvent('click', { bubbles: true }));
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
}

addStyles(styles);
