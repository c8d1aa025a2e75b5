// Grades a submitted folder for a milestone.
import { whyUnmet } from '../checks/rehearse.ts';
import type { Lesson, LessonFolder } from '../lesson.ts';
import { withPlainLines } from '../read-lesson.ts';
import { loadMilestones } from './load-milestones.ts';

/** For each goal of the last task. */
export function gradeFolder(
  lesson: Lesson,
  files: LessonFolder,
): readonly { readonly isMet: boolean; readonly found: string }[] {
  const result = loadMilestones().checkMilestone(lesson, unwrapped(withPlainLines(files), lesson));
  const texts = (lesson.tasks.at(-1)?.goals ?? []).map((_, goal) => whyUnmet(result, goal));
  return texts.map((found) => ({ isMet: found === '', found }));
}

/** An unpacked archive often has all its files in one folder. */
function unwrapped(files: LessonFolder, lesson: Lesson): LessonFolder {
  const entries = Object.entries(files).filter(([path]) => !path.startsWith('__MACOSX/'));
  const top = /^[^/]+\//.exec(entries[0]?.[0] ?? '')?.[0];
  if (top === undefined || !entries.every(([path]) => path.startsWith(top))) return files;
  if (Object.keys(lesson.project?.solved ?? {}).some((path) => path.startsWith(top))) return files;
  return unwrapped(Object.fromEntries(entries.map(([path, text]) => [path.slice(top.length), text])), lesson);
}
