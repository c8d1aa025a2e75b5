// The pieces that the cards of a result and of a known route share, and their look.
import { html, nothing, type TemplateResult } from 'lit';
import { type IconName, icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';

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

addStyles(`
.card.report code{font:12px var(--mono);color:var(--kl-strong);background:none;padding:0}
.card.report b,.card.report h2{font-weight:600;color:var(--kl-strong)}
.card.report h2{margin:0;font-size:13px}
.report-part{display:flex;gap:9px;margin-top:9px;padding-top:9px;border-top:1px solid var(--line)}
.report-part>.icon{margin-top:1px}
.report-part.warning>.icon,.report-part.limit>.icon{color:var(--kl-warnText)}
.report-part.quiet,.report-quiet{color:var(--kl-muted)}
.report-text{flex:1;min-width:0;display:flow-root}
.report-row{display:flex;flex-wrap:wrap;align-items:baseline;justify-content:space-between;column-gap:12px}
.report-row>:first-child{flex:1 1 200px;min-width:0}
.card.report .report-line{flex:0 1 auto;margin-block:-3px;padding:0;font-size:12px}
.report-box{display:flex;align-items:center;gap:8px;min-height:36px;margin-top:8px;padding:4px 5px 4px 10px;border-radius:7px;background:var(--bg);box-shadow:inset 0 0 0 1px var(--line)}
.report-box>.icon{color:var(--kl-muted)}
.report-text .report-box{margin-top:5px}
.report-box>p{flex:1;min-width:0}
.card.report .report-address{font-size:13px}
.card.report .report-box ins{display:inline-block;margin-left:6px;padding:0 4px;border-radius:3px;text-decoration:none;font-weight:600;background:color-mix(in srgb,var(--ok) 24%,var(--bg))}
.card.report .report-box del{display:inline-block;margin-left:6px}
.bar-button.filled.report-button{padding:0 12px;font-weight:600}
.report-also{display:flex;flex-wrap:wrap;align-items:baseline;gap:0 10px;padding:3px 0 0 34px}
.card.report .report-also .link{flex:0 1 auto;margin:0;padding:0;font-family:var(--mono);font-size:12px}
.report-needs{display:grid;grid-template-columns:auto 1fr;gap:3px 12px;margin:4px 0 0}
.report-needs dt{color:var(--kl-muted)}
.report-needs dd{margin:0;min-width:0}
.report-needs+p{padding-top:4px}
.report-facts{margin:0;padding:0;list-style:none}
.report-facts li{display:flex;gap:8px;padding-top:8px}
.report-facts .report-row{flex:1;min-width:0}
.report-facts .card-number{flex:none;width:18px;height:18px;line-height:18px;background:var(--kl-traffic)}
.report-facts .icon{margin:1px}
.report-section{margin-top:10px;padding-top:10px;border-top:1px solid var(--line)}
.card.report .report-lead{padding:2px 0 0 27px}
.report-buttons{display:flex;flex-wrap:wrap;align-items:center;gap:6px 14px;margin-top:14px}
.card.report .report-buttons .link{margin:0;padding:0}
.card.report.beside :is(.report-part,.report-section){margin-top:12px;padding-top:12px}
.card.report.beside .report-body>.report-box{min-height:44px;margin-top:12px;padding-right:8px}
.report-explained p{margin:0 0 8px}
.report-explained ul{margin:0 0 8px;padding-left:18px}
`);
