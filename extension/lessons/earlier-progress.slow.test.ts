// Tests that a lesson which was passed in an earlier release stays passed, although it has more tasks now.
import { expect, test } from 'vitest';
import { courseIndex } from '../../scripts/lib/course-index.mjs';
import { lessonRows } from './lesson-rows.ts';
import { intactRecords, joinedRecord } from './saved-progress.ts';
import { fittedRecords, savedIndex } from '../../lab-cluster/migrations/moved-tasks.ts';
import type { LessonRecord } from '../../lab-cluster/features/paths/course-types.ts';

const entries = courseIndex();
/** The required tasks in release 0.18.0. */
const TASKS = {
  'first-pod': 6,
  'desired-state': 6,
  deployments: 5,
  services: 5,
  'load-balancers': 5,
  'configmaps-and-secrets': 6,
  volumes: 6,
  probes: 5,
  'requests-and-limits': 4,
  'namespaces-and-quota': 5,
  kubelet: 5,
  'custom-resources': 6,
  gateway: 6,
  rbac: 5,
};

function rowAfter(name: string, done: number, more: object = {}) {
  const id = `lessons/${name}`;
  const record = { isFinished: true, task: 0, doneTasks: Array.from({ length: done }, (_, task) => task), ...more };
  const records = intactRecords({ format: 'kubelab-progress', version: 1, lessons: { [id]: record } });
  const rows = lessonRows({ entries, records, path: undefined, nextId: undefined, running: undefined });
  return rows.flatMap(({ children = [] }) => children).find((row) => row.id === id);
}

test.each(Object.entries(TASKS))('%s keeps the mark that its %d tasks earned', (name, count) => {
  expect(rowAfter(name, count)).toMatchObject({ mark: 'done', description: '' });
  expect(rowAfter(name, count - 1)).toMatchObject({ mark: 'done', description: '1 skipped' });
});

test('a new task counts as skipped for a learner who was offered it', () => {
  expect(rowAfter('probes', 5, { requiredTasks: 7 })?.description).toBe('2 skipped');
});

const finishedWith = (...doneTasks: number[]): LessonRecord => ({ isFinished: true, task: 0, doneTasks });

function fitted(id: string, record: LessonRecord): LessonRecord {
  return fittedRecords(new Map([[id, record]]), () => []).get(id) as LessonRecord;
}

test.each([
  ['lessons/first-pod', '535ac1f9', 6, 'Work in a namespace'],
  ['lessons/namespaces-and-quota', 'c45958f4', 5, 'Give containers defaults'],
  ['lessons/gateway', '22ba6e5a', 6, 'Serve a path over HTTPS'],
])('in %s, the mark of the old optional task follows that task', (id, revision, old, title) => {
  const now = entries.find((entry) => entry.id === id)?.taskTitles.indexOf(title);
  expect(fitted(id, finishedWith(0, old)).doneTasks).toEqual([0, now]);
  expect([savedIndex(id, { revision }, old), savedIndex(id, { revision: 'present' }, old)]).toEqual([now, old]);
  const doneLater = joinedRecord(fitted(id, finishedWith(0)), finishedWith(old));
  expect(fitted(id, doneLater).doneTasks).toEqual([0, old]);
});
