// Tests how the result of a replay and the claim of a file become marks and notes.
import { expect, test } from 'vitest';
import { RELEASE } from '../../../base/release.ts';
import type { HandIn } from '../hand-in-file.ts';
import { countedAttempt, marksBefore, type TaskMarks } from '../lesson-marks.ts';
import type { Run, Work } from '../work.ts';
import { type Doubt, doubtOf, type Evidence, taskGradeOf } from './evidence.ts';
import { gradeNotes } from './grade-notes.ts';
import { totalOf } from './points.ts';

/** `replayed`: 1, 0, or a dot for a goal that was not tried. */
function evidence(replayed: string, seen: string, doubt?: Doubt): Evidence {
  const results = Array.from(replayed, (mark) =>
    mark === '.' ? undefined : { isMet: mark === '1', found: 'No\npod.', miss: { wanted: '1', actual: '0' } },
  );
  return {
    key: '1',
    title: 'T',
    isOptional: false,
    goals: results.map(() => ({ title: 'G', points: 2 })),
    results,
    seen,
    doubt,
  };
}

function workOf(hours: number, rest?: Partial<Work>): Work {
  const run: Run = {
    begin: { type: 'reload' },
    options: {},
    entries: [],
    from: [0, 0, ''],
    to: [0, hours * 3.6e9, ''],
  };
  return { format: 1, release: RELEASE, runs: [run], ...rest };
}

function notesOf(tasks: readonly Evidence[], handIn?: Partial<HandIn>, outcome?: object): string {
  const file = { step: 'lesson/a', parts: [{ work: workOf(1) }], ...handIn } as HandIn;
  return gradeNotes(file, {
    tasks,
    replayed: { points: 1, maxPoints: 2 },
    isVerified: true,
    earlier: [],
    ...outcome,
  }).join('|');
}

test.each([
  [undefined, 'reached 2, reached 2, missed 0, missed 0, not tried 0, not tried 0'],
  ['differed', 'reached 2, missed 0, claimed 0, missed 0, claimed 0, not tried 0'],
] as const)('with the doubt %s, the marks are: %s', (doubt, expected) => {
  const { goals } = taskGradeOf(evidence('1100..', '101010', doubt));
  expect(goals.map(({ state, earned }) => `${state} ${earned}`).join(', ')).toBe(expected);
  expect(goals[3]).toMatchObject({ found: 'No pod.', actual: '0' });
});

test('a replay that differs grants nothing in a task that the learner never came to', () => {
  expect(taskGradeOf(evidence('1', '', 'differed')).goals).toMatchObject([{ state: 'not tried', earned: 0 }]);
});

test.each([
  [undefined, workOf(1), 'earlier', true],
  ['missing revision', workOf(1), 'missing', true],
  ['differed', workOf(3), 'present', false],
  ['shortened', workOf(3.1), 'present', false],
  ['updated', workOf(1, { release: '0.9.0' }), 'present', true],
  ['updated', workOf(1, { spansUpdate: true }), 'present', true],
] as const)('finds the doubt %s', (doubt, work, found, isExact) => {
  expect(doubtOf(work, { found, isExact })).toBe(doubt);
});

test('a total leaves out optional tasks, and hints never make it negative', () => {
  const task = { ...evidence('10', ''), marks: [{ isMet: true }] };
  expect([totalOf([task, { ...task, isOptional: true }], 1), totalOf([task], 3).points]).toEqual([
    { points: 1, maxPoints: 4 },
    0,
  ]);
});

test('the notes say why a replay is not proof, and what it gave', () => {
  const old = { parts: [{}, { work: workOf(1, { release: '0.9.0' }) }] };
  expect(notesOf([evidence('1', '1', 'updated')])).toBe('');
  expect(notesOf([evidence('0', '1', 'updated')])).toMatch(/has changed since the learner began.* alone gives 1\/2\.$/);
  expect(notesOf([evidence('0', '1', 'updated')], old)).toContain('worked in Kubelab 0.9.0,');
  expect(notesOf([evidence('1', '0', 'differed'), evidence('1', '1', 'updated')])).toMatch(
    /learner’s run\. The replay alone gives 1\/2\.$/,
  );
  expect(notesOf([evidence('1', '1', 'differed'), evidence('00', '11')])).toMatch(
    /are the same\.\|.*another mark for 2 goals\.$/,
  );
  expect(notesOf([evidence('1', '1', 'missing revision')], {}, { isVerified: false })).toMatch(
    /No revision.*gives 1\/2\.$/,
  );
});

test('the notes name earlier revisions and opened solutions', () => {
  const tasks = [evidence('1', '1'), { ...evidence('1', '1'), title: 'Old', revision: 'a' }];
  expect(notesOf(tasks, { step: 'exam/CKA' }, { earlier: ['0.7.0', '0.7.0'] })).toContain('revision of “Old” (0.7.0).');
  expect(notesOf(tasks, {}, { earlier: ['may'] })).toContain('revision of the lesson (may).');
  expect(
    [{ solutions: [1] }, { solutions: [0, 2], step: 'exam/CKA' }, { solutions: [0], step: 'task/a' }].map((file) =>
      notesOf([], file),
    ),
  ).toEqual(['Opened the solution of task 2.', 'Opened the solutions of tasks 1 and 3.', 'Opened the solution.']);
});

test('an earlier attempt counts only for a task that it did and the latest one skipped', () => {
  const marks = (...statuses: TaskMarks['status'][]) => statuses.map((status) => ({ status, goals: [] }));
  const latest = [...marksBefore(3, marks('open', 'ahead')), ...marks('open')];
  expect(latest.map(({ status }) => status)).toEqual(['open', 'given', 'given', 'open']);
  expect(
    [0, 1, 2, 3].map((task) => countedAttempt([marks('done', 'done', 'open', 'done'), marks('done'), latest], task)),
  ).toEqual([1, 0, 2, 2]);
});
