// The ⋯ menu: the story's other actions, what the picture offers, and what every picture has.
import { html, nothing, type PropertyValues } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { withShortNames } from '../../lab-cluster/pictures/legend/short-names.ts';
import { ViewElement } from '../elements/view-element.ts';
import { type MenuItem, menuList, setOpenMenu } from '../menus/menu-list.ts';
import { objectItems } from '../menus/object-items.ts';
import type { Conductor } from '../store/conductor.ts';
import { nameOf } from '../store/format.ts';
import type { ViewState } from '../store/view-state.ts';
import { icon } from '../theme/icons.ts';
import { shortMenu } from '../theme/short-menu.ts';
import { addStyles } from '../theme/styles.ts';
import { iconButton } from '../theme/toolkit.ts';
import { commonItems } from './common-items.ts';
import type { Screen } from './screen.ts';
import styles from './more-menu.css' with { type: 'text' };

@customElement('kl-more')
export class MoreMenu extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) view!: ViewState;
  @property({ attribute: false }) screen!: Screen;
  /** The open menu. Its items stay as they are, so that none moves under the pointer. */
  @state() private items: readonly MenuItem[] | undefined;

  protected override render() {
    const { items } = this;
    const more = (label: string, rest: readonly MenuItem[]): MenuItem => ({ label, act: () => this.#show(rest) });
    const toggle = () => (items === undefined ? this.#open() : this.#close());
    return html`<span class="more" @focusout=${this.#leave}>
      ${iconButton({ label: 'More', content: icon('more'), act: toggle, pressed: items !== undefined })}
      ${items === undefined ? nothing : menuList('More', shortMenu(items, more), () => this.#close())}
    </span>`;
  }

  /** The items act on the moment on screen, so a replay must not move on behind the menu. */
  #open(): void {
    const { transport } = this.screen;
    if (transport?.isPlaying && transport.plays !== 'cluster') transport.playOrPause();
    this.#show(this.#allItems());
  }

  #allItems(): readonly MenuItem[] {
    const { conductor, view, screen } = this;
    const { offers, menuOf } = screen.story;
    const ofStory = offers
      .slice(1)
      .map((offer) => ({ label: withShortNames(offer.label), act: () => conductor.accept(offer) }));
    const commands = menuOf === undefined ? [] : objectItems(view, menuOf, conductor);
    const ofObject = { label: `Actions for ${withShortNames(nameOf(menuOf ?? ''))}…`, act: () => this.#show(commands) };
    const own = [...ofStory, ...(commands.length > 0 ? [ofObject] : []), ...screen.menu];
    const isNew = ({ label }: MenuItem) => offers.every((offer) => offer.label !== label);
    return [...own, ...commonItems(view, conductor, (items) => this.#show(items)).filter(isNew)];
  }

  protected override updated(changed: PropertyValues): void {
    if (changed.has('items') && (changed.get('items') ?? this.items) !== undefined) setOpenMenu(this.items && this);
  }

  #show(items: readonly MenuItem[]): void {
    this.items = items;
  }

  #close(): void {
    this.items = undefined;
    this.querySelector('button')?.focus();
  }

  #leave(event: FocusEvent): void {
    if (!this.contains(event.relatedTarget as Node | null)) this.items = undefined;
  }
}

addStyles(styles);
