// Makes the two rows of a note: the wrong value above what exists instead.
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import { listed } from '../../base/text/phrases.ts';
import type { Note } from './model-types.ts';
import { nearMisses } from './near-miss.ts';

type Value = string | number;

const MAX_SHOWN = 3;

/** Without values for the second row, the note has only the first. */
export function rows(
  [label, value]: readonly [string, Value],
  [nearLabel, values]: readonly [string, readonly Value[]] = ['', []],
): Note {
  const texts = [...new Set(values.map(String))];
  const near = texts.length > MAX_SHOWN ? listed(texts, MAX_SHOWN - 1) : texts.join(', ');
  return { wrong: { label, value: String(value) }, ...(near !== '' && { near: { label: nearLabel, value: near } }) };
}

/** The near miss among the names, or else all of them. */
export function nearestOrAll(written: string, names: readonly string[]): readonly string[] {
  const near = nearMisses(written, names)[0]?.name ?? nearestName(written, names);
  return near === undefined ? names : [near];
}
