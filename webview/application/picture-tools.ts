// The row above the Application picture: namespaces, focus and hidden problems at the left; filter and zoom at the
// right.
import { html, nothing, type PropertyValues } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import type { Level } from '../../lab-cluster/pictures/layout-types.ts';
import { menuList, setOpenMenu } from '../menus/menu-list.ts';
import { ViewElement } from '../elements/view-element.ts';
import type { Conductor } from '../store/conductor.ts';
import { type DrawingChoices, withToggled, zoomed } from '../store/drawing-choices.ts';
import { plural } from '../store/format.ts';
import { icon, type IconName } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import type { Hidden, NamespaceRow } from './hidden.ts';
import styles from './picture-tools.css' with { type: 'text' };

export const toolsHeight = 28;
/** From this width on, the row has room for a second folded namespace. */
const wideFrom = 760;

@customElement('kl-picture-tools')
export class PictureTools extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) choices!: DrawingChoices;
  @property({ attribute: false }) hiddenParts!: Hidden;
  /** The level on screen. */
  @property() level: Level = 'pods';
  @property({ type: Number }) width = 0;
  @property({ attribute: false }) fit!: () => void;
  /** Gives the focus back to the picture. */
  @property({ attribute: false }) leave!: () => void;
  @state() private isMenuOpen = false;
  @state() private isFiltering = false;

  async openFilter(): Promise<void> {
    this.isFiltering = true;
    await this.updateComplete;
    this.querySelector('input')?.focus();
  }

  protected override render() {
    const { choices, conductor, level } = this;
    const isWide = this.width >= wideFrom;
    const hasField = this.isFiltering || choices.filter !== '';
    const zoom = (direction: 1 | -1) => () => conductor.setDrawing(zoomed(level, choices.zoom, direction));
    return html`<div class="picture-tools" role="toolbar" aria-label="Picture">
      ${this.#namespaces()}${this.#chips(isWide ? 2 : hasField || this.width < 400 ? 0 : 1)}<span class="grow"></span>
      ${hasField ? this.#filter() : tool('Filter (/)', 'search', () => void this.openFilter())}
      <span class="zoom">${tool('Zoom out (−)', 'minus', zoom(-1))}${tool('Zoom in (+)', 'plus', zoom(1))}${tool('Fit (0)', 'fit', this.fit)}</span>
    </div>`;
  }

  protected override updated(changed: PropertyValues): void {
    if (changed.get('isMenuOpen') !== undefined) setOpenMenu(this.isMenuOpen ? this : undefined);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    if (this.isMenuOpen) setOpenMenu(undefined);
  }

  #toggle(namespace: string): void {
    this.conductor.setDrawing(withToggled(this.choices, namespace));
  }

  #namespaces() {
    const { namespaces } = this.hiddenParts;
    const shown = namespaces.filter(({ isFolded }) => !isFolded);
    const label =
      shown.length === 1 ? shown[0]?.name : shown.length === 0 ? 'Namespaces' : plural(shown.length, 'namespace');
    const items = namespaces.map(({ name, isFolded, problems }) => ({
      label: `${isFolded ? 'Unfold' : 'Fold'} ${name}`,
      keys: problems === 0 ? '' : plural(problems, 'problem'),
      act: () => this.#toggle(name),
    }));
    const close = () => {
      this.isMenuOpen = false;
      this.querySelector('button')?.focus();
    };
    const leave = ({ currentTarget, relatedTarget }: FocusEvent) => {
      if (!(currentTarget as Element).contains(relatedTarget as Node | null)) this.isMenuOpen = false;
    };
    return html`<span class="namespaces" @focusout=${leave}>
      <button class="tool" title="Collapse or expand namespaces" aria-haspopup="menu" aria-expanded=${this.isMenuOpen} ?disabled=${items.length === 0}
        @click=${() => (this.isMenuOpen = !this.isMenuOpen)}><b class="ellipsis">${label}</b>${icon('down', 'size-12')}</button>
      ${this.isMenuOpen ? menuList('Namespaces', items, close) : nothing}</span>`;
  }

  /** The count of hidden problems always has room. The menu has the folded namespaces that have none. */
  #chips(room: number) {
    const { namespaces, focus, workloads, problems, reveal } = this.hiddenParts;
    const { conductor } = this;
    const folded =
      focus !== '' || (problems > 0 && room < 2) ? [] : namespaces.filter(({ isFolded }) => isFolded).slice(0, room);
    const focused = html`<button class="chip focus" title="Show all" @click=${() => conductor.setDrawing({ focus: '' })}>
      <span class="muted">Focus</span> <span class="ellipsis">${focus}</span>${icon('close', 'size-14')}</button>
      ${workloads > 0 && room > 0 && (problems === 0 || room > 1) ? html`<span class="muted">${workloads} hidden</span>` : nothing}`;
    const hidden = html`<button class="chip problems" title="Show ${plural(problems, 'hidden problem')}" @click=${() => conductor.setDrawing(reveal)}>
      ${icon('broken', 'size-14')}${room > 0 && focus === '' ? plural(problems, 'hidden problem') : `${problems} hidden`}</button>`;
    return html`${folded.map((row) => this.#folded(row))}${focus === '' ? nothing : focused}${problems > 0 ? hidden : nothing}`;
  }

  #folded({ name, workloads }: NamespaceRow) {
    const cells = Array.from({ length: Math.min(3, workloads) }, () => html`<i></i>`);
    return html`<button class="chip folded" title="Expand ${name}: ${plural(workloads, 'workload')}" @click=${() => this.#toggle(name)}>
      <span class="ellipsis">${name}</span>${cells}${icon('next', 'size-12')}</button>`;
  }

  #filter() {
    const set = (filter: string) => this.conductor.setDrawing({ filter });
    const key = (event: KeyboardEvent) => {
      if (event.key === 'Escape') set('');
      if (event.key === 'Escape' || event.key === 'Enter') this.leave();
    };
    return html`<label class="filter">${icon('search')}<input type="text" aria-label="Filter by name or label" spellcheck="false"
      placeholder=${this.width < 480 ? 'Filter' : 'Filter by name or label'} .value=${live(this.choices.filter)} @keydown=${key}
      @blur=${() => (this.isFiltering = false)} @input=${({ target }: Event) => set((target as HTMLInputElement).value)}></label>`;
  }
}

function tool(label: string, shape: IconName, act: () => void) {
  return html`<button class="tool" title=${label} aria-label=${label} @click=${act}>${icon(shape)}</button>`;
}

addStyles(styles, { '--tools-height': `${toolsHeight}px` });
