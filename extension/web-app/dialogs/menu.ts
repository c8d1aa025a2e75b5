// A menu of commands, at a button or at the pointer.
import { html } from 'lit';
import { shortMenu } from '../../../webview/theme/short-menu.ts';
import type { Choice } from '../commands/command-table.ts';
import { type Anchor, showDialog } from './dialog.ts';
import { indexAfter } from './list-keys.ts';

export async function showMenu(title: string, all: readonly Choice[], at: Anchor): Promise<void> {
  if (all.length === 0) return;
  const choices = shortMenu(all, (label, rest) => ({ label, group: label, run: () => showMenu(title, rest, at) }));
  const chosen = await showDialog<Choice>(
    title,
    (
      close,
    ) => html`<div role="menu" aria-label=${title} @keydown=${move} @contextmenu=${(event: Event) => event.preventDefault()}>
      ${choices.map(
        (choice, index) => html`${index > 0 && choice.group !== choices[index - 1]?.group ? html`<hr>` : ''}
          <button role="menuitem" ?autofocus=${index === 0} @click=${() => close(choice)}>${choice.label}</button>`,
      )}
    </div>`,
    { kind: 'menu', at },
  );
  await chosen?.run();
}

function move(event: KeyboardEvent): void {
  const items = [...(event.currentTarget as HTMLElement).querySelectorAll('button')];
  const index = indexAfter(event.key, items.indexOf(event.target as HTMLButtonElement), items.length);
  if (index === undefined) return;
  event.preventDefault();
  items[index]?.focus();
}
