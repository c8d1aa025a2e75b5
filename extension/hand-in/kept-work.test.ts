// Tests which of a learner's attempts counts in a hand-in, and how the attempts of two computers join.
import { expect, test } from 'vitest';
import type { TaskMarks } from '../../lab-cluster/features/hand-in/lesson-marks.ts';
import { inHandInOrder, isKeptWork, joinedWorks, type KeptWork, worthKeeping } from './kept-work.ts';

const goals = (isMet: boolean) => [{ isMet, found: '', isLost: false }];
const MARKS = {
  done: { status: 'done', goals: goals(true) },
  open: { status: 'open', goals: goals(false) },
  skipped: { status: 'given', goals: [], isSkipped: true },
  ahead: { status: 'ahead', goals: [] },
} satisfies Record<string, TaskMarks>;

function workOf(attempt: string, tasks: readonly (keyof typeof MARKS)[], more: Partial<KeptWork> = {}): KeptWork {
  const outlines = tasks.map(() => ({ goals: [{ title: 'G', points: 3 }] }));
  return { attempt, text: '{}', hints: 0, marks: tasks.map((task) => MARKS[task]), tasks: outlines, ...more };
}

const idsOf = (works: readonly KeptWork[]): string => works.map(({ attempt }) => attempt).join(' ');

test.each([
  ['a finished attempt counts before a later one that has only begun', ['done', 'done'], ['done', 'open'], 'b a'],
  ['an attempt that continues another comes last', ['done', 'open'], ['skipped', 'done'], 'a b'],
  ['it also does if the first task was repeated afterwards', ['skipped', 'done'], ['done', 'open'], 'b a'],
  ['of two equal attempts, the later one counts', ['done', 'open'], ['done', 'open'], 'a b'],
  [
    'a result with new goals counts before a better one with the old goals',
    ['done', 'done'],
    ['done', 'open', 'ahead'],
    'a b',
  ],
  ['a look at the new goals does not', ['done', 'done'], ['open', 'ahead', 'ahead'], 'b a'],
] as const)('%s', (_, first, second, order) => {
  expect(idsOf(inHandInOrder('lesson/a', [workOf('a', first), workOf('b', second)]))).toBe(order);
});

test('a drill keeps its best attempt and its latest, and hints lower the points', () => {
  const works = [workOf('a', ['open']), workOf('b', ['done']), workOf('c', ['done'], { hints: 1 })];
  expect(idsOf(worthKeeping('drill/a', works))).toBe('b c');
  expect(idsOf(inHandInOrder('drill/a', works))).toBe('a c b');
});

function recording({ commands = 0, endUs = 0, files = {} }): Pick<KeptWork, 'text'> {
  const entries = Array.from({ length: commands }, () => [0, 0, { type: 'command', line: 'ls', exitCode: 0 }]);
  const run = { begin: { type: 'start', task: 0, files }, options: {}, from: [0, 0, ''], to: [0, endUs, ''], entries };
  return { text: JSON.stringify({ format: 1, release: '0.40.0', runs: [run] }) };
}

test.each([
  ['has a further command', { commands: 1 }],
  ['has run for longer', { endUs: 1 }],
  ['has got just as far', {}],
])('a recording that has lost a hidden file and %s is not replaced by its longer version', (_, extent) => {
  const earlier = workOf('z-1', ['open'], recording({ files: { '.env': 'TOKEN=hunter2\n'.repeat(10) } }));
  const present = workOf('z-1', ['open'], recording(extent));
  expect(joinedWorks([present], [earlier])).toEqual([present]);
});

test('the attempts of two computers are sorted by their start, and the later recording of an attempt stays', () => {
  const [short, long] = [
    workOf('z-1', ['open'], recording({ commands: 1 })),
    workOf('z-1', ['done'], recording({ commands: 2 })),
  ];
  const later = workOf('10-1', ['open']);
  expect(joinedWorks([short, later], [long])).toEqual([long, later]);
  expect(joinedWorks([long], [later, short])).toEqual([long, later]);
});

test.each([
  { attempt: 1 },
  { hints: -1 },
  { marks: [null] },
  { marks: [{ goals: [1] }] },
  { tasks: [{}] },
  { solutions: 'all' },
])('work with %j is damaged', (change) => {
  expect([workOf('a', ['done']), { ...workOf('a', ['done']), ...change }].map(isKeptWork)).toEqual([true, false]);
});
