// The messages in the corner of the page, with their buttons. They never take the keyboard, and their text stays text.
import { html, render, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type * as api from 'vscode';
import { icon } from '../../../webview/theme/icons.ts';
import { namedIcon, toolButton } from '../theme/icons.ts';
import { askQuestion } from './dialog.ts';

const looks = { info: 'accent', warning: 'warn', error: 'bad', loading: 'spin' } as const;
type Level = keyof typeof looks;

interface Message {
  readonly level: Level;
  text: string;
  readonly buttons: readonly string[];
  readonly answer: (button: string | undefined) => void;
}

/** Older ones appear when the user closes these. */
const MAX_SHOWN = 3;
const INFO_MS = 20_000;

export class Messages {
  readonly element = Object.assign(document.createElement('section'), { className: 'messages' });
  #messages: readonly Message[] = [];
  #focusedBefore: HTMLElement | undefined;

  constructor() {
    this.element.setAttribute('aria-label', 'Messages');
    this.element.setAttribute('aria-live', 'polite');
    this.element.addEventListener('focusin', ({ relatedTarget }) => {
      if (relatedTarget instanceof HTMLElement && !this.element.contains(relatedTarget))
        this.#focusedBefore = relatedTarget;
    });
  }

  /** Takes the arguments of VS Code's functions for messages. */
  show(level: Level, text: string, ...rest: readonly (string | api.MessageOptions)[]): Promise<string | undefined> {
    const buttons = rest.filter((part) => typeof part === 'string');
    const options = rest.find((part) => typeof part === 'object');
    if (options?.modal === true) return askQuestion(text, options.detail ?? '', buttons);
    return new Promise((answer) => {
      const message = { level, text, buttons, answer };
      const expire = (): void =>
        this.element.matches(':hover, :focus-within') ? void setTimeout(expire, INFO_MS) : this.#close(message);
      this.#add(message);
      if (level === 'info') setTimeout(expire, buttons.length === 0 ? INFO_MS : 3 * INFO_MS);
      // The editor goes on showing these problems, and knows when they are corrected.
      else if (buttons.includes('Show Problems')) setTimeout(expire, INFO_MS);
      // As in VS Code, a warning does not stay for ever.
      else if (level === 'warning' && buttons.length === 0) setTimeout(expire, 3 * INFO_MS);
    });
  }

  /** Shows that work goes on, until it is disposed. */
  showWork(text: string, cancel: (() => void) | undefined): { update(text: string): void; dispose(): void } {
    const message: Message = {
      level: 'loading',
      text,
      buttons: cancel ? ['Cancel'] : [],
      answer: (button) => button && cancel?.(),
    };
    this.#add(message);
    return {
      update: (next) => {
        message.text = next;
        this.#draw();
      },
      dispose: () => this.#close(message),
    };
  }

  /** Closes the errors with buttons, such as Restart. In another place, those would act on the wrong cluster. */
  closeErrors(): void {
    for (const message of this.#messages)
      if (message.level === 'error' && message.buttons.length > 0) this.#close(message);
  }

  withdraw(text: string): void {
    for (const message of this.#messages) if (message.text === text) this.#close(message);
  }

  #add(message: Message): void {
    this.withdraw(message.text);
    this.#messages = [...this.#messages, message];
    this.#draw();
  }

  #close(message: Message, button?: string): void {
    const hadFocus = this.element.contains(document.activeElement);
    this.#messages = this.#messages.filter((other) => other !== message);
    this.#draw();
    if (hadFocus && !this.element.contains(document.activeElement))
      (this.element.querySelector('button') ?? this.#focusedBefore)?.focus();
    message.answer(button);
  }

  #draw(): void {
    render(
      repeat(
        this.#messages.slice(-MAX_SHOWN),
        (message) => message,
        (message) => this.#card(message),
      ),
      this.element,
    );
  }

  #card(message: Message): TemplateResult {
    const { level, text, buttons } = message;
    const button = (label: string, index: number): TemplateResult =>
      html`<button class="button ${index === 0 ? 'primary' : ''}" @click=${() => this.#close(message, label)}>${label}</button>`;
    return html`<div class="message" data-level=${level} @keydown=${({ key }: KeyboardEvent) => key === 'Escape' && this.#close(message)}>
      ${namedIcon(level, looks[level])}<p>${text}</p>${toolButton('Close the message', icon('close'), () => this.#close(message))}
      <div class="buttons" ?hidden=${buttons.length === 0}>${buttons.map(button)}</div>
    </div>`;
  }
}
