// One area of the page, with tabs. It never moves their elements, because a frame that moves loads again.
import { html, nothing, render, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { icon } from '../../../webview/theme/icons.ts';
import { indexAfter } from '../dialogs/list-keys.ts';
import { toolButton } from '../theme/icons.ts';
import { EventEmitter } from '../values/api-values.ts';

export interface Tab {
  readonly label: string;
  readonly element: HTMLElement;
  /** Tabs with a lower rank stand further left. Default: 0. */
  readonly rank?: number;
  /** With this, the user can close the tab. */
  readonly close?: (() => void) | undefined;
  focus?(): void;
  setVisible?(isVisible: boolean): void;
}

let panels = 0;

export class Pane {
  readonly element = document.createElement('section');
  /** The free part of the bar. */
  readonly tools = Object.assign(document.createElement('div'), { className: 'pane-tools' });
  readonly body = Object.assign(document.createElement('div'), { className: 'pane-body' });
  readonly #name: string;
  readonly #panels = new Map<Tab, HTMLElement>();
  readonly #changes = new EventEmitter<void>();
  readonly #wishes = new EventEmitter<void>();
  /** The last one is in front. */
  #recent: readonly Tab[] = [];
  #visible: Tab | undefined;
  #isCovered = false;

  readonly onChange = this.#changes.event;
  /** Fires when the user should see this pane. A phone shows only one. */
  readonly onWanted = this.#wishes.event;

  constructor(className: string, name: string) {
    this.#name = name;
    this.element.className = `pane ${className}`;
    this.element.setAttribute('aria-label', name);
    this.update();
  }

  get active(): Tab | undefined {
    return this.#recent.at(-1);
  }

  /** Adds a tab behind the others. */
  add(tab: Tab): void {
    if (this.#panels.has(tab)) return;
    const panel = Object.assign(document.createElement('div'), { id: `panel-${++panels}`, className: 'pane-panel' });
    panel.setAttribute('role', 'tabpanel');
    panel.append(tab.element);
    this.body.append(panel);
    this.#panels.set(tab, panel);
    this.#recent = [tab, ...this.#recent];
    this.update();
  }

  show(tab: Tab, { preserveFocus = false } = {}): void {
    this.add(tab);
    this.#recent = [...this.#recent.filter((other) => other !== tab), tab];
    this.update();
    if (!preserveFocus) this.focus();
  }

  remove(tab: Tab): void {
    const hadFocus = this.element.contains(document.activeElement);
    this.#panels.get(tab)?.remove();
    this.#panels.delete(tab);
    this.#recent = this.#recent.filter((other) => other !== tab);
    this.update();
    if (hadFocus && !this.element.contains(document.activeElement)) this.focus();
  }

  focus(): void {
    this.#wishes.fire();
    if (this.active?.focus === undefined) this.#focusBar();
    else this.active.focus();
  }

  setCovered(isCovered: boolean): void {
    if (isCovered === this.#isCovered) return;
    this.#isCovered = isCovered;
    this.update();
  }

  /** Call this when a label has changed. */
  update(): void {
    const { active } = this;
    for (const [tab, panel] of this.#panels) {
      panel.classList.toggle('is-covered', tab !== active);
      panel.setAttribute('aria-label', tab.label);
    }
    this.element.dataset['tabs'] = String(this.#panels.size);
    this.element.classList.toggle('is-closable', active?.close !== undefined);
    render(html`${this.#bar()}${this.body}`, this.element);
    this.#changes.fire();
    const before = this.#visible;
    this.#visible = this.#isCovered ? undefined : this.active;
    if (before === this.#visible) return;
    before?.setVisible?.(false);
    this.#visible?.setVisible?.(true);
  }

  #bar(): TemplateResult {
    const { active } = this;
    const tabs = [...this.#panels.keys()].sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0));
    const button = (tab: Tab, index: number): TemplateResult => {
      const press = (event: KeyboardEvent): void => {
        const next =
          tabs[indexAfter(event.key.replace('Right', 'Down').replace('Left', 'Up'), index, tabs.length) ?? -1];
        if (next === undefined) return;
        event.preventDefault();
        this.show(next, { preserveFocus: true });
        this.#focusBar();
      };
      return html`<button role="tab" aria-selected=${tab === active} aria-controls=${this.#panels.get(tab)?.id}
        tabindex=${tab === active ? 0 : -1} @click=${() => this.show(tab)} @keydown=${press}>${tab.label}</button>`;
    };
    return html`<div class="pane-bar">
      <div role="tablist" aria-label=${this.#name} ?hidden=${tabs.length === 0}>${repeat(tabs, (tab) => tab, button)}</div>
      ${this.tools}${active?.close === undefined ? nothing : toolButton(`Close ${active.label}`, icon('close'), active.close)}
    </div>`;
  }

  #focusBar(): void {
    this.element.querySelector<HTMLElement>('.pane-bar button:not([tabindex="-1"])')?.focus();
  }
}
