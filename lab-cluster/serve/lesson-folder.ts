// Reads the folders of lessons and submissions from disk.
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { FOLDER_LIMITS, LESSON_FILE, type Lesson, type LessonFolder, nearestName, readLesson } from '../index.ts';
import { readText } from '../manifests/manifest-file.node.ts';

/** `named` is a folder, its lesson.yaml, or a lesson of the course. Throws an error with the problems of the lesson. */
export function lessonAt(named: string): Lesson {
  const folder = folderOf(named);
  const read = readLesson(readFolder(folder));
  if ('problems' in read) throw new Error(read.problems.map((problem) => `${folder}${path.sep}${problem}`).join('\n'));
  return read.lesson;
}

/** Links are left out, because those of a submission could point to any file of the computer that grades it. */
export function readFolder(folder: string): LessonFolder {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) throw new Error(`"${folder}" is not a folder`);
  const files = new Map<string, string>();
  let bytes = 0;
  const collect = (inside: string): void => {
    for (const entry of readdirSync(path.join(folder, inside), { withFileTypes: true })) {
      if (entry.name.startsWith('.') || entry.name === 'node_modules') continue;
      if (entry.isDirectory()) collect(`${inside}${entry.name}/`);
      if (!entry.isFile()) continue;
      const file = path.join(folder, inside, entry.name);
      bytes += statSync(file).size;
      if (files.size >= FOLDER_LIMITS.files || bytes > FOLDER_LIMITS.characters)
        throw new Error(`"${folder}" is too large: it may have at most ${FOLDER_LIMITS.files} files, with 2 MB together`);
      files.set(inside + entry.name, readText(file));
    }
  };
  collect('');
  return Object.fromEntries(files);
}

function folderOf(named: string): string {
  if (path.basename(named) === LESSON_FILE) return path.dirname(named);
  if (existsSync(path.join(named, LESSON_FILE))) return named;
  const course = courseFolders();
  const found = course.get(named.replace(/^\d+-/, ''));
  if (found !== undefined) return found;
  const near = nearestName(named, [...course.keys()]);
  throw new Error(
    `"${named}" is no folder with a ${LESSON_FILE}, and no lesson of the course${near === undefined ? '' : `; did you mean "${near}"?`}`,
  );
}

/** The lessons and drills that come with the command, by their names without the number. */
function courseFolders(): ReadonlyMap<string, string> {
  const root = path.join(path.dirname(realpathSync(process.argv[1] ?? '.')), '../../walkthroughs');
  const lists = ['lessons', 'drills'].map((list) => path.join(root, list)).filter((list) => existsSync(list));
  return new Map(lists.flatMap((list) => readdirSync(list).map((name) => [name.replace(/^\d+-/, ''), path.join(list, name)] as const)));
}
