// Finds the lessons and drills that come with the extension, for the tests that try them.
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';
import type { Trial } from '../../features/course/check-lesson.ts';
import type { Lesson } from '../../features/course/lesson.ts';
import { readLesson } from '../../features/course/read-lesson.ts';
import { lessonAt } from '../../cli/lesson-folder.ts';

export const COURSE_FOLDER = fileURLToPath(new URL('../../../walkthroughs/', import.meta.url));

/** `lessons/01-what-a-cluster-is` */
export function courseNames(lists: readonly string[] = ['lessons', 'drills']): readonly string[] {
  return lists.flatMap((list) =>
    readdirSync(path.join(COURSE_FOLDER, list))
      .sort()
      .map((name) => `${list}/${name}`),
  );
}

/**
 * Without the milestones. Their answers are folders, and `features/course/milestone/` tries the right and wrong ones.
 */
export function scriptedNames(): readonly string[] {
  return courseNames().filter((name) => !existsSync(path.join(COURSE_FOLDER, name, 'solution')));
}

export function courseLesson(name: string): Lesson {
  return lessonAt(path.join(COURSE_FOLDER, name));
}

/** `fields`: those of lesson.yaml, or its text. */
export function lessonOf(fields: object | string, files: Readonly<Record<string, string>> = {}): Lesson {
  const read = readLesson({
    'lesson.yaml': typeof fields === 'string' ? fields : stringify({ title: 'T', ...fields }),
    ...files,
  });
  if ('problems' in read) throw new Error(read.problems.join('\n'));
  return read.lesson;
}

export function problemsIn(trials: Iterable<Trial>): readonly string[] {
  return [...trials].flatMap(({ field, problem }) => (problem === undefined ? [] : [`${field}: ${problem}`]));
}
