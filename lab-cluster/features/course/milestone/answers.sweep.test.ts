// Checks each kept answer of the café against all requirements, with ten seeds. Choose some with `-t "milestone 8 "` or
// `-t "seed 1$"`.
import { expect, test } from 'vitest';
import { type CafeAnswer, cafeAnswers } from '../../../testing/course/cafe-answers.ts';
import { failuresOf } from '../../../testing/course/cafe.ts';
import { sliceOf } from '../../../testing/slice.ts';

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
const milestones = [...new Set(cafeAnswers.map(({ milestone }) => milestone))];
const references = milestones.map((milestone): CafeAnswer => ({ milestone, name: 'the reference files', edits: [] }));
const cases = [...references, ...cafeAnswers].flatMap((answer) => SEEDS.map((seed) => ({ ...answer, seed })));

test.each(sliceOf('answers of the café', cases, 151))('milestone $milestone judges $name with seed $seed', (answer) => {
  const texts = failuresOf(answer, 'all', answer.seed).map(({ text }) => text);
  expect(texts).toEqual(
    answer.says === undefined ? [] : expect.arrayContaining([expect.stringContaining(answer.says)]),
  );
});
