// The text that a script is parsed from: its lines, and the errors that were found in it.
import type { ParsedScript } from 'unbash';
import type { Bytes } from '../../program.ts';
import type { Dialect, Script, SyntaxError } from '../syntax.ts';

export class Source {
  readonly text: Bytes;
  readonly dialect: Dialect;
  readonly errors: SyntaxError[];
  /** A here-document has no end. */
  hasOpenText = false;
  /** Reads the script of a command substitution. A function, because words and commands contain each other. */
  readonly readScript: (script: ParsedScript, source: Source, end: ')' | '') => Script;
  readonly #lineEnds: number[] = [];
  readonly #linesBefore: number;

  constructor(
    text: Bytes,
    dialect: Dialect,
    readScript: Source['readScript'],
    linesBefore = 0,
    errors: SyntaxError[] = [],
  ) {
    this.text = text;
    this.dialect = dialect;
    this.readScript = readScript;
    this.errors = errors;
    this.#linesBefore = linesBefore;
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) this.#lineEnds.push(at);
  }

  /** A text that is parsed apart, but belongs to this one. */
  part(text: Bytes, position: number, linesBefore = 0): Source {
    return new Source(text, this.dialect, this.readScript, this.lineAt(position) - linesBefore, this.errors);
  }

  /** The number of line ends before a position. */
  lineAt(position: number): number {
    let low = 0;
    let high = this.#lineEnds.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#lineEnds[middle] ?? 0) < position) low = middle + 1;
      else high = middle;
    }
    return this.#linesBefore + low;
  }

  /** `text` follows `syntax error: `. */
  report(text: string, position: number, isIncomplete = false): void {
    this.errors.push({ text, line: this.lineAt(position), isIncomplete });
  }
}
