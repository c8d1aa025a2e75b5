// Checks for the parameters that the methods of lessons have in common.
import type { Lesson, LessonFolder } from '../../features/course/lesson.ts';
import { readLesson } from '../../features/course/read-lesson.ts';
import { check, isMap, isText } from './checks.ts';

export const files = check<LessonFolder>(
  'a map from paths to texts',
  (value) => isMap(value) && Object.values(value).every(isText),
);

/** Throws an error with the problems of a lesson that cannot be read. */
export function lessonIn(folder: LessonFolder): Lesson {
  const read = readLesson(folder);
  if ('problems' in read) throw new Error(read.problems.join('\n'));
  return read.lesson;
}
