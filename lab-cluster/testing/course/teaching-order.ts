// Walks along a path, and finds the terms that a step needs before a lesson has taught them.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { DISPENSABLE } from './dispensable-flags.ts';
import { codeIn, isAmong, termsOf, termsShownIn } from './terms.ts';

interface Task {
  readonly text?: string;
  readonly open?: string;
  readonly optional?: boolean;
  readonly question?: { readonly ask: string; readonly given?: string };
  readonly hints?: readonly { readonly say: string; readonly when?: unknown }[];
  readonly solution?: string;
  readonly explanation?: string;
  readonly exam?: string;
}

export interface WrittenLesson {
  readonly folder: string;
  readonly title: string;
  readonly minutes: number;
  readonly problem?: string;
  readonly use?: string;
  readonly misuse?: string;
  readonly docs?: { readonly url: string };
  readonly tasks: readonly Task[];
  readonly review: readonly string[];
}

export interface WrittenPath {
  readonly exam?: string;
  readonly stages: readonly {
    readonly rows: readonly { readonly lesson?: string; readonly drill?: string; readonly task?: string }[];
  }[];
}

type ExamTask = Task & { readonly lesson: string; readonly items: readonly string[] };

export const lessons = lessonsIn('lessons');
export const drills = lessonsIn('drills');
export const examTasks = filesIn<ExamTask>('exam-tasks');
export const paths = filesIn<WrittenPath>('paths');

/**
 * Each line names a step and its terms. A lesson's task may need what a text has shown. A drill or exam task may need
 * only what a task has used. An exam path also answers for each task of its exam, directly after the task's `lesson`.
 */
export function untaughtIn(
  { exam, stages }: WrittenPath,
  dispensable: ReadonlySet<string> = DISPENSABLE,
): readonly string[] {
  const [shown, used, found] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const show = (code: string): void => termsShownIn(code).forEach((term) => void shown.add(term));
  const isShown = (term: string): boolean => isAmong(term, shown);
  const isPractised = (term: string): boolean => used.has(term) || (dispensable.has(term) && isShown(term));
  const need = (step: string, { solution = '' }: Task, isTaught = isPractised): void => {
    const missing = termsOf(solution).filter((term) => !isTaught(term));
    if (missing.length > 0) found.add(`${step}: ${missing.join(', ')}`);
  };
  for (const { lesson, drill, task } of stages.flatMap(({ rows }) => rows)) {
    if (lesson !== undefined) {
      const { folder, tasks, review } = named(lessons, lesson);
      for (const [index, each] of tasks.filter(({ optional }) => exam !== undefined || optional !== true).entries()) {
        show(shownDuring(each, folder));
        // A lesson's files open in the editor, so `vi FILE` in its solution asks for no new skill.
        need(
          `lesson/${lesson}, task ${index + 1}`,
          { solution: each.solution?.replaceAll(/^vi /gm, 'cat ') ?? '' },
          isShown,
        );
        for (const term of usedBy(each, folder)) used.add(term);
        show(codeIn(each.explanation ?? ''));
        show(codeIn(each.exam ?? ''));
      }
      show(codeIn(review.join('\n')));
    }
    if (drill !== undefined)
      for (const each of named(drills, drill).tasks) need(`drill/${drill}, after ${lesson}`, each);
    if (task !== undefined) need(`task/${task}, after ${lesson}`, named(examTasks, task));
    for (const [name, each] of examTasks)
      if (each.lesson === lesson && each.items.some((item) => item.startsWith(`${exam}/`)))
        need(`task/${name}, after ${lesson}`, each);
  }
  return [...found];
}

export function named<T>(all: ReadonlyMap<string, T>, name: string): T {
  const found = all.get(name);
  if (found === undefined) throw new Error(`the course has no step ${name}`);
  return found;
}

/** Solutions teach nothing here, and neither do hints that only a mistake brings up. */
function shownDuring({ text = '', open, question, hints = [] }: Task, folder: string): string {
  const texts = [
    text,
    question?.given ?? '',
    question?.ask ?? '',
    ...hints.flatMap(({ say, when }) => (when === undefined ? [say] : [])),
  ];
  return [...texts.map(codeIn), fileText(folder, open)].join('\n');
}

/** The terms of its solution, of the commands that it has the learner run, and of the file that they work on. */
function usedBy({ text = '', open, solution = '' }: Task, folder: string): readonly string[] {
  const commands = [...text.matchAll(/```sh\n([\s\S]*?)```/g)].map(([, script = '']) => script);
  return [...[solution, ...commands].flatMap(termsOf), ...termsShownIn(fileText(folder, open))];
}

/** A milestone can open a file that the learner has written. */
function fileText(folder: string, name: string | undefined): string {
  const file = name === undefined ? '' : path.join(folder, 'files', name);
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

function lessonsIn(list: string): ReadonlyMap<string, WrittenLesson> {
  return new Map(
    readdirSync(path.join('walkthroughs', list)).map((name) => {
      const folder = path.join('walkthroughs', list, name);
      const fields = parse(readFileSync(path.join(folder, 'lesson.yaml'), 'utf8')) as WrittenLesson;
      return [name.replace(/^\d+-/, ''), { ...fields, folder }];
    }),
  );
}

function filesIn<T>(list: string): ReadonlyMap<string, T> {
  const folder = path.join('walkthroughs', list);
  return new Map(
    readdirSync(folder).map((name) => [
      path.basename(name, '.yaml'),
      parse(readFileSync(path.join(folder, name), 'utf8')) as T,
    ]),
  );
}
