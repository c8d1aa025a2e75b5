// Tests which revision grades a work.
import { expect, test } from 'vitest';
import { sampleTask } from '../../testing/hand-in/samples.ts';
import { taskOf } from '../exam/exam-run.ts';
import { answeredLesson, answeredTask, lessonOf } from './answered-revision.ts';

const worth = (points: number): string =>
  `title: T\ntasks: [{ title: T, goals: [{ title: G, object: pods, points: ${points} }] }]\n`;
const revisionOf = (points: number): string => lessonOf({ 'lesson.yaml': worth(points) }).revision;
const folder = {
  'lesson.yaml': worth(1),
  'earlier/0.9.0.yaml': worth(2),
  'earlier/0.8.0.yaml': worth(3),
  'earlier/99.0.0.yaml': worth(4),
};

test.each([
  ['0.7.0', undefined, 'earlier', 3],
  ['0.8.0', undefined, 'earlier', 3],
  ['0.9.0', undefined, 'earlier', 2],
  ['0.11.0', undefined, 'present', 1],
  ['0.0.1', undefined, 'earlier', 3],
  ['0.7.0', revisionOf(1), 'present', 1],
  ['0.11.0', revisionOf(4), 'earlier', 4],
  ['0.7.0', revisionOf(5), 'missing', 1],
])('release %s with revision %s is %s', (release, revision, found, points) => {
  expect(answeredLesson(folder, { release, revision })).toMatchObject({
    found,
    copy: { tasks: [{ goals: [{ points }] }] },
  });
});

test('with the same goals, the release chooses the start', () => {
  const changed = { 'lesson.yaml': `${worth(1)}start: new\nearlier: { 0.9.0: { start: old } }` };
  expect(
    ['0.9.0', '0.10.0'].map((release) => answeredLesson(changed, { release, revision: revisionOf(1) }).copy.start),
  ).toEqual(['old', 'new']);
});

test('an exam task keeps its values in an earlier revision', () => {
  const before = sampleTask('wall');
  const file = `${before.file.replace('points: 2', 'points: 5')}earlier: { may: { goals.0.points: 2 } }`;
  const { copy } = answeredTask({ ...before, file }, { release: '1.0.0', revision: taskOf(before, 1).revision });
  expect(taskOf(copy, 1)).toEqual(taskOf(before, 1));
});

test('a class shares one lesson, and a broken copy is named', () => {
  expect(lessonOf({ ...folder })).toBe(lessonOf(folder));
  expect(() => lessonOf({})).toThrow('your copy of the lesson has a problem: lesson.yaml');
});
