// Tests how a lesson divides the height of the window.
import { expect, test } from 'vitest';
import { terminalHeightPx } from './terminal-height.ts';

test('the terminal has fewer than 14 rows only where a box needs the room', () => {
  expect(terminalHeightPx(700, 'lesson')).toBe(304);
  expect(700 - terminalHeightPx(700, 'box')).toBeGreaterThan(450);
  expect(terminalHeightPx(652, 'box')).toBe(286);
  expect(terminalHeightPx(830, 'box')).toBe(304);
});
