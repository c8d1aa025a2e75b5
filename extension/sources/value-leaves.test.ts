// Tests the search for the files that have given a release its values.
import { expect, test } from 'vitest';
import { explainValues, leavesOf, setTexts } from './value-leaves.ts';

const files = new Map(
  Object.entries({
    dev: { replicas: 1, image: { tag: 'a' } },
    prod: { replicas: 3, image: { tag: 'a' } },
    large: { replicas: 9, hosts: ['x'] },
  }).map(([name, values]) => [name, leavesOf(values)]),
);

test.each([
  ['no values need no file', {}, [], []],
  ['the file with equal values wins over a similar one', { replicas: 3, image: { tag: 'a' } }, ['prod'], []],
  ['a file with a key that the release lacks was not used', { replicas: 3 }, [], ['replicas']],
  ['a value that overrides a file is named', { replicas: 3, image: { tag: 'b' } }, ['prod'], ['image.tag']],
  [
    'the file that overrides another comes last',
    { replicas: 9, image: { tag: 'a' }, hosts: ['x'] },
    ['dev', 'large'],
    [],
  ],
])('%s', (_, values, valueFiles, otherKeys) =>
  expect(explainValues(leavesOf(values), files)).toEqual({ valueFiles, otherKeys }),
);

test('escapes dots in keys and commas in values, and leaves lists out', () => {
  const leaves = leavesOf({ labels: { 'a.b': 'x,y' }, hosts: ['x'] });
  expect(setTexts(leaves, [...leaves.keys()])).toEqual(['labels.a\\.b=x\\,y']);
});
