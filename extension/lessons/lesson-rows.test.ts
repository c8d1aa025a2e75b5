// Tests the rows of the Lessons view.
import { expect, test } from 'vitest';
import type { CourseEntry } from '../../webview/lesson/protocol.ts';
import { type LessonRow, lessonRows, progressText } from './lesson-rows.ts';

function entry(id: string, number: number, chapter: string, kind: CourseEntry['kind'] = 'lesson'): CourseEntry {
  return { id, number, chapter, kind, title: id, summary: '', minutes: 5, exams: [], taskTitles: ['one', 'two'] };
}

const [pods, nodes, dns, port] = [
  entry('pods', 1, 'First'),
  entry('nodes', 2, 'First'),
  entry('dns', 3, 'Network'),
  entry('port', 1, 'Services', 'drill'),
];
const entries = [pods, nodes, dns, port, { ...entry('own', 0, ''), problems: 2 }];
const finished = (...ids: string[]) => new Map(ids.map((id) => [id, { isFinished: true, task: 0, doneTasks: [0, 1] }]));
const lines = (rows: readonly LessonRow[], indent = ''): string[] =>
  rows.flatMap(({ label, description, mark, children }) => [
    [indent + label, description, mark].filter(Boolean).join(' | '),
    ...lines(children ?? [], `${indent}  `),
  ]);

test('lists chapters with their progress, and tasks only for the running lesson', () => {
  const task = { goals: [], hints: [], answer: undefined, outcome: '', trace: [] };
  const state = {
    current: 1,
    waitsForAnswer: false,
    tasks: [{ ...task, status: 'done' } as const, { ...task, status: 'current' } as const],
  };
  const records = finished('pods').set('nodes', { isFinished: false, task: 1, doneTasks: [0] });
  const facts = {
    entries,
    records,
    path: undefined,
    nextId: undefined,
    running: { entry: nodes, state, shown: 1, taskCount: 2 },
  };
  expect(progressText(facts)).toBe('1 of 3 lessons');
  expect(lines(lessonRows(facts))).toEqual([
    'First | 1/2',
    '  pods | done',
    '  nodes | 1/2 | current',
    '    one | done',
    '    two | current',
    'Network | 0/1',
    '  dns | open',
    'Drills | 0/1',
    '  Services | 0/1',
    '    port | open',
    'Workspace | 0/1',
    '  own | 2 problems | broken',
  ]);
  expect(lines(lessonRows({ ...facts, running: { ...facts.running, shown: 0 } }))).toContain('    two | open');
});

test('lists the lessons in the order of the chosen path, and then the others', () => {
  const stages = [{ title: 'Start', rows: [{ lesson: 'lesson/dns', drill: 'drill/port' }, { lesson: 'lesson/pods' }] }];
  const path = { name: 'short', title: '', label: '', summary: '', note: '', stages };
  const rows = lessonRows({ entries, records: finished('dns'), path, nextId: 'pods', running: undefined });
  expect(lines(rows.slice(0, 2))).toEqual([
    'Start | 1/2',
    '  dns | done',
    '  pods | 5 min | current',
    'More lessons | 0/1',
    '  nodes | open',
  ]);
});

test.each([
  [{ isFinished: false, task: 1, doneTasks: [0] }, '1/2'],
  [{ isFinished: true, task: 0, doneTasks: [0, 2] }, '1 skipped'],
])('leaves an optional task out of the progress %j', (record, description) => {
  const lesson = { ...pods, taskTitles: ['one', 'two', 'three'], optionalTasks: 1 };
  const [chapter] = lessonRows({
    entries: [lesson],
    records: new Map([['pods', record]]),
    path: undefined,
    nextId: undefined,
    running: undefined,
  });
  expect(chapter?.children?.[0]?.description).toBe(description);
});
