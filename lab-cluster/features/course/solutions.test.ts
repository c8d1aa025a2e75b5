// Reads every lesson and drill of the course, and runs the solutions of one. solutions.slow.test.ts runs the others.
import { describe, expect, test } from 'vitest';
import { cafeAnswers } from '../../testing/course/cafe-answers.ts';
import { courseLesson, courseNames } from '../../testing/course/course.ts';
import { expectSolved, QUICK_LESSON } from '../../testing/course/solutions.ts';

const USUAL_MISTAKES = 5;

test.each([
  [57, 'lessons'],
  [40, 'drills'],
])('the course has at least %d %s, each with a name of its own', (least, list) => {
  const names = courseNames([list]).map((name) => name.slice(list.length + 1));
  expect(names.filter((name) => !/^\d\d-[a-z0-9-]+$/.test(name))).toEqual([]);
  expect(new Set(names.map((name) => name.slice(3))).size).toBe(names.length);
  expect(names.length).toBeGreaterThanOrEqual(least);
});

describe.each(courseNames())('%s', (name) => {
  test('has its texts and pictures, and answers five usual mistakes', () => {
    const { kind, chapter, summary, review, tasks, cluster, project } = courseLesson(name);
    expect(cluster.kubernetes, 'write `cluster: { kubernetes: latest }`').toBeDefined();
    expect(`${kind}s`).toBe(name.split('/')[0]);
    expect([
      chapter,
      summary,
      review[0] ?? '',
      ...tasks.flatMap(({ text, explanation }) => [text, explanation]),
    ]).not.toContain('');
    expect(tasks.map(({ picture }) => picture)).not.toContain(undefined);
    const mistakes = tasks.flatMap(({ hints }) => hints).filter(({ mistake }) => mistake !== undefined);
    const wrongFolders = cafeAnswers.filter(
      ({ milestone, says }) => milestone === project?.number && says !== undefined,
    );
    expect(mistakes.length + wrongFolders.length).toBeGreaterThanOrEqual(USUAL_MISTAKES);
    expect(tasks.some(({ question }) => question !== undefined)).toBe(kind === 'lesson');
  });
});

test.each([QUICK_LESSON])('%s passes with its solutions and not before', expectSolved);
