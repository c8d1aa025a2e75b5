// Tests at which act the film of a first and of a repeated check begins.
import { expect, test } from 'vitest';
import type { FilmAct } from '../../../lab-cluster/pictures/film/film-types.ts';
import { actResult, Screening } from './screening.ts';

const footage = {
  fromUs: 0,
  toUs: 1,
  nodes: [],
  workloads: [],
  entrance: undefined,
  pods: [],
  requests: [],
  pageBefore: undefined,
};

function actsOf(results: readonly boolean[]): readonly FilmAct[] {
  return results.map((isMet, index) => ({
    ...{ ...footage, title: `Act ${index}`, demand: '', event: { type: 'rush' } },
    verdict: isMet ? { type: 'met' } : { type: 'failed', text: '', atUs: 1, blames: 'other' },
  }));
}

test.each([
  ['a first check starts with its first act', [], [true, false, true], 'act 0 with 1 recorded'],
  ['a repeat starts at the act that was repaired', [true, false, true], [true, true, true], 'act 1 with 2 recorded'],
  ['a repeat starts at the act that broke', [true, false, true], [true, false, false], 'act 2 with 3 recorded'],
  [
    'without a change, it starts at the first failure',
    [true, false, true],
    [true, false, true],
    'act 1 with 3 recorded',
  ],
  ['without a change or a failure, it starts at the beginning', [true, true], [true, true], 'act 0 with 2 recorded'],
])('%s', (_, before, now, expected) => {
  const starts: string[] = [];
  const screening = new Screening(
    {
      play: ({ firstAct, film }) => starts.push(`act ${firstAct} with ${film.acts.length} recorded`),
      extend: () => undefined,
    },
    'Day',
    actsOf(before).map(actResult),
  );
  const film = (count: number) => ({ acts: actsOf(now).slice(0, count), pages: [], noun: undefined });
  for (const index of now.keys()) screening.take(film(index + 1), 'recording');
  screening.take(film(now.length), 'failed');
  expect(starts).toEqual([expected]);
});
