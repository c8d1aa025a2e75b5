// Joins the folder of a milestone with those that it continues, so that one map of files is enough to read, run and
// grade it.
import type { LessonFolder } from '../course/lesson.ts';

/** In a joined folder, it has the milestone before, which is joined in the same way. */
export const BEFORE_FOLDER = 'before';
/** It also ends a chain that leads back to itself. */
export const MAX_MILESTONES = 30;

/**
 * The name of the neighbouring folder that is still to be joined. It reads one line, so that its callers need no YAML
 * parser.
 */
export function continuedFolder(folder: LessonFolder): string | undefined {
  if (Object.hasOwn(folder, `${BEFORE_FOLDER}/lesson.yaml`)) return undefined;
  return /^\uFEFF?continues: +["']?([\p{L}\d_](?:[\p{L}\d_. -]*[\p{L}\d_])?)["']? *(?:#.*)?$/mu.exec(
    folder['lesson.yaml'] ?? '',
  )?.[1];
}

export function joinedWith(folder: LessonFolder, before: LessonFolder): LessonFolder {
  const used = Object.entries(before).filter(([path]) =>
    /^(?:lesson\.yaml$|(?:files|setup|solution|images|earlier|before)\/)/.test(path),
  );
  return { ...folder, ...Object.fromEntries(used.map(([path, text]) => [`${BEFORE_FOLDER}/${path}`, text])) };
}
