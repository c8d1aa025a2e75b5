// The unambiguous form in which sed's command `l` prints a line.
import type { Bytes } from '../../../program.ts';

const WIDTH = 69;
const names: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
};

/** Long lines are folded with a backslash, and `$` marks the end. */
export function visibleLine(text: Bytes): Bytes {
  const lines: Bytes[] = [];
  let line = '';
  for (const byte of text) {
    const isPlain = byte >= ' ' && byte <= '~' && byte !== '\\';
    const shown = isPlain ? byte : (names[byte] ?? `\\${byte.charCodeAt(0).toString(8).padStart(3, '0')}`);
    if (line.length + shown.length > WIDTH) {
      lines.push(`${line}\\\n`);
      line = '';
    }
    line += shown;
  }
  return `${lines.join('')}${line}$\n`;
}
