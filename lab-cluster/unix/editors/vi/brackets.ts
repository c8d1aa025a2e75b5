// Finds the bracket that belongs to another, for `%` and for text objects.
import type { Editor } from './editor.ts';
import type { Position } from './text.ts';
import { Walker } from './words.ts';

/**
 * The first `wanted` bracket from a place that no `other` bracket on the way pairs with. Brackets in double quotes do
 * not count.
 */
export function unpairedBracket(ed: Editor, from: Position, wanted: string, other: string): Position | undefined {
  const walker = new Walker(ed, from);
  const isForward = ')]}>'.includes(wanted);
  const quoted = new Map<number, readonly (readonly [number, number])[]>();
  const quoteAt = ({ line, column }: Position): readonly [number, number] | undefined => {
    if (!quoted.has(line)) quoted.set(line, quotedParts(ed.line(line)));
    return quoted.get(line)?.find(([start, end]) => column > start && column < end);
  };
  const startsInQuote = quoteAt(from) !== undefined;
  for (let depth = 0; (isForward ? walker.forward() : walker.backward()) !== 'nothing';) {
    const { character } = walker;
    if ((character !== wanted && character !== other) || (!startsInQuote && quoteAt(walker) !== undefined)) continue;
    if (character === other) depth++;
    else if (depth-- === 0) return walker.position;
  }
  return undefined;
}

/** The partner of the first bracket at or behind the cursor. */
export function matchingBracket(ed: Editor): Position | undefined {
  const pairs = '()[]{}';
  const found = /[()[\]{}]/.exec(ed.line().slice(ed.cursor.column));
  if (found === null) return undefined;
  return unpairedBracket(
    ed,
    { ...ed.cursor, column: ed.cursor.column + found.index },
    pairs.charAt(pairs.indexOf(found[0]) ^ 1),
    found[0],
  );
}

function quotedParts(line: string): readonly (readonly [number, number])[] {
  const quotes = [...line.matchAll(/\\.|"/g)].filter(([text]) => text === '"').map(({ index }) => index);
  return quotes.length % 2 === 1
    ? []
    : quotes.flatMap((start, at) => (at % 2 === 0 ? [[start, quotes[at + 1] ?? 0] as const] : []));
}
