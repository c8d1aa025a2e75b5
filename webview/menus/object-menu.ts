// The menu of an object or a component in the picture. A right click opens it, and so do the menu key and M while it
// has the focus. A button with `data-menu-of` opens the menu of that object.
import { nothing } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { Conductor } from '../store/conductor.ts';
import { componentChoices } from '../store/fault-choices.ts';
import { nameOf } from '../store/format.ts';
import type { ViewStore } from '../store/view-store.ts';
import { shortMenu } from '../theme/short-menu.ts';
import { addStyles } from '../theme/styles.ts';
import { type MenuItem, menuList, setOpenMenu } from './menu-list.ts';
import { objectItems } from './object-items.ts';
import { ViewElement } from '../elements/view-element.ts';
import styles from './object-menu.css' with { type: 'text' };

interface Opened {
  readonly name: string;
  readonly items: readonly MenuItem[];
  /** Gets the focus back. */
  readonly opener: HTMLElement;
  readonly x: number;
  readonly y: number;
}

@customElement('kl-object-menu')
export class ObjectMenu extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) store!: ViewStore;
  @state() private opened: Opened | undefined;

  override connectedCallback(): void {
    super.connectedCallback();
    this.listen('contextmenu', (event) => this.#open(event, { x: event.clientX, y: event.clientY }));
    this.listen('click', (event) => {
      if ((event.target as Element).closest('[data-menu-of]') !== null) this.#open(event);
    });
    this.listen('keydown', (event) => {
      if (/^m$/i.test(event.key) && !event.ctrlKey && !event.metaKey && !event.altKey) this.#open(event);
    });
    this.listen('focusout', ({ target, relatedTarget }) => {
      if (this.contains(target as Node) && !this.contains(relatedTarget as Node | null)) this.#hide();
    });
  }

  protected override render() {
    const { opened } = this;
    if (opened === undefined) return nothing;
    const shown = shortMenu(opened.items, (label, items) => ({
      label,
      act: () => void (this.opened = { ...opened, items }),
    }));
    return menuList(opened.name, shown, () => this.#close());
  }

  protected override updated(): void {
    const menu = this.querySelector<HTMLElement>('.menu');
    if (menu === null || this.opened === undefined) {
      return;
    }
    menu.style.left = `${Math.max(4, Math.min(this.opened.x, innerWidth - menu.offsetWidth - 4))}px`;
    menu.style.top = `${Math.max(4, Math.min(this.opened.y, innerHeight - menu.offsetHeight - 4))}px`;
    setOpenMenu(this);
  }

  #open(event: Event, pointer?: { readonly x: number; readonly y: number }): void {
    const opener = (event.target as Element).closest<HTMLElement>('[data-object],[data-component],[data-menu-of]');
    const component = opener?.dataset['component'];
    const inner = (event as MouseEvent).button === 2 ? undefined : opener?.dataset['inner'];
    const object = inner ?? opener?.dataset['object'] ?? opener?.dataset['menuOf'] ?? '';
    const items =
      component === undefined
        ? objectItems(this.store.state, object, this.conductor)
        : componentChoices(this.store.state, component, this.conductor);
    if (opener === null || items.length === 0) {
      return;
    }
    event.preventDefault();
    const { left, bottom } = opener.getBoundingClientRect();
    this.opened = { name: component ?? nameOf(object), items, opener, ...(pointer ?? { x: left, y: bottom }) };
  }

  #hide(): void {
    this.opened = undefined;
    setOpenMenu(undefined);
  }

  #close(): void {
    const opener = this.opened?.opener;
    this.#hide();
    // In the Application picture, only the card around a pod takes the focus.
    (opener?.closest<HTMLElement>('g[tabindex]') ?? opener)?.focus();
  }
}

addStyles(styles);
