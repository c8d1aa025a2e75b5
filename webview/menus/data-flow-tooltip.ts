// Shows the data flow of the component under the mouse or with the focus, and highlights its lines to the API server.
import { html, nothing } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { Conductor } from '../store/conductor.ts';
import { flowOf } from '../store/data-flow.ts';
import { placeOf } from '../store/places.ts';
import type { ViewData } from '../store/view-data.ts';
import type { ViewStore } from '../store/view-store.ts';
import { addStyles } from '../theme/styles.ts';
import { flowList } from '../explanation/flow-list.ts';
import { ViewElement } from '../elements/view-element.ts';
import styles from './data-flow-tooltip.css' with { type: 'text' };

/** A mouse that only passes a component opens nothing. */
const restMs = 700;
/** The explanation of a component lists all. */
const maxItems = 6;

@customElement('kl-flow')
export class DataFlowTooltip extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) store!: ViewStore;
  /** A property, so that the card renders again when the writes arrive. */
  @property({ attribute: false }) flows: ViewData['flows'] = [];
  @state() private pointed: HTMLElement | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  override connectedCallback(): void {
    super.connectedCallback();
    const partOf = ({ target }: Event) =>
      (target as Element).closest<HTMLElement>('kl-architecture [data-component]') ?? undefined;
    this.listen('pointerover', (event) => this.#point(partOf(event)));
    this.listen('focusin', (event) =>
      this.#point((event.target as Element).matches(':focus-visible') ? partOf(event) : undefined),
    );
    this.listen('pointerout', ({ relatedTarget }) => relatedTarget === null && this.#point(undefined));
    this.listen('click', () => this.#point(undefined));
    this.listen('keydown', ({ key }) => !key.startsWith('Arrow') && this.#point(undefined));
  }

  #point(part: HTMLElement | undefined): void {
    clearTimeout(this.#timer);
    if (part === this.pointed) {
      return;
    }
    this.pointed?.removeAttribute('aria-describedby');
    this.pointed = undefined;
    if (part !== undefined) {
      this.conductor.loadFlows();
      this.#timer = setTimeout(() => (this.pointed = part), restMs);
    }
  }

  get #component(): string {
    return this.pointed?.dataset['component'] ?? '';
  }

  protected override render() {
    const component = this.#component;
    const lines = component === '' ? [] : flowOf(this.store.state, component);
    const { title } = placeOf(component);
    return lines.length === 0
      ? nothing
      : html`<div class="flow-card" id="flow-card" role="tooltip"><b>${title}</b>${flowList(lines, maxItems)}</div>`;
  }

  protected override updated(): void {
    const card = this.querySelector<HTMLElement>('.flow-card');
    const component = card === null ? undefined : this.#component;
    for (const edge of document.querySelectorAll<SVGElement>('[data-edge]')) {
      edge.toggleAttribute('data-flowing', component === 'kube-apiserver' || edge.dataset['edge'] === component);
    }
    if (card === null || this.pointed === undefined) {
      return;
    }
    this.pointed.setAttribute('aria-describedby', card.id);
    // The lines of the picture are vertical, so the tooltip stands beside the component.
    const { left, right, top, bottom } = this.pointed.getBoundingClientRect();
    const { offsetWidth, offsetHeight } = card;
    const beside = right + offsetWidth + 8 <= innerWidth ? right + 4 : left - offsetWidth - 4;
    const isBeside = beside >= 4;
    const below = bottom + 28;
    const y = isBeside ? top : below + offsetHeight <= innerHeight ? below : top - offsetHeight - 6;
    card.style.left = `${Math.max(4, Math.min(isBeside ? beside : left, innerWidth - offsetWidth - 4))}px`;
    card.style.top = `${Math.max(4, Math.min(y, innerHeight - offsetHeight - 4))}px`;
  }
}

addStyles(styles);
