// The formats of `-o`: tables, JSON and YAML.
import { escapedForHtml } from '../../../api/shared/go/go-values.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { HelmFlag } from './flags.ts';

const FORMATS = ['table', 'json', 'yaml'];

export const outputFlag = {
  type: 'string',
  short: 'o',
  default: 'table',
  values: FORMATS,
  help: 'The format of the output: table, json or yaml.',
  problem: (value) => (FORMATS.includes(value) ? undefined : 'invalid format type'),
} as const satisfies HelmFlag;

/** JSON keeps the order of the fields of `data`. */
export function formatted(format: string, data: unknown, table: () => string): string {
  if (format === 'json') return `${escapedForHtml(JSON.stringify(data))}\n`;
  return format === 'yaml' ? yamlText(data) : table();
}

/**
 * Pads each cell to the width of its column, and separates the cells by tabs. Longer cells are cut. Models
 * gosuri/uitable.
 */
export function tableText(rows: readonly (readonly string[])[], maxWidth = Infinity): string {
  const widths: number[] = [];
  const widthOf = (cell: string): number => cell.split('\n').reduce((most, { length }) => Math.max(most, length), 0);
  for (const row of rows)
    for (const [at, cell] of row.entries()) widths[at] = Math.min(maxWidth, Math.max(widths[at] ?? 0, widthOf(cell)));
  const cut = (cell: string, width = 0): string =>
    cell.length > width ? `${cell.slice(0, Math.max(0, width - 3))}...` : cell;
  const linesOf = (row: readonly string[]): readonly string[] => {
    const cells = row.map((cell, at) => cut(cell, widths[at]).split('\n'));
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
      cells.map((lines, at) => (lines[line] ?? '').padEnd(widths[at] ?? 0)).join('\t'),
    );
  };
  return `${rows.flatMap(linesOf).join('\n')}\n`;
}
