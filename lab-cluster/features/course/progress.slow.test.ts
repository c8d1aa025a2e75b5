// Tests how a lesson follows the learner: tasks, questions, hints, rewinds, saved attempts, and a try on a copy of the
// cluster.
import { expect, test } from 'vitest';
import { replay, type ReplayEnd } from '../../cluster/time/replay.ts';
import { createCluster } from '../../index.ts';
import { lessonFrom } from '../../testing/course/lesson-from.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { LessonRun } from './lesson-run.ts';
import { Progress } from './progress.ts';
import { loadAttempts, type SavedAttempts } from './saved-attempts.ts';
import { whatIf } from './what-if.ts';

const OPTIONS = { workers: 1, addons: false };
const choices = [
  { text: 'a', why: 'a' },
  { text: 'b', why: 'b', right: true },
];
const lesson = lessonFrom({
  tasks: [
    {
      goals: [
        { title: 'Seen', once: { object: 'cm/a' } },
        { title: 'Read', requested: 'list', resource: 'nodes' },
      ],
      hints: [{ say: 'Always' }, { say: 'Typo', when: { object: 'cm/aa' } }],
      solution: 'kubectl create cm a; kubectl get nodes',
      trace: { object: 'cm/a' },
    },
    { question: { ask: 'Q', choices, pause: true, outcome: 'echo shown' } },
    { goals: [{ title: 'Last', object: 'cm/b' }], solution: 'echo a >&2; false' },
  ],
});

function begin(): LessonRun {
  return new LessonRun(new Progress(lesson, bootedCluster(OPTIONS)), { 'given.txt': 'a\n' });
}

const statuses = (progress: Progress): string =>
  progress
    .state()
    .tasks.map(({ status }) => status)
    .join(' ');
const met = (progress: Progress): readonly boolean[] =>
  progress.state().tasks[0]?.goals.map(({ isMet }) => isMet) ?? [];

test('says what the cluster has instead, and puts the hint for a mistake first', () => {
  const run = begin();
  expect(run.progress.state().tasks[0]?.hints).toEqual([0]);
  run.type('kubectl create cm aa; kubectl get nodes > nodes.txt');
  const open = { isMet: false, found: '', isLost: false };
  const task = { hints: [], answer: undefined, outcome: '', trace: [] };
  expect(run.progress.state()).toEqual({
    current: 0,
    waitsForAnswer: false,
    tasks: [
      {
        ...task,
        status: 'current',
        goals: [
          {
            ...open,
            found: 'There is no ConfigMap a.',
            miss: { wanted: 'ConfigMap a', actual: 'none; the nearest name is aa' },
          },
          { ...open, isMet: true },
        ],
        hints: [1, 0],
      },
      { ...task, status: 'ahead', goals: [] },
      { ...task, status: 'ahead', goals: [open] },
    ],
  });
  expect(Object.keys(run.changedFiles)).toEqual(['nodes.txt']);
  run.progress.forgetInteractions();
  expect(met(run.progress)).toEqual([false, false]);
});

test('goes from task to task, waits for an answer, and names a solution that fails', () => {
  const run = begin();
  const { progress } = run;
  expect([run.solve(), statuses(progress), progress.waitsForAnswer]).toEqual([undefined, 'done current ahead', true]);
  expect(progress.state().tasks[0]?.trace.map(({ text }) => text)).toEqual(['You created ConfigMap a']);
  run.answerRightly();
  expect(progress.state().tasks[1]).toMatchObject({ status: 'done', answer: 1, outcome: 'shown\n' });
  expect(run.solve()).toBe('ends with exit code 1: a');
  run.type('kubectl create cm b; kubectl delete cm b');
  expect([statuses(progress), progress.current]).toEqual(['done done done', 3]);
  progress.reopen();
  expect(statuses(progress)).toBe('done done current');
});

test('skips the current task or a finished one, but none ahead, and another run takes that over', () => {
  const [earlier, later] = [begin(), begin()];
  earlier.progress.skip(1);
  expect(statuses(earlier.progress)).toBe('current ahead ahead');
  earlier.progress.skip(0);
  earlier.answer(0);
  expect(statuses(earlier.progress)).toBe('skipped done current');
  later.solve();
  later.solve();
  later.progress.keepResultsOf(earlier.progress);
  expect([statuses(later.progress), later.progress.state().tasks[1]?.answer]).toEqual(['skipped done current', 0]);
  later.progress.skip(1);
  expect(statuses(later.progress)).toBe('skipped skipped current');
});

test('after a rewind, forgets answers, requests and remembered instants that came later', () => {
  const run = begin();
  const { progress } = run;
  const { cluster } = progress;
  const instants = ['sleep 1', 'kubectl create cm a; kubectl delete cm a; sleep 1', 'kubectl get nodes; sleep 1'].map(
    (script) => {
      run.type(script);
      const timeUs = cluster.nowUs;
      run.type('sleep 15');
      return timeUs;
    },
  );
  run.answer(1);
  const states = instants.toReversed().map((timeUs) => {
    progress.follow(replay(createCluster, OPTIONS, cluster.inputs, { timeUs }));
    return [statuses(progress), ...met(progress), progress.state().tasks[1]?.answer];
  });
  expect(states).toEqual([
    ['done current ahead', true, true, undefined],
    ['current ahead ahead', true, false, undefined],
    ['current ahead ahead', false, false, undefined],
  ]);
});

test('saved attempts keep what a check remembers, and fit no lesson with other goals', () => {
  const run = begin();
  run.type('kubectl create cm a; kubectl delete cm a');
  const saved = JSON.parse(JSON.stringify(run.progress.save())) as SavedAttempts;
  run.progress.stop();
  expect(met(new Progress(lesson, run.progress.cluster, { attempts: loadAttempts(lesson, saved) ?? [] }))).toEqual([
    true,
    false,
  ]);
  expect(loadAttempts({ ...lesson, tasks: lesson.tasks.toReversed() }, saved)).toBeUndefined();
});

test('what-if lists the changes and goals of a copy, and leaves the cluster as it is', () => {
  const run = begin();
  run.type('kubectl create cm old; kubectl create cm kept');
  const { revision } = run.progress.cluster;
  const script =
    'kubectl create cm a; kubectl delete cm a old; kubectl label cm kept a=b; kubectl create cm $(cat name); kubectl cordon node-1';
  const copy = (end: ReplayEnd) => replay(createCluster, OPTIONS, run.progress.cluster.inputs, end);
  const { output, changes, goals } = whatIf(run.progress, copy, `{ ${script}; } | tail -1`, { name: 'new' });
  expect(changes.map(({ object, change }) => `${change} ${object}`)).toEqual([
    'deleted configmaps/default/old',
    'changed configmaps/default/kept',
    'created configmaps/default/new',
    'changed nodes/node-1',
  ]);
  expect([output, changes[2]?.state, goals.map(({ isMet }) => isMet)]).toEqual([
    'node/node-1 cordoned\n',
    '',
    [true, false],
  ]);
  expect([run.progress.cluster.revision, met(run.progress)]).toEqual([revision, [false, false]]);
});
