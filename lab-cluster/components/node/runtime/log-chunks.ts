// Reads a log in chunks. A log can have millions of short lines, so only its tail is ever split into single ones.
import type { Micros } from '../../../base/sim/sim.ts';

/** What was logged at one instant: lines with their ends. The last line may lack its end. */
export interface LogChunk {
  readonly atUs: Micros;
  readonly text: string;
}

export interface LogLine {
  readonly atUs: Micros;
  /** Without its end. */
  readonly text: string;
  /** The process ended, or has not printed more, without a line end. */
  readonly isPartial: boolean;
}

/** The chunks that hold the last `count` lines, and nothing else. */
export function tailOf(chunks: readonly LogChunk[], count: number): readonly LogChunk[] {
  const tail: LogChunk[] = [];
  let left = count;
  for (const { atUs, text } of chunks.toReversed()) {
    if (left === 0) break;
    let start = text.length;
    for (; left > 0 && start > 0; left--) start = start === 1 ? 0 : text.lastIndexOf('\n', start - 2) + 1;
    tail.push({ atUs, text: text.slice(start) });
  }
  return tail.reverse();
}

export function lastLinesOf(chunks: readonly LogChunk[], count: number): readonly LogLine[] {
  return tailOf(chunks, count).flatMap(({ atUs, text }) =>
    text.split(/(?<=\n)/).map((line) => ({ atUs, text: line.replace(/\n$/, ''), isPartial: !line.endsWith('\n') })),
  );
}

/** With `prefixAt`, each line begins with the prefix for its time. */
export function joinLog(chunks: readonly LogChunk[], prefixAt?: (atUs: Micros) => string): string {
  return chunks.map(({ atUs, text }) => (prefixAt === undefined ? text : prefixLines(text, prefixAt(atUs)))).join('');
}

function prefixLines(text: string, prefix: string): string {
  return text === '' ? '' : prefix + text.slice(0, -1).replaceAll('\n', `\n${prefix}`) + text.slice(-1);
}
