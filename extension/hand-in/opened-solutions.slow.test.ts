// Tests that an opened solution stays with its task when a release moves that task.
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Attempt, LessonRecord } from '../../lab-cluster/features/paths/course-types.ts';
import { fittedRecords, type OpenedTasks } from '../../lab-cluster/migrations/moved-tasks.ts';
import type { RunningLesson } from '../lessons/running-lesson.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { HandIns } from './hand-ins.ts';
import { WorkStore } from './work-store.ts';

const options = { hasCluster: false };
const [id, step, key] = ['lessons/first-pod', 'lesson/first-pod', 'kubelab.handIn.solutions'];

/** Each `start` loads the course again, with the same saved data. */
function profileWith(
  user: User,
  opened: readonly number[],
  saved: Partial<LessonRecord>,
  attempts: readonly Attempt[] = [],
) {
  user.globalState.set(key, { [step]: opened });
  const keepWork = vi.spyOn(WorkStore.prototype, 'add').mockResolvedValue();
  onTestFinished(() => keepWork.mockRestore());
  const records = fittedRecords(
    new Map([[id, { isFinished: true, task: 0, doneTasks: [0], ...saved }]]),
    () => attempts,
  );
  const parts = {
    home: { onRoute: vi.fn(), panel: { onVisibility: vi.fn(), onMessage: vi.fn() } },
    services: { extension: user.app.extension, lab: { call: () => Promise.resolve({ text: '' }) } },
    progress: { records, of: () => records.get(id), attempts: { all: attempts } },
  };
  return {
    keepWork,
    start: () => new HandIns(parts as unknown as ConstructorParameters<typeof HandIns>[0]),
    opened: () => user.app.extension.globalState.get<OpenedTasks>(key)?.[step],
  };
}

function afterSeventhTask(revision: string, status: string, solutions: readonly number[]): RunningLesson {
  const tasks = Array.from({ length: 7 }, (_, task) => ({ status: task === 6 ? status : 'done' }));
  const parts = { entry: { id, kind: 'lesson' }, lesson: { revision, tasks }, state: { current: 7, tasks } };
  return { ...parts, attempt: { id: 'a', hints: [], solutions } } as unknown as RunningLesson;
}

const goals = [{ title: 'Redis in the pod cart answers on port 7000', points: 1, isMet: false }];
const laterAttempt = {
  id: 'a',
  atMs: 0,
  seed: 1,
  results: [{ step, goals, points: 0, maxPoints: 1, hints: 0, usedSolution: true }],
};

test.each<[string, number[], Partial<LessonRecord>, Attempt[], number[]]>([
  ['moves with the optional task that was done', [1, 6], { doneTasks: [6] }, [], [1, 8]],
  ['moves with the optional task that was left open', [6], { task: 6 }, [], [8]],
  ['stays in an unfinished lesson', [6], { isFinished: false, task: 6 }, [], [6]],
  ['stays if only the later revision was finished', [6], { requiredTasks: 8 }, [], [6]],
  ['stays if the new task was done', [6], { requiredTasks: 6, doneTasks: [6] }, [], [6]],
  ['stays if the learner is past the new task', [6], { task: 7 }, [], [6]],
  ['stays if a later solution was opened', [6, 7], {}, [], [6, 7]],
  ['stays if an attempt had the new task', [6], {}, [laterAttempt], [6]],
])('the solution of task 7 %s', (_, opened, record, attempts, expected) =>
  withUser(options, async (user) => {
    const profile = profileWith(user, opened, record, attempts);
    profile.start();
    expect(profile.opened()).toEqual(expected);
  }),
);

test('a solution of the new task stays at the next start', () =>
  withUser(options, async (user) => {
    const profile = profileWith(user, [], {});
    profile.start().note(afterSeventhTask('present', 'done', [6]));
    profile.start();
    expect(profile.opened()).toEqual([6]);
  }));

test("a lesson that continues in its earlier revision saves today's index, and hands in its own", () =>
  withUser(options, async (user) => {
    const profile = profileWith(user, [], { doneTasks: [6] });
    profile.start().note(afterSeventhTask('535ac1f9', 'skipped', []));
    expect(profile.opened()).toEqual([]);
    profile.start().note(afterSeventhTask('535ac1f9', 'done', [6]));
    expect(profile.opened()).toEqual([8]);
    const [keptStep, work] = profile.keepWork.mock.lastCall ?? [];
    expect([keptStep, await work]).toMatchObject([step, { solutions: [6] }]);
  }));
