// Sorts graded rows into one table for each homework, and finds the goal that most learners missed. Pure.
import type { ClassRow, Grade, GradedGoal, TaskGrade } from './class-types.ts';

export interface ClassTable {
  /** Empty while no file is graded. */
  readonly step: string;
  readonly title: string;
  readonly kubernetes: string;
  /** `Goals` if each goal has one point. */
  readonly unit: 'Goals' | 'Points' | 'Percent';
  /** Exams with different seeds have different tasks, so a row may lack some. */
  readonly columns: readonly TaskGrade[];
  /** By name. Those that cannot be graded come last. */
  readonly rows: readonly ClassRow[];
  readonly graded: number;
  /** The graded rows whose score is only claimed. */
  readonly unverified: number;
  readonly complete: number;
  readonly mostMissed: MissedGoal | undefined;
}

export interface MissedGoal {
  /** The index of its column. */
  readonly column: number;
  readonly title: string;
  readonly missed: number;
  /** How many learners had the goal. */
  readonly of: number;
  /** The most frequent first. `actual`: the value that all its rows have. */
  readonly causes: readonly {
    readonly text: string;
    readonly actual: string | undefined;
    readonly rows: readonly number[];
  }[];
}

/** The largest first. It also gets the files that belong to no graded homework. */
export function tablesOf(rows: readonly ClassRow[]): readonly ClassTable[] {
  const groups = grouped(
    rows.filter(({ grade }) => grade !== undefined),
    ({ step = '' }) => step,
  );
  const steps = groups.length === 0 ? [''] : groups.map(([step]) => step);
  return steps.map((step, index) => {
    const own = rows.filter((row) => row.step === step || (index === 0 && !steps.includes(row.step ?? '?')));
    return tableOf(step, own);
  });
}

export function taskIn({ grade }: ClassRow, { key }: TaskGrade): TaskGrade | undefined {
  return grade?.tasks.find((task) => task.key === key);
}

export function isPassed(task: TaskGrade | undefined): boolean {
  return task?.goals.every(({ state }) => state === 'reached') === true;
}

export function isComplete({ tasks, claim }: Grade): boolean {
  return claim === undefined && tasks.every((task) => task.isOptional || isPassed(task));
}

/** `3/4`, or `claimed 4/4, not verified`. */
export function scoreText({ points, maxPoints, claim }: Grade): string {
  return claim === undefined ? `${points}/${maxPoints}` : `claimed ${claim.points}/${claim.maxPoints}, not verified`;
}

/** The learner's page counts in the same unit. */
export function unitOf(
  step: string,
  tasks: readonly { readonly goals: readonly Pick<GradedGoal, 'points'>[] }[],
): ClassTable['unit'] {
  if (step.startsWith('exam/')) return 'Percent';
  return step.startsWith('lesson/') && tasks.every(({ goals }) => goals.every(({ points }) => points === 1))
    ? 'Goals'
    : 'Points';
}

/**
 * Each revision of each column's task, with the index of that column. Goals of different revisions cannot be compared.
 */
export function revisionsOf({
  rows,
  columns,
}: Pick<ClassTable, 'rows' | 'columns'>): readonly { readonly task: TaskGrade; readonly column: number }[] {
  return columns.flatMap((shown, column) => {
    const tasks = [shown, ...rows.flatMap((row) => taskIn(row, shown) ?? [])];
    return [...new Map(tasks.map((task) => [task.revision, { task, column }])).values()];
  });
}

export function sameRevisionIn(row: ClassRow, task: TaskGrade): TaskGrade | undefined {
  const own = taskIn(row, task);
  return own?.revision === task.revision ? own : undefined;
}

/** A lesson's tasks keep their numbers, although those without goals have no column. */
export function taskNumber({ columns }: ClassTable, column: number): number {
  return Number(columns[column]?.key) || column + 1;
}

export function summaryOf({ rows, graded, unverified, complete, kubernetes }: ClassTable): string {
  const failed = rows.filter(({ problem }) => problem !== undefined).length;
  const handIns = `${graded} ${graded === 1 ? 'hand-in' : 'hand-ins'}, replayed and graded again on ${kubernetes}.`;
  const reach = `${complete === 0 ? 'None' : complete} ${complete > 1 ? 'reach' : 'reaches'} every goal.`;
  const others = `${failed} ${failed === 1 ? 'file is' : 'files are'} not graded.`;
  const claims = `${unverified} ${unverified === 1 ? 'is' : 'are'} not verified.`;
  return [
    ...(graded === 0 ? [] : [handIns, reach]),
    ...(unverified === 0 ? [] : [claims]),
    ...(failed === 0 ? [] : [others]),
  ].join(' ');
}

function tableOf(step: string, unsorted: readonly ClassRow[]): ClassTable {
  const keyed = unsorted.map((row) => ({ row, key: `${Number(row.problem !== undefined)}${sortKeyOf(row.name)}` }));
  const rows = keyed.sort((a, b) => (a.key === b.key ? 0 : a.key < b.key ? -1 : 1)).map(({ row }) => row);
  const grades = rows.flatMap(({ grade }) => grade ?? []);
  const tasks = grades.flatMap((grade) => grade.tasks);
  const present = tasks.filter(({ revision }) => revision === undefined);
  const columns = [...new Map([...tasks, ...present].map((task) => [task.key, task])).values()];
  return {
    step,
    title: grades[0]?.title ?? '',
    kubernetes: [...new Set(grades.flatMap(({ kubernetes }) => kubernetes))].join(' and '),
    unit: unitOf(step, tasks),
    columns,
    rows,
    graded: grades.length,
    unverified: grades.filter(({ claim }) => claim !== undefined).length,
    complete: grades.filter(isComplete).length,
    mostMissed: mostMissedIn(rows, columns),
  };
}

/** Accents and case do not count, and 2 comes before 10. */
function sortKeyOf(name: string): string {
  const letters = name.normalize('NFD').replaceAll(/\p{M}/gu, '').toLowerCase();
  return letters.replaceAll(/\d+/g, (digits) => digits.padStart(12, '0'));
}

/** A goal that a learner never came to is not missed. */
function mostMissedIn(rows: readonly ClassRow[], columns: readonly TaskGrade[]): MissedGoal | undefined {
  const goals = revisionsOf({ rows, columns }).flatMap(({ task, column }) =>
    (task.isOptional ? [] : task.goals).map(({ title }, index) => {
      const all = rows.flatMap((row): { id: number; hint: string | undefined; goal: GradedGoal }[] => {
        const own = sameRevisionIn(row, task);
        return own?.goals[index] === undefined ? [] : [{ id: row.id, hint: own.hint, goal: own.goals[index] }];
      });
      return { column, title, of: all.length, misses: all.filter(({ goal }) => goal.state === 'missed') };
    }),
  );
  const [most] = goals.sort((a, b) => b.misses.length - a.misses.length);
  if (most === undefined || most.misses.length === 0) return undefined;
  const { misses, ...missed } = most;
  const causes = grouped(misses, ({ hint, goal }) => hint ?? goal.found ?? '').map(([text, members]) => {
    const [actual, ...others] = new Set(members.map(({ hint, goal }) => hint && goal.actual));
    return { text: text.trim(), actual: others.length === 0 ? actual : undefined, rows: members.map(({ id }) => id) };
  });
  return { ...missed, missed: misses.length, causes };
}

/** The largest group first. */
function grouped<Item>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): readonly (readonly [string, readonly Item[]])[] {
  const groups = new Map<string, Item[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return [...groups].sort(([, a], [, b]) => b.length - a.length);
}
