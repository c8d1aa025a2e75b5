// Tests the grading of the kept hand-ins in a simulation that differs, and after edits of their files.
import { expect, test } from 'vitest';
import { marksIn, sampleHandIn, sampleLesson, sampleTask } from '../../testing/hand-in/samples.ts';
import { START_RECORD } from '../exam/grading/start-record.ts';
import { exampleWork } from './example-work.ts';
import { readWork } from './read-work.ts';
import { forkWork } from './fork-work.ts';
import { gradeHandIn } from './grade-hand-in.ts';
import { readHandIn, writeHandIn } from './hand-in-file.ts';
import type { Entry, Run } from './work.ts';

const folder = sampleLesson('lessons/labels');
const tasks = ['pod-name', 'wall'].map(sampleTask);

/** Other events, revisions, hashes of templates and names of pods, as in a later release. */
function shifted(text: string): string {
  return text.replace('kubectl create deployment web --image=nginx:1.27', 'kubectl create ns x; sleep 7; $& --port=80');
}

function edited(kind: 'lesson' | 'drill' | 'exam', edit: (run: Run) => Run): string {
  const handIn = readHandIn(sampleHandIn(kind));
  const parts = handIn.parts.map(({ work, ...part }) => ({
    ...part,
    ...(work && { work: { ...work, runs: work.runs.map(edit) } }),
  }));
  return writeHandIn({ ...handIn, parts });
}

function keeping(isKept: (type: string) => boolean): (run: Run) => Run {
  return (run) => ({ ...run, entries: run.entries.filter(([, , { type }]) => isKept(type)) });
}

function ending(what: Entry[2] & Readonly<Record<string, unknown>>, laterUs = 0): (run: Run) => Run {
  return ({ to: [events, atUs], ...run }) => ({
    ...run,
    entries: [...run.entries, [events, atUs, what]],
    to: [1e12, atUs + laterUs, ''],
  });
}

test('another history gives the same marks, because generated names and versions are translated', () => {
  const later = [{ folder: { 'lesson.yaml': shifted(folder['lesson.yaml']) } }];
  const grade = gradeHandIn(sampleHandIn('lesson'), later);
  expect([marksIn(grade), grade.notes]).toEqual([
    ['11', '11', '0', '1'],
    [expect.stringMatching(/^The replay differed.*are the same\.$/)],
  ]);
  const untranslated = gradeHandIn(
    edited(
      'lesson',
      keeping((type) => type !== 'alias'),
    ),
    later,
  );
  expect([marksIn(untranslated), untranslated.notes]).toEqual([
    ['11', '01', '0', '1'],
    [expect.stringContaining('The replay alone gives 4/6.')],
  ]);
  expect([grade.claim, untranslated.claim, untranslated.points]).toEqual([undefined, { points: 5, maxPoints: 6 }, 4]);
});

test('the name of a pod in an answer file is translated', () => {
  const later = tasks.map((task) => ({ ...task, file: shifted(task.file) }));
  const grade = gradeHandIn(sampleHandIn('exam'), later);
  expect([marksIn(grade), grade.notes]).toEqual([['1', '10'], [expect.stringContaining('The replay differed')]]);
});

test('a file that only claims its tasks earns nothing', () => {
  const claims = edited(
    'lesson',
    keeping((type) => type === 'next'),
  );
  expect(gradeHandIn(claims, [{ folder }]).points).toBe(0);
});

test('a file cannot repair a hidden fault, or replace the programs of the grader', () => {
  const repaired = edited('drill', ending({ type: 'repair', id: 'all' }, 30e6));
  expect(marksIn(gradeHandIn(repaired, [{ folder: sampleLesson('drills/stopped') }]))).toEqual(['010']);
  expect(() => gradeHandIn(edited('exam', ending({ type: 'repair' })), tasks)).toThrow(
    'actions that a mock exam does not allow',
  );
  const files = {
    '/usr/local/bin/kubectl': { mode: 0o755, content: 'echo yes' },
    '/root/notes': { mode: 0o644, content: 'kept' },
  };
  const work = JSON.stringify({ ...readHandIn(sampleHandIn('task')).parts[0]?.work, files });
  const { desk, commands, cluster } = forkWork(work, sampleTask('wall'), { command: 0 });
  expect(Object.keys(files).map((path) => desk?.files[path]?.content)).toEqual([undefined, 'kept']);
  expect([commands.length, cluster.objectAt('configmaps/default/fence')?.kind]).toEqual([1, 'ConfigMap']);
});

test('the starting state for `unchanged` comes from the replay, not from the file', () => {
  const wall = sampleTask('wall');
  const goals =
    'goals:\n  - { title: a, unchanged: configmap/fence }\n  - { title: b, unchanged: service/kubernetes }\n';
  const handIn = JSON.parse(sampleHandIn('task'));
  handIn.seen = ['1111'];
  handIn.parts[0].work.files[START_RECORD] = {
    mode: 0o644,
    content: JSON.stringify({ 'configmaps/default/fence///': {} }),
  };
  expect(
    marksIn(gradeHandIn(JSON.stringify(handIn), [{ ...wall, file: wall.file.replace('goals:\n', goals) }])),
  ).toEqual(['0111']);
});

test('a drill that goes back to before its fault is not graded, and a lesson gets a note', () => {
  const goingBack = (kind: 'lesson' | 'drill', begin: Run['begin']): string => {
    const handIn = JSON.parse(sampleHandIn(kind));
    const early = [1, 20e6, ''];
    handIn.parts[0].work.runs.splice(1, Infinity, { begin, options: {}, from: early, entries: [], to: early });
    return JSON.stringify(handIn);
  };
  const rewind = { type: 'rewind', run: 0, inputs: 0 } as const;
  for (const begin of [rewind, { type: 'restore', revision: 100, atUs: 20e6 } as const])
    expect(() => gradeHandIn(goingBack('drill', begin), [{ folder: sampleLesson('drills/stopped') }])).toThrow(
      'before the drill was set up',
    );
  expect(gradeHandIn(goingBack('lesson', rewind), [{ folder }]).notes[0]).toContain('went back in time');
});

test('example learners solve a lesson, or stop at a mistake that has a hint', () => {
  const grades = [0, 1].map((learner) => {
    const parts = [{ work: readWork(exampleWork(folder, learner).text) }];
    const seen = learner === 0 ? ['11', '11', '1', '1'] : ['11', '11'];
    return gradeHandIn(writeHandIn({ ...readHandIn(sampleHandIn('lesson')), parts, seen }), [{ folder }]);
  });
  expect(grades.flatMap((grade) => [grade.points, grade.tasks[2]?.hint, ...grade.notes])).toEqual([
    6,
    undefined,
    4,
    'The brush is a Secret.',
  ]);
});

test('an endless replay stops at a limit, and a night with an open tab does not', () => {
  const sources = [{ folder: sampleLesson('drills/stopped') }];
  const lasting = (hours: number): string =>
    edited('drill', ending({ type: 'clock', forwardSeconds: 1 }, hours * 3.6e9));
  let ms = 0;
  expect(() => gradeHandIn(lasting(1e5), sources)).toThrow('lasts more than 30 simulated days');
  expect(() => gradeHandIn(lasting(1), sources, { nowMs: () => (ms += 10_000) })).toThrow(
    /60 seconds of real time.*grade the file again/,
  );
  expect(gradeHandIn(lasting(12), sources)).toMatchObject({
    points: 1,
    notes: [expect.stringContaining('long pauses were shortened')],
  });
});
