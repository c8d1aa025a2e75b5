// Draws the state of nano as a frame: the title, the text, the status row and the two rows of help.
import { cellAt, characterAt, nextColumn } from '../characters.ts';
import { type Cell, cutCells, type Frame, INVERSE, padCells, pushCharacter, textCells } from '../screen.ts';
import { isBefore } from '../vi/text.ts';
import { yamlStyles } from '../yaml-colours.ts';
import type { Nano, Shortcut } from './state.ts';

export const NANO_VERSION = '7.2';

const MAIN_SHORTCUTS: readonly Shortcut[] = [
  ['^G', 'Help'],
  ['^X', 'Exit'],
  ['^O', 'Write Out'],
  ['^R', 'Read File'],
  ['^W', 'Where Is'],
  ['^\\', 'Replace'],
  ['^K', 'Cut'],
  ['^U', 'Paste'],
  ['^T', 'Execute'],
  ['^J', 'Justify'],
  ['^C', 'Location'],
  ['^/', 'Go To Line'],
  ['M-U', 'Undo'],
  ['M-E', 'Redo'],
  ['M-A', 'Set Mark'],
  ['M-6', 'Copy'],
];
const BAR: Cell = { text: ' ', style: INVERSE };

export function editRows({ host }: Nano): number {
  return Math.max(1, host.size.rows - 4);
}

export function drawNano(nano: Nano): Frame {
  const { columns, rows: height } = nano.host.size;
  const { cursor, prompt } = nano;
  const count = editRows(nano);
  if (cursor.line < nano.top - 1 || cursor.line > nano.top + count) nano.top = Math.max(0, cursor.line - (count >> 1));
  nano.top = Math.max(Math.min(nano.top, cursor.line), cursor.line - count + 1);
  const gutter = nano.settings.linenumbers ? Math.max(2, String(nano.lastLine + 1).length) + 1 : 0;
  const width = Math.max(1, columns - gutter);
  // Only the cursor's line scrolls sideways.
  const step = Math.max(1, width - 8);
  const left = nano.cell < width - 1 ? 0 : Math.max(0, nano.cell - 6 - ((nano.cell - 6) % step));
  const text = Array.from({ length: count }, (_, row) => {
    const line = nano.top + row;
    if (line > nano.lastLine) return [];
    const [cells, from] = [lineCells(nano, line), line === cursor.line ? left : 0];
    const shown =
      cells.length > from + width
        ? [...cutCells(cells, from, width - 1), { ...BAR, text: '>' }]
        : cutCells(cells, from, width);
    const number =
      gutter === 0 ? [] : [...textCells(String(line + 1).padStart(gutter - 1), INVERSE), ...textCells(' ')];
    return [...number, ...(from > 0 ? [{ ...BAR, text: '<' }, ...cutCells(shown, 1, width)] : shown)];
  });
  const asked = textCells(prompt?.text ?? '', INVERSE).slice(-(columns - 1));
  const status =
    prompt === undefined
      ? statusRow(nano.status, columns)
      : padCells([...asked, ...textCells(prompt.after ?? '', INVERSE)], columns, BAR);
  const rows = [
    titleRow(nano, columns),
    ...text,
    status,
    ...helpRows(prompt?.shortcuts ?? MAIN_SHORTCUTS, columns),
  ].slice(0, height);
  const place =
    prompt === undefined
      ? { row: 1 + cursor.line - nano.top, column: gutter + nano.cell - left }
      : { row: count + 1, column: asked.length };
  return { rows, cursor: place };
}

function lineCells(nano: Nano, line: number): Cell[] {
  const text = nano.line(line);
  const styles = /\.ya?ml$/.test(nano.name) ? yamlStyles(text) : [];
  const [start, end] = nano.spotlight ?? nano.selection ?? [];
  const cells: Cell[] = [];
  for (let column = 0; column < text.length; column = nextColumn(text, column)) {
    const isSelected =
      start !== undefined && end !== undefined && !isBefore({ line, column }, start) && isBefore({ line, column }, end);
    pushCharacter(
      cells,
      characterAt(text, column),
      isSelected ? INVERSE : (styles[column] ?? ''),
      nano.settings.tabsize,
    );
  }
  return cells;
}

function titleRow({ name, text }: Nano, columns: number): Cell[] {
  const brand = `  GNU nano ${NANO_VERSION}  `;
  const title = `${name || 'New Buffer'}${text.isModified ? ' *' : ''}`;
  const start = Math.max(brand.length, (columns - cellAt(name || title, title.length, 8)) >> 1);
  return padCells(
    textCells(start + title.length > columns ? title.slice(-columns) : brand.padEnd(start) + title, INVERSE),
    columns,
    BAR,
  );
}

function statusRow(status: string, columns: number): Cell[] {
  const cells = status === '' ? [] : cutCells(textCells(`[ ${status} ]`, INVERSE), 0, columns);
  return cells.length === 0 ? [] : [...textCells(' '.repeat((columns - cells.length) >> 1)), ...cells];
}

function helpRows(all: readonly Shortcut[], columns: number): Cell[][] {
  const shortcuts = all.slice(0, Math.floor((columns + 40) / 20) * 2);
  const width = Math.floor(columns / Math.max(5, Math.ceil(shortcuts.length / 2)));
  const cellsOf = ([key, action]: Shortcut): Cell[] =>
    padCells([...textCells(key, INVERSE), ...textCells(` ${action}`)], width);
  return [0, 1].map((row) => shortcuts.filter((_, index) => index % 2 === row).flatMap(cellsOf));
}
