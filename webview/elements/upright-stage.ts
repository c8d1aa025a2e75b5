// The upright picture, for short and narrow panels. It is one tab stop; arrow keys move between its parts.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query } from 'lit/decorators.js';
import type { PacketWalk } from '../../lab-cluster/index.ts';
import type { Box } from '../layout/boxes.ts';
import { type Direction, nextBox } from '../layout/next-box.ts';
import { memo } from '../store/memo.ts';
import { podLabel, shortReason } from '../store/pods.ts';
import type { Step } from '../store/trace-model.ts';
import { plural } from '../store/format.ts';
import { addStyles, boxStyle } from '../theme/styles.ts';
import type { UprightScene } from '../views/stage-model.ts';
import { uprightModel, type UprightModel } from '../views/upright-model.ts';
import { podName, type UprightPod } from '../views/upright-nodes.ts';
import type { MessageLayer } from './message-layer.ts';
import './message-layer.ts';
import { podGlyph } from './pod-glyph.ts';
import { controlPlane, spot } from './upright-control.ts';
import { uprightEdges, uprightLines } from './upright-edges.ts';
import { membersStrip } from './upright-members.ts';
import { nodeBox, restBox } from './upright-node.ts';
import { packetLegs, packetMarks } from './upright-internet-traffic.ts';
import { ViewElement } from './view-element.ts';

const directions: Readonly<Record<string, Direction>> = { ArrowUp: 'up', ArrowDown: 'down', ArrowLeft: 'left', ArrowRight: 'right' };

@customElement('kl-upright')
export class UprightStage extends ViewElement {
  @property({ attribute: false }) scene!: UprightScene;
  @property({ attribute: false }) walk: PacketWalk | undefined;
  /** Selected object or component, or empty. */
  @property({ attribute: false }) selected = '';
  /** `pods/namespace/name` of the pod that the current step is about, or empty. */
  @property({ attribute: false }) followed = '';
  /** No component works at the moment. */
  @property({ type: Boolean }) idle = false;
  @property({ type: Boolean }) moving = true;
  @query('kl-messages') private readonly messages!: MessageLayer | null;

  readonly #model = memo((scene: UprightScene, walk: PacketWalk | undefined, selected: string, followed: string) =>
    uprightModel({ ...scene.input, walk, selected, followed }),
  );
  #playedWay: string | undefined;

  get #now(): UprightModel {
    return this.#model(this.scene, this.walk, this.selected, this.followed);
  }

  /** Shows the messages of a recorded step. */
  play(step: Step, durationMs: number): void {
    this.messages?.play(step, uprightLines(this.#now), durationMs);
  }

  protected override render(): TemplateResult {
    const model = this.#now;
    const { geometry, route } = model;
    const classes = `upright ${geometry.tight ? 'tight' : ''} ${geometry.stacked ? 'stacked' : ''} ${this.moving ? 'moving' : ''}`;
    return html`<div class=${classes} @keydown=${this.#keys} @focusin=${this.#focus}>
      ${
        geometry.hasControlPlane
          ? html`<svg class="overlay" aria-hidden="true">${uprightEdges(model)}</svg>
              ${controlPlane(model, { selected: this.selected, idle: this.idle })}${membersStrip(model)}`
          : nothing
      }
      ${model.nodes.map((column, index) => {
        const box = geometry.nodes[index];
        return box === undefined ? nothing : nodeBox(column, box, model);
      })}
      ${this.#rest(model)}${this.#tray(model)}
      ${route === undefined ? nothing : html`<svg class="overlay" aria-hidden="true">${packetLegs(route)}</svg>${packetMarks(model)}`}
      <kl-messages></kl-messages>
    </div>`;
  }

  #rest(model: UprightModel) {
    const { rest, geometry, nodes } = model;
    const box = geometry.nodes[nodes.length];
    return rest === undefined || box === undefined ? nothing : restBox(rest, box, model);
  }

  /** The pods without a node, and the reason. */
  #tray({ geometry, waiting, input }: UprightModel) {
    const { tray } = geometry;
    if (tray === undefined) {
      return nothing;
    }
    const { font } = input;
    const label = geometry.stacked ? 'No node' : 'No node yet';
    const widths = waiting.map((pod) => 34 + 7.3 * podName(pod.row, 140, false).length);
    let end = font.width(label, 12) + 12;
    let shown = 0;
    while (shown < waiting.length && end + (widths[shown] ?? 0) <= tray.w - (shown < waiting.length - 1 ? 60 : 0)) {
      end += (widths[shown] ?? 0) + 6;
      shown++;
    }
    const reasons = shortReason(waiting.find((pod) => pod.row.reason !== '')?.row.reason ?? '');
    // A narrow picture shows the first reason only. The title has all reasons.
    const reason = geometry.stacked ? (reasons.split(', ')[0] ?? reasons) : reasons;
    const more = waiting.length - shown;
    let x = tray.x + font.width(label, 12) + 12;
    const pods = waiting.slice(0, shown).map((pod, index) => {
      const box = { x, y: tray.y, w: widths[index] ?? 0, h: tray.h };
      x += box.w + 6;
      return this.#waitingPod(pod, box);
    });
    const rest = shown === 0 ? plural(more, 'pod') : `${more} more`;
    return html`<div class="upright-tray" .style=${boxStyle(tray)}>
      <span class="muted">${label}</span>
      ${pods}${more > 0 ? html`<span class="muted" title=${plural(waiting.length, 'pod')}>${rest}</span>` : nothing}
      ${reason === '' ? nothing : html`<span class="muted ellipsis" title=${reasons}>${reason}</span>`}
    </div>`;
  }

  #waitingPod(pod: UprightPod, box: Box) {
    const { row, object, followed, selected } = pod;
    const label = podLabel(row);
    return html`<button class="upright-pod ${followed ? 'followed' : ''} ${selected ? 'selected' : ''}" tabindex="-1" data-at=${spot(box)}
      data-object=${object} aria-description=${label} title="${label}${row.reason === '' ? '' : `. ${row.reason}`}">
      ${podGlyph(row, followed, 14)}<span class="name">${podName(row, 140, false)}</span>
    </button>`;
  }

  protected override updated(changed: PropertyValues): void {
    const { route } = this.#now;
    if (changed.has('walk') && route !== undefined) {
      this.#playedWay = route.way;
      this.messages?.playPacket({ way: route.way, arrived: route.lost === undefined });
    } else if (route?.way !== this.#playedWay) {
      this.messages?.stopPacket();
    }
    if (this.querySelector('[data-at][tabindex="0"]') === null) {
      this.querySelector('[data-at]')?.setAttribute('tabindex', '0');
    }
  }

  #keys(event: KeyboardEvent): void {
    const direction = directions[event.key];
    const from = (event.target as HTMLElement).closest<HTMLElement>('[data-at]');
    if (direction === undefined || from === null || event.shiftKey) {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
    const items = [...this.querySelectorAll<HTMLElement>('[data-at]')];
    items[nextBox(items.map(boxAt), boxAt(from), direction)]?.focus();
  }

  /** The Tab key returns to the part that had the focus last. */
  #focus(event: FocusEvent): void {
    const target = event.target as HTMLElement;
    if (target.dataset['at'] !== undefined) {
      this.querySelector('[data-at][tabindex="0"]')?.setAttribute('tabindex', '-1');
      target.setAttribute('tabindex', '0');
    }
  }
}

function boxAt(item: HTMLElement) {
  const [x = 0, y = 0, w = 0, h = 0] = (item.dataset['at'] ?? '').split(',').map(Number);
  return { x, y, w, h };
}

addStyles(`
kl-upright{position:absolute;inset:0;display:block}
.upright{position:absolute;inset:0;overflow:clip}
.upright-tray{position:absolute;display:flex;align-items:center;gap:6px;font-size:12px;white-space:nowrap;overflow:hidden}
.upright-tray>span:not(.ellipsis){flex:none}
.upright-tray>.ellipsis{min-width:0}
.upright-tray .upright-pod{position:static;display:flex;gap:6px;height:24px;flex:none;padding:0 6px 0 4px}
`);
