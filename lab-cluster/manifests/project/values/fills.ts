// Replaces parts of a text, and leads from the result back to what the user wrote.
import type { TextChange } from '../../validation/manifest-types.ts';
import type { RenderedDocument } from '../../../clients/rendering/rendering.ts';

/** `fills` are sorted, and do not overlap. */
export function filledText(text: string, fills: readonly TextChange[] = []): string {
  const parts = fills.map((fill, index) => text.slice(fills[index - 1]?.end, fill.start) + fill.text);
  return parts.join('') + text.slice(fills.at(-1)?.end);
}

/** A range that touches a filled value grows to its whole placeholder. */
export function writtenRange(
  range: Omit<TextChange, 'text'>,
  fills: readonly TextChange[] = [],
): Omit<TextChange, 'text'> {
  const written = (offset: number, side: 'start' | 'end'): number => {
    let shift = 0;
    for (const fill of fills) {
      if (offset + shift <= fill.start) break;
      if (offset + shift < fill.start + fill.text.length) return fill[side];
      shift += fill.end - fill.start - fill.text.length;
    }
    return offset + shift;
  };
  return { start: written(range.start, 'start'), end: written(range.end, 'end') };
}

export function filledDocument(document: RenderedDocument, fills: readonly TextChange[]): RenderedDocument {
  return {
    source: document.source,
    text: filledText(document.text, fills),
    originOf(from, to) {
      const { start, end } = writtenRange({ start: from, end: to }, fills);
      return document.originOf(start, end);
    },
  };
}
