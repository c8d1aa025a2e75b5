// Converts the learner's attempts at the tasks of a lesson to JSON values and back, so that a lesson continues in a restored cluster.
import type { Mark } from './check.ts';
import type { Deed } from './deeds.ts';
import type { Lesson } from './lesson.ts';
import type { GoalState, TraceStep } from './lesson-state.ts';
import type { WrittenField } from './written-statuses.ts';

/** What is known of a task that has begun. Each `at` is the cluster's number of events. */
export interface Attempt {
  readonly marks: Map<object, Mark>;
  deeds: readonly Deed[];
  goals: readonly GoalState[];
  hints: readonly number[];
  answer: { readonly choice: number; readonly at: number; readonly output: string } | undefined;
  end: { readonly status: 'done' | 'skipped'; readonly at: number; readonly trace: readonly TraceStep[] } | undefined;
}

export interface SavedAttempts {
  /** The goals of the lesson, as JSON. The attempts fit only a lesson with the same goals, or with more after them. */
  readonly goals: string;
  /** A mark names its check by the position in `objectsIn` of the task's goals and hints. */
  readonly attempts: readonly (Omit<Attempt, 'marks'> & { readonly marks: readonly (readonly [number, Mark])[] })[];
  /** The statuses that the learner wrote and that are still stored. */
  readonly writtenFields?: readonly WrittenField[];
}

/** A restored cluster has a new trace, and counts its events from 0. So everything that is saved happened at event 0. */
export function saveAttempts(lesson: Lesson, attempts: readonly Attempt[], written: readonly WrittenField[]): SavedAttempts {
  const checks = checksOf(lesson);
  return {
    goals: JSON.stringify(checks),
    writtenFields: written.flatMap((each) => (each.end === undefined ? [{ ...each, at: 0 }] : [])),
    attempts: attempts.map(({ marks, deeds, goals, hints, answer, end }, task) => {
      const objects = objectsIn(checks[task]);
      return {
        marks: [...marks].map(([fields, mark]) => [objects.indexOf(fields), { ...mark, eventCount: 0 }] as const),
        deeds: end === undefined ? deeds.map((deed) => ({ ...deed, eventCount: 0 })) : [],
        goals,
        hints,
        answer: answer && { ...answer, at: 0 },
        end: end && { status: end.status, at: 0, trace: [] },
      };
    }),
  };
}

/** Undefined if goals of the lesson have changed since the attempts were saved. A task may have other hints, and more goals at its end. */
export function loadAttempts(lesson: Lesson, saved: SavedAttempts): Attempt[] | undefined {
  const before = JSON.parse(saved.goals) as ReturnType<typeof checksOf>;
  const present = checksOf(lesson);
  const places = present.map(([, hints], task) => placesIn(hints, before[task]?.[1] ?? []));
  // The present checks in their saved order. A removed hint keeps its place, so that the later marks keep theirs.
  const checks = present.map(([goals, hints], task) => [
    goals.slice(0, before[task]?.[0].length),
    places[task]?.map((place, index) => hints[place] ?? before[task]?.[1][index]),
  ]);
  if (saved.goals !== JSON.stringify(checks)) return undefined;
  return saved.attempts.map((attempt, task) => {
    const objects = objectsIn(checks[task]);
    const added: GoalState = { isMet: attempt.end?.status === 'done', found: '', isLost: false };
    return {
      ...attempt,
      goals: lesson.tasks[task]?.goals.map((_, index) => attempt.goals[index] ?? added) ?? [],
      hints: attempt.hints.map((index) => places[task]?.[index] ?? -1).filter((place) => place >= 0),
      marks: new Map(attempt.marks.map(([position, mark]) => [objects[position] ?? {}, mark])),
    };
  });
}

/** The present index of each saved hint, or -1. Hints with equal conditions keep their order. */
function placesIn(present: readonly unknown[], saved: readonly unknown[]): readonly number[] {
  const free = present.map((when) => JSON.stringify(when ?? null));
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
  return typeof value === 'object' && value !== null ? [value, ...Object.values(value).flatMap(objectsIn)] : [];
}
