// Steps through the characters of a line, and measures them in cells of the screen. A column is an index in the string.

const WIDE =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{20000}-\u{3fffd}\p{Emoji_Presentation}]/u;
const CHARACTER = /[^]\p{Mn}*/uy;

/** The character with its combining marks. Empty at the end of the line. */
export function characterAt(line: string, column: number): string {
  if (!(line.charCodeAt(column + 1) >= 0x300)) return line.charAt(column);
  CHARACTER.lastIndex = column;
  return CHARACTER.exec(line)?.[0] ?? '';
}

export function nextColumn(line: string, column: number): number {
  return Math.min(line.length, column + characterAt(line, column).length);
}

export function previousColumn(line: string, column: number): number {
  let at = Math.min(column, line.length) - 1;
  while (at > 0 && line.charCodeAt(at) >= 0x300 && /[\udc00-\udfff]|\p{Mn}/u.test(line.charAt(at))) at--;
  return Math.max(0, at);
}

/** How a character that would command the terminal is shown. Undefined for all others. */
export function controlText(character: string): string | undefined {
  const code = character.charCodeAt(0);
  if (code < 32 || code === 127) return `^${String.fromCharCode(code ^ 64)}`;
  return code >= 0x80 && code < 0xa0 ? `<${code.toString(16)}>` : undefined;
}

/** `cell`: where the character begins. */
export function cellsOf(character: string, cell: number, tabStop: number): number {
  if (character === '\t') return tabStop - (cell % tabStop);
  return controlText(character)?.length ?? (character >= '\u1100' && WIDE.test(character) ? 2 : 1);
}

/** The cell in which a column begins. */
export function cellAt(line: string, column: number, tabStop: number): number {
  let cell = 0;
  for (let at = 0; at < column && at < line.length; at = nextColumn(line, at))
    cell += cellsOf(characterAt(line, at), cell, tabStop);
  return cell;
}

/** The column that covers a cell, or the length of a shorter line. */
export function columnAt(line: string, wanted: number, tabStop: number): number {
  let cell = 0;
  for (let at = 0; at < line.length; at = nextColumn(line, at)) {
    cell += cellsOf(characterAt(line, at), cell, tabStop);
    if (cell > wanted) return at;
  }
  return line.length;
}

export function indentOf(line: string): string {
  return /^[ \t]*/.exec(line)?.[0] ?? '';
}

export function isBlank(text: string): boolean {
  return indentOf(text).length === text.length;
}

export function withoutTrailingBlanks(line: string): string {
  let end = line.length;
  while (line[end - 1] === ' ' || line[end - 1] === '\t') end--;
  return line.slice(0, end);
}
