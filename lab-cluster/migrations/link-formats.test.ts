// Tests how the content of a link in an earlier format gets today's shape.
import { expect, test } from 'vitest';
import { migrateLink } from './link-formats.ts';

test('the disks that a link of format 3 left out become the lost files of its state', () => {
  const link = { result: { dateMs: 5, state: { files: {} }, tooLarge: ['pvc-1'] } };
  expect(migrateLink(link, 3)).toEqual({ result: { dateMs: 5, state: { files: {}, lostFiles: ['pvc-1'] } } });
});

test('a link of format 2 that has only a state gets it as its result', () => {
  const [options, start] = [{ calendarMs: 1000 }, { timeUs: 2_000_000 }];
  expect(migrateLink({ options, history: { start, inputs: [] } }, 2)).toEqual({
    options,
    result: { state: start, dateMs: 3000 },
  });
});

test('a link of format 4 stays as it is', () => {
  const link = { history: { start: { timeUs: 0 }, inputs: [] } };
  expect(migrateLink(link, 4)).toBe(link);
});
