// Finds and reads the paths that a teacher has written in the workspace.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import type { CourseIndex, PathFile } from '../../lab-cluster/features/paths/course-types.ts';
import { hasPath } from '../host/places.ts';
import { textOf } from '../lab/errors.ts';
import type { LessonWorker } from './lesson-worker.ts';

export const pathSuffix = '.path.yaml';
const maxPaths = 20;
/** Files beyond `maxPaths` are found too, so that they can show why they are left out. */
const maxFiles = 500;
/**
 * The course got this path in release 0.36.0. A teacher may have used its name before, so the teacher's path replaces
 * it.
 */
const laterPath = 'build';
const tooMany = `a workspace may have at most ${maxPaths} paths, so this one is left out; remove a path`;

export interface WorkspacePath {
  readonly file: vscode.Uri;
  readonly text: string;
  readonly path?: PathFile;
  readonly problems: readonly string[];
}

/** `course`: all steps, and the paths whose names are taken. */
export async function readWorkspacePaths(
  worker: LessonWorker,
  course: () => CourseIndex,
): Promise<readonly WorkspacePath[]> {
  const files = (await host.findFiles(`**/*${pathSuffix}`, '**/node_modules/**', maxFiles)).filter(hasPath);
  if (files.length === 0) return [];
  const { steps, paths } = course();
  const names = new Set(paths.map(({ name }) => name).filter((name) => name !== laterPath));
  const found: WorkspacePath[] = [];
  for (const file of files.sort((a, b) => (a.path < b.path ? -1 : 1))) {
    const typed = vscode.workspace.textDocuments.find(({ uri, isDirty }) => isDirty && String(uri) === String(file));
    const text = typed?.getText() ?? (await host.files.readManifest(host.pathOf(file))) ?? '';
    // Descriptions of HTTP APIs use such file names too.
    if (!/^stages:|^[\s-]+rows:/m.test(text)) continue;
    if (found.length >= maxPaths) {
      found.push({ file, text, problems: [tooMany] });
      continue;
    }
    const read = await worker
      .call('readPath', { fileName: posix.basename(file.path), content: text, steps: steps.map(({ id }) => id) })
      .catch((error: unknown) => ({ problems: [textOf(error)] }));
    if ('problems' in read) found.push({ file, text, ...read });
    else if (names.has(read.path.name))
      found.push({ file, text, problems: [`another path is named ${read.path.name}; rename this file`] });
    else {
      names.add(read.path.name);
      const beside = `workspace/${posix.dirname(vscode.workspace.asRelativePath(file, true))}/`;
      found.push({ file, text, path: { ...read.path, beside }, problems: [] });
    }
  }
  return found;
}
