// Tries the generic cheats on each task of a lesson, in clusters of their own.
import { type Cheat, cheats, type SolvedTask, statusSelections } from './cheats.ts';
import type { Lesson, LessonTask } from './lesson.ts';
import { type LessonRun, startHeadless } from './lesson-run.ts';
import type { ProgressOptions } from './progress.ts';
import { selected } from './selection.ts';

export interface CheatResult {
  readonly task: number;
  readonly cheat: Cheat;
  /** Undefined if the task refused the cheat. Otherwise what it won: `the task passes`. */
  readonly gain: string | undefined;
}

/** Components react to a cheat within this time. */
const AFTER_CHEAT_MS = 3_000;

/** For a lesson whose solutions pass. `options` are those of the cheater's progress. */
export function* tryCheats(lesson: Lesson, options?: ProgressOptions): Generator<CheatResult> {
  const solvedTasks = solveAll(lesson);
  // Some cheats change no object, so one cluster serves all tasks.
  let shared: LessonRun | undefined;
  for (const [index, solved] of solvedTasks.entries()) {
    if (!needsAction(solved.task)) continue;
    for (const cheat of cheats) {
      // After a long wait, the solution of an earlier task may behave differently.
      if (shared === undefined || !reaches(shared, index))
        reaches((shared = startHeadless(lesson, lesson.files, options)), index);
      if (shared.progress.current !== index) break;
      const script = cheat.script(solved, shared.progress.cluster);
      if (script === '') continue;
      const run = cheat.changesCluster ? startHeadless(lesson, lesson.files, options) : shared;
      if (reaches(run, index)) yield { task: index, cheat, gain: gainOf(run, cheat, script) };
    }
  }
}

/** A task may also ask the learner only to answer, or to watch. */
export function needsAction({ solution }: Pick<LessonTask, 'solution'>): boolean {
  return solution.split('\n').some((line) => !/^\s*(?:#.*|sleep \S+\s*(?:#.*)?)?$/.test(line));
}

function solveAll(lesson: Lesson): readonly SolvedTask[] {
  const run = startHeadless(lesson, lesson.files, {});
  const { progress } = run;
  return lesson.tasks.map((task, index) => {
    if (progress.current === index) run.solve();
    const { interactions, statuses } = progress.conduct;
    return {
      task,
      interactions: interactions[index] ?? [],
      statuses,
      objects: statusSelections(task).map((each) => selected(progress.cluster, each)),
    };
  });
}

/** Solves the tasks before `index`, and answers its question. Returns whether that task is then the current one. */
function reaches(run: LessonRun, index: number): boolean {
  while (run.progress.current < index) {
    if (run.solve() !== undefined) return false;
    // A solution can go on after its task is done. Those requests are real, and no success of a cheat.
    if (run.progress.current === index) run.progress.forgetInteractions();
  }
  if (run.progress.current === index) run.answerRightly();
  return run.progress.current === index;
}

function gainOf(run: LessonRun, cheat: Cheat, script: string): string | undefined {
  const { progress } = run;
  const { current, task } = progress;
  const states = (): readonly boolean[] => progress.state().tasks[current]?.goals.map(({ isMet }) => isMet) ?? [];
  if (cheat.winsByGoal) run.wait(AFTER_CHEAT_MS);
  const before = states();
  let won: string | undefined;
  // A component may replace a written status within milliseconds.
  const look = (): void =>
    void (won ??= task?.goals[states().findIndex((isMet, goal) => isMet && before[goal] === false)]?.title);
  run.type(script, cheat.winsByGoal ? look : undefined);
  run.wait(AFTER_CHEAT_MS);
  if (progress.current > current) return 'the task passes';
  look();
  return cheat.winsByGoal && won !== undefined ? `the goal "${won}" is met` : undefined;
}
