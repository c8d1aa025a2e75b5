// The arguments of `kubelab grade`, `lesson` and `page`. Each function returns them, or a sentence about the error in
// them.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { LESSON_FILE, type ReleaseChoice } from '../index.ts';

export interface GradeArguments extends ReleaseChoice {
  readonly command: 'grade';
  /** Undefined: each hand-in names its own. */
  readonly lesson: string | undefined;
  readonly submission: string;
  readonly junit: string | undefined;
  /** These are only for hand-ins. */
  readonly lessons?: string | undefined;
  readonly csv?: string | undefined;
  readonly cluster?: string | undefined;
  readonly task?: number;
}

export interface LessonArguments extends ReleaseChoice {
  readonly command: 'lesson';
  readonly lessons: readonly string[];
}

export interface PageArguments {
  readonly command: 'page';
  /** Undefined: the built-in course. */
  readonly lessons: string | undefined;
  readonly folder: string;
}

export type CourseArguments = GradeArguments | LessonArguments | PageArguments;

export function gradeArguments(
  [lesson, other]: readonly string[],
  values: ReadonlyMap<string, string>,
  choice: ReleaseChoice,
): GradeArguments | string {
  const submission = values.get('--submission');
  if (lesson === undefined) return 'name a folder with hand-ins, or a lesson';
  if (other !== undefined) return `name one folder or lesson, not also "${other}"`;
  const [junit, lessons, csv, cluster, task] = ['--junit', '--lessons', '--csv', '--cluster', '--task'].map((flag) =>
    values.get(flag),
  );
  if (task !== undefined && (cluster === undefined || !/^[1-9]\d{0,2}$/.test(task)))
    return '--task takes the number of a task, and needs --cluster';
  const flags = { junit, lessons, csv, cluster, ...(task !== undefined && { task: Number(task) }), ...choice };
  if (submission !== undefined)
    return lessons === undefined
      ? { command: 'grade', lesson, submission, ...flags }
      : 'name either a lesson with --submission, or --lessons';
  const needed = "name the folder with the learner's files: --submission DIR";
  if (!existsSync(lesson)) return `there is no folder "${lesson}" with hand-ins. For a lesson, ${needed}`;
  if (path.basename(lesson) === LESSON_FILE || existsSync(path.join(lesson, LESSON_FILE))) return needed;
  return { command: 'grade', lesson: undefined, submission: lesson, ...flags };
}

export function lessonArguments(
  [action, ...lessons]: readonly string[],
  choice: ReleaseChoice,
): LessonArguments | string {
  if (action !== 'check')
    return action === undefined ? 'name an action: check' : `unknown action "${action}": the only one is check`;
  return lessons.length === 0 ? 'name the folder of at least one lesson' : { command: 'lesson', lessons, ...choice };
}

export function pageArguments([word]: readonly string[], values: ReadonlyMap<string, string>): PageArguments | string {
  if (word !== undefined) return `page takes no files. For your own course, write --lessons ${word}`;
  if (values.get('--output') === '') return '--output takes a folder';
  return { command: 'page', lessons: values.get('--lessons'), folder: values.get('--output') ?? 'kubelab-page' };
}
