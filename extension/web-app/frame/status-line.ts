// Stands for VS Code's status bar: the newest short message, and the items that the user can click.
import { html, render, type TemplateResult } from 'lit';
import { ownerItemId } from '../../window/status-bar.ts';
import { splitIcon } from '../theme/icons.ts';
import { Disposable } from '../values/api-values.ts';

interface StatusItem {
  text: string;
  tooltip?: string;
  command?: string;
  show(): void;
  hide(): void;
  dispose(): void;
}

export class StatusLine {
  readonly element = Object.assign(document.createElement('div'), { className: 'status-line' });
  readonly #execute: (command: string) => unknown;
  readonly #showOwner: (item: StatusItem | undefined) => void;
  readonly #messages = new Set<{ text: string }>();
  readonly #items = new Set<StatusItem>();

  /** `showOwner` gets the item that says whose cluster runs. */
  constructor(execute: (command: string) => unknown, showOwner: (item: StatusItem | undefined) => void) {
    this.#showOwner = showOwner;
    this.#execute = execute;
    this.#draw();
  }

  show(text: string, timeoutMs?: number): Disposable {
    const shown = this.#add({ text });
    if (timeoutMs !== undefined) setTimeout(() => shown.dispose(), timeoutMs);
    return shown;
  }

  showWork(title: string): { update(text: string): void; dispose(): void } {
    const message = { text: '' };
    const update = (text: string): void => this.#change(() => (message.text = `$(loading~spin) ${text}`));
    update(title);
    return Object.assign(this.#add(message), { update });
  }

  createItem(id: string): StatusItem {
    let text = '';
    const hide = (): void => this.#change(() => this.#items.delete(item));
    const setText = (next: string): void => this.#change(() => (text = next));
    const item: StatusItem = {
      get text() {
        return text;
      },
      set text(next) {
        setText(next);
      },
      show: () => this.#change(() => this.#items.add(item)),
      hide,
      dispose: hide,
    };
    return id === ownerItemId
      ? Object.assign(item, { show: () => this.#showOwner(item), hide: () => this.#showOwner(undefined) })
      : item;
  }

  #add(message: { text: string }): Disposable {
    this.#change(() => this.#messages.add(message));
    return new Disposable(() => this.#change(() => this.#messages.delete(message)));
  }

  #change(change: () => unknown): void {
    change();
    this.#draw();
  }

  #draw(): void {
    const { icon, text } = splitIcon([...this.#messages].at(-1)?.text ?? '');
    const button = ({ text: label, tooltip = '', command }: StatusItem): TemplateResult =>
      html`<button class="button" title=${tooltip} @click=${() => command && this.#execute(command)}>${splitIcon(label).text}</button>`;
    render(
      html`${icon}<span class="ellipsis" role="status" title=${text}>${text}</span>${[...this.#items].map(button)}`,
      this.element,
    );
    this.element.classList.toggle('is-empty', text === '' && this.#items.size === 0);
  }
}
