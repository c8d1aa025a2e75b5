// The evidence below the card's sentence: a row of cells, or a small table.
import { html, nothing, type TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import type { EvidenceRow, Phrase } from '../../lab-cluster/pictures/flow-types.ts';
import { hexagonSvg } from '../../lab-cluster/pictures/paint/marks.ts';
import { PARTS } from '../../lab-cluster/pictures/part-table.ts';
import { sentenceText } from '../../lab-cluster/pictures/sequence/texts.ts';
import { shortNamesIn } from '../elements/short-name.ts';
import type { Answer, CardEvidence, Cell, Operation } from '../store/answer.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import { factCells } from './fact-cells.ts';
import { ADVICE } from '../store/facts.ts';

export function evidenceOf(answer: Answer): CardEvidence {
  return answer.evidence ?? { cells: factCells(answer) };
}

export function evidencePart(evidence: CardEvidence, act: (operation: Operation) => void) {
  if ('cells' in evidence) {
    // A card with room for one cell keeps the advice, the next deadline, or what failed.
    const kept =
      evidence.cells.find(({ title }) => title === ADVICE) ??
      evidence.cells.find(({ time }) => time?.isDue) ??
      evidence.cells.find(({ mark }) => mark === 'failed') ??
      evidence.cells[0];
    return evidence.cells.length === 0
      ? nothing
      : html`<div class="evidence">${evidence.cells.map((each) => cell(each, each === kept ? 'cell' : 'cell spare', act))}</div>`;
  }
  const { columns, rows } = evidence;
  const main = rows.find(({ isChosen }) => isChosen) ?? rows[0];
  const heads = columns.map((title) => (title === '' ? html`<td></td>` : html`<th scope="col">${title}</th>`));
  const body = rows.map(
    (row) =>
      html`<tr class=${row.isChosen ? 'chosen' : row === main ? nothing : 'minor'}>${row.cells.map((each, index) => tableCell(each, columns[index]))}</tr>`,
  );
  return html`<div class="evidence"><table><tr class="heads">${heads}</tr>${body}</table></div>`;
}

export function hexagon(badge: NonNullable<Answer['badge']>): unknown {
  return unsafeHTML(hexagonSvg(badge, badge === 'power' || badge === 'bolt' ? 'bad' : PARTS[badge].role));
}

function cell(
  { title, value, count, mark, badge, time, button }: Cell,
  classes: string,
  act: (operation: Operation) => void,
): TemplateResult {
  const sign = button ? icon(button.icon, 'size-14') : badge ? hexagon(badge) : markSign(mark);
  const name =
    sign === nothing && time === undefined ? html`<span class="quiet">${shortNamesIn(title)}</span>` : html`<b>${shortNamesIn(title)}</b>`;
  // A screen reader would read the card again every second.
  const clock = time && html`<span class="number ${time.isDue ? 'due' : 'quiet'}" role="timer" aria-live="off">${time.text}</span>`;
  const isBrief = sentenceText(value).length <= 12;
  const content = html`<span class="cell-title">${sign}${name} ${clock}</span>
    <span class="cell-value ${isBrief ? 'brief' : ''}">${count === undefined ? nothing : html`<b class="count">${count}</b> `}${phrase(value)}</span>`;
  return button === undefined
    ? html`<div class=${classes}>${content}</div>`
    : html`<button class=${classes} @click=${() => act(button.operation)}>${content}</button>`;
}

/** A narrow card has no columns, so each cell names its own. */
function tableCell({ value, mark, share }: EvidenceRow['cells'][number], column = ''): TemplateResult {
  const bar = share === undefined ? nothing : html`<i class="share" .style=${`--share:${share}`}></i>`;
  return html`<td data-column=${column.split(':')[0] || nothing}><span class="table-cell">${markSign(mark)}${bar}<span>${phrase(value)}</span></span></td>`;
}

function markSign(mark: Cell['mark']) {
  if (mark === undefined || mark === 'skipped') return nothing;
  return html`<span class=${mark} role="img" aria-label=${mark}>${icon(mark === 'passed' ? 'check' : 'close', 'size-12')}</span>`;
}

export function phrase(pieces: Phrase): unknown {
  return pieces.map((piece) => {
    // A number stays on the line of its unit.
    if (typeof piece === 'string') return shortNamesIn(piece.replace(/(?<=\d) (?=(?:m?s|[kMG]B)\b)/g, '\u00a0'));
    return 'code' in piece ? html`<span class="monospace">${breakable(piece.code)}</span>` : html`<b>${shortNamesIn(piece.strong)}</b>`;
  });
}

/** A long path wraps after a slash. */
function breakable(code: string): unknown {
  if (!code.startsWith('/')) return shortNamesIn(code);
  return code.split(/(?<=.\/)/).map((part, index) => html`${index === 0 ? nothing : html`<wbr>`}${shortNamesIn(part)}`);
}

addStyles(`
.evidence{display:flex;gap:6px;flex:1 0 auto;font-size:11px;line-height:15px}
.evidence .monospace{font-size:inherit;font-variant-ligatures:none}
.evidence b{font-weight:600;color:var(--kl-strong)}
.evidence .quiet,.evidence th{color:var(--kl-muted);font-weight:400}
.evidence .icon{stroke-width:1.5}
.evidence .passed{color:var(--kl-okText)}
.evidence .failed{color:var(--bad)}
.evidence :is(.passed,.failed) .icon{stroke-width:2.2}
.evidence .due{color:var(--kl-warnText);font-weight:600}
.cell{flex:1 1 auto;display:flex;flex-direction:column;justify-content:center;gap:3px;padding:3px 8px;border-radius:7px;
 background:color-mix(in srgb,var(--kl-run) 8%,transparent);border:1px solid var(--bd)}
body[data-vscode-theme-kind^=vscode-high-contrast] .cell{background:none}
.cell-title{display:flex;align-items:center;gap:5px;white-space:nowrap}
.cell-title>svg{flex:none}
.cell-title>:is(b,.due){font-size:max(12px,1em)}
.cell-value{overflow-wrap:anywhere}
.cell-value.brief{overflow-wrap:normal}
.cell-value.brief:has(b:not(.count)){white-space:nowrap}
.cell:has(wbr~wbr~wbr){flex-shrink:4;min-width:40%}
.cell .count{font-size:20px;line-height:22px;margin-right:3px;vertical-align:-2px}
button.cell{min-height:24px;transition:border-color .15s}
button.cell:hover{border-color:var(--acc)}
button.cell :is(.cell-title,.cell-title b){color:var(--kl-link)}
.evidence table{border-collapse:collapse;width:100%;align-self:center}
.panel .evidence :is(td,th){padding:1px 6px;border:0;text-align:left;white-space:normal}
.panel .evidence .heads>*{padding-block:0}
.table-cell{display:flex;align-items:center;gap:4px}
.evidence .chosen{background:color-mix(in srgb,var(--tone,var(--acc)) 15%,transparent);color:var(--kl-strong);outline:1px solid var(--ring)}
.evidence .chosen td:first-child{border-radius:5px 0 0 5px;font-weight:600}
.evidence .chosen td:last-child{border-radius:0 5px 5px 0;font-weight:600}
.share{flex:none;width:calc(var(--share)*min(84px,14vw));height:7px;border-radius:4px;background:var(--quiet)}
.chosen .share{background:var(--tone,var(--acc))}
`);
