// The rows of the Lessons view: lessons along the chosen path, the tasks of the running lesson, drills by domain, the
// workspace. Pure.
import { stepIdOf, stepsIn } from '../../lab-cluster/features/paths/course-index.ts';
import type { Path } from '../../lab-cluster/features/paths/course-types.ts';
import type { Lesson, LessonState } from '../../lab-cluster/index.ts';
import { type CourseEntry, counted, hidesTitle } from '../../webview/lesson/protocol.ts';
import { noRecord, type Records } from './saved-progress.ts';

export interface LessonRow {
  readonly id: string;
  readonly label: string;
  readonly description: string;
  /** Groups have none. */
  readonly mark?: 'done' | 'skipped' | 'current' | 'open' | 'broken';
  readonly tooltip?: string;
  /** What a click opens: the id of a lesson, and the index of a task. */
  readonly opens?: readonly [id: string, task?: number];
  /** Or the command that a click runs. */
  readonly runs?: readonly [command: string, argument: string];
  readonly children?: readonly LessonRow[];
  /** The row is the current lesson or task, or contains it. */
  readonly isCurrent: boolean;
}

type Entry = CourseEntry & { readonly problems?: number };

export interface RowFacts {
  readonly entries: readonly Entry[];
  readonly records: Records;
  readonly path: Path | undefined;
  /** The id of the lesson or drill with which the learner should continue. */
  readonly nextId: string | undefined;
  readonly running: Running | undefined;
  /** The rows of the mock exams. */
  readonly exams?: readonly LessonRow[];
}

interface Running {
  readonly lesson?: Pick<Lesson, 'tasks'>;
  readonly entry: CourseEntry;
  readonly state: LessonState;
  /** The index of the task on the lesson page. */
  readonly shown: number;
  readonly taskCount: number;
}

export function lessonRows(facts: RowFacts): readonly LessonRow[] {
  const { entries, records, path, nextId, running } = facts;
  const builtIn = entries.filter(({ number }) => number > 0);
  const currentId = running?.entry.id ?? nextId;
  const rowsOf = (members: readonly Entry[]): readonly LessonRow[] =>
    members.map((entry) => entryRow(entry, entry.id === currentId, facts));
  const group = (
    id: string,
    label: string,
    members: readonly Entry[],
    children = rowsOf(members),
  ): readonly LessonRow[] => {
    const description = `${finishedCount(members, records)}/${members.length}`;
    return members.length === 0
      ? []
      : [{ id, label, description, children, isCurrent: children.some(({ isCurrent }) => isCurrent) }];
  };
  const stages = (path?.stages ?? []).map((stage) => ({
    title: stage.title,
    lessons: stepsIn([stage]).flatMap((id) =>
      builtIn.filter((entry) => entry.kind === 'lesson' && stepIdOf(entry) === id),
    ),
  }));
  const others = builtIn.filter((entry) => !stages.some(({ lessons }) => lessons.includes(entry)));
  const moreLessons = others.filter(({ kind }) => kind === 'lesson');
  const chapters = (kind: CourseEntry['kind']): readonly LessonRow[] => {
    const members = others.filter((entry) => entry.kind === kind);
    return [...new Set(members.map(({ chapter }) => chapter))].flatMap((name) =>
      group(
        `chapter ${kind} ${name}`,
        name,
        members.filter(({ chapter }) => chapter === name),
      ),
    );
  };
  return [
    ...stages.flatMap(({ title, lessons }, index) => group(`stage ${path?.name} ${index}`, title, lessons)),
    ...(others.length === builtIn.length ? chapters('lesson') : group('more', 'More lessons', moreLessons)),
    ...group(
      'drills',
      'Drills',
      builtIn.filter(({ kind }) => kind === 'drill'),
      chapters('drill'),
    ),
    ...(facts.exams ?? []),
    ...group(
      'workspace',
      'Workspace',
      entries.filter(({ number }) => number === 0),
    ),
  ];
}

/** `4 of 25 lessons`, or the drills while one runs. */
export function progressText({ entries, records, running }: RowFacts): string {
  const word = running?.entry.kind ?? 'lesson';
  const members = entries.filter(({ kind, number }) => kind === word && number > 0);
  return `${finishedCount(members, records)} of ${counted(members.length, word)}`;
}

function finishedCount(entries: readonly CourseEntry[], records: Records): number {
  return entries.filter(({ id }) => records.get(id)?.isFinished === true).length;
}

function entryRow(entry: Entry, isCurrent: boolean, { records, path, running }: RowFacts): LessonRow {
  const { id, title, summary, exams, problems = 0 } = entry;
  const { isFinished, task, doneTasks, score, requiredTasks } = records.get(id) ?? noRecord;
  const tasks = running?.entry.id === id && entry.kind === 'lesson' ? taskRows(running) : undefined;
  const required = entry.taskTitles.length - (entry.optionalTasks ?? 0);
  const count = path?.exam === undefined && task < required ? required : entry.taskTitles.length;
  // A learner has not skipped the tasks that a lesson got after they finished it.
  const requiredThen = requiredTasks ?? required - (entry.addedTasks ?? 0);
  const skipped = isFinished ? requiredThen - doneTasks.filter((done) => done < requiredThen).length : 0;
  const descriptions = [
    problems > 0 && counted(problems, 'problem'),
    score !== undefined && `${score.points}/${score.maxPoints} points`,
    task > 0 && `${task}/${count}`,
    skipped > 0 && `${skipped} skipped`,
    isCurrent && !isFinished && `${entry.minutes} min`,
    exams.join(', '),
  ];
  return {
    id,
    label: title,
    description: descriptions.find((text) => text !== false) ?? '',
    mark: problems > 0 ? 'broken' : isFinished && tasks === undefined ? 'done' : isCurrent ? 'current' : 'open',
    tooltip: [title, summary].join('\n').trim(),
    opens: [id],
    isCurrent,
    ...(tasks !== undefined && { children: tasks }),
  };
}

function taskRows(running: Running): readonly LessonRow[] | undefined {
  const { entry, state, shown, taskCount } = running;
  const { id, taskTitles } = entry;
  if (state.current >= taskCount) return undefined;
  return state.tasks.map(({ status }, index) => ({
    id: `${id} task ${index}`,
    label: hidesTitle(running, index) ? `Task ${index + 1}` : (taskTitles[index] ?? ''),
    description: index < taskCount ? '' : 'optional',
    // For the learner, a task begins with the click on "Next task".
    mark: status === 'ahead' || (status === 'current' && shown === index - 1) ? 'open' : status,
    opens: [id, index],
    isCurrent: index === shown,
  }));
}
