// Buttons and the progress ring as templates. To replace the archived webview toolkit, change this file and
// toolkit-elements.ts.
import { html, nothing, type TemplateResult } from 'lit';
import { addStyles } from './styles.ts';
import styles from './toolkit.css' with { type: 'text' };

export interface ButtonOptions {
  readonly label: string;
  readonly act: () => void;
  readonly secondary?: boolean;
  readonly disabled?: boolean;
  readonly title?: string;
}

export function button(options: ButtonOptions): TemplateResult {
  return html`<vscode-button class="toolkit-button ${options.secondary === true ? 'second' : ''}"
    appearance=${options.secondary === true ? 'secondary' : 'primary'}
    title=${options.title ?? nothing} ?disabled=${options.disabled === true} @click=${options.act}>${options.label}</vscode-button>`;
}

export interface IconButtonOptions {
  readonly label: string;
  readonly content: unknown;
  readonly act: () => void;
  readonly pressed?: boolean;
  readonly disabled?: boolean;
}

export function iconButton(options: IconButtonOptions): TemplateResult {
  const { label, content, act, pressed, disabled = false } = options;
  // The toolkit has no button with a state.
  if (pressed !== undefined) {
    return html`<button class="toolkit-icon ${pressed ? 'on' : ''}" title=${label} aria-label=${label} aria-pressed=${pressed}
      ?disabled=${disabled} @click=${act}>${content}</button>`;
  }
  const name = typeof content === 'string' ? `${content}: ${label}` : label;
  return html`<vscode-button class="toolkit-icon" appearance="icon" title=${label}
    aria-label=${name} ?disabled=${disabled} @click=${act}>${content}</vscode-button>`;
}

/** A progress ring. It always has a text. */
export function progress(label: string): TemplateResult {
  return html`<span class="toolkit-progress"><vscode-progress-ring aria-label=${label}></vscode-progress-ring>${label}</span>`;
}

addStyles(styles);
