// The pieces that the cards of a result and of a known route share, and their look.
import { html, nothing, type TemplateResult } from 'lit';
import { type IconName, icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './report-parts.css' with { type: 'text' };

/** Names are between two asterisks, and values between backticks. Everything stays text. */
export function rich(text: string): unknown {
  return text.split(/(`[^`]+`|(?<!\*)\*\*[^*]+\*\*(?!\*))/).map((piece, index) => {
    if (index % 2 === 0) return piece;
    return piece.startsWith('`') ? html`<code>${piece.slice(1, -1)}</code>` : html`<b>${piece.slice(2, -2)}</b>`;
  });
}

export function reportPart(sign: IconName, body: unknown, classes = ''): TemplateResult {
  return html`<div class="report-part ${classes}">${icon(sign)}<div class="report-text">${body}</div></div>`;
}

export function reportButton(label: string, isMain: boolean, act: () => void): TemplateResult {
  return html`<button class="bar-button filled report-button ${isMain ? 'primary' : ''}" @click=${act}>${label}</button>`;
}

export function lineLink(text: string, open: () => void): TemplateResult | typeof nothing {
  return text === ''
    ? nothing
    : html`<button class="link report-line" title="Open ${text}" @click=${open}>${text}</button>`;
}

addStyles(styles);
