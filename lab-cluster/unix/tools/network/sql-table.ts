// Tables as psql and mysql print them.
import type { Bytes } from '../../program.ts';

type Rows = readonly (readonly (Bytes | null)[])[];

export interface TableStyle {
  /** Without names and count. */
  readonly isBare: boolean;
  readonly isAligned: boolean;
}

export interface SqlTable {
  readonly columns: readonly Bytes[];
  /** Columns with numbers are aligned at the right. */
  readonly numeric: readonly boolean[];
  readonly rows: Rows;
  readonly title?: Bytes;
  /** In place of the number of rows. */
  readonly footer?: Bytes;
}

export function psqlTable(
  { columns, numeric, rows, title, footer }: SqlTable,
  { isBare, isAligned }: TableStyle,
): Bytes {
  const count = isBare ? '' : (footer ?? `(${rows.length} row${rows.length === 1 ? '' : 's'})\n`);
  if (!isAligned)
    return (
      [...(isBare ? [] : [columns]), ...rows].map((row) => `${row.map((cell) => cell ?? '').join('|')}\n`).join('') +
      count
    );
  const widths = widthsOf(columns, rows, '');
  const line = (row: readonly (Bytes | null)[]): Bytes =>
    row
      .map((cell, index) => {
        const [text, width] = [cell ?? '', widths[index] ?? 0];
        if (numeric[index] === true) return ` ${text.padStart(width)}${index === row.length - 1 ? '' : ' '}`;
        return index === row.length - 1 ? ` ${text}` : ` ${text.padEnd(width)} `;
      })
      .join('|');
  const head = columns.map((name, index) => ` ${centered(name, widths[index] ?? 0)} `).join('|');
  const rule = widths.map((width) => '-'.repeat(width + 2)).join('+');
  const above =
    title === undefined ? [] : [' '.repeat(Math.max(0, Math.floor((rule.length - title.length) / 2))) + title];
  return `${[...above, ...(isBare ? [] : [head, rule]), ...rows.map(line)].join('\n')}\n${count}\n`;
}

export function mysqlTable({ columns, numeric, rows }: SqlTable): Bytes {
  const widths = widthsOf(columns, rows, 'NULL');
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const cellOf = (cell: Bytes, index: number, isRight: boolean): Bytes =>
    isRight ? cell.padStart(widths[index] ?? 0) : cell.padEnd(widths[index] ?? 0);
  const line = (row: readonly (Bytes | null)[], isHead = false): Bytes =>
    `| ${row.map((cell, index) => cellOf(cell ?? 'NULL', index, !isHead && numeric[index] === true)).join(' | ')} |`;
  return `${[rule, line(columns, true), rule, ...rows.map((row) => line(row)), rule].join('\n')}\n`;
}

function widthsOf(columns: readonly Bytes[], rows: Rows, nothing: Bytes): readonly number[] {
  return columns.map((name, index) =>
    rows.reduce((most, row) => Math.max(most, (row[index] ?? nothing).length), name.length),
  );
}

function centered(text: Bytes, width: number): Bytes {
  return text.padStart(text.length + Math.floor((width - text.length) / 2)).padEnd(width);
}
