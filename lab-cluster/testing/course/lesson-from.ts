// Makes a small lesson for a test from the fields of its file.
import type { Lesson, LessonFolder } from '../../features/course/lesson.ts';
import { readLesson } from '../../features/course/read-lesson.ts';

/** The lesson and its tasks get titles. Throws an error if the reader finds a problem. */
export function lessonFrom(
  fields: { readonly tasks: readonly object[]; readonly [field: string]: unknown },
  files: LessonFolder = {},
): Lesson {
  const tasks = fields.tasks.map((task) => ({ title: 'Task', ...task }));
  const read = readLesson({ 'lesson.yaml': JSON.stringify({ title: 'Lesson', ...fields, tasks }), ...files });
  if ('problems' in read) throw new Error(read.problems.join('\n'));
  return read.lesson;
}
