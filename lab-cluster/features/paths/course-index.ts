// Joins the lists of lessons, exam tasks and paths into the course's index. Pure, and small enough to run before the
// extension has loaded.
import { curricula, domainOf, EXAM_NAMES, type ExamName } from '../exam/curricula.ts';
import type { CourseIndex, Path, PathFile, Stage, Step, StepKind } from './course-types.ts';

export const STEP_KINDS: readonly StepKind[] = ['lesson', 'drill', 'task'];

/** The contents of course.json, exam-tasks.json and paths.json. */
export interface CourseLists {
  readonly entries: readonly ListedLesson[];
  readonly tasks: readonly ListedTask[];
  readonly paths: readonly PathFile[];
}

interface ListedLesson extends Pick<Step, 'title' | 'summary' | 'minutes' | 'project' | 'continues' | 'taskTitles'> {
  /** Its key in the saved progress. */
  readonly id: string;
  readonly kind: 'lesson' | 'drill';
  readonly chapter: string;
  readonly exams: readonly string[];
  readonly optionalTasks?: number | undefined;
  readonly lesson?: string | undefined;
}

interface ListedTask extends Pick<Step, 'title' | 'minutes'> {
  readonly name: string;
  readonly items: readonly string[];
  readonly lesson?: string | undefined;
}

/** A path loses the steps that the lists lack, because a teacher's web app may have only a part of the course. */
export function courseIndexOf(lists: CourseLists): CourseIndex {
  const tasks = lists.tasks.map(taskStep);
  const named = [...lists.entries.map(lessonStep), ...tasks];
  const paths = lists.paths.map((file) => pathOf(file, named)).filter(({ stages }) => stages.length > 0);
  const rows = paths.flatMap(({ stages }) => stages.flatMap((stage) => stage.rows));
  const lessons = lists.entries.map((entry): Step => {
    const step = lessonStep(entry);
    if (entry.kind === 'lesson') return step;
    const lesson =
      stepNamed(named, 'lesson', entry.lesson, entry.id.replace(/[^/]*$/, ''))?.id ??
      rows.find(({ drill }) => drill === step.id)?.lesson;
    const related = tasks.filter((task) => lesson !== undefined && task.lesson === lesson);
    return {
      ...step,
      ...(lesson !== undefined && { lesson }),
      domains: byExam((exam) => drillDomain(exam, entry, related)),
    };
  });
  return { steps: [...lessons, ...tasks], paths };
}

export function stepIdOf({ id, kind }: Pick<ListedLesson, 'id' | 'kind'>): string {
  return `${kind}/${id.replace(/^(?:lessons|drills)\//, '')}`;
}

/** The name of a step's folder or file, without its number. */
export function nameOf(id: string): string {
  return id.replace(/^(?:.*\/)?(?:\d+-)?/, '');
}

export function findStep({ steps }: CourseIndex, id: string | undefined): Step | undefined {
  return steps.find((step) => step.id === id);
}

/** The ids of the steps, in the order in which a learner takes them. */
export function stepsIn(stages: readonly Stage[]): readonly string[] {
  return stages.flatMap(({ rows }) => rows.flatMap((row) => STEP_KINDS.flatMap((kind) => row[kind] ?? [])));
}

function stepNamed(
  steps: readonly Step[],
  kind: StepKind,
  name: string | undefined,
  beside: string | undefined,
): Step | undefined {
  if (name === undefined) return undefined;
  const found = steps.filter(
    (step) => step.kind === kind && step.id.endsWith(name) && [step.id, nameOf(step.id)].includes(name),
  );
  return found.find(({ recordId }) => recordId.startsWith(beside ?? '')) ?? found[0];
}

function pathOf(
  { name, title, label = title, summary = '', note = '', beside, ...file }: PathFile,
  steps: readonly Step[],
): Path {
  const exam = EXAM_NAMES.find((each) => each.toLowerCase() === file.exam);
  const stages = file.stages.flatMap((stage) => {
    const rows = stage.rows
      .map((row) => STEP_KINDS.flatMap((kind) => stepNamed(steps, kind, row[kind], beside) ?? []))
      .filter((found) => found.length > 0)
      .map((found) => Object.fromEntries(found.map(({ kind, id }) => [kind, id])));
    return rows.length === 0 ? [] : [{ title: stage.title, rows }];
  });
  return { name, title, label, summary, note, ...(exam && { exam }), stages };
}

function lessonStep(entry: ListedLesson): Step {
  const { id: recordId, kind, title, summary, minutes, taskTitles, project, continues, optionalTasks = 0 } = entry;
  return {
    id: stepIdOf(entry),
    recordId,
    kind,
    title,
    summary,
    minutes,
    taskTitles,
    optionalTasks,
    domains: {},
    ...(project && { project }),
    ...(continues && { continues }),
  };
}

function taskStep({ name, title, minutes, items, lesson }: ListedTask): Step {
  const place = {
    id: `task/${name}`,
    recordId: `exam-tasks/${name}`,
    ...(lesson !== undefined && { lesson: `lesson/${lesson}` }),
  };
  const domains = byExam((exam) => domainOf(exam, items)?.title);
  return { ...place, kind: 'task', title, summary: '', minutes, taskTitles: [], optionalTasks: 0, domains };
}

/**
 * The domain that the drill's chapter names. The exams name theirs differently, so otherwise that of most exam tasks of
 * its lesson.
 */
function drillDomain(exam: ExamName, { exams, chapter }: ListedLesson, related: readonly Step[]): string | undefined {
  if (!exams.includes(exam)) return undefined;
  const titles = curricula[exam].map(({ title }) => title);
  const count = (title: string): number => related.filter(({ domains }) => domains[exam] === title).length;
  const named = titles.find((title) => chapter !== '' && title.toLowerCase().includes(chapter.toLowerCase()));
  return named ?? titles.filter((title) => count(title) > 0).sort((a, b) => count(b) - count(a))[0];
}

function byExam(domain: (exam: ExamName) => string | undefined): Step['domains'] {
  return Object.fromEntries(
    EXAM_NAMES.map((exam) => [exam, domain(exam)] as const).filter(([, title]) => title !== undefined),
  );
}
