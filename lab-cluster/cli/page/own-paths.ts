// Reads the paths beside a teacher's lessons. A course without one gets a path through all its lessons and drills.
import path from 'node:path';
import { readSource } from '../../manifests/validation/manifest-file.node.ts';
import { type CourseLists, stepIdOf } from '../../features/paths/course-index.ts';
import type { PathFile, Stage } from '../../features/paths/course-types.ts';
import { readPath } from '../../features/paths/read-path.ts';
import { filesBelow } from '../lesson-folder.ts';

export const PATH_SUFFIX = '.path.yaml';
const MAX_PATHS = 20;

/** Throws an error with one line for each problem of each path. */
export function readOwnPaths(
  folder: string,
  entries: CourseLists['entries'],
  builtInSteps: readonly string[],
): readonly PathFile[] {
  const course = path.basename(path.resolve(folder));
  const idOf = (file: string): string => path.posix.join('workspace', course, file);
  const isOfLesson = (file: string): boolean =>
    entries.some(({ id }) => path.posix.dirname(idOf(file)).startsWith(`${id}/`));
  const files = filesBelow(folder).filter((file) => file.endsWith(PATH_SUFFIX) && !isOfLesson(file));
  if (files.length === 0) return [{ name: 'course', title: course, stages: chaptersOf(entries) }];
  if (files.length > MAX_PATHS)
    throw new Error(`"${folder}" has ${files.length} paths, and a course has at most ${MAX_PATHS}`);
  const steps = [...entries.map(stepIdOf), ...builtInSteps];
  const paths: PathFile[] = [];
  const problems: string[] = [];
  for (const file of files.sort()) {
    const place = path.join(folder, file);
    const read = readPath(path.basename(file), readSource(place), steps);
    if ('problems' in read) problems.push(...read.problems.map((problem) => `${place}: ${problem}`));
    else if (paths.some(({ name }) => name === read.path.name))
      problems.push(`${place}: another path has the same file name`);
    else paths.push({ ...read.path, beside: `${path.posix.dirname(idOf(file))}/` });
  }
  if (problems.length > 0) throw new Error(problems.join('\n'));
  return paths;
}

/** The rows have whole ids, because two folders may have the same name. */
function chaptersOf(entries: CourseLists['entries']): readonly Stage[] {
  const stages: { title: string; rows: Stage['rows'][number][] }[] = [];
  for (const entry of entries) {
    const title = entry.chapter || (stages.at(-1)?.title ?? 'Course');
    if (stages.at(-1)?.title !== title) stages.push({ title, rows: [] });
    stages.at(-1)?.rows.push({ [entry.kind]: stepIdOf(entry) });
  }
  return stages;
}
