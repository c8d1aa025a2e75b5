// Says how far a learner is on a path, and which step comes next. Pure.
import { findStep, stepsIn } from './course-index.ts';
import type { CourseIndex, Learner, Path, Step } from './course-types.ts';
import { type DatedResult, isSolved, latestResults } from './results.ts';

const OPTIONAL_TASK_MINUTES = 3;

export interface StepState {
  readonly step: Step;
  /** `missed`: the latest attempt at a drill or exam task has missed a goal. The path goes on after it. */
  readonly status: 'open' | 'done' | 'missed';
  readonly isBegun: boolean;
  /** The index of the task at which it continues, and the number of its tasks on the chosen path. */
  readonly task: number;
  readonly tasks: number;
  /** On an exam path, with the optional tasks. */
  readonly minutes: number;
  readonly minutesLeft: number;
  readonly latest: DatedResult | undefined;
}

export interface PathState {
  readonly steps: readonly StepState[];
  readonly done: number;
  readonly minutes: number;
  readonly minutesLeft: number;
  /** The open step that the learner has left, or else the first open one. */
  readonly next: StepState | undefined;
  /** The index of the stage with `next`. Without one, the last stage. */
  readonly stage: number;
}

/** Whether the learner has tried no task yet. */
export function isNewLearner({ records, attempts, stopped, runningExam }: Learner): boolean {
  const hasRecord = Object.values(records).some(
    ({ isFinished, task, doneTasks, score }) => isFinished || task > 0 || doneTasks.length > 0 || score !== undefined,
  );
  return !hasRecord && attempts.length === 0 && stopped === undefined && runningExam === undefined;
}

export function chosenPath({ paths }: CourseIndex, learner: Pick<Learner, 'path'>): Path | undefined {
  return paths.find(({ name }) => name === learner.path) ?? paths[0];
}

/** By the id of the step. A step has the same status in every path. */
export function stepStates(
  index: CourseIndex,
  learner: Learner,
  path = chosenPath(index, learner),
): ReadonlyMap<string, StepState> {
  const results = latestResults(learner);
  const hasExam = path?.exam !== undefined;
  return new Map(
    index.steps.map((step): [string, StepState] => {
      const [record, latest] = [learner.records[step.recordId], results.get(step.id)];
      const stopped = learner.stopped?.step === step.id ? learner.stopped : undefined;
      const task = Math.min(stopped?.task ?? record?.task ?? 0, Math.max(0, step.taskTitles.length - 1));
      const tasks = Math.max(task + 1, step.taskTitles.length - (hasExam ? 0 : step.optionalTasks));
      const recorded = record?.isFinished === true ? 'done' : 'open';
      const status = latest === undefined || step.kind === 'lesson' ? recorded : isSolved(latest) ? 'done' : 'missed';
      const minutes = step.minutes + (hasExam ? step.optionalTasks * OPTIONAL_TASK_MINUTES : 0);
      const minutesLeft = Math.ceil((minutes * (tasks - task)) / tasks);
      return [
        step.id,
        { step, status, isBegun: stopped !== undefined || task > 0, task, tasks, minutes, minutesLeft, latest },
      ];
    }),
  );
}

export function pathState(index: CourseIndex, learner: Learner, path: Path): PathState {
  const states = stepStates(index, learner, path);
  const steps = stepsIn(path.stages).flatMap((id) => states.get(id) ?? []);
  const open = steps.filter(({ status }) => status === 'open');
  const next = open.find(({ step }) => step.id === learner.stopped?.step) ?? open[0];
  return {
    steps,
    done: steps.filter(({ status }) => status === 'done').length,
    minutes: steps.reduce((sum, { minutes }) => sum + minutes, 0),
    minutesLeft: open.reduce((sum, { minutesLeft }) => sum + minutesLeft, 0),
    next,
    stage:
      next === undefined
        ? path.stages.length - 1
        : path.stages.findIndex((stage) => stepsIn([stage]).includes(next.step.id)),
  };
}

/**
 * What Home's main button opens: the step that the learner has left, a begun lesson, or what follows the last finished
 * step.
 */
export function whereToContinue(index: CourseIndex, learner: Learner): StepState | undefined {
  const states = stepStates(index, learner);
  const last = learner.attempts.findLast(({ exam }) => exam === undefined)?.results[0]?.step;
  // Without an attempt, no date says what the learner did last. And only the workspace in which they stopped knows
  // where.
  const begun =
    last === undefined
      ? [...states.values()].findLast(({ isBegun, status }) => isBegun && status === 'open')
      : undefined;
  return states.get(learner.stopped?.step ?? '') ?? begun ?? states.get(nextStep(index, learner, last)?.id ?? '');
}

/** The next open step of the chosen path, else an earlier one. Undefined at the end of the path. */
export function nextStep(index: CourseIndex, learner: Learner, after: string | undefined): Step | undefined {
  const states = stepStates(index, learner);
  const order = orderAround(index, learner, after ?? '');
  const place = order.indexOf(after ?? '');
  const others = [...order.slice(place + 1), ...order.slice(0, Math.max(0, place))];
  return findStep(
    index,
    others.find((id) => states.get(id)?.status === 'open'),
  );
}

/**
 * A teacher's lessons lead along the teacher's path, or without one to each other. Lessons that continue each other
 * lead along their path.
 */
function orderAround(index: CourseIndex, learner: Learner, id: string): readonly string[] {
  const chosen = stepsIn(chosenPath(index, learner)?.stages ?? []);
  const isOwn = (step: Step | undefined): boolean => step?.recordId.startsWith('workspace/') === true;
  const isInWorkspace = isOwn(findStep(index, id));
  const other = index.paths.map(({ stages }) => stepsIn(stages)).find((ids) => ids.includes(id));
  const following = other?.[other.indexOf(id) + 1] ?? '';
  const isContinued = [id, following].some((each) => findStep(index, each)?.continues !== undefined);
  const isChained = isContinued || findStep(index, id)?.project !== undefined;
  if (chosen.includes(id) || (chosen.length > 0 && !isInWorkspace && !isChained)) return chosen;
  return (
    other ?? index.steps.filter((step) => step.kind !== 'task' && isOwn(step) === isInWorkspace).map((step) => step.id)
  );
}
