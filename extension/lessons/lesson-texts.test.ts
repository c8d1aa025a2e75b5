// Tests the texts around a lesson: its strip in the cluster view, and the report of a broken one.
import { expect, test } from 'vitest';
import type { CourseEntry, RunningPage } from '../../webview/lesson/protocol.ts';
import { isInside } from './folder-paths.ts';
import { stripOf } from './lesson-strip.ts';
import { type Attempt, reportText } from './report-text.ts';

const entry = { id: 'paint', kind: 'lesson', title: 'Paint' } as CourseEntry;
const question = { ask: 'Who?', choices: [{ text: 'etcd' }] };
const lesson = {
  files: {},
  tasks: [
    { title: 'First', picture: 'cluster', taught: ['api'], goals: [] },
    { title: 'Second', picture: 'application', question, goals: [] },
  ],
};
const asked = { hidesAnswer: true, question: { ask: 'Who?', choices: ['etcd'] } };

test.each<[string, number, number | undefined, boolean, object]>([
  [
    'the task of the visible page',
    1,
    undefined,
    true,
    { place: 'Lesson, task 1 of 2', title: 'First', picture: 'cluster', taught: ['api'] },
  ],
  [
    'the current question while the page is hidden',
    1,
    undefined,
    false,
    { place: 'Lesson, task 2 of 2 (task 1 is done)', title: 'Second', ...asked },
  ],
  ['no question that has an answer', 1, 0, false, { place: 'Lesson, task 2 of 2 (task 1 is done)', title: 'Second' }],
  ['the result, also while the page shows a task', 2, 0, true, { place: 'Lesson passed', title: 'Paint' }],
])('the strip has %s', (_, current, answer, isPageVisible, expected) => {
  const page = {
    entry,
    lesson,
    shown: 0,
    taskCount: 2,
    skipped: 0,
    state: { current, tasks: [{}, { answer }] },
  } as unknown as RunningPage;
  expect(stripOf(page, { isPageVisible })).toEqual({
    picture: 'application',
    ...expected,
    isPageVisible,
    hidesCauses: false,
  });
});

test('the box and the new parts of a task appear only after its answer', () => {
  const box = { kind: 'container', name: '' };
  const tasks = [lesson.tasks[0], { question, goals: [], box, taught: ['api', 'scheduler'] }];
  const [before, after] = [undefined, 0].map((answer) => {
    const page = { entry, lesson: { tasks }, shown: 1, taskCount: 2, state: { current: 1, tasks: [{}, { answer }] } };
    const strip = stripOf(page as unknown as RunningPage, { isPageVisible: true });
    return [strip.hidesAnswer, strip.box, strip.taught];
  });
  expect(before).toEqual([true, undefined, ['api']]);
  expect(after).toEqual([undefined, box, ['api', 'scheduler']]);
});

test('a look at a later task keeps an open question hidden, and a look at a finished task does not', () => {
  const tasks = [...lesson.tasks, { title: 'Third', taught: ['api', 'etcd'], goals: [] }];
  const stripAt = (shown: number, answer?: number) => {
    const page = { entry, lesson: { tasks }, shown, taskCount: 3, state: { current: 1, tasks: [{}, { answer }, {}] } };
    return stripOf(page as unknown as RunningPage, { isPageVisible: true });
  };
  expect(stripAt(2)).toEqual({ ...stripAt(1), hidesAnswer: true });
  expect([stripAt(0).hidesAnswer, stripAt(2, 0).hidesAnswer, stripAt(2, 0).title]).toEqual([
    undefined,
    undefined,
    'Third',
  ]);
});

test('the strip of a lesson that names no picture has none', () => {
  const page = {
    entry,
    lesson: { tasks: [{ title: 'First', goals: [] }] },
    shown: 0,
    state: { current: 0, tasks: [{}] },
  } as unknown as RunningPage;
  expect(stripOf(page, { isPageVisible: true })).not.toHaveProperty('picture');
});

function reportOf(files: Attempt['files']): string {
  const state = {
    tasks: [
      { status: 'current', goals: [] },
      { status: 'ahead', goals: [] },
    ],
  };
  const attempt = { lesson, state, files, commands: [] } as unknown as Attempt;
  return reportText({ entry, versions: '1', problems: [], attempt }).split('(Write it here.)\n\n')[1] ?? '';
}

test('a report leaves out the tasks ahead, and fences a file so that its backticks end nothing', () => {
  const head = '## Tasks and goals\n\n1. First (current)\n\n## My commands\n\nNone.\n';
  expect(reportOf({})).toBe(head);
  expect(reportOf({ 'notes.md': '```sh\n`\n' })).toBe(
    `${head}\n## My files\n\n### notes.md\n\n\`\`\`\`text\n\`\`\`sh\n\`\n\`\`\`\`\n`,
  );
});

test.each([
  ['/a/b', true],
  ['/a/..b', true],
  ['/a', false],
  ['/', false],
  ['/ab', false],
  ['/a/../c', false],
])('%s is inside /a: %s', (file, expected) => {
  expect(isInside('/a', file)).toBe(expected);
});

test.each([
  ['kube-system', true],
  ['default', undefined],
])('a goal about pods in %s shows the system pods: %s', (namespace, shows) => {
  const tasks = [
    { goals: [] },
    { goals: [{ check: { key: 'object', fields: { selection: { plural: 'pods', namespace } } } }] },
  ];
  const page = { entry, lesson: { tasks }, shown: 0, state: { current: 0, tasks: [{}] } } as unknown as RunningPage;
  expect(stripOf(page, { isPageVisible: true }).showsSystemPods).toBe(shows);
});

test('the picture of a file appears after the answer', () => {
  const tasks = [{ title: 'Read', picture: 'file', open: 'a.yaml', question, goals: [] }];
  const documentsAfter = (answer: number | undefined) => {
    const page = {
      entry,
      lesson: { tasks },
      shown: 0,
      taskCount: 1,
      state: { current: 0, tasks: [{ answer }] },
    } as unknown as RunningPage;
    return stripOf(page, { isPageVisible: true, typedText: () => 'NO' }).file?.documents;
  };
  expect([documentsAfter(undefined), documentsAfter(0)]).toEqual([[], [{ type: 'boolean', text: 'false' }]]);
});
