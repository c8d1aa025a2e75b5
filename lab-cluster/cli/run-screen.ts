// Lays out the short form of `kubelab run` for a terminal: within its width, and with a tone for each part.
import { plainLine, wrappedRows } from '../base/text/wrapped-rows.ts';
import { flowLines } from '../pictures/flow-lines.ts';
import type { Flow } from '../pictures/flow-types.ts';
import type { Output, Terminal, Tone, TonedText } from '../host/node/terminal-output.ts';
import { withHelpCommands } from './help-references.ts';

const MIN_COLUMNS = 30;
const PIPE_COLUMNS = 140;

/** Prints the screen of a try. A pipe gets whole lines. */
export function printScreen(
  output: Output,
  linesFor: (columns: number) => readonly Record<'lead' | 'body', readonly TonedText[]>[],
): void {
  const { terminal } = output;
  for (const { lead, body } of linesFor(Math.max(MIN_COLUMNS, terminal?.columns ?? PIPE_COLUMNS))) {
    if (terminal !== undefined) new RunScreen(terminal).hang(lead, body);
    else output.out(plainLine({ lead, body }));
  }
}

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

  flow(flow: Flow): void {
    for (const line of flowLines(flow, { columns: this.#columns })) this.#terminal.write(line);
  }

  /** Writes `body` beside `lead`, on as many lines as it needs. */
  hang(lead: readonly TonedText[], body: readonly TonedText[]): void {
    const indent = lead.reduce((sum, { text }) => sum + text.length, 0);
    const parts = body.map(({ text, tone }) => ({ text: withHelpCommands(text), tone }));
    for (const [index, row] of wrappedRows(parts, Math.max(1, this.#columns - indent)).entries())
      this.#terminal.write([...(index === 0 ? lead : [{ text: ' '.repeat(indent), tone: 'plain' } as const]), ...row]);
  }
}
