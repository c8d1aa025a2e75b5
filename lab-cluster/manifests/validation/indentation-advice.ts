// Explains a line with wrong indentation by the nearest column above it, where no schema can say where the line
// belongs.
import { counted } from '../../base/text/phrases.ts';
import type { TextChange, SyntaxAdvice } from './manifest-types.ts';

interface Field {
  /** Column of the key, after any `- `. */
  readonly column: number;
  readonly name: string;
  /** Whether the value is on the same line, so that the field cannot contain further lines. */
  readonly hasValue: boolean;
}

/** A larger difference is probably another mistake. */
const MAX_SPACES = 4;

export function indentationAdvice(text: string, start: number): SyntaxAdvice | undefined {
  const [line = '', ...rest] = text.slice(start).split('\n');
  const here = fieldOf(line);
  if (here === undefined) return undefined;
  const open = openFields(text.slice(0, start).split('\n').slice(0, -1));
  const last = open.at(-1);
  if (last === undefined) return undefined;
  // After a field without a value, a new map may begin in any column.
  if (here.column > last.column && !last.hasValue) return undefined;
  if (open.some(({ column }) => column === here.column)) return undefined;
  const nearest = open.reduce((best, field) => (distance(field, here) <= distance(best, here) ? field : best));
  const spaces = distance(nearest, here);
  if (spaces > MAX_SPACES) return undefined;
  const isTooFar = here.column > nearest.column;
  const count = spaces === 1 ? 'one space' : `${spaces} spaces`;
  return {
    message: `\`${here.name}\` is indented ${count} too ${isTooFar ? 'far' : 'little'}: it belongs in the column of \`${nearest.name}\` above.`,
    explanation: `${isTooFar ? 'Unindent' : 'Indent'} \`${here.name}\` by ${counted(spaces, 'space')}, to line it up with \`${nearest.name}\` above.`,
    fixes: [
      {
        title: `Move \`${here.name}\` below \`${nearest.name}\``,
        changes: moveLines(start, [line, ...rest], isTooFar ? -spaces : spaces),
      },
    ],
  };
}

function distance(field: Field, { column }: Field): number {
  return Math.abs(field.column - column);
}

/** The fields whose maps may continue after these lines, the innermost last. */
function openFields(lines: readonly string[]): readonly Field[] {
  const open: Field[] = [];
  let blockColumn: number | undefined;
  for (const line of lines) {
    const indent = line.search(/[^ ]/);
    if (indent < 0 || line[indent] === '#' || line[indent] === '\r') continue;
    if (blockColumn !== undefined && indent > blockColumn) continue;
    blockColumn = /[|>][-+\d]*[ ]*(?:#.*)?\r?$/.test(line) ? indent : undefined;
    const field = fieldOf(line);
    if (field === undefined) continue;
    while ((open.at(-1)?.column ?? -1) >= indent) open.pop();
    open.push(field);
  }
  return open;
}

function fieldOf(line: string): Field | undefined {
  const match = /^([ ]*(?:- +)*)([^\s:#'"{[-][^:#]*|"[^"]*"|'[^']*'):(?:[ ]+([^#\s].*)|[ ]*(?:#.*)?)\r?$/.exec(line);
  return match === null
    ? undefined
    : { column: match[1]?.length ?? 0, name: match[2] ?? '', hasValue: match[3] !== undefined };
}

/** Moves the line and the following lines with at least its indentation, until a line has the correct column. */
function moveLines(start: number, lines: readonly string[], by: number): readonly TextChange[] {
  const indent = lines[0]?.search(/[^ ]/) ?? 0;
  const changes: TextChange[] = [];
  let at = start;
  for (const line of lines) {
    const column = line.search(/[^ \r]/);
    if (column >= 0 && (column < indent || column === indent + by)) break;
    if (column >= 0)
      changes.push(by < 0 ? { start: at, end: at - by, text: '' } : { start: at, end: at, text: ' '.repeat(by) });
    at += line.length + 1;
  }
  return changes;
}
