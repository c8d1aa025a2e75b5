// Tests that each scenario and each step of a proof gets one line.
import { expect, test } from 'vitest';
import { createProgressLines } from './progress-lines.ts';

test('prints each scenario once, when it ends', () => {
  const next = createProgressLines();
  const steps = [
    ['running', 'waiting', undefined, 6, []],
    ['not-judged', 'running', undefined, 6, ['risky [1/2] start: not judged']],
    ['not-judged', 'running', undefined, 6, []],
    [
      'not-judged',
      'failed',
      'drain',
      9,
      ['bad [2/2] drain: failed', 'faint Trying the repairs: drain (6 of 9 runs done)'],
    ],
    ['not-judged', 'failed', 'drain', 9, []],
    ['not-judged', 'failed', 'drain', 12, ['faint Trying the repairs: drain (6 of 12 runs done)']],
  ] as const;
  for (const [start, drain, proving, total, lines] of steps) {
    const scenarios = Object.entries({ start, drain }).map(([name, outcome]) => ({ name, summary: '', outcome }));
    expect(next({ scenarios, proving, done: 6, total }).map(({ text, tone }) => `${tone} ${text}`)).toEqual(lines);
  }
});
