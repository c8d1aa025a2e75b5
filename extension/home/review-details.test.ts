// Tests what a review shows of results that another release has saved.
import { expect, test } from 'vitest';
import type { SatTask } from '../../lab-cluster/index.ts';
import { taskDetailsOf, withFindings } from './review-details.ts';

const detailsOf = (found: string) =>
  taskDetailsOf({ results: [{ isMet: false, found }] } as Partial<SatTask> as SatTask);

test('takes the sentences of a replay only if it has the saved marks', () => {
  const replayed = (isMet: boolean) =>
    withFindings(detailsOf('Old.'), { goals: [{ isMet, found: 'New.' }] })?.goals[0]?.found;
  expect([replayed(false), replayed(true)]).toEqual(['New.', undefined]);
});
