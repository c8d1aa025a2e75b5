// Finds the next match of a pattern in the text of vi.
import { nextColumn } from '../characters.ts';
import type { Editor } from './editor.ts';
import { refuse } from './failure.ts';
import { compilePattern, type Match, type Pattern } from './pattern.ts';
import type { Position } from './text.ts';

/** Makes a pattern the one that `n` repeats. An empty one stands for the last. */
export function usePattern(ed: Editor, typed: string, isForward = ed.search?.isForward ?? true): Pattern {
  const pattern = typed || (ed.search?.pattern ?? refuse('E35: No previous regular expression'));
  ed.search = { pattern, isForward };
  ed.showsMatches = true;
  ed.registers.set('/', { shape: 'characters', lines: [pattern] });
  return compilePattern(pattern, ed.options);
}

/** A line, with those below it that a match can reach. */
export function searchedText(ed: Editor, { lineBreaks }: Pattern, line: number): string {
  return lineBreaks === 0 ? ed.line(line) : `${ed.text.lines.slice(line, line + lineBreaks + 1).join('\n')}\n`;
}

export function* matchesIn(ed: Editor, pattern: Pattern, line: number): Generator<Match, void> {
  const text = searchedText(ed, pattern, line);
  const { length } = ed.line(line);
  for (let match = pattern.find(text, 0); match !== undefined;) {
    yield match;
    const from = match.end > match.start ? match.end : nextColumn(text, match.end);
    match = from >= length ? undefined : pattern.find(text, from);
  }
}

export interface Found {
  readonly start: Position;
  readonly length: number;
  readonly hasWrapped: boolean;
}

export function findMatch(
  ed: Editor,
  pattern: Pattern,
  from: Position,
  { isForward }: { readonly isForward: boolean },
): Found | undefined {
  const { count } = ed.text.lines;
  for (let step = 0; step <= count; step++) {
    const unwrapped = from.line + (isForward ? step : -step);
    const line = (unwrapped + count) % count;
    const hasWrapped = line !== unwrapped;
    if (hasWrapped && !ed.options.wrapscan) return undefined;
    let found: Match | undefined;
    for (const match of matchesIn(ed, pattern, line)) {
      // The cursor cannot stand on the end of a line, so a match there counts as one on the last character.
      const column = match.start === ed.line(line).length ? match.start - 1 : match.start;
      if (step > 0 || (isForward ? column > from.column : match.start < from.column)) found = match;
      if (isForward && found !== undefined) break;
    }
    if (found !== undefined)
      return { start: { line, column: found.start }, length: found.end - found.start, hasWrapped };
  }
  return undefined;
}

/** Says when the search has passed an end of the text, and fails without a match. */
export function searchFrom(
  ed: Editor,
  pattern: Pattern,
  from: Position,
  direction: { readonly isForward: boolean },
): Position {
  const found = findMatch(ed, pattern, from, direction);
  const [end, other] = direction.isForward ? ['BOTTOM', 'TOP'] : ['TOP', 'BOTTOM'];
  const unwrapped = `${direction.isForward ? 'E385' : 'E384'}: Search hit ${end} without match for`;
  if (found === undefined)
    refuse(`${ed.options.wrapscan ? 'E486: Pattern not found' : unwrapped}: ${ed.search?.pattern}`);
  if (found.hasWrapped) ed.say(`search hit ${end}, continuing at ${other}`);
  return found.start;
}
