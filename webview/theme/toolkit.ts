// Buttons and the progress ring as templates. To replace the archived webview toolkit, change this file and
// toolkit-elements.ts.
import { html, nothing, type TemplateResult } from 'lit';
import { addStyles } from './styles.ts';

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

addStyles(`
.toolkit-button{height:24px;font-size:13px;white-space:nowrap;border-radius:2px;flex:none}
.toolkit-button::part(control){padding:3px 10px;line-height:16px;font:13px/16px var(--vscode-font-family)}
.toolkit-button.second{background:none;color:var(--fg);border:1px solid color-mix(in srgb,var(--fg) 32%,var(--bg))}
.toolkit-button.second::part(control){padding:2px 9px;color:var(--fg);background:none}
.toolkit-icon{width:28px;height:28px;flex:none;border-radius:4px;color:var(--fg)}
button.toolkit-icon{display:grid;place-items:center}
button.toolkit-icon:hover{background:var(--hover)}
button.toolkit-icon.on:focus-visible{outline:var(--focus) solid var(--vscode-focusBorder)}
.toolkit-icon::part(control){width:100%;height:100%;padding:5px 0;font:12px/16px var(--mono);color:var(--fg);white-space:nowrap}
.toolkit-icon::part(content){display:flex;justify-content:center;align-items:center}
.toolkit-icon.on{background:var(--tint2);outline:1px solid var(--bd)}
.toolkit-icon[disabled]{opacity:.4}
.toolkit-progress{display:flex;gap:8px;align-items:center}
.toolkit-progress vscode-progress-ring{width:16px;height:16px}
`);
