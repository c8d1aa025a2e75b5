// Checks each kept answer of the café against its own milestone. answers.sweep.test.ts adds the earlier ones, and ten
// seeds.
import { expect, test } from 'vitest';
import { cafeAnswers } from '../../../testing/course/cafe-answers.ts';
import { failuresOf } from '../../../testing/course/cafe.ts';
import { sliceOf } from '../../../testing/slice.ts';

test.each(sliceOf('own answers of the café', cafeAnswers, 4))('milestone $milestone judges $name', (answer) => {
  const texts = failuresOf(answer, 'own').map(({ text }) => text);
  expect(texts).toEqual(
    answer.says === undefined ? [] : expect.arrayContaining([expect.stringContaining(answer.says)]),
  );
});

test('an image without its registry gets the advice to write its full name', () => {
  const answers = cafeAnswers.filter(({ name }) => name === 'an image without its registry');
  const texts = answers.flatMap((answer) => failuresOf(answer, 'own')).map(({ text }) => text);
  expect(texts).toContainEqual(expect.stringContaining('Use the full name, registry.lab.example/public/cafe-web:1'));
});

test('a loss is not blamed on the liveness probe that has restarted a program which an earlier requirement made hang', () => {
  const shortHook = cafeAnswers.filter(({ milestone, name }) => milestone === 8 && name === 'a short hook');
  const texts = shortHook.flatMap((answer) => failuresOf(answer, 'all', 4)).map(({ text }) => text);
  expect(texts).toContainEqual(expect.stringContaining('sleeps 2 s'));
  expect(texts.join()).not.toContain('Liveness probe failed');
});
