// Converts the learner's attempts at the tasks of a lesson to JSON values and back, so that a lesson continues in a
// restored cluster.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import type { Mark } from './check.ts';
import type { Interaction } from './interactions.ts';
import type { Lesson } from './lesson.ts';
import type { GoalState, TraceStep } from './lesson-state.ts';
import type { WrittenField } from './written-statuses.ts';

/** What is known of a task that has begun. Each `at` is the cluster's number of events. */
export interface Attempt {
  readonly marks: Map<object, Mark>;
  interactions: readonly Interaction[];
  goals: readonly GoalState[];
  hints: readonly number[];
  answer: { readonly choice: number; readonly at: number; readonly output: string } | undefined;
  end: { readonly status: 'done' | 'skipped'; readonly at: number; readonly trace: readonly TraceStep[] } | undefined;
}

export interface SavedAttempts {
  /** The checks of the lesson's goals and hints, as JSON. */
  readonly goals: string;
  readonly attempts: readonly SavedAttempt[];
  /** The statuses that the learner wrote and that are still stored. */
  readonly writtenFields?: readonly WrittenField[];
  readonly deletions?: readonly SavedDeletion[];
}

interface SavedAttempt extends Omit<Attempt, 'marks' | 'interactions'> {
  /** A mark names its check by the position in `objectsIn` of the task's goals and hints. */
  readonly marks: readonly (readonly [number, Mark])[];
  /** The interactions, under the name that saved files have. */
  readonly deeds: readonly Interaction[];
}

/** An object that the learner has deleted, and that is still gone. */
export interface SavedDeletion {
  /** `deployments/default/web` */
  readonly object: string;
  readonly kind: string;
  readonly name: string;
  /** The index of the task, if its solution deletes the object too. No later task misses it. */
  readonly plannedIn?: number;
  /** What the trials before a reload have proved. */
  readonly verdict?: { readonly task: number; readonly isNeeded: boolean };
}

/**
 * A restored cluster has a new trace, and counts its events from 0. So everything that is saved happened at event 0.
 */
export function saveAttempts(
  lesson: Lesson,
  attempts: readonly Attempt[],
  written: readonly WrittenField[],
): SavedAttempts {
  const checks = checksOf(lesson);
  return {
    goals: identityOf(checks),
    writtenFields: written.flatMap((each) => (each.end === undefined ? [{ ...each, at: 0 }] : [])),
    attempts: attempts.map(({ marks, interactions, goals, hints, answer, end }, task) => {
      const objects = objectsIn(checks[task]);
      return {
        marks: [...marks].map(([fields, mark]) => [objects.indexOf(fields), { ...mark, eventCount: 0 }] as const),
        deeds: end === undefined ? interactions.map((interaction) => ({ ...interaction, eventCount: 0 })) : [],
        goals,
        hints,
        answer: answer && { ...answer, at: 0 },
        end: end && { status: end.status, at: 0, trace: [] },
      };
    }),
  };
}

/**
 * Undefined if tasks were removed or have moved since the attempts were saved. Goals and hints may have changed, and
 * tasks may have been appended. A finished task stays finished, and a changed check forgets what it has seen.
 */
export function loadAttempts(lesson: Lesson, saved: SavedAttempts): Attempt[] | undefined {
  const before = JSON.parse(saved.goals) as ReturnType<typeof checksOf>;
  const present = checksOf(lesson);
  const [was = [], is = []] = [before, present].map((tasks) => tasks.map(([goals]) => identityOf(goals)));
  const hasMoved = (goals: string, task: number): boolean =>
    goals !== '[]' && goals !== is[task] && is.some((other, index) => other === goals && was[index] !== goals);
  if (is.length < was.length || was.some(hasMoved)) return undefined;
  return saved.attempts.map(({ deeds: interactions, ...attempt }, task) => {
    const [goals = [], hints = []] = present[task] ?? [];
    const [oldGoals = [], oldHints = []] = before[task] ?? [];
    const [goalPlaces, hintPlaces] = [placesIn(goals, oldGoals), placesIn(hints, oldHints)];
    // The present checks in their saved order. A removed check keeps its place, so that the later marks keep theirs.
    const objects = objectsIn([
      goalPlaces.map((place, index) => goals[place] ?? oldGoals[index]),
      hintPlaces.map((place, index) => hints[place] ?? oldHints[index]),
    ]);
    const added: GoalState = { isMet: attempt.end?.status === 'done', found: '', isLost: false };
    return {
      ...attempt,
      interactions,
      goals: goals.map((_, index) => attempt.goals[goalPlaces.indexOf(index)] ?? added),
      hints: attempt.hints.map((index) => hintPlaces[index] ?? -1).filter((place) => place >= 0),
      marks: new Map(attempt.marks.map(([position, mark]) => [objects[position] ?? {}, mark])),
    };
  });
}

/** Whether the lesson still has each saved goal in its place. */
export function hasSavedGoals(lesson: Lesson, saved: SavedAttempts): boolean {
  const present = checksOf(lesson);
  const before = JSON.parse(saved.goals) as typeof present;
  return before.every(([goals], task) => identityOf(goals) === identityOf(present[task]?.[0].slice(0, goals.length)));
}

/** As JSON, without the author's words. */
function identityOf(checks: unknown): string {
  return JSON.stringify(checks ?? null, (_, value: unknown) => withoutWords(value));
}

function withoutWords(value: unknown): unknown {
  return isPlainObject(value) && 'fields' in value && 'words' in value
    ? { key: value['key'], fields: value['fields'] }
    : value;
}

/** The present index of each saved check, or -1. Equal checks keep their order. */
function placesIn(present: readonly unknown[], saved: readonly unknown[]): readonly number[] {
  const free = present.map(identityOf);
  return saved.map((when) => {
    const place = free.indexOf(JSON.stringify(when));
    if (place >= 0) free[place] = '';
    return place;
  });
}

function checksOf({ tasks }: Lesson): readonly (readonly [goals: readonly unknown[], hints: readonly unknown[]])[] {
  return tasks.map(({ goals, hints }) => [goals.map(({ check }) => check), hints.map(({ when }) => when)]);
}

function objectsIn(value: unknown): readonly object[] {
  return typeof value === 'object' && value !== null
    ? [value, ...Object.values(withoutWords(value) as object).flatMap(objectsIn)]
    : [];
}
