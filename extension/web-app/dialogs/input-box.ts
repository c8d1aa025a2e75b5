// Asks for one line of text, and accepts only a valid one. It uses no form, which a sandboxed frame may forbid.
import { html, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import type * as api from 'vscode';
import { showDialog } from './dialog.ts';

export function showInputBox(options: api.InputBoxOptions = {}): Promise<string | undefined> {
  const {
    title = 'Type a value',
    prompt = '',
    placeHolder = '',
    value = '',
    valueSelection = [0, value.length],
    validateInput,
  } = options;
  let text = value;
  let problem = '';
  const select = (field?: Element): void =>
    queueMicrotask(() => (field as HTMLInputElement | undefined)?.setSelectionRange(...valueSelection));
  const content = (close: (result?: string) => void, redraw: () => void): TemplateResult => {
    const check = async (): Promise<boolean> => {
      const checked = text;
      const verdict = (await validateInput?.(checked)) ?? '';
      if (checked !== text) return false;
      problem = typeof verdict === 'string' ? verdict : verdict.message;
      redraw();
      return problem === '';
    };
    const accept = (): void => void check().then((isValid) => isValid && close(text));
    const type = ({ target }: Event): void => {
      text = (target as HTMLInputElement).value;
      void check();
    };
    const press = (event: KeyboardEvent): void => {
      if (event.key !== 'Enter' || event.isComposing) return;
      event.preventDefault();
      accept();
    };
    return html`<p ?hidden=${prompt === ''}>${prompt}</p>
      <input class="field" autofocus autocomplete="off" autocapitalize="off" spellcheck="false" aria-label=${prompt || title}
        aria-invalid=${problem !== ''} placeholder=${placeHolder} .value=${value} ${ref(select)} @input=${type} @keydown=${press}>
      <div class="invalid" role="alert">${problem}</div>
      <div class="buttons">
        <button class="button" @click=${() => close()}>Cancel</button><button class="button primary" @click=${accept}>OK</button>
      </div>`;
  };
  return showDialog(title, content, { kind: 'pick' });
}
