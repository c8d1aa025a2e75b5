// Tests the texts around a lesson: its strip in the cluster view, the report of a broken one, and which lesson comes next.
import { expect, test } from 'vitest';
import type { CourseEntry, LessonRecord, RunningPage } from '../../webview/lesson/protocol.ts';
import { firstOpen, nextAfter } from './course-order.ts';
import { isInside } from './folder-paths.ts';
import { stripOf } from './lesson-strip.ts';
import { type Attempt, reportText } from './report-text.ts';

const entryOf = (id: string, kind: string, number: number): CourseEntry => ({ id, kind, number, title: 'Paint' }) as CourseEntry;
const entry = entryOf('paint', 'lesson', 1);
const question = { ask: 'Who?', choices: [{ text: 'etcd' }] };
const lesson = {
  files: {},
  tasks: [
    { title: 'First', picture: 'cluster', taught: ['api'], goals: [] },
    { title: 'Second', picture: 'application', question, goals: [] },
  ],
};
const asked = { question: { ask: 'Who?', choices: ['etcd'] } };

test.each<[string, number, number | undefined, boolean, object]>([
  [
    'the task of the visible page',
    1,
    undefined,
    true,
    { place: 'Lesson 1, task 1 of 2', title: 'First', picture: 'cluster', taught: ['api'] },
  ],
  [
    'the current question while the page is hidden',
    1,
    undefined,
    false,
    { place: 'Lesson 1, task 2 of 2 (task 1 is done)', title: 'Second', ...asked },
  ],
  ['no question that has an answer', 1, 0, false, { place: 'Lesson 1, task 2 of 2 (task 1 is done)', title: 'Second' }],
  ['the result, also while the page shows a task', 2, 0, true, { place: 'Lesson 1 passed', title: 'Paint' }],
])('the strip has %s', (_, current, answer, isPageVisible, expected) => {
  const page = { entry, lesson, shown: 0, skipped: 0, state: { current, tasks: [{}, { answer }] } } as unknown as RunningPage;
  expect(stripOf(page, { isPageVisible })).toEqual({ picture: 'application', ...expected, isPageVisible, hidesCauses: false });
});

test('the strip of a lesson that names no picture has none', () => {
  const page = { entry, lesson: { tasks: [{ title: 'First' }] }, shown: 0, state: { current: 0, tasks: [{}] } } as unknown as RunningPage;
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
  expect(reportOf({ 'notes.md': '```sh\n`\n' })).toBe(`${head}\n## My files\n\n### notes.md\n\n\`\`\`\`text\n\`\`\`sh\n\`\n\`\`\`\`\n`);
});

const entries = [
  entryOf('d1', 'drill', 1),
  ...[1, 2, 3].map((number) => entryOf(`l${number}`, 'lesson', number)),
  entryOf('w1', 'lesson', 0),
  entryOf('w2', 'lesson', 0),
];
const recordsOf = (finished: string, begun = ''): Map<string, LessonRecord> =>
  new Map(entries.map(({ id }) => [id, { isFinished: finished.includes(id), task: begun.includes(id) ? 1 : 0, doneTasks: [] }]));

test.each([
  ['', '', 'l1'],
  ['l1', '', 'l2'],
  ['', 'l1 l3', 'l3'],
  ['l3', 'l3', 'l1'],
  ['l1 l2 l3 w1 w2', '', 'd1'],
])('with "%s" finished and "%s" begun, the course opens %s', (finished, begun, id) =>
  expect(firstOpen(entries, recordsOf(finished, begun))?.id).toBe(id),
);

test.each([
  ['l2', '', 'l3'],
  ['l2', 'l3', 'l1'],
  ['l2', 'l1 l3', 'd1'],
  ['l2', 'l1 l3 d1', undefined],
  ['w1', '', 'w2'],
  ['w1', 'w2', undefined],
])('after %s, with "%s" finished, comes %s', (done, finished, id) =>
  expect(nextAfter(entries.find((each) => each.id === done) ?? entry, entries, recordsOf(finished))?.id).toBe(id),
);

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
