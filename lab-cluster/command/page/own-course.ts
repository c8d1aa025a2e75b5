// Reads a folder with a teacher's lessons and drills, as the files and the index that the page expects.
import { existsSync, statSync } from 'node:fs';
import path from 'node:path';
import { LESSON_FILE } from '../../index.ts';
import { filesBelow, lessonAt, lessonFiles } from '../lesson-folder.ts';

const MAX_LESSONS = 200;
const MAX_COURSE_CHARACTERS = 20_000_000;

interface OwnCourse {
  readonly files: Readonly<Record<string, string>>;
  /** One for each lesson, for the teacher. */
  readonly lines: readonly string[];
}

/** Throws an error with one line for each problem of each lesson. */
export function readOwnCourse(folder: string): OwnCourse {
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
  const index = read.map(({ name, lesson: { kind, title, chapter, summary, minutes, exams, tasks }, texts }) => {
    const number = ++counts[kind];
    const place = `walkthroughs/${kind}s/${number}-own`;
    for (const [file, text] of Object.entries(texts)) files[`${place}/${file}`] = text;
    // The extension gives the lesson the same id when this folder is open, so that progress moves between them.
    const id = path.posix.join('workspace', path.basename(path.resolve(folder)), name);
    return { id, folder: place, number, kind, title, chapter, summary, minutes, exams, taskTitles: tasks.map((task) => task.title) };
  });
  if (Object.values(files).reduce((sum, text) => sum + text.length, 0) > MAX_COURSE_CHARACTERS)
    throw new Error(`"${folder}" is too large: its lessons may have at most ${MAX_COURSE_CHARACTERS / 1e6} MB together`);
  return {
    files: { ...files, 'dist/extension/course.json': JSON.stringify(index) },
    lines: index.map(({ kind, number, title }) => `${kind} ${number}: ${title}`),
  };
}

/** Relative to `folder`, in the order of their names, with 2 before 10. A lesson's own files are not searched. */
function lessonFolders(folder: string): readonly string[] {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new Error(`--lessons takes a folder, and "${folder}" is none`);
  if (existsSync(path.join(folder, LESSON_FILE))) return ['.'];
  const all = filesBelow(folder)
    .filter((file) => path.posix.basename(file) === LESSON_FILE)
    .map(path.posix.dirname);
  if (all.length === 0) throw new Error(`"${folder}" has no lesson: none of its folders contains a ${LESSON_FILE}`);
  if (all.length > MAX_LESSONS) throw new Error(`"${folder}" has ${all.length} lessons, and a page takes at most ${MAX_LESSONS}`);
  const padded = (name: string): string => name.replace(/\d+/g, (digits) => digits.padStart(12, '0'));
  return all.filter((name) => !all.some((outer) => name.startsWith(`${outer}/`))).sort((a, b) => (padded(a) < padded(b) ? -1 : 1));
}
