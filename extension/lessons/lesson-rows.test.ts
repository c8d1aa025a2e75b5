// Tests the rows of the Lessons view, and which lesson comes next.
import { expect, test } from 'vitest';
import type { CourseEntry } from '../../webview/lesson/protocol.ts';
import { firstOpen, nextAfter } from './course-order.ts';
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
  const facts = { entries, records, running: { entry: nodes, state, shown: 1 } };
  expect(progressText(facts)).toBe('1 of 3 lessons');
  expect(lines(lessonRows(facts))).toEqual([
    'First | 1/2',
    '  1. pods | done',
    '  2. nodes | 1/2 | current',
    '    one | done',
    '    two | current',
    'Network | 0/1',
    '  3. dns | open',
    'Drills | 0/1',
    '  Services | 0/1',
    '    port | open',
    'Workspace | 0/1',
    '  own | 2 problems | broken',
  ]);
  expect(lines(lessonRows({ ...facts, running: { ...facts.running, shown: 0 } }))).toContain('    two | open');
});

test('the last lesson leads to one that is still open, and then to the drills', () => {
  expect(nextAfter(pods, entries, finished('pods'))).toBe(nodes);
  expect(nextAfter(dns, entries, finished('pods', 'dns'))).toBe(nodes);
  expect(nextAfter(dns, entries, finished('pods', 'nodes', 'dns'))).toBe(port);
  expect(nextAfter(port, entries, finished('pods', 'nodes', 'dns', 'port'))).toBeUndefined();
});

test('the course continues with a lesson that the learner has begun', () => {
  expect(firstOpen(entries, new Map())).toBe(pods);
  expect(firstOpen(entries, new Map([['dns', { isFinished: false, task: 1, doneTasks: [0] }]]))).toBe(dns);
});
