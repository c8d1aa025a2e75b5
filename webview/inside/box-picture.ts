// The picture of an open box. It is painted anew several times a second, so the pointer and the keys use lasting
// elements above it.
import { html, nothing, type PropertyValues } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import type { BoxPart, Painted } from '../../lab-cluster/pictures/inside/painted-types.ts';
import { reducedMotion, ViewElement } from '../elements/view-element.ts';
import type { Boxes } from '../store/boxes.ts';
import { addStyles } from '../theme/styles.ts';
import type { PathPlace } from '../../lab-cluster/pictures/request/request-types.ts';
import styles from './box-picture.css' with { type: 'text' };

const growth = { duration: 240, easing: 'cubic-bezier(.2,.8,.2,1)' };

@customElement('kl-box')
export class BoxPicture extends ViewElement {
  @property({ attribute: false }) boxes!: Boxes;
  /** The picture grows when this changes. */
  @property() kind = '';
  @property() label = '';
  @property({ attribute: false }) follow: ((place: PathPlace) => void) | undefined;
  @property({ attribute: false }) painted!: Painted;
  @property({ attribute: false }) selected: string | undefined;
  /** The id of a part that stays in sight if the picture scrolls. */
  @property({ attribute: false }) subject: string | undefined;
  /** The part that the Tab key reaches. */
  @state() private stop = '';
  #hadFocus = false;

  protected override render() {
    const { parts } = this.painted;
    this.#hadFocus =
      this.contains(document.activeElement) || (!this.hasUpdated && document.activeElement === document.body);
    const stop = parts.find(({ id }) => id === this.stop) ?? parts[0];
    // A small part may lie on a large one.
    const layers = parts.toSorted((a, b) => b.box.width * b.box.height - a.box.width * a.box.height);
    const handle = (part: BoxPart) => {
      const { id, label, box } = part;
      const isButton = part.opens !== undefined || part.action !== undefined;
      return html`<div class="box-part" data-id=${id} role="img" aria-roledescription=${isButton ? 'button' : 'part'} aria-label=${label}
        title=${label} aria-current=${id === this.selected || nothing} tabindex=${part === stop ? 0 : -1}
        .style=${`left:${box.x}px;top:${box.y}px;width:${box.width}px;height:${box.height}px;z-index:${layers.indexOf(part)}`}
        @focus=${() => (this.stop = id)} @click=${(event: Event) => this.#press(part, event)}
        @keydown=${(event: KeyboardEvent) => this.#key(part, event)}></div>`;
    };
    return html`<div class="box-paper kl-dotted" role="group" aria-label=${this.label}
      aria-description="The up and down keys go from part to part. Enter selects one. Escape goes back.">
      ${paintedSvg(this.painted)}${repeat(parts, ({ id }) => id, handle)}</div>`;
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (this.#hadFocus && document.hasFocus() && !this.contains(document.activeElement))
      this.querySelector<HTMLElement>('[tabindex="0"]')?.focus({ preventScroll: true });
    if (changed.has('painted')) this.#reveal();
    if (changed.has('kind') && !reducedMotion()) this.#grow();
  }

  #reveal(): void {
    const paper = this.querySelector('.box-paper');
    const box = this.painted.parts.find(({ id }) => id === this.subject)?.box;
    if (paper === null || box === undefined) return;
    paper.scrollLeft = Math.min(box.x, box.x + box.width - paper.clientWidth);
    paper.scrollTop = Math.min(box.y, box.y + box.height - paper.clientHeight);
  }

  #grow(): void {
    const [from, to] = [this.follow ? undefined : this.boxes.origin, this.getBoundingClientRect()];
    const transform = from
      ? `translate(${from.left - to.left}px,${from.top - to.top}px) scale(${from.width / to.width},${from.height / to.height})`
      : 'translate(5%,5%) scale(.9)';
    this.querySelector('.box-paper')?.animate({ transform: [transform, 'none'], opacity: [0.3, 1] }, growth);
  }

  #press({ id, opens, action, place }: BoxPart, { target }: Event): void {
    if (opens !== undefined) this.boxes.open(opens, (target as Element).getBoundingClientRect());
    else if (action?.kind === 'follow') this.follow?.(action.place);
    else if (action?.kind === 'select') this.boxes.select(action.id);
    else if (id === this.selected) this.boxes.select(undefined);
    else this.boxes.select(id, place);
  }

  /** Left and right belong to the bar. */
  #key(part: BoxPart, event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const { parts } = this.painted;
    const index = parts.indexOf(part);
    const goals: Readonly<Record<string, number>> = {
      ArrowDown: (index + 1) % parts.length,
      ArrowUp: index - 1,
      Home: 0,
    };
    const goal = goals[event.key];
    if (goal !== undefined) [...this.querySelectorAll<HTMLElement>('.box-part')].at(goal)?.focus();
    else if (event.key === 'Enter') this.#press(part, event);
    else return;
    event.preventDefault();
  }
}

/** The painters escape all texts. */
export function paintedSvg({ width, height, markup }: Painted): unknown {
  return unsafeHTML(`<svg class="kl-picture" aria-hidden="true" width="${width}" height="${height}">${markup}</svg>`);
}

addStyles(styles);
