// Two texts in lines, and the edits that make one of the other. All formats of diff print this.
import { type Edit, findEdits } from '../../../../base/text/line-edits.ts';
import type { Bytes } from '../../../program.ts';

export interface Comparison {
  /** Lines of context. */
  readonly context: number;
  /** What decides whether two lines are equal. */
  readonly normalize: (line: Bytes) => Bytes;
  readonly ignoresBlankLines: boolean;
}

export interface ComparedTexts {
  /** With their newlines. */
  readonly oldLines: readonly Bytes[];
  readonly newLines: readonly Bytes[];
  readonly edits: readonly Edit[];
}

const NO_NEWLINE = '\\ No newline at end of file\n';

export function compareTexts(before: Bytes, after: Bytes, { normalize, ignoresBlankLines }: Comparison): ComparedTexts {
  const [oldLines, newLines] = [splitLines(before), splitLines(after)];
  const edits = findEdits(oldLines.map(normalize), newLines.map(normalize)).filter((edit) => {
    const changed = [...oldLines.slice(edit.from, edit.to), ...newLines.slice(edit.newFrom, edit.newTo)];
    return !ignoresBlankLines || changed.some((line) => line.trim() !== '');
  });
  return { oldLines, newLines, edits };
}

function splitLines(text: Bytes): readonly Bytes[] {
  return text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
}

/** Changes whose context meets are printed together. */
export function groupEdits(edits: readonly Edit[], context: number): readonly (readonly Edit[])[] {
  const groups: Edit[][] = [];
  for (const edit of edits) {
    const last = groups.at(-1);
    const before = last?.at(-1);
    if (last !== undefined && before !== undefined && edit.from - before.to <= 2 * context) last.push(edit);
    else groups.push([edit]);
  }
  return groups;
}

/** Lines with a mark before each. */
export function marked(mark: string, lines: readonly Bytes[]): Bytes {
  return lines.map((line) => (line.endsWith('\n') ? mark + line : `${mark}${line}\n${NO_NEWLINE}`)).join('');
}
