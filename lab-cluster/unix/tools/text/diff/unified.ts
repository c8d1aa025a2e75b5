// Prints the differences of two texts in the unified format.
import type { Edit } from '../../../../base/text/line-edits.ts';
import type { Bytes } from '../../../program.ts';
import { type ComparedTexts, groupEdits, marked } from './compared-texts.ts';

/** `''`: no difference. */
export function unifiedDiff(texts: ComparedTexts, context: number): Bytes {
  return groupEdits(texts.edits, context)
    .map((group) => printHunk(group, texts, context))
    .join('');
}

function printHunk(edits: readonly Edit[], { oldLines, newLines }: ComparedTexts, context: number): Bytes {
  const [first, last] = [edits[0], edits.at(-1)];
  if (first === undefined || last === undefined) return '';
  const before = Math.min(context, first.from);
  const end = Math.min(oldLines.length, last.to + context);
  const parts = [
    `@@ -${range(first.from - before, end)} +${range(first.newFrom - before, last.newTo + end - last.to)} @@\n`,
  ];
  let at = first.from - before;
  for (const edit of edits) {
    parts.push(marked(' ', oldLines.slice(at, edit.from)));
    parts.push(marked('-', oldLines.slice(edit.from, edit.to)), marked('+', newLines.slice(edit.newFrom, edit.newTo)));
    at = edit.to;
  }
  parts.push(marked(' ', oldLines.slice(at, end)));
  return parts.join('');
}

/** An empty range names the line before it. */
function range(from: number, end: number): string {
  const count = end - from;
  if (count === 0) return `${from},0`;
  return count === 1 ? `${from + 1}` : `${from + 1},${count}`;
}
