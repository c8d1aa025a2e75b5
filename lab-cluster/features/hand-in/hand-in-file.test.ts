// Tests that the reader of hand-ins names each damaged field, and accepts values at their limits.
import { expect, test } from 'vitest';
import { HAND_IN_LIMITS } from './class/file-limits.ts';
import { readHandIn, seenText, writeHandIn } from './hand-in-file.ts';
import { commandsOf, durationMsOf, type Work } from './work.ts';

const run = {
  begin: { type: 'start', task: 0 },
  options: {},
  from: [1, 2000, 'a'],
  entries: [[1, 5000, { type: 'command', line: 'ls', exitCode: 1 }]],
  to: [2, 9000, 'b'],
};
const work = { format: 1, release: '0.9.0', runs: [run, run] };
const head = {
  kubelab: 'hand-in',
  format: 2,
  release: '0.9.0',
  name: 'Ann',
  savedMs: 0,
  seed: 7,
  hints: 0,
  seen: ['1'],
  files: {},
};
const [WORK, RUN] = ['parts[0].work', 'parts[0].work.runs[0]'];
const many = (length: number, item: unknown): unknown[] => Array.from({ length }, () => item);
const noted = (what: unknown) => [1, 5000, what];

function readWith(field: string, value: unknown, step = 'task/a') {
  const file = JSON.parse(
    JSON.stringify({ ...head, step, score: { points: 1, maxPoints: 2 }, parts: [{ task: 'a', work }] }),
  );
  const path = field.match(/\w+/g) ?? [];
  path.slice(0, -1).reduce((inner, key) => inner[key], file)[path.at(-1) ?? ''] = value;
  return readHandIn(JSON.stringify(file));
}

test.each<[field: string, good: unknown[], bad: unknown[]]>([
  ['format', [1, 2], [0, '1']],
  ['release', ['1.0.0-rc.1'], [1, 'a b']],
  ['name', ['A'], [1, ' \n']],
  ['savedMs', [0], [-1, 0.5]],
  ['step', ['exam/CKAD', 'drill/a'], [['task/a'], 'exam/CKS']],
  ['seed', [0], ['1']],
  ['hints', [9999], [10_000, -1]],
  ['seen', [many(50, '1'.repeat(1000))], ['1', ['1', []], many(51, ''), ['1'.repeat(1001)]]],
  ['solutions', [[0], undefined], [true, [0, -1]]],
  ['score', [undefined], [null]],
  ['score.points', [0, 2], [3, -1]],
  ['files', [{ a: '' }], [[], { a: '', b: 1 }]],
  ['parts', [[{ task: 'a' }]], ['a', [], [{}, {}]]],
  ['parts[0]', [], [null]],
  ['parts[0].task', [], ['b', ['a']]],
  [WORK, [undefined], [null]],
  [`${WORK}.format`, [], [2]],
  [`${WORK}.release`, [], ['']],
  [`${WORK}.revision`, ['a'], [1]],
  [`${WORK}.seed`, [1], [-1]],
  [
    `${WORK}.files`,
    [{ a: { mode: 1 } }],
    [[], { a: { mode: 1 }, b: null }, { a: {} }, { a: { mode: 1, content: 1 } }, { a: { mode: 1, target: 1 } }],
  ],
  [`${WORK}.runs`, [many(200, run)], ['a', [], many(201, run)]],
  [RUN, [], [null]],
  [`${RUN}.begin`, [], [null, { type: 'reload' }, { type: 'start' }]],
  [
    `${WORK}.runs[1].begin`,
    [{ type: 'restore', revision: 1, atUs: 0.5 }],
    [{ type: 'other' }, { type: 'rewind', run: 0 }],
  ],
  [`${RUN}.options`, [], [null, { keySecret: 1 }, { rootCertificate: 1 }]],
  [`${RUN}.options.calendarMs`, [4_102_444_800_000], ['1', -5e12]],
  [`${RUN}.from`, [[0, 5000, '']], [null, [-1, 0, ''], [0, '0', ''], [0, 0, 0]]],
  [`${RUN}.to`, [[0, 5000, '']], [null, [0, 4999, '']]],
  [`${RUN}.entries`, [[]], ['', many(100_001, 0)]],
  [
    `${RUN}.entries[0]`,
    [noted({ type: 'choice', task: 0, choice: 0 })],
    [
      null,
      [-1, 5000, { type: 'a' }],
      [1, '5000', { type: 'a' }],
      [1, 1999, { type: 'a' }],
      ...[null, {}, { type: 'command', line: '' }, { type: 'choice', task: 0, choice: 0, files: 1 }].map(noted),
    ],
  ],
])('checks %s', (field, good, bad) => {
  for (const value of good) expect(() => readWith(field, value)).not.toThrow();
  for (const value of bad) expect(() => readWith(field, value)).toThrow(`The file is damaged: ${field} must be`);
});

test('the parts must fit the kind of step', () => {
  expect(() => readWith('parts[1]', { task: 'a' }, 'exam/CKA')).toThrow('used once');
  expect(() => readWith('parts[1]', { task: '../a' }, 'exam/CKA')).toThrow('the name of an exam task');
  expect(() => readWith('parts[1]', { task: 'b' }, 'lesson/a')).toThrow('parts[1].work must be a map');
  expect(() => readWith('parts', [], 'lesson/a')).toThrow('a list of 1 to 50');
  expect(() => readWith('parts', [], 'drill/a')).toThrow('a list of one');
  expect(readWith(`${WORK}.seed`, 1).parts[0]?.work?.seed).toBe(7);
});

test.each([
  ['is empty', ' '],
  ['damaged or incomplete', '{"kubelab":"hand-in",'],
  ['has format 3, and this version reads up to format 2', '{"kubelab":"hand-in","format":3}'],
  ['a session file, not', '{"kubelab":"session"}'],
  ['a progress export, not', '{"format":"kubelab-progress"}'],
  ['a shared link, not', 'https://example.org/#link=1.a'],
  ['a packed file', 'PK\x03\x04'],
  ['This is not a hand-in', 'null'],
  ['too large', ' '.repeat(HAND_IN_LIMITS.bytes + 1)],
])('says "%s" of such a file', (problem, text) => {
  expect(() => readHandIn(text)).toThrow(problem);
});

test('writes format 2, which 0.9.0 rejects, with the name as one line', () => {
  const seen = [seenText([{ isMet: true }, { isMet: false }])];
  const text = writeHandIn({ ...readWith('solutions', [1]), seen, name: ` A\n\u202E${'b'.repeat(100)}` });
  expect(JSON.parse(text)).toMatchObject({
    format: 2,
    name: `A ${'b'.repeat(78)}`,
    seen: ['10'],
    solutions: [1],
    score: { points: 1 },
  });
});

test('the time of a command counts from the first run', () => {
  const read = readWith(`${RUN}.entries[1]`, noted({ type: 'next', task: 0 })).parts[0]?.work as Work;
  expect([durationMsOf(read), ...commandsOf(read).map(({ atMs }) => atMs)]).toEqual([14, 3, 10]);
});
