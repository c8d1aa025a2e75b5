// The arguments of `kubelab grade`, `lesson` and `page`. Each function returns them, or a sentence about the error in them.
import type { ReleaseChoice } from '../index.ts';

export interface GradeArguments extends ReleaseChoice {
  readonly command: 'grade';
  readonly lesson: string;
  readonly submission: string;
  readonly junit: string | undefined;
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
  if (lesson === undefined) return 'name the folder of a lesson, or a lesson of the course';
  if (other !== undefined) return `name one lesson, not also "${other}"`;
  if (submission === undefined) return "name the folder with the learner's files: --submission DIR";
  return { command: 'grade', lesson, submission, junit: values.get('--junit'), ...choice };
}

export function lessonArguments([action, ...lessons]: readonly string[], choice: ReleaseChoice): LessonArguments | string {
  if (action !== 'check') return action === undefined ? 'name an action: check' : `unknown action "${action}": the only one is check`;
  return lessons.length === 0 ? 'name the folder of at least one lesson' : { command: 'lesson', lessons, ...choice };
}

export function pageArguments([word]: readonly string[], values: ReadonlyMap<string, string>): PageArguments | string {
  if (word !== undefined) return `page takes no files. For your own course, write --lessons ${word}`;
  if (values.get('--output') === '') return '--output takes a folder';
  return { command: 'page', lessons: values.get('--lessons'), folder: values.get('--output') ?? 'kubelab-page' };
}
