// Checks a folder against the requirements of a milestone and of those before it. The entry of this folder's bundle.
import { invariant } from '../../../../base/sim/invariant.ts';
import { inputEntry } from '../../../../cluster/time/session-format.ts';
import type { Lesson, LessonFolder } from '../../lesson.ts';
import { requirementsOf, type Stated } from '../stated.ts';
import type { CheckProgress, Figures, MilestoneResult, RequirementResult } from '../result-types.ts';
import { MilestoneRun } from './milestone-run.ts';
import { reservedBy } from './readings.ts';
import { impliedSteps, inRunningOrder } from './running-order.ts';
import { install, prepare } from './scripts.ts';
import { isInspection, playStep } from './steps.ts';
import { attempt, type Unmet } from './unmet.ts';

interface CheckOptions {
  readonly seed?: number;
  /** A result with figures also gets those of the reference files. The first time, that takes a second run. */
  readonly withOurs?: boolean;
  readonly onProgress?: (progress: CheckProgress) => void;
}

const ourFigures = new WeakMap<Lesson, Figures | undefined>();

export const milestones = { checkMilestone, checkSteps } as const;

function checkMilestone(lesson: Lesson, files: LessonFolder, options: CheckOptions = {}): MilestoneResult {
  const steps = checkSteps(lesson, files, options);
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    options.onProgress?.(step.value);
  }
}

/** To cancel, stop asking for the next step. */
function* checkSteps(
  lesson: Lesson,
  files: LessonFolder,
  { seed = 1, withOurs }: CheckOptions = {},
): Generator<CheckProgress, MilestoneResult> {
  const stated = requirementsOf(lesson);
  const result = yield* play(lesson, files, stated, seed);
  if (result.figures === undefined || withOurs !== true) return result;
  if (!ourFigures.has(lesson)) {
    const counted = stated.filter(({ figures }) => figures !== undefined);
    const steps = play(lesson, lesson.project?.solved ?? {}, counted, seed);
    let step = steps.next();
    for (; step.done !== true; step = steps.next())
      yield { done: stated.length, total: stated.length, text: `Our solution: ${step.value.text}` };
    ourFigures.set(lesson, step.value.figures?.yours);
  }
  return { ...result, figures: { ...result.figures, ours: ourFigures.get(lesson) } };
}

function* play(lesson: Lesson, files: LessonFolder, stated: readonly Stated[], seed: number): Generator<CheckProgress, MilestoneResult> {
  invariant(lesson.rehearsal !== undefined, () => `"${lesson.title}" has no requirements to check`);
  const total = stated.length;
  yield { done: 0, total, text: 'Starting an empty cluster' };
  const run = new MilestoneRun(lesson, lesson.rehearsal, files, seed);
  let atStart = attempt(() => prepare(run, lesson));
  yield { done: 0, total, text: 'Applying the files' };
  atStart ??= attempt(() => install(run));
  const reserved = reservedBy(run);
  // A failed start counts against this milestone's first requirement. No earlier one was tried, so none is to blame.
  const first = stated.find(({ goal }) => goal !== undefined);
  const outcomes = new Map<Stated | undefined, Unmet | undefined>(atStart && [[first, atStart]]);
  const phases: Figures['phases'][number][] = [];
  let isWorking = true;
  for (const requirement of atStart === undefined ? inRunningOrder(stated) : []) {
    const { title, steps, figures } = requirement;
    if (!isWorking && !steps.every(isInspection)) continue;
    yield { done: outcomes.size, total, text: title };
    const tally = { served: 0, lost: 0 };
    run.tally = figures === undefined ? undefined : tally;
    const implied = [...outcomes.values()].some(Boolean) ? [] : impliedSteps(requirement, stated);
    const unmet = attempt(() => {
      for (const step of steps) if (!implied.includes(step)) playStep(run, step);
    });
    // A missing tier would fail each further inspection in the same words.
    if (isWorking || unmet?.endsCheck !== true) outcomes.set(requirement, unmet);
    if (figures !== undefined) phases.push({ title: figures, ...tally });
    if (unmet?.endsCheck === true) isWorking = false;
  }
  const requirements = stated.map((requirement): RequirementResult => {
    const { title, goal, milestone } = requirement;
    const unmet = outcomes.get(requirement);
    if (unmet !== undefined)
      return { title, goal, milestone, status: 'failed', text: unmet.message, moment: unmet.moment, place: unmet.place };
    return { title, goal, milestone, status: outcomes.has(requirement) ? 'met' : 'untried', text: '' };
  });
  const hasMoment = requirements.some(({ moment }) => moment !== undefined);
  return {
    hasPassed: requirements.every(({ status }) => status === 'met'),
    requirements,
    figures: phases.length === 0 ? undefined : { yours: { phases, reserved }, ours: undefined },
    assumptions: [...run.assumptions],
    timeline: hasMoment ? { options: run.options, inputs: run.cluster.inputs.map(inputEntry) } : undefined,
  };
}
