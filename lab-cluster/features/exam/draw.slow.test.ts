// Tests how the tasks of a mock exam are drawn and weighed.
import { expect, test } from 'vitest';
import { curricula, domainOf, EXAM_NAMES, itemsOf } from './curricula.ts';
import { drawExam, type TaskEntry } from './draw.ts';

function entriesOf(minutes: number): readonly TaskEntry[] {
  const items = EXAM_NAMES.flatMap(itemsOf);
  return items.flatMap(({ id }) =>
    [1, 2, 3].map((number) => ({ name: `${id}-${number}`, title: '', items: [id], minutes })),
  );
}

const seeds = Array.from({ length: 60 }, (_, index) => index);

test.each(EXAM_NAMES)('the weights of the %s add up to 100', (exam) => {
  expect(curricula[exam].reduce((sum, { weight }) => sum + weight, 0)).toBe(100);
});

test.each(EXAM_NAMES)('a %s has 15 to 20 tasks, and each domain has its share within one task', (exam) => {
  const exams = seeds.map((seed) => drawExam(exam, entriesOf(4), seed));
  expect([...new Set(exams.map(({ length }) => length))].sort((a, b) => a - b)).toEqual([15, 16, 17, 18, 19, 20]);
  for (const drawn of exams) {
    expect(new Set(drawn).size).toBe(drawn.length);
    for (const domain of curricula[exam]) {
      const count = drawn.filter(({ items }) => domainOf(exam, items) === domain).length;
      expect(Math.abs(count - (drawn.length * domain.weight) / 100)).toBeLessThan(1);
    }
  }
});

test('an exam of long tasks has fewer of them', () => {
  expect(new Set(seeds.map((seed) => drawExam('CKA', entriesOf(7), seed).length))).toEqual(new Set([15]));
});

test('no item gets a second task while another item of its domain has none', () => {
  for (const seed of seeds) {
    const items = drawExam('CKA', entriesOf(7), seed).map((entry) => entry.items[0]);
    expect(new Set(items).size).toBe(15);
  }
});

test('a seed gives the same exam for any order of the entries, and another seed another one', () => {
  const entries = entriesOf(4);
  expect(drawExam('CKAD', entries.toReversed(), 7)).toEqual(drawExam('CKAD', entries, 7));
  expect(drawExam('CKAD', entries, 8)).not.toEqual(drawExam('CKAD', entries, 7));
});
