// Checks a folder against the requirements of a milestone and of those before it. The entry of this folder's bundle.
import { invariant } from '../../../../base/sim/invariant.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { inputEntry } from '../../../../cluster/time/session-format.ts';
import type { Film } from '../../../../pictures/film/film-types.ts';
import type { Lesson, LessonFolder } from '../../lesson.ts';
import { requirementsOf, type Stated } from '../stated.ts';
import type { CheckProgress, Figures, MilestoneResult, RequirementResult } from '../result-types.ts';
import { Filming } from './filming.ts';
import { goalDiagram } from './goal-diagram.ts';
import { MilestoneRun } from './milestone-run.ts';
import { marksAfterFailedStart } from './failed-start.ts';
import { reservedBy } from './readings.ts';
import { impliedSteps, inRunningOrder } from './running-order.ts';
import { install, prepare } from './scripts.ts';
import { isInspection, playStep } from './steps.ts';
import { attempt, type Unmet } from './unmet.ts';

/** The cluster of one check, up to the point at which it needs the learner's files. */
export interface StartedCheck {
  readonly run: MilestoneRun;
  /** Set if the lesson's own script has failed. */
  readonly unmet: Unmet | undefined;
}

interface CheckOptions {
  readonly seed?: number;
  /** From `startCheck` for the same lesson. A check uses it up. */
  readonly started?: StartedCheck | undefined;
  /** The result, and each report from the first act on, has the film of the check. */
  readonly isFilmed?: boolean;
  readonly onProgress?: (progress: CheckProgress) => void;
}

export const milestones = { startCheck, checkMilestone, referenceFigures, goalDiagram } as const;

function startCheck(lesson: Lesson, seed = 1): StartedCheck {
  invariant(lesson.rehearsal !== undefined, () => `"${lesson.title}" has no requirements to check`);
  const run = new MilestoneRun(lesson, lesson.rehearsal, seed);
  return { run, unmet: attempt(() => prepare(run, lesson)) };
}

function checkMilestone(lesson: Lesson, files: LessonFolder, options: CheckOptions = {}): MilestoneResult {
  return play(lesson, files, requirementsOf(lesson), options);
}

/** The figures of our solution, for comparison. Undefined if no requirement has figures. */
function referenceFigures(lesson: Lesson): Figures | undefined {
  const counted = requirementsOf(lesson).filter(({ figures }) => figures !== undefined);
  return counted.length === 0 ? undefined : play(lesson, lesson.project?.solved ?? {}, counted, {}).figures?.yours;
}

function play(
  lesson: Lesson,
  files: LessonFolder,
  stated: readonly Stated[],
  { seed, started, isFilmed, onProgress }: CheckOptions,
): MilestoneResult {
  const outcomes = new Map<Stated | undefined, Unmet | undefined>();
  const report = (text: string, film?: Film): void =>
    onProgress?.({ text, film, requirements: stated.map((each) => resultOf(each, outcomes)) });
  if (started === undefined) report('Starting an empty cluster');
  const { run, unmet: inPreparation } = started ?? startCheck(lesson, seed);
  run.files = files;
  if (inPreparation === undefined) noteEditedSources(run, lesson);
  report('Applying the files');
  const filming = isFilmed ? new Filming(run) : undefined;
  run.filming = filming;
  const atStart = inPreparation ?? attempt(() => install(run));
  filming?.endStart(stated, atStart);
  const reserved = reservedBy(run);
  if (atStart !== undefined)
    for (const [each, unmet] of marksAfterFailedStart(run, stated, atStart)) outcomes.set(each, unmet);
  const phases: Figures['phases'][number][] = [];
  let isWorking = true;
  for (const requirement of atStart === undefined ? inRunningOrder(stated) : []) {
    const { title, steps, figures } = requirement;
    if (!isWorking && !steps.every(isInspection)) continue;
    report(title, filming?.film);
    const tally = { served: 0, lost: 0 };
    run.tally = figures === undefined ? undefined : tally;
    const implied = [...outcomes.values()].some(Boolean) ? [] : impliedSteps(requirement, stated);
    const unmet = attempt(() => {
      for (const step of steps) if (!implied.includes(step)) playStep(run, step);
    });
    // A missing tier would fail each further inspection in the same words.
    if (isWorking || unmet?.endsCheck !== true) outcomes.set(requirement, unmet);
    filming?.endRequirement(requirement, outcomes.get(requirement));
    if (figures !== undefined) phases.push({ title: figures, ...tally });
    if (unmet?.endsCheck === true) isWorking = false;
  }
  const requirements = stated.map((each) => resultOf(each, outcomes));
  const film = filming?.film;
  const hasMoment = film !== undefined || requirements.some(({ moment }) => moment !== undefined);
  return {
    hasPassed: requirements.every(({ status }) => status === 'met'),
    ...(run.isPartial && { isPartial: true }),
    requirements,
    figures: phases.length === 0 ? undefined : { yours: { phases, reserved }, ours: undefined },
    assumptions: [...run.assumptions],
    timeline: hasMoment ? { options: run.options, inputs: run.cluster.inputs.map(inputEntry) } : undefined,
    ...(film && { film }),
  };
}

function resultOf(
  requirement: Stated,
  outcomes: ReadonlyMap<Stated | undefined, Unmet | undefined>,
): RequirementResult {
  const { title, goal, milestone } = requirement;
  const unmet = outcomes.get(requirement);
  if (unmet === undefined)
    return { title, goal, milestone, status: outcomes.has(requirement) ? 'met' : 'untried', text: '' };
  const { message: text, moment, place, rejection } = unmet;
  return { title, goal, milestone, status: 'failed', text, moment, place, ...(rejection && { rejection }) };
}

function noteEditedSources(run: MilestoneRun, { files }: Lesson): void {
  const sources = Object.keys(files).filter((path) => !/\.(?:ya?ml|md)$/.test(path));
  const edited = sources.filter((path) => path in run.files && run.files[path] !== files[path]);
  if (edited.length > 0)
    run.assumptions.add(`Images are built from the course's files, without your changes to ${listed(edited)}.`);
}
