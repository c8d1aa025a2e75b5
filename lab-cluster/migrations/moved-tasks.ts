// Fits the progress of earlier releases to today's lessons, because it names tasks by index. Pure.

/** What this migration reads of a learner's progress in one lesson. */
interface SavedRecord {
  readonly isFinished: boolean;
  readonly task: number;
  readonly doneTasks: readonly number[];
  readonly requiredTasks?: number;
  readonly missed?: readonly { readonly ask: string }[];
}

/** What it reads of an attempt. */
interface Attempt {
  readonly results: readonly {
    readonly step: string;
    readonly goals: readonly { readonly title: string; readonly isMet: boolean }[];
  }[];
}

/** By the id of the lesson. */
type Records<Saved extends SavedRecord = SavedRecord> = ReadonlyMap<string, Saved>;

/**
 * Release 0.26.0 put new tasks before the optional task that ended these lessons. `revision` is the one before that,
 * and `newGoal` is a goal of the task that took the index `from`.
 */
const MOVES = [
  { name: 'first-pod', revision: '535ac1f9', from: 6, to: 8, newGoal: 'Redis in the pod cart answers on port 7000' },
  { name: 'namespaces-and-quota', revision: 'c45958f4', from: 5, to: 6, newGoal: 'payments may have ten pods' },
  { name: 'gateway', revision: '22ba6e5a', from: 6, to: 7, newGoal: 'It sends every request to shop-v2' },
] as const;

/** Release 0.26.0 saved this question, which cannot be answered without its lesson's timeline. */
const WITHDRAWN = { id: 'lessons/time', ask: 'How many pods did it have at first?' };

/** `attempts` is called only for a record that needs it. */
export function fittedRecords<Saved extends SavedRecord>(
  saved: Records<Saved>,
  attempts: () => readonly Attempt[],
): Records<Saved> {
  const records = new Map(saved);
  for (const move of MOVES) {
    const id = `lessons/${move.name}`;
    const record = records.get(id);
    // A record that was finished later, or is fitted already, has this number.
    if (record?.isFinished === true && record.requiredTasks === undefined)
      records.set(id, withMovedMark(record, move, attempts));
  }
  const asking = records.get(WITHDRAWN.id);
  if (asking?.missed)
    records.set(WITHDRAWN.id, { ...asking, missed: asking.missed.filter(({ ask }) => ask !== WITHDRAWN.ask) });
  return records;
}

/** The index under which the progress saves a task, also of a lesson that continues in an earlier revision. */
export function savedIndex(id: string, { revision }: { readonly revision: string }, task: number): number {
  return (
    MOVES.find((move) => id === `lessons/${move.name}` && move.revision === revision && move.from === task)?.to ?? task
  );
}

/** The indexes of tasks, by the lesson's step. */
export type OpenedTasks = Readonly<Record<string, readonly number[]>>;

/**
 * Moves the opened solution of an optional task with that task. `records` are fitted. Call it only once for a profile,
 * before a lesson runs: afterwards, the new task's solution has the same index.
 * In an unfinished lesson the solution stays where it is, because the saved index doesn't say which revision it belongs
 * to.
 */
export function fittedSolutions(opened: OpenedTasks, records: Records, attempts: readonly Attempt[]): OpenedTasks {
  const fitted = { ...opened };
  for (const { name, from, to, newGoal } of MOVES) {
    const [step, record] = [`lesson/${name}`, records.get(`lessons/${name}`)];
    const tasks = opened[step] ?? [];
    // Only a learner who finished the earlier revision has this number.
    if (record?.requiredTasks !== from || !tasks.includes(from)) continue;
    // That learner may have come back in release 0.26.0 or 0.27.0, and reached the new task.
    const hasGoneFurther =
      Math.max(record.task, ...tasks) > from || record.doneTasks.some((task) => task >= from && task < to);
    const goals = attempts.flatMap(({ results }) =>
      results.flatMap((result) => (result.step === step ? result.goals : [])),
    );
    if (!hasGoneFurther && !goals.some(({ title }) => title === newGoal))
      fitted[step] = tasks.map((task) => (task === from ? to : task));
  }
  return fitted;
}

function withMovedMark<Saved extends SavedRecord>(
  record: Saved,
  move: (typeof MOVES)[number],
  attempts: () => readonly Attempt[],
): Saved {
  const { name, from, to, newGoal } = move;
  const fitted = { ...record, requiredTasks: from };
  // The learner may have come back in release 0.26.0, and done the new task.
  const hasGoneFurther = Math.max(record.task, ...record.doneTasks) > from;
  if (hasGoneFurther || !record.doneTasks.includes(from)) return fitted;
  const results = attempts().flatMap((attempt) => attempt.results.filter(({ step }) => step === `lesson/${name}`));
  const hasMetNewGoal = results.some(({ goals }) => goals.some(({ title, isMet }) => isMet && title === newGoal));
  return hasMetNewGoal ? fitted : { ...fitted, doneTasks: record.doneTasks.map((task) => (task === from ? to : task)) };
}
