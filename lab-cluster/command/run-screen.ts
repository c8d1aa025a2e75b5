// Lays out the short form of `kubelab run` for a terminal: within its width, and with a tone for each part.
import { printable } from '../base/text/printable.ts';
import type { Terminal, Tone, TonedText } from '../host/node/terminal-output.ts';
import type { RunStep } from '../index.ts';
import { withHelpCommands } from './help-references.ts';

/** In a narrower terminal, the actor begins the sentence and has no column. */
const MIN_TEXT_COLUMNS = 44;
const MIN_COLUMNS = 30;
/** It stands for a space at which no line may break. */
const NO_BREAK = '\u2060';

export class RunScreen {
  readonly #terminal: Terminal;
  readonly #columns: number;

  constructor(terminal: Terminal) {
    this.#terminal = terminal;
    this.#columns = Math.max(MIN_COLUMNS, terminal.columns);
  }

  /** A line that does not fit continues below its first word. `sign` tells the tone without colour. */
  say(line: string, tone: Tone = 'plain', sign = ''): void {
    const lead = sign === '' ? (/^ *(?:\u2192 |\d+ s {2})?/.exec(line)?.[0] ?? '') : `${sign} `;
    this.hang([{ text: lead, tone }], [{ text: sign === '' ? line.slice(lead.length) : line, tone }]);
  }

  steps(steps: readonly RunStep[]): void {
    const timeOf = ({ startUs }: RunStep): string => `${(startUs / 1_000_000).toFixed(1)} s`;
    const widest = (textOf: (step: RunStep) => string): number => steps.reduce((most, step) => Math.max(most, textOf(step).length), 0);
    const [timeColumns, actorColumns] = [widest(timeOf), widest(({ actor }) => actor)];
    const hasColumn = this.#columns - timeColumns - actorColumns - 5 >= MIN_TEXT_COLUMNS;
    for (const step of steps) {
      const time: TonedText = { text: `${timeOf(step).padStart(timeColumns)} `, tone: 'faint' };
      const sign: TonedText = { text: step.hasFailed ? '✗ ' : '  ', tone: 'bad' };
      const actor: TonedText = { text: `${step.actor.padEnd(hasColumn ? actorColumns + 1 : 0)} `, tone: 'actor' };
      const text: TonedText = { text: step.text, tone: step.hasFailed ? 'bad' : 'plain' };
      const more: TonedText = { text: step.more === '' ? '' : ` (${step.more.replaceAll(' ', NO_BREAK)})`, tone: 'faint' };
      if (hasColumn) this.hang([time, sign, actor], [text, more]);
      else this.hang([time, sign], [actor, text, more]);
    }
  }

  /** Writes `body` beside `lead`, on as many lines as it needs. */
  hang(lead: readonly TonedText[], body: readonly TonedText[]): void {
    const indent = lead.reduce((sum, { text }) => sum + text.length, 0);
    const parts = body.map(({ text, tone }) => ({ text: printable(withHelpCommands(text)).replaceAll(/[\n\t]/g, ' '), tone }));
    const whole = parts.map(({ text }) => text).join('');
    let start = 0;
    for (const row of rowsOf(whole, Math.max(1, this.#columns - indent))) {
      const from = whole.indexOf(row, start);
      this.#terminal.write([...(start === 0 ? lead : [{ text: ' '.repeat(indent), tone: 'plain' } as const]), ...slice(parts, from, row)]);
      start = from + row.length;
    }
  }
}

/** Rows end at spaces. Only a word that is longer than a row, such as the name of an image, is cut. */
function rowsOf(text: string, columns: number): readonly string[] {
  const row = `\\S.{0,${columns - 1}}`;
  return text.match(new RegExp(`${row}(?= |$)|${row}`, 'gsu'))?.map((each) => each.trimEnd()) ?? [''];
}

/** The pieces of `parts` that make up `row`, which begins at `from` in their text. */
function slice(parts: readonly TonedText[], from: number, row: string): readonly TonedText[] {
  let offset = 0;
  return parts.map(({ text, tone }) => {
    const piece = text.slice(Math.max(0, from - offset), Math.max(0, from + row.length - offset));
    offset += text.length;
    return { text: piece.replaceAll(NO_BREAK, ' '), tone };
  });
}
