// An open menu: its items, and the keys that move through them.
import { html, type TemplateResult } from 'lit';
import { addStyles } from '../theme/styles.ts';
import styles from './menu-list.css' with { type: 'text' };

export interface MenuItem {
  readonly label: string;
  /** Its shortcut. */
  readonly keys?: string;
  readonly isRare?: boolean;
  readonly act: () => void;
}

/** `close` runs before the action of an item, and for Escape and Tab. */
export function menuList(label: string, items: readonly MenuItem[], close: () => void): TemplateResult {
  const item = ({ label, keys = '', act }: MenuItem, index: number) => {
    const pick = () => {
      close();
      act();
    };
    return html`<button role="menuitem" tabindex=${index === 0 ? 0 : -1} @click=${pick}>
      <span class="grow ellipsis">${label}</span><span class="muted">${keys}</span>
    </button>`;
  };
  return html`<div class="menu" role="menu" aria-label=${label} @keydown=${(event: KeyboardEvent) => move(event, close)}>
    ${items.map(item)}
  </div>`;
}

/**
 * While a menu is open, the parts that it may cover take neither clicks nor the focus. `owner` is undefined when it
 * closes.
 */
export function setOpenMenu(owner: Element | undefined): void {
  for (const part of document.querySelectorAll<HTMLElement>('.panel>:not(.screen-reader)')) {
    part.inert = owner !== undefined && !part.contains(owner);
  }
  owner?.querySelector<HTMLElement>('[role=menuitem]')?.focus();
}

function move(event: KeyboardEvent, close: () => void): void {
  // The shortcuts of the view do not apply inside a menu. Those of the editor do.
  if (!event.ctrlKey && !event.metaKey && event.key !== 'F1') event.stopPropagation();
  const items = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('[role=menuitem]')];
  const at = items.indexOf(event.target as HTMLElement);
  const targets: Readonly<Record<string, number>> = {
    ArrowDown: (at + 1) % items.length,
    ArrowUp: at - 1,
    Home: 0,
    End: -1,
  };
  const target = targets[event.key];
  if (target !== undefined) {
    items.at(target)?.focus();
  } else if (event.key === 'Escape' || event.key === 'Tab') {
    close();
  } else {
    return;
  }
  event.preventDefault();
}

addStyles(styles);
