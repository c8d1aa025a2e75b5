// Writes the lines of the `kubelab` command to its terminal. It adds colours and erases the line of progress. No other
// control sequence passes it.
import { printable } from '../../base/text/printable.ts';

/** Receives the printed lines. Tests collect them. */
export interface Output {
  out(line: string): void;
  err(line: string): void;
  /** Like `out` for each line, but with fewer writes. */
  readonly outAll?: (lines: Iterable<string>) => void;
  /** Absent if standard output is a pipe or a file. */
  readonly terminal?: Terminal | undefined;
}

export interface Terminal {
  readonly columns: number;
  /** Writes one line. */
  write(parts: readonly TonedText[]): void;
  /** Replaces the last, unfinished line. An empty text removes it. */
  showProgress(text: string): void;
}

export interface TonedText {
  readonly text: string;
  readonly tone: Tone;
}

export type Tone = keyof typeof STYLES;

/** The terminal's theme decides what these colours look like. */
const STYLES = { plain: '', faint: '2', strong: '1', actor: '36', good: '32', risky: '33', bad: '31' } as const;
const DEFAULT_COLUMNS = 80;
const WRITE_LENGTH = 16_384;

export const terminalOutput: Output = {
  out: (line) => void process.stdout.write(`${printable(line)}\n`),
  err: (line) => void process.stderr.write(`${printable(line)}\n`),
  outAll: (lines) => writeLines(process.stdout, lines),
  get terminal() {
    return terminalOf(process.stdout, process.env);
  },
};

interface Stream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  write(text: string): unknown;
}

export function writeLines(stream: Stream, lines: Iterable<string>): void {
  let text = '';
  for (const line of lines) {
    text += `${printable(line)}\n`;
    if (text.length < WRITE_LENGTH) continue;
    stream.write(text);
    text = '';
  }
  stream.write(text);
}

export function terminalOf(
  stream: Stream,
  environment: Readonly<Record<string, string | undefined>>,
): Terminal | undefined {
  if (stream.isTTY !== true) return undefined;
  const isDumb = environment['TERM'] === 'dumb';
  const hasColour = !environment['NO_COLOR'] && !isDumb;
  const columns = stream.columns || DEFAULT_COLUMNS;
  const styled = ({ text, tone }: TonedText): string =>
    hasColour && tone !== 'plain' && text.trim() !== ''
      ? `\x1b[${STYLES[tone]}m${printable(text)}\x1b[0m`
      : printable(text);
  return {
    columns,
    write: (parts) => void stream.write(`${parts.map(styled).join('')}\n`),
    showProgress(text) {
      if (!isDumb) stream.write(`\r\x1b[K${styled({ text: text.slice(0, columns - 1), tone: 'faint' })}`);
    },
  };
}
