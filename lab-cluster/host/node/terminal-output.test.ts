// Tests how many lines are written.
import { expect, it } from 'vitest';
import { printable } from '../../base/text/printable.ts';
import { writeLines } from './terminal-output.ts';

it('writes many lines in a few pieces, in order and without control sequences', () => {
  const lines = Array.from({ length: 5000 }, (_, index) => `line ${index} \x1b[2J`);
  const writes: string[] = [];
  writeLines({ write: (text) => writes.push(text) }, lines);
  expect(writes.join('')).toBe(lines.map((line) => `${printable(line)}\n`).join(''));
  expect(writes.length).toBeGreaterThan(1);
  expect(writes.length).toBeLessThan(10);
});
