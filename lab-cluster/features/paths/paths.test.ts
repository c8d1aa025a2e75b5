// Tests what Home computes from a learner's attempts: the next step, strength, proposals, and the limit of the memory.
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { courseIndexOf, findStep } from './course-index.ts';
import type { Attempt, Learner, StepResult } from './course-types.ts';
import { isNewLearner, nextStep, pathState, whereToContinue } from './path-state.ts';
import { proposalsOf } from './proposals.ts';
import { dayText } from './results.ts';
import { attemptProblem, attemptsIn, joinedAttempts, MAX_ATTEMPT_CHARACTERS } from './saved-attempt.ts';
import { strengthOf } from './strength.ts';

const DAY_MS = 86_400_000;
const today = { nowMs: 1000.5 * DAY_MS, offsetMinutes: 0 };
const lesson = {
  kind: 'lesson',
  title: '',
  chapter: '',
  summary: '',
  minutes: 8,
  exams: ['CKA'],
  taskTitles: ['a', 'b', 'c'],
} as const;
const task = (name: string, taughtBy: string, item: string) => ({
  name,
  title: name,
  minutes: 5,
  lesson: taughtBy,
  items: [item],
});
const rows = [
  { lesson: 'volumes', drill: 'disk', task: 'claim' },
  { lesson: 'dns', task: 'alias' },
  { lesson: 'removed' },
];
const index = courseIndexOf({
  entries: [
    { ...lesson, id: 'lessons/dns', optionalTasks: 1 },
    { ...lesson, id: 'lessons/volumes' },
    { ...lesson, id: 'drills/disk', kind: 'drill', taskTitles: ['a'] },
    { ...lesson, id: 'workspace/class/01-dns' },
    { ...lesson, id: 'workspace/class/02-own' },
  ],
  tasks: [
    task('claim', 'volumes', 'cka/claims'),
    task('grow', 'volumes', 'cka/claims'),
    task('alias', 'dns', 'cka/coredns'),
  ],
  paths: [
    { name: 'short', title: 'Short', stages: [{ title: 'All', rows: [{ lesson: 'dns' }, { lesson: 'volumes' }] }] },
    { name: 'cka', title: 'CKA', exam: 'cka', stages: [{ title: 'All', rows }] },
    {
      name: 'class',
      title: 'Class',
      beside: 'workspace/class/',
      stages: [{ title: 'All', rows: [{ lesson: 'dns', drill: 'disk' }] }],
    },
  ],
});

/** Each of its four goals has one point. */
function attempt(step: string, daysAgo: number, points: number, part: Partial<StepResult> = {}): Attempt {
  const goals = [0, 1, 2, 3].map((goal) => ({ title: 'SECRET', points: 1, isMet: goal < points }));
  const results = [{ step, goals, points, maxPoints: 4, hints: 0, usedSolution: false, ...part }];
  return { id: `a-${daysAgo}`, atMs: today.nowMs - daysAgo * DAY_MS, seed: 1, results };
}

function learnerOf(
  attempts: readonly Attempt[],
  finished: readonly string[] = ['lessons/dns', 'lessons/volumes'],
): Learner {
  const records = Object.fromEntries(finished.map((id) => [id, { isFinished: true, task: 0, doneTasks: [0, 1] }]));
  return { records, attempts: attempts.toSorted((a, b) => a.atMs - b.atMs), path: 'cka' };
}

const anyAttempt = fc
  .tuple(
    fc.constantFrom('drill/disk', 'task/claim', 'task/grow', 'task/alias', 'task/removed'),
    fc.nat(60),
    fc.nat(4),
    fc.boolean(),
  )
  .map(([step, days, points, usedSolution]) => attempt(step, days, points, { usedSolution }));
const anyLearner = fc
  .tuple(fc.array(anyAttempt, { maxLength: 40, size: 'max' }), fc.subarray(['lessons/dns', 'lessons/volumes']))
  .map(([attempts, finished]) => learnerOf(attempts, finished));
const forAll = <T>(values: fc.Arbitrary<T>, check: (value: T) => void): Promise<void> =>
  fc.assert(
    fc.property(values, (value) => {
      check(value);
    }),
    { seed: 1 },
  );

describe('a path', () => {
  test.each([
    ['cka', 'lesson/volumes', 'drill/disk'],
    ['cka', 'drill/disk', 'task/claim'],
    ['cka', 'task/claim', 'lesson/dns'],
    ['cka', 'task/alias', 'lesson/volumes'],
    ['cka', 'task/grow', 'lesson/volumes'],
    ['removed', 'lesson/dns', 'lesson/volumes'],
    ['cka', 'lesson/workspace/class/01-dns', 'drill/disk'],
    ['cka', 'lesson/workspace/class/02-own', 'lesson/workspace/class/01-dns'],
  ])('on %s, %s leads to %s', (path, after, next) =>
    expect(nextStep(index, { ...learnerOf([], []), path }, after)?.id).toBe(next),
  );

  test('is left for lessons that continue each other, from the first of them on', () => {
    const chained = courseIndexOf({
      entries: [
        { ...lesson, id: 'lessons/dns' },
        { ...lesson, id: 'lessons/a' },
        { ...lesson, id: 'lessons/b', continues: 'a' },
        { ...lesson, id: 'lessons/c', continues: 'b' },
      ],
      tasks: [],
      paths: [
        { name: 'short', title: 'Short', stages: [{ title: 'All', rows: [{ lesson: 'dns' }] }] },
        {
          name: 'build',
          title: 'Build',
          stages: [{ title: 'All', rows: [{ lesson: 'a' }, { lesson: 'b' }, { lesson: 'c' }] }],
        },
      ],
    });
    const after = (id: string): string | undefined =>
      nextStep(chained, { ...learnerOf([], []), path: 'short' }, id)?.id;
    expect([after('lesson/a'), after('lesson/b')]).toEqual(['lesson/b', 'lesson/c']);
  });

  test('goes on after a miss, and keeps a lesson finished without its optional task', () => {
    const states = index.paths.map((path) => pathState(index, learnerOf([attempt('drill/disk', 1, 2)]), path));
    expect(states[1]?.steps.map(({ status }) => status)).toEqual(['done', 'missed', 'open', 'done', 'open']);
    expect(states.slice(0, 2)).toMatchObject([
      { next: undefined },
      { done: 2, minutesLeft: 10, next: { step: { id: 'task/claim' } } },
    ]);
  });

  test('continues a lesson of an earlier release, and counts its optional task only on an exam path', () => {
    const old = { records: { 'lessons/dns': { isFinished: false, task: 1, doneTasks: [0] } }, attempts: [] };
    expect([isNewLearner(old), isNewLearner(learnerOf([], []))]).toEqual([false, true]);
    expect(whereToContinue(index, old)).toMatchObject({
      step: { id: 'lesson/dns' },
      task: 1,
      tasks: 2,
      minutesLeft: 4,
    });
    expect(whereToContinue(index, { ...old, path: 'cka' })).toMatchObject({ tasks: 3, minutesLeft: 8 });
  });

  test.each(['short', 'cka'])('has time for optional tasks only if it leads to an exam, while %s is chosen', (path) => {
    const minutes = index.paths.slice(0, 2).map((each) => pathState(index, { ...learnerOf([]), path }, each).minutes);
    expect(minutes).toEqual([16, 37]);
  });

  test('always continues where the learner stopped', () =>
    forAll(fc.tuple(anyLearner, fc.constantFrom(...index.steps)), ([learner, step]) => {
      expect(whereToContinue(index, { ...learner, stopped: { step: step.id, task: 0 } })?.step).toBe(step);
    }));
});

describe('strength', () => {
  const storage = (attempts: readonly Attempt[]) =>
    strengthOf(index, learnerOf(attempts), 'CKA').find(({ domain }) => domain === 'Storage');

  test('has a figure from the third attempt on, and a drill counts in the domain of its lesson’s tasks', () => {
    const two = [attempt('task/claim', 3, 4), attempt('task/grow', 2, 1)];
    expect([storage(two)?.percent, storage([...two, attempt('drill/disk', 1, 3)])?.percent]).toEqual([undefined, 66]);
  });

  test('ignores attempts with the solution, and all but the last ten', () =>
    forAll(anyLearner, ({ attempts }) => {
      expect(storage(attempts)).toEqual(storage(attempts.filter(({ results }) => results[0]?.usedSolution === false)));
      expect(storage([...attempts, ...Array.from({ length: 10 }, () => attempt('task/grow', 0, 1))])?.percent).toBe(25);
    }));
});

describe('Practise today', () => {
  test('offers the latest miss, the weakest domain and a repeat, each with its reason', () => {
    const exam = { ...attempt('task/claim', 1, 3), exam: { name: 'CKA', percent: 75, isPassed: true } } as const;
    const earlier = [20, 21, 22].flatMap((days) => [attempt('task/alias', days, 4), attempt('task/grow', days, 0)]);
    const learner = learnerOf([...earlier, attempt('task/alias', 7, 4, { usedSolution: true }), exam]);
    expect(proposalsOf(index, learner, today).map(({ step, reason }) => `${step.id}: ${reason}`)).toEqual([
      'task/claim: You missed one of its goals in yesterday’s exam.',
      'drill/disk: Storage is your weakest domain.',
      'task/alias: You needed the solution 7 days ago. Try it without.',
    ]);
  });

  test('offers a missed exam task to a learner who has skipped all lessons', () => {
    const proposals = proposalsOf(index, learnerOf([attempt('task/claim', 3, 0)], []), today);
    expect(proposals.map(({ step, reason }) => `${step.id}: ${reason}`)).toEqual([
      'task/claim: You did not solve it 3 days ago.',
    ]);
  });

  test('repeats a solved task after 2, 7 and 21 days, and then no more', () => {
    const days = [0];
    for (let day = 0; day < 100; day++) {
      const attempts = days.map((then) => attempt('task/alias', day - then, 4));
      if (proposalsOf(index, learnerOf(attempts, ['lessons/dns']), today).length > 0) days.push(day);
    }
    expect(days).toEqual([0, 2, 9, 30]);
  });

  test('has at most three different steps that were tried or taught, and names no goal, after any absence', () =>
    forAll(fc.tuple(anyLearner, fc.integer({ min: -5, max: 400 })), ([learner, away]) => {
      const proposals = proposalsOf(index, learner, { ...today, nowMs: today.nowMs + away * DAY_MS });
      expect(new Set(proposals.map(({ step }) => step)).size).toBe(proposals.length);
      expect(proposals.length).toBeLessThanOrEqual(3);
      for (const { step, reason } of proposals) {
        const isTried = learner.attempts.some(({ results }) => results[0]?.step === step.id);
        expect(isTried || Object.hasOwn(learner.records, findStep(index, step.lesson)?.recordId ?? '')).toBe(true);
        expect(reason).not.toMatch(/SECRET|-\d|\b[01] days/);
      }
    }));

  test('drops a step that the learner has solved today', () =>
    forAll(anyLearner, (learner) => {
      for (const { step } of proposalsOf(index, learner, today)) {
        const after = proposalsOf(
          index,
          { ...learner, attempts: [...learner.attempts, attempt(step.id, 0, 4)] },
          today,
        );
        expect(after.map((proposal) => proposal.step)).not.toContain(step);
      }
    }));

  test('counts days in the learner’s time zone', () => {
    expect([0, 480].map((offsetMinutes) => dayText(today.nowMs - DAY_MS / 4, { ...today, offsetMinutes }))).toEqual([
      'today',
      'yesterday',
    ]);
  });
});

describe('saved attempts', () => {
  test('stay within their limit, and practice pushes no exam out', () => {
    const exam = { ...attempt('task/claim', 999, 1), exam: { name: 'CKA', percent: 25, isPassed: false } } as const;
    const many = Array.from({ length: 900 }, (_, days) => attempt('drill/disk', days, 4));
    const [oldest, ...others] = joinedAttempts([exam], many);
    expect([oldest, others.at(-1)]).toEqual([exam, many[0]]);
    expect(others.map((each) => JSON.stringify(each)).join('').length).toBeLessThanOrEqual(MAX_ATTEMPT_CHARACTERS);
  });

  test('join to the same list in either window, however often', () =>
    forAll(fc.tuple(fc.uniqueArray(anyAttempt, { selector: ({ id }) => id }), fc.nat(10)), ([all, cut]) => {
      const [first, second] = [all.slice(0, cut), all.slice(cut)];
      expect(joinedAttempts(joinedAttempts(first, second), first)).toEqual(joinedAttempts(second, first));
      expect(joinedAttempts(first, second)).toHaveLength(all.length);
    }));

  test('lose only the damaged ones, whose problem names the field', async () => {
    const whole = attempt('task/claim', 1, 1);
    await forAll(fc.jsonValue(), (damaged) => expect(attemptsIn([damaged, whole])).toEqual([whole]));
    expect(attemptProblem(attempt('task/claim', 1, -1))).toBe('.results[0].points must be a number from 0 to 1000000');
    expect(attemptProblem({ ...whole, id: '../a-b' })).toMatch(/^\.id must be/);
  });
});
