// Draws the state of vi as a frame: the text with its colours and selection, and the last line.
import { cellAt, characterAt, controlText, nextColumn, withoutTrailingBlanks } from '../characters.ts';
import { isNamedKey } from '../keys.ts';
import {
  BLANK,
  type Cell,
  cutCells,
  type Frame,
  INVERSE,
  padCells,
  pushCharacter,
  textCells,
  wrapCells,
} from '../screen.ts';
import { yamlStyles } from '../yaml-colours.ts';
import type { Editor, Message } from './editor.ts';
import { Failure } from './failure.ts';
import { compilePattern, type Match } from './pattern.ts';
import { type Region, selectedRegion } from './region.ts';
import { matchesIn } from './search.ts';
import { bottomLine, gutterWidth, showLine, textColumns, textRows } from './view.ts';

const STYLES = {
  filler: '94',
  number: '33',
  match: '30;103',
  column: '100',
  error: '97;41',
  question: '32',
  mode: '1',
} as const;
const VISUAL_NAMES = { characters: 'VISUAL', lines: 'VISUAL LINE', block: 'VISUAL BLOCK' } as const;
const RULER_WIDTH = 18;
const KEYS_WIDTH = 10;

export function drawEditor(ed: Editor): Frame {
  const { rows, cursor } = drawText(ed);
  const { columns, rows: height } = ed.host.size;
  const bottom = ed.prompt === undefined ? drawMessages(ed) : wrapCells([...textCells(ed.prompt.text), BLANK], columns);
  const all = [...rows, ...bottom].slice(-height);
  if (ed.prompt !== undefined) {
    const cell = cellAt(ed.prompt.text, ed.prompt.column, 8);
    return {
      rows: all,
      cursor: { row: Math.max(0, height - bottom.length + Math.floor(cell / columns)), column: cell % columns },
    };
  }
  const isAsking = ed.messages.at(-1)?.kind === 'question';
  return {
    rows: all,
    cursor: isAsking ? { row: height - 1, column: Math.min(columns - 1, bottom.at(-1)?.length ?? 0) } : cursor,
  };
}

function drawText(ed: Editor): Frame {
  const { view, options } = ed;
  const focus = ed.spotlight?.start ?? ed.cursor;
  showLine(ed, focus.line);
  const [height, width, gutter] = [textRows(ed), textColumns(ed), gutterWidth(ed)];
  const cell = options.list ? lineCellsOf(ed, focus.line, undefined, focus.column).length : ed.cursorCell;
  if (options.wrap) view.left = 0;
  else if (cell < view.left || cell >= view.left + width) view.left = Math.max(0, cell - (width >> 1));
  const selection = ed.visual && selectedRegion(ed, ed.visual);
  const rows: Cell[][] = [];
  let cursor = { row: 0, column: 0 };
  for (let line = view.top; line <= ed.lastLine && rows.length < height; line++) {
    const cells = decorate(ed, line, lineCellsOf(ed, line, selection), cell);
    let parts = options.wrap ? wrapCells(cells, width) : [cutCells(cells, view.left, width)];
    if (line === focus.line) {
      const row = options.wrap ? Math.floor(cell / width) : 0;
      const hidden = Math.max(0, row - height + 1);
      parts = [...parts, ...(row === parts.length ? [[]] : [])].slice(hidden);
      cursor = { row: Math.min(height - 1, rows.length + row - hidden), column: gutter + ((cell - view.left) % width) };
    } else if (rows.length + parts.length > height)
      parts.splice(height - rows.length - 1, parts.length, textCells('@@@', STYLES.filler));
    for (const [index, part] of parts.slice(0, height - rows.length).entries())
      rows.push([...textCells(index === 0 ? numberOf(ed, line, gutter) : ' '.repeat(gutter), STYLES.number), ...part]);
  }
  while (rows.length < height) rows.push(textCells('~', STYLES.filler));
  return { rows, cursor };
}

function numberOf({ options, cursor }: Editor, line: number, gutter: number): string {
  if (gutter === 0) return '';
  if (options.relativenumber && options.number && line === cursor.line) return String(line + 1).padEnd(gutter);
  return `${String(options.relativenumber ? Math.abs(line - cursor.line) : line + 1).padStart(gutter - 1)} `;
}

/** The cells of a line, or of its part before the column `until`. */
function lineCellsOf(ed: Editor, line: number, selection: Region | undefined, until?: number): Cell[] {
  const text = ed.line(line);
  const { list, listchars, tabstop } = ed.options;
  const signs = new Map(
    list ? listchars.split(',').map((item) => [item.split(':')[0], Array.from(item.slice(item.indexOf(':') + 1))]) : [],
  );
  const styles = stylesOf(ed, line);
  const trailing = withoutTrailingBlanks(text).length;
  const cells: Cell[] = [];
  for (let at = 0; at <= text.length && at !== until; at = at < text.length ? nextColumn(text, at) : at + 1) {
    const character = characterAt(text, at);
    const isSelected =
      selection !== undefined && covers(selection, line, at, cells.length) && (character !== '' || at === 0);
    const space = (at >= trailing ? signs.get('trail') : undefined) ?? signs.get('space');
    const sign =
      character === ''
        ? signs.get('eol')
        : character === ' '
          ? space
          : character === '\t'
            ? signs.get('tab')
            : undefined;
    const isSpecial = sign !== undefined || (character === '\t' ? list : controlText(character) !== undefined);
    const style = isSelected ? INVERSE : isSpecial ? STYLES.filler : (styles[at] ?? '');
    if (sign !== undefined) {
      const width = character === '\t' ? tabstop - (cells.length % tabstop) : 1;
      for (let index = 0; index < width; index++) pushCharacter(cells, sign[Math.min(index, 1)] ?? ' ', style);
    } else if (character === '\t' && list) cells.push(...textCells('^I', style));
    else if (character !== '' || isSelected) pushCharacter(cells, character || ' ', style, tabstop);
  }
  return cells;
}

function covers(
  { shape, start, end, left = 0, right = 0 }: Region,
  line: number,
  column: number,
  cell: number,
): boolean {
  if (line < start.line || line > end.line) return false;
  if (shape === 'block') return cell >= left && cell < right;
  return (
    shape === 'lines' || ((line > start.line || column >= start.column) && (line < end.line || column < end.column))
  );
}

function stylesOf(ed: Editor, line: number): readonly string[] {
  const styles = ed.features.colours && ed.options.filetype === 'yaml' ? [...yamlStyles(ed.line(line))] : [];
  styles.length = ed.line(line).length;
  for (const { start, end } of shownMatches(ed, line)) styles.fill(STYLES.match, start, end);
  const { spotlight } = ed;
  return spotlight?.start.line === line
    ? styles.fill(INVERSE, spotlight.start.column, spotlight.start.column + spotlight.length)
    : styles;
}

function shownMatches(ed: Editor, line: number): readonly Match[] {
  if (!ed.options.hlsearch || !ed.showsMatches || ed.search === undefined) return [];
  try {
    return [...matchesIn(ed, compilePattern(ed.search.pattern, ed.options), line)];
  } catch (error) {
    if (error instanceof Failure) return [];
    throw error;
  }
}

/** Adds the cursor's line and column. */
function decorate(ed: Editor, line: number, cells: Cell[], cursorCell: number): readonly Cell[] {
  const add = (cell: Cell, style: string): Cell => ({
    text: cell.text,
    style: cell.style === '' ? style : `${cell.style};${style}`,
  });
  if (line === ed.cursor.line) {
    const isUnderlined = ed.options.cursorline && ed.visual === undefined;
    return isUnderlined
      ? padCells(cells, Math.max(cells.length, textColumns(ed))).map((cell) => add(cell, '4'))
      : cells;
  }
  if (!ed.options.cursorcolumn || (ed.options.wrap && cursorCell >= Math.max(cells.length, textColumns(ed))))
    return cells;
  const padded = padCells(cells, Math.max(cells.length, cursorCell + 1));
  return padded.with(cursorCell, add(padded[cursorCell] ?? BLANK, STYLES.column));
}

function drawMessages(ed: Editor): Cell[][] {
  const { columns, rows } = ed.host.size;
  const cellsOf = ({ text, kind }: Message): Cell[] => textCells(text, kind === undefined ? '' : STYLES[kind]);
  const last = ed.messages.at(-1);
  if (last?.kind === 'question')
    return ed.messages.slice(-rows).flatMap((message) => wrapCells(cellsOf(message), columns));
  const whole = last === undefined ? textCells(modeText(ed), STYLES.mode) : cellsOf(last);
  const left =
    whole.length < columns ? whole : [...textCells('<'), ...cutCells(whole, whole.length - columns + 2, columns)];
  const keys = ed.options.showcmd && ed.mode === 'normal' ? pendingText(ed) : '';
  const right = keys.slice(-KEYS_WIDTH + 1).padEnd(KEYS_WIDTH) + (ed.options.ruler ? rulerText(ed) : '');
  const shown = left.length + RULER_WIDTH + KEYS_WIDTH < columns ? right : right.slice(KEYS_WIDTH);
  const room = columns - 1 - shown.length;
  return [left.length < room ? [...padCells(left, room), ...textCells(shown)] : left];
}

function modeText({ mode, visual, options, recording }: Editor): string {
  const name = visual === undefined ? (mode === 'normal' ? '' : mode.toUpperCase()) : VISUAL_NAMES[visual.shape];
  const shown =
    name === '' || !options.showmode ? '' : `-- ${name}${options.paste && visual === undefined ? ' (paste)' : ''} --`;
  return recording === undefined ? shown : `${shown}recording @${recording.register}`;
}

function pendingText(ed: Editor): string {
  if (ed.typed !== '' || ed.visual === undefined)
    return Array.from(ed.typed.slice(-KEYS_WIDTH), (key) => (isNamedKey(key) ? '' : (controlText(key) ?? key))).join(
      '',
    );
  const { shape, start, end, left = 0, right = 0 } = selectedRegion(ed, ed.visual);
  const lines = end.line - start.line + 1;
  if (shape === 'block') return `${lines}x${Number.isFinite(right) ? right - left : '$'}`;
  return String(shape === 'characters' && lines === 1 ? Math.max(1, end.column - start.column) : lines);
}

function rulerText(ed: Editor): string {
  const [column, cell] = [ed.line() === '' && ed.mode === 'normal' ? 0 : ed.cursor.column + 1, ed.cursorCell + 1];
  const [above, below] = [ed.view.top, ed.lastLine - bottomLine(ed)];
  const part =
    below === 0
      ? above === 0
        ? 'All'
        : 'Bot'
      : above === 0
        ? 'Top'
        : `${Math.floor((above * 100) / (above + below))}%`;
  const place = `${ed.text.isEmpty ? 0 : ed.cursor.line + 1},${column}${column === cell ? '' : `-${cell}`}`;
  return `${place.padEnd(RULER_WIDTH - 5)} ${part.padStart(3)}`;
}
