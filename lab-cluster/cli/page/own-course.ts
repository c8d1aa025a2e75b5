// Reads a folder with a teacher's lessons and drills, as the files and the index that the page expects.
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import type { CourseLists } from '../../features/paths/course-index.ts';
import { LESSON_FILE } from '../../index.ts';
import { filesBelow, lessonAt, lessonFiles } from '../lesson-folder.ts';
import { PATH_SUFFIX, readOwnPaths } from './own-paths.ts';

const MAX_LESSONS = 200;
const MAX_COURSE_CHARACTERS = 20_000_000;

/** An entry of course.json. */
export type PlacedLesson = CourseLists['entries'][number] & { readonly folder: string; readonly number: number };

interface OwnCourse {
  readonly entries: readonly PlacedLesson[];
  readonly paths: CourseLists['paths'];
  readonly files: Readonly<Record<string, string>>;
}

/** Throws an error with one line for each problem. `builtInSteps`: the ids of the other steps that a path may name. */
export function readOwnCourse(folder: string, builtInSteps: readonly string[]): OwnCourse {
  const problems: string[] = [];
  const read = lessonFolders(folder).flatMap((name) => {
    try {
      return [{ name, lesson: lessonAt(path.join(folder, name)), texts: lessonFiles(path.join(folder, name)) }];
    } catch (error) {
      problems.push((error as Error).message);
      return [];
    }
  });
  if (problems.length > 0) throw new Error(problems.join('\n'));
  const files: Record<string, string> = {};
  const counts = { lesson: 0, drill: 0 };
  const index = read.map(
    ({ name, lesson: { kind, title, chapter, summary, minutes, exams, tasks, lesson, project }, texts }) => {
      const number = ++counts[kind];
      const place = `walkthroughs/${kind}s/${number}-own`;
      for (const [file, text] of Object.entries(texts)) files[`${place}/${file}`] = text;
      // The extension gives the lesson the same id when this folder is open, so that progress moves between them.
      const id = path.posix.join('workspace', path.basename(path.resolve(folder)), name);
      const optionalTasks = tasks.filter((task) => task.isOptional).length;
      const taskTitles = tasks.map((task) => task.title);
      return {
        id,
        folder: place,
        number,
        kind,
        title,
        chapter,
        summary,
        minutes,
        exams,
        taskTitles,
        optionalTasks,
        lesson,
        project: project?.name,
      };
    },
  );
  if (Object.values(files).reduce((sum, text) => sum + text.length, 0) > MAX_COURSE_CHARACTERS)
    throw new Error(
      `"${folder}" is too large: its lessons may have at most ${MAX_COURSE_CHARACTERS / 1e6} MB together`,
    );
  return { files, entries: index, paths: readOwnPaths(folder, index, builtInSteps) };
}

/** A course needs only one such file, because a path may have only built-in steps. */
export function isCourseFile(file: string): boolean {
  return path.posix.basename(file) === LESSON_FILE || file.endsWith(PATH_SUFFIX);
}

/** Relative to `folder`, in the order of their names, with 2 before 10. A lesson's own files are not searched. */
export function lessonFolders(folder: string): readonly string[] {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new Error(`--lessons takes a folder, and "${folder}" is none`);
  if (existsSync(path.join(folder, LESSON_FILE))) return ['.'];
  const files = filesBelow(folder);
  const all = files.filter((file) => path.posix.basename(file) === LESSON_FILE).map(path.posix.dirname);
  if (!files.some(isCourseFile))
    throw new Error(`"${folder}" has no lesson: none of its folders contains a ${LESSON_FILE}`);
  if (all.length > MAX_LESSONS)
    throw new Error(`"${folder}" has ${all.length} lessons, and a course has at most ${MAX_LESSONS}`);
  const padded = (name: string): string => name.replace(/\d+/g, (digits) => digits.padStart(12, '0'));
  return all
    .filter((name) => !all.some((outer) => name.startsWith(`${outer}/`)))
    .sort((a, b) => (padded(a) < padded(b) ? -1 : 1));
}
