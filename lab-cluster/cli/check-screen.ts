// Shows a finding of `kubelab check` on a terminal: its sentence, its line with a mark under the mistake, and
// Kubernetes' own message.
import { printable } from '../base/text/printable.ts';
import type { Terminal, Tone } from '../host/node/terminal-output.ts';
import { type Finding, labelOf } from './check-file.ts';

const TONES: Readonly<Record<Finding['severity'], Tone>> = { error: 'bad', warning: 'risky', information: 'actor' };
const MIN_WIDTH = 20;

export function showFinding(terminal: Terminal, finding: Finding): void {
  const { file, line, column, severity, explanation, name, fixes, related = [], excerpt } = finding;
  const label = labelOf(finding);
  const isMistake = label === severity;
  const [tone, margin] = [TONES[isMistake ? severity : 'information'], ' '.repeat(String(line).length + 1)];
  const write = (head: string, text: string, style: Tone): void =>
    terminal.write([
      { text: head, tone: 'faint' },
      { text, tone: style },
    ]);
  terminal.write([
    { text: `${file}:${line}:${column}: `, tone: 'plain' },
    { text: `${label}: `, tone },
    { text: explanation, tone: isMistake ? 'strong' : 'plain' },
    { text: name === undefined ? '' : ` [${name}]`, tone: 'faint' },
  ]);
  if (!isMistake) return;
  if (excerpt !== undefined && excerpt.end > excerpt.start && !isInSecret(excerpt)) {
    const [text, mark] = markedLine(excerpt, column, Math.max(MIN_WIDTH, terminal.columns - margin.length - 4));
    write(` ${line} | `, text, 'plain');
    write(`${margin} | `, mark, tone);
  }
  for (const other of related)
    write(`${margin} = `, `${other.file}:${other.line}:${other.column}: ${other.message}`, 'plain');
  for (const original of excerpt?.original?.split('\n') ?? [])
    write(`${margin} = Kubernetes says: `, original, 'faint');
  for (const title of fixes) write(`${margin} = quick fix: `, title, 'faint');
  terminal.write([]);
}

/** Some CI jobs have a terminal, and their logs must not show the values of a Secret. */
function isInSecret({ text, start }: NonNullable<Finding['excerpt']>): boolean {
  const end = text.indexOf('\n---', start);
  return /\bkind"?: *["']?Secret\b/i.test(text.slice(text.lastIndexOf('\n---', start) + 1, end < 0 ? undefined : end));
}

/** A long line is cut around the mistake, so that the mark stays under it. */
function markedLine(
  { text, start, end }: NonNullable<Finding['excerpt']>,
  column: number,
  width: number,
): readonly [string, string] {
  const shown = (from: number, to: number): string =>
    printable(
      text
        .slice(from, to)
        .replace(/[\r\n].*/s, '')
        .replaceAll('\t', '→ '),
    );
  const isCut = column > width * 0.75;
  const before = isCut ? `…${shown(start - Math.floor(width / 3), start)}` : shown(start - column + 1, start);
  const line = before + shown(start, start + width + 1);
  const length = Math.min(shown(start, Math.min(end, start + width)).length, width - before.length);
  return [
    line.length > width ? `${line.slice(0, width - 1)}…` : line,
    ' '.repeat(before.length) + '^'.repeat(Math.max(1, length)),
  ];
}
