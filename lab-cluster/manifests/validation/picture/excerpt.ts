// Gives a problem its line in a file, with the lines around it. Pure, and small enough for the extension's start.
import type { Place } from '../../../pictures/diagram-types.ts';
import type { Range } from '../field-ranges.ts';

const LINES_ABOVE = 3;
const LINES_BELOW = 1;
/** JSON may have a whole object in one line. */
const MAX_COLUMNS = 160;

export interface ManifestInFile {
  readonly file: string;
  /** The text of one manifest. The excerpt stays inside it, because the next one may be a Secret. */
  readonly text: string;
  /** The line of the file in which that text begins, counted from 1. */
  readonly firstLine: number;
  /** A manifest with a Secret gets no excerpt. */
  readonly hasSecret: boolean;
}

/** `faulty` has offsets in the text of the manifest. */
export function placeIn({ file, text, firstLine, hasSecret }: ManifestInFile, faulty: Range): Place {
  const above = text.slice(0, faulty.start).split('\n');
  const index = above.length - 1;
  const line = firstLine + index;
  if (hasSecret) return { file, line };
  const from = Math.max(0, index - LINES_ABOVE);
  const lines = text
    .trimEnd()
    .split(/\r?\n/, index + 1 + LINES_BELOW)
    .slice(from)
    .map((each) => (each.length > MAX_COLUMNS ? `${each.slice(0, MAX_COLUMNS - 1)}…` : each));
  const column = (offset: number): number => Math.min(offset, lines[index - from]?.length ?? 0);
  const start = above.at(-1)?.length ?? 0;
  return {
    file,
    line,
    excerpt: {
      firstLine: firstLine + from,
      lines,
      start: column(start),
      end: column(start + faulty.end - faulty.start),
    },
  };
}

/** The line that has this offset, counted from 1. */
export function lineAt(text: string, offset: number): number {
  let line = 1;
  for (let at = text.indexOf('\n'); at >= 0 && at < offset; at = text.indexOf('\n', at + 1)) line++;
  return line;
}
