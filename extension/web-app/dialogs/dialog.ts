// A modal dialog. Menus are dialogs too, because only a backdrop notices a click on one of the page's frames.
import { html, render, type TemplateResult } from 'lit';
import './dialogs.css';

/** Below an element, or at a point of the window. */
export type Anchor = HTMLElement | { readonly x: number; readonly y: number };

interface DialogOptions {
  /** A class. With `at`, the dialog shows no heading. */
  readonly kind?: string;
  readonly at?: Anchor;
}

const MARGIN_PX = 8;

/** Escape and a click beside the dialog give undefined. The element with `autofocus` gets the keyboard. */
export function showDialog<Result>(
  title: string,
  content: (close: (result?: Result) => void, redraw: () => void) => TemplateResult,
  { kind = 'question', at }: DialogOptions = {},
): Promise<Result | undefined> {
  const dialog = Object.assign(document.createElement('dialog'), { className: kind });
  const before = document.activeElement;
  dialog.setAttribute('aria-label', title);
  return new Promise((resolve) => {
    const close = (result?: Result): void => {
      if (!dialog.isConnected) return;
      dialog.close();
      dialog.remove();
      if (before instanceof HTMLIFrameElement) before.contentWindow?.focus();
      resolve(result);
    };
    const draw = (): void =>
      void render(
        html`<div class="dialog-body">${at === undefined ? html`<h2>${title}</h2>` : ''}${content(close, draw)}</div>`,
        dialog,
      );
    dialog.addEventListener('close', () => close());
    dialog.addEventListener('mousedown', (event) => {
      if (event.target !== dialog) return;
      event.preventDefault();
      close();
    });
    draw();
    // In a sandboxed frame, the browser rejects the attribute with an error.
    const first = dialog.querySelector<HTMLElement>('[autofocus]');
    first?.removeAttribute('autofocus');
    document.body.append(dialog);
    dialog.showModal();
    first?.focus();
    if (at !== undefined) place(dialog, at);
  });
}

/** Resolves with the button that the user has clicked. */
export function askQuestion<Button extends string>(
  message: string,
  detail: string,
  buttons: readonly Button[],
): Promise<Button | undefined> {
  return showDialog<Button>(
    message,
    (close) => html`<p ?hidden=${detail === ''} id="question-detail">${detail}</p>
      <div class="buttons" @keydown=${cancelOnControlC(close)}>
        <button class="button" aria-describedby="question-detail" autofocus @click=${() => close()}>Cancel</button>
        ${buttons.map((button, index) => html`<button class="button ${index === 0 ? 'primary' : ''}" @click=${() => close(button)}>${button}</button>`)}
      </div>`,
  );
}

/** A command in the terminal can open a question, which then has the keyboard. With selected text, the key copies. */
export function cancelOnControlC(close: () => void): (event: KeyboardEvent) => void {
  return ({ ctrlKey, key }) => void (ctrlKey && key === 'c' && String(getSelection()) === '' && close());
}

function place(dialog: HTMLElement, at: Anchor): void {
  const { x, y } =
    at instanceof HTMLElement ? { x: at.getBoundingClientRect().left, y: at.getBoundingClientRect().bottom + 4 } : at;
  const within = (wanted: number, free: number): string =>
    `${Math.max(MARGIN_PX, Math.min(wanted, free - MARGIN_PX))}px`;
  dialog.classList.add('anchored');
  Object.assign(dialog.style, {
    left: within(x, innerWidth - dialog.offsetWidth),
    top: within(y, innerHeight - dialog.offsetHeight),
  });
}
