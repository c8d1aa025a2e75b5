// Declares the tests of the lessons or drills that come with the extension.
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { trialsOf } from '../course/check-lesson.ts';
import { startHeadless } from '../course/lesson-run.ts';
import { lessonAt } from '../serve/lesson-folder.ts';

const USUAL_MISTAKES = 5;

export function testCourse(list: 'lessons' | 'drills', least: number): void {
  const root = fileURLToPath(new URL(`../../walkthroughs/${list}/`, import.meta.url));
  const names = readdirSync(root).sort();

  test(`the course has at least ${least} ${list}, each with a name of its own`, () => {
    expect(names.filter((name) => !/^\d\d-[a-z0-9-]+$/.test(name))).toEqual([]);
    expect(new Set(names.map((name) => name.slice(3))).size).toBe(names.length);
    expect(names.length).toBeGreaterThanOrEqual(least);
  });

  describe.each(names)('%s', (name) => {
    test('has its texts, and answers five usual mistakes', () => {
      const { kind, chapter, summary, review, tasks } = lessonAt(root + name);
      expect(`${kind}s`).toBe(list);
      expect([chapter, summary, review[0] ?? '', ...tasks.flatMap(({ text, explanation }) => [text, explanation])]).not.toContain('');
      expect(tasks.flatMap(({ hints }) => hints).filter(({ mistake }) => mistake !== undefined).length).toBeGreaterThanOrEqual(
        USUAL_MISTAKES,
      );
      expect(tasks.some(({ question }) => question !== undefined)).toBe(kind === 'lesson');
    });

    test('passes with its solutions and not before, and gives each mistake its hint', () => {
      const trials = [...trialsOf(lessonAt(root + name))];
      expect(trials.flatMap(({ field, problem }) => (problem === undefined ? [] : [`${field}: ${problem}`]))).toEqual([]);
      expect(trials.length).toBeGreaterThan(USUAL_MISTAKES);
    });

    test('has the same starting state after a reset, with no hint about a mistake', () => {
      const lesson = lessonAt(root + name);
      const first = startHeadless(lesson);
      const start = { hash: first.progress.cluster.traceHash, state: first.progress.state() };
      first.solve();
      const { progress } = startHeadless(lesson);
      expect({ hash: progress.cluster.traceHash, state: progress.state() }).toEqual(start);
      expect(start.state.tasks[0]?.hints.filter((hint) => lesson.tasks[0]?.hints[hint]?.mistake !== undefined)).toEqual([]);
    });
  });
}
