// Tests the reader of fields in files that people write, such as lessons and image files.
import { describe, expect, test } from 'vitest';
import { FieldReader } from './field-reader.ts';

type Read = (reader: FieldReader) => unknown;

function outcome(fields: unknown, read: Read): readonly [unknown, readonly string[]] {
  const problems: string[] = [];
  return [read(FieldReader.of(fields, problems)), problems];
}

const many = <T>(count: number, item: T): readonly T[] => Array.from({ length: count }, () => item);
const entries = (count: number): object => Object.fromEntries(many(count, 'v').map((value, index) => [index, value]));

describe.each<[string, Read, absent: unknown, good: readonly unknown[], bad: readonly unknown[], rule: string]>([
  ['text', (reader) => reader.text('a'), undefined, ['', 'x'], [true, []], 'must be text, not VALUE'],
  [
    'texts',
    (reader) => reader.texts('a'),
    [],
    [many(1000, 'x')],
    ['x', ['x', 1], many(1001, 'x')],
    'must be a list of texts; put numbers in quotes',
  ],
  [
    'number',
    (reader) => reader.number('a', 1, 3),
    undefined,
    [1, 3],
    [0.5, 4, '2'],
    'must be a number from 1 to 3, not VALUE',
  ],
  [
    'ports',
    (reader) => reader.ports('a'),
    [],
    [[1, 65_535], many(1000, 1)],
    [80, [0], [65_536], [1, 1.5], many(1001, 1)],
    'must be a list of port numbers from 1 to 65535, not VALUE',
  ],
  ['flag', (reader) => reader.flag('a'), undefined, [true, false], ['true'], 'must be true or false, not VALUE'],
  ['choice', (reader) => reader.choice('a', ['x', 'y']), undefined, ['y'], ['z'], 'must be one of x, y, not VALUE'],
  [
    'textMap',
    (reader) => reader.textMap('a'),
    {},
    [entries(1000)],
    [['x'], { b: 'x', c: 1 }, entries(1001)],
    'must be a map from names to texts; put numbers in quotes',
  ],
  [
    'duration',
    (reader) => reader.duration('a'),
    undefined,
    [],
    [5, '5', '5x'],
    'must be a duration such as 150ms, 2s or 5m, not VALUE',
  ],
  [
    'quantity',
    (reader) => reader.quantity('a'),
    undefined,
    [1024],
    [true, '1x'],
    'must be an amount of memory such as 64Mi, not VALUE',
  ],
  ['group', (reader) => reader.group('a', () => ({})), undefined, [{}], [[]], 'must be a map of fields, not VALUE'],
  [
    'items',
    (reader) => reader.items('a', () => ({})),
    [],
    [many(1000, {})],
    [{}, many(1001, {})],
    'must be a list, not VALUE',
  ],
])('%s', (_name, read, absent, good, bad, rule) => {
  test('returns valid values, and treats null as absent', () => {
    for (const a of [...good, null, undefined]) expect(outcome({ a }, read)).toEqual([a ?? absent, []]);
  });

  test('reports an invalid value and treats it as absent', () => {
    for (const a of bad)
      expect(outcome({ a }, read)).toEqual([absent, [`a: ${rule.replace('VALUE', JSON.stringify(a).slice(0, 60))}`]]);
  });
});

test('converts durations to milliseconds and quantities to bytes', () => {
  expect(['150ms', '1.5s', '2m', '1h'].map((a) => outcome({ a }, (reader) => reader.duration('a'))[0])).toEqual([
    150, 1500, 120_000, 3_600_000,
  ]);
  expect(outcome({ a: '2Ki' }, (reader) => reader.quantity('a'))).toEqual([2048, []]);
});

test('reports each missing required field once', () => {
  const read: Read = (reader) => [
    ...['a', 'b', 'b', 'n'].map((name) => reader.requiredText(name)),
    reader.requiredTexts('c'),
    reader.requiredTexts('d'),
  ];
  expect(outcome({ a: 'x', n: 1, c: ['y'] }, read)).toEqual([
    ['x', undefined, undefined, undefined, ['y'], []],
    ['b: is required', 'n: must be text: put 1 in quotes', 'd: must have at least one item'],
  ]);
});

test('reports unknown fields with their path, and suggests a similar name', () => {
  const read: Read = (reader) => reader.items('steps', (step) => `${step.is('title', 'x')} ${step.has('hint')}`);
  expect(outcome({ steps: [{ title: 'x', titel: 1 }, 'x', { hint: 1, zzzzzzzz: 1 }] }, read)).toEqual([
    ['true false', 'false true'],
    [
      'steps[0].titel: unknown field; did you mean "title"?',
      'steps[1]: must be a map of fields, not "x"',
      'steps[2].zzzzzzzz: unknown field; valid fields are hint, title',
    ],
  ]);
});

test('reports a file that is not a map', () => {
  expect(outcome(['x'], (reader) => reader.value('0'))).toEqual([
    undefined,
    ['the file must be one map of fields, beginning with `image: NAME`'],
  ]);
});
