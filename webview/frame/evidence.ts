// The evidence of a story as rows, each with a label and a value. The card shows two of them, and Explain the rest.
import { html, nothing, type TemplateResult } from 'lit';
import type { EvidenceRow, Phrase } from '../../lab-cluster/pictures/flow-types.ts';
import { shortNamesIn } from '../elements/short-name.ts';
import type { CardEvidence, Cell, Linked, Offer } from '../store/caption.ts';
import { ADVICE } from '../store/facts.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './evidence.css' with { type: 'text' };

export interface RankedRow extends Cell {
  /** 1 for the most important row. */
  readonly rank: number;
}

interface Surroundings {
  /** Where the evidence is written. */
  readonly source: string | Linked | undefined;
  /** Follows a link. */
  readonly accept: (offer: Offer) => void;
}

type Table = Extract<CardEvidence, { readonly rows: unknown }>;

/** In their own order. */
export function rowsOf(evidence: CardEvidence | undefined): readonly RankedRow[] {
  if (evidence === undefined) return [];
  const cells = 'cells' in evidence ? evidence.cells : tableRows(evidence);
  const ranked = cells.toSorted((a, b) => urgencyOf(a) - urgencyOf(b));
  return cells.map((cell) => ({ ...cell, rank: ranked.indexOf(cell) + 1 }));
}

/** Values that disagree come first, then the advice, a deadline, and what failed. */
function urgencyOf({ highlight, title, time, mark }: Cell): number {
  const reasons = [highlight !== undefined, title === ADVICE, time?.isDue === true, mark === 'failed', true];
  return reasons.indexOf(true);
}

/** The first cell of a table's row becomes its label. The chosen row leads. */
function tableRows({ columns, rows }: Table): readonly Cell[] {
  const asCell = ({ cells: [first, ...others] }: EvidenceRow): Cell => {
    const parts = others.flatMap(({ value, mark }, index) =>
      value.length === 0 ? [] : [named(columns[index + 1], value, mark)],
    );
    const mark = others.find((cell) => cell.mark === 'failed')?.mark;
    const title = (first?.value ?? [])
      .map((piece) => (typeof piece === 'string' ? piece : Object.values(piece).join('')))
      .join('');
    return {
      title,
      value: parts.flatMap((part, index) => (index === 0 ? part : [' · ', ...part])),
      ...(mark && { mark }),
    };
  };
  return rows.toSorted((a, b) => Number(b.isChosen === true) - Number(a.isChosen === true)).map(asCell);
}

/** A value with a mark explains itself. Others need the title of their column. */
function named(column: string | undefined, value: Phrase, mark: Cell['mark']): Phrase {
  const [name = ''] = column?.split(':') ?? [];
  return name === '' || mark !== undefined ? value : [`${name}: `, ...value];
}

export function evidenceBlock(
  rows: readonly RankedRow[],
  { source, accept }: Surroundings,
  more: readonly TemplateResult[] = [],
): TemplateResult | typeof nothing {
  if (rows.length === 0) return nothing;
  const place =
    source === undefined ? nothing : html`<span class="evidence-source">${withLinks([source].flat(), accept)}</span>`;
  const isStacked = source !== undefined && more.length > 0;
  const side = isStacked ? html`<div class="evidence-side">${place}${more}</div>` : [more, place];
  return html`<div class="evidence"><dl>${rows.map((each) => row(each, accept))}</dl>${side}</div>`;
}

/** The card shows two rows, or one if it lacks room. Its style sheet chooses the count that fits. */
export function cardEvidence(
  evidence: CardEvidence | undefined,
  around: Surroundings,
): TemplateResult | typeof nothing {
  const rows = rowsOf(evidence);
  const more = [1, 2]
    .filter((shown) => rows.length > shown)
    .map((shown) => html`<span class="evidence-more" data-after=${shown}>and ${rows.length - shown} more</span>`);
  return evidenceBlock(
    rows.filter(({ rank }) => rank <= 2),
    around,
    more,
  );
}

function row(
  { title, value, linked = [], count, mark, time, highlight, rank }: RankedRow,
  accept: Surroundings['accept'],
): TemplateResult {
  // A screen reader would read the card again every second.
  const clock =
    time && html`<span class="number ${time.isDue ? 'due' : 'quiet'}" role="timer" aria-live="off">${time.text}</span>`;
  const marked = highlight && html`<mark class="monospace ${highlight.tone}">${breakable(highlight.text)}</mark>`;
  const amount = count === undefined ? nothing : html`<b>${count}</b> `;
  return html`<div class="evidence-row ${title === '' ? 'untitled' : ''}" data-rank=${rank}>
    <dt>${markSign(mark)}${shortNamesIn(title) || html`<span class="screen-reader">Note</span>`}</dt>
    <dd>${clock}${clock && value.length > 0 ? ' · ' : ''}${amount}${phrase(value)}${marked}${withLinks(linked, accept)}</dd></div>`;
}

function withLinks(pieces: Linked, accept: Surroundings['accept']): unknown {
  return pieces.map((piece) =>
    typeof piece === 'string'
      ? piece
      : html`<a class="evidence-link" href="#" title=${piece.tooltip ?? nothing} @click=${(event: Event) => follow(event, piece, accept)}>${piece.label}</a>`,
  );
}

/** VS Code would open the address of a link whose click reaches the page. */
function follow(event: Event, offer: Offer, accept: Surroundings['accept']): void {
  event.preventDefault();
  event.stopPropagation();
  accept(offer);
}

function markSign(mark: Cell['mark']) {
  if (mark === undefined || mark === 'skipped') return nothing;
  return html`<span class=${mark} role="img" aria-label=${mark}>${icon(mark === 'passed' ? 'check' : 'close', 'size-12')}</span>`;
}

export function phrase(pieces: Phrase): unknown {
  return pieces.map((piece) => {
    // A number stays on the line of its unit.
    if (typeof piece === 'string') return shortNamesIn(piece.replace(/(?<=\d) (?=(?:m?s|[kMG]B)\b)/g, '\u00a0'));
    return 'code' in piece
      ? html`<span class="monospace">${breakable(piece.code)}</span>`
      : html`<b>${shortNamesIn(piece.strong)}</b>`;
  });
}

/** A long path wraps after a slash. */
function breakable(code: string): unknown {
  if (!code.startsWith('/')) return shortNamesIn(code);
  return code.split(/(?<=.\/)/).map((part, index) => html`${index === 0 ? nothing : html`<wbr>`}${shortNamesIn(part)}`);
}

addStyles(styles);
