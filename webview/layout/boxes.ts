// Rectangles, and an estimate of text widths. So layouts need not measure the document.

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

export function clamp(low: number, value: number, high: number): number {
  return Math.max(low, Math.min(high, value));
}

const narrow = new Set("iljtfrI.,:;'|!()[]/ -");
const wide = new Set('mwMW@%');

/** An estimate of a text's width at `size` px, rather too high than too low. A `stretch` of 1.15 means a wide font. */
export function textWidth(text: string, size = 11, stretch = 1): number {
  let units = 0;
  for (const char of text) {
    units += narrow.has(char) ? 0.33 : wide.has(char) ? 0.88 : char >= 'A' && char <= 'Z' ? 0.68 : 0.57;
  }
  return units * size * stretch;
}
