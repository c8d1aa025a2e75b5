// Fits texts into a width: shortens with "…", wraps, and finds the part in which two values differ.
import type { Measure } from '../layout-types.ts';
import type { Ink } from './inks.ts';

/** A piece of text in one style. It is regular, 12 px high and in the ink `text` unless it says otherwise. */
export interface Run {
  readonly text: string;
  readonly ink?: Ink;
  readonly face?: 'regular' | 'strong' | 'mono';
  readonly size?: 11 | 12 | 13 | 14 | 15 | 22;
  readonly isBold?: boolean;
  /** It has a wavy line below it. */
  readonly isWrong?: boolean;
}

/** No box has room for more, so longer texts are not measured. */
const MAX_CHARACTERS = 200;

export function widthOf(measure: Measure, runs: readonly Run[]): number {
  return runs.reduce((sum, { text, size = 12, face = 'regular' }) => sum + measure(text, size, face), 0);
}

/** Empty if not even "…" fits. */
export function shortened(measure: Measure, runs: readonly Run[], width: number): readonly Run[] {
  if (widthOf(measure, runs) <= width + 0.01) return runs;
  const letters = runs.map((run) => Array.from(run.text.slice(0, MAX_CHARACTERS)));
  const first = (count: number): readonly Run[] => {
    const kept: Run[] = [];
    let left = count;
    for (const [index, run] of runs.entries()) {
      const own = letters[index] ?? [];
      if (left <= own.length) return [...kept, { ...run, text: `${own.slice(0, left).join('').trimEnd()}…` }];
      kept.push(run);
      left -= own.length;
    }
    return kept;
  };
  let [fits, fails] = [-1, letters.flat().length];
  while (fails - fits > 1) {
    const middle = (fits + fails) >> 1;
    if (widthOf(measure, first(middle)) <= width) fits = middle;
    else fails = middle;
  }
  return fits < 0 ? [] : first(fits);
}

/** The first choice that fits as a whole, or nothing. */
export function firstThatFits(measure: Measure, choices: readonly (readonly Run[])[], width: number): readonly Run[] {
  return choices.find((runs) => widthOf(measure, runs) <= width + 0.01) ?? [];
}

/** Breaks at spaces. The last line takes the rest, and any line may be shortened. */
export function wrapped(measure: Measure, run: Run, width: number, mostLines: number): readonly (readonly Run[])[] {
  const lines: string[] = [];
  for (const word of run.text.slice(0, MAX_CHARACTERS * mostLines).split(/\s+/)) {
    const longer = `${lines.at(-1)} ${word}`;
    const continues =
      lines.length === mostLines || (lines.length > 0 && widthOf(measure, [{ ...run, text: longer }]) <= width);
    if (continues) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines.map((text) => shortened(measure, [{ ...run, text }], width));
}

/**
 * Splits a value into what it shares with the other at its start, what differs, and what they share at the end. Words
 * stay whole.
 */
export function difference(value: string, other: string): readonly [string, string, string] {
  const split = (text: string): readonly string[] => text.match(/[^=,:/\s]+|[=,:/\s]/g) ?? [];
  const [own, others] = [split(value), split(other)];
  let [start, end] = [0, 0];
  while (start < own.length && own[start] === others[start]) start++;
  while (end < Math.min(own.length, others.length) - start && own.at(-1 - end) === others.at(-1 - end)) end++;
  if (start + end === own.length) return ['', value, ''];
  return [
    own.slice(0, start).join(''),
    own.slice(start, own.length - end).join(''),
    own.slice(own.length - end).join(''),
  ];
}

/** The value in the code font, with the part that differs from the other in bold. */
export function comparedRuns(value: string, other: string, side: 'wrong' | 'near'): readonly Run[] {
  const [before, differs, after] = difference(value, other);
  const mark: Run =
    side === 'wrong' ? { text: differs, ink: 'badText', isWrong: true } : { text: differs, ink: 'strong' };
  const runs: readonly Run[] = [{ text: before }, { ...mark, isBold: true }, { text: after }];
  return runs.filter(({ text }) => text !== '').map((run) => ({ ...run, face: 'mono' }));
}
