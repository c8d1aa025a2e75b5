// Tests what a review shows of results that another release has saved.
import { expect, test } from 'vitest';
import type { SatTask } from '../../lab-cluster/index.ts';
import { taskDetailsOf, withFindings } from './review-details.ts';

const detailsOf = (found: string) => taskDetailsOf({ results: [{ isMet: false, found }] } as Partial<SatTask> as SatTask);

test.each([
  ['The test command failed.', ''],
  ['The output of the test command has "1" instead of "2".', 'The result has "1" instead of "2".'],
  ['Service a has no {"port":80,"name":"b"} in spec.ports.', 'Service a has no item with port 80, name b in spec.ports.'],
])('rewords %s', (saved, shown) => {
  expect(detailsOf(saved).goals[0]?.found).toBe(shown);
});

test('takes the sentences of a replay only if it has the saved marks', () => {
  const replayed = (isMet: boolean) => withFindings(detailsOf('Old.'), { goals: [{ isMet, found: 'New.' }] })?.goals[0]?.found;
  expect([replayed(false), replayed(true)]).toEqual(['New.', undefined]);
});
