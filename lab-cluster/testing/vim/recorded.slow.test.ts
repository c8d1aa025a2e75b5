// Compares our vi with the recorded results of Debian's Vim. `npm run tool -- vim --record` renews them.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type RecordedCase, runOurs } from './cases.ts';

const lines = readFileSync(new URL('testdata/recorded.jsonl', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n');

test('leaves the same file and cursor as Vim after each recorded sequence of keys', () => {
  const differing = lines
    .map((line) => JSON.parse(line) as RecordedCase)
    .filter((each) => String(runOurs(each)) !== String(each.changes));
  expect(differing.map(({ keys }) => keys)).toEqual([]);
  expect(lines.length).toBeGreaterThan(400);
});
