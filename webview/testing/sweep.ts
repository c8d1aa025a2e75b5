// Finds the sizes at which a layout decides differently, and writes geometry as short text.
import type { Box } from '../layout/boxes.ts';
import { createFont } from '../layout/font.ts';

/** At 12 px, each character is 6 px wide, or 9 px if it is bold. So a text can fill its room exactly. */
export const evenFont = createFont('even', (_char, weight) => (weight === 'strong' ? 75 : 50));

/**
 * Has a line for the first and the last size, and for each size at which the decision differs from that of the size before.
 * `describe` returns the decision, and may add details that change with every size.
 */
export function sweep(from: number, to: number, describe: (size: number) => string | readonly [string, string]): readonly string[] {
  const lines: string[] = [];
  let before: string | undefined;
  for (let size = from; size <= to; size++) {
    const [decision, details] = [describe(size)].flat();
    if (decision !== before || (size === to && details !== undefined))
      lines.push(`${size}: ${[decision, details].filter(Boolean).join(' | ')}`);
    before = decision;
  }
  return lines;
}

export const px = (value: number): string => String(Number(value.toFixed(1)));

export function boxText(box: Box | undefined): string {
  return box === undefined ? 'none' : `${px(box.x)},${px(box.y)} ${px(box.w)}x${px(box.h)}`;
}

/** The names of the fields that are true or above 0. */
export function flags(fields: Readonly<Record<string, unknown>>): string {
  return Object.keys(fields)
    .filter((name) => Boolean(fields[name]))
    .join(' ');
}
