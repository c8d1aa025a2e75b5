// The width of a text without a browser. The table errs on the wide side, because the reader's font is unknown.
import type { Measure } from './layout-types.ts';

/** Hundredths of the font size, for a wide interface font such as Inter. */
const WIDTHS: readonly (readonly [string, number])[] = [
  ["ijl'|", 25],
  [' .,:;!I', 29],
  ['ftr/()[]', 37],
  ['-1"*', 46],
  ['ksvxyzJ', 55],
  ['aceLF?_', 58],
  ['bdghnopquE7', 61],
  ['023456899BKPRSTZ=+<>#$', 65],
  ['ACDGHNOQUVXY&', 74],
  ['w', 82],
  ['mM…', 90],
  ['W@%→', 99],
];
const WIDTH_OF = new Map(
  WIDTHS.flatMap(([letters, width]) => Array.from(letters, (letter) => [letter, width] as const)),
);
const FIRST_WIDE_CODE = 0x2e80;

export const tableMeasure: Measure = (text, size, face) => {
  let hundredths = 0;
  for (const letter of text) {
    if (letter.charCodeAt(0) >= FIRST_WIDE_CODE) hundredths += 110;
    else hundredths += face === 'mono' ? 61 : (WIDTH_OF.get(letter) ?? 66);
  }
  return (hundredths * size * (face === 'strong' ? 1.03 : 1)) / 100;
};
