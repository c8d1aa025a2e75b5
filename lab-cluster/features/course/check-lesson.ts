// Tries a lesson for its author: the solutions pass, nothing passes by itself, each mistake gets its hint, and cheats
// fail.
import type { Lesson } from './lesson.ts';
import { type LessonRun, startHeadless } from './lesson-run.ts';
import { fieldsWithImages } from './markdown-images.ts';
import { loadMilestones } from './milestone/load-milestones.ts';
import { isChecked } from './milestone/requirement.ts';
import { needsAction, tryCheats } from './try-cheats.ts';

export interface Trial {
  /** The field of the lesson's file: `tasks[1].hints[0]`. */
  readonly field: string;
  /** What must be true. */
  readonly claim: string;
  /** What happened instead. */
  readonly problem: string | undefined;
  /** An image, a misread letter or a cheat that a task accepts, leaves the lesson usable for honest learners. */
  readonly isWarning?: true;
}

/** How long a learner reads before acting. */
const READING_MS = 45_000;
/** Enough for a container to crash, and for probes to fail. */
const AFTER_MISTAKE_MS = 15_000;
const HAS_IMAGE = 'has a Markdown image, but lessons show no images; link to it instead: [text](https://…)';

/** Each trial takes up to a few seconds, so callers can print or wait between them. */
export function* trialsOf(lesson: Lesson): Generator<Trial> {
  for (const { path, problem } of lesson.misread ?? [])
    yield { field: path, claim: 'is valid UTF-8', problem, isWarning: true };
  for (const field of fieldsWithImages(lesson))
    yield { field, claim: 'has no image', problem: HAS_IMAGE, isWarning: true };
  if (!(yield* solutionTrials(lesson))) return;
  yield* mistakeTrials(lesson);
  for (const { task, cheat, gain } of tryCheats(lesson)) {
    const problem = `accepts the cheat "${cheat.name}": ${gain}; ${cheat.advice}`;
    yield {
      field: `tasks[${task}]`,
      claim: `refuses the cheat "${cheat.name}"`,
      problem: gain && problem,
      isWarning: true,
    };
  }
}

/** Returns whether every solution passes. */
export function* solutionTrials(lesson: Lesson): Generator<Trial, boolean> {
  let run: LessonRun;
  try {
    run = startHeadless(lesson);
  } catch (error) {
    yield {
      field: 'start',
      claim: 'the starting state can be made',
      problem: (error as Error).message.replace(/^start: /, ''),
    };
    return false;
  }
  for (const [index, task] of lesson.tasks.entries()) {
    const field = `tasks[${index}]`;
    if (needsAction(task))
      yield { field, claim: `"${task.title}" is not done before the learner acts`, problem: tryWaiting(run, index) };
    const problem = run.progress.current > index ? undefined : run.solve();
    yield { field: `${field}.solution`, claim: `the solution of "${task.title}" passes`, problem };
    if (problem !== undefined) return false;
  }
  return true;
}

export function* mistakeTrials(lesson: Lesson): Generator<Trial> {
  if (lesson.tasks.some(isChecked)) {
    const problem = loadMilestones().checkMilestone(lesson, lesson.files).hasPassed
      ? 'the files at its start pass already'
      : undefined;
    yield {
      field: `tasks[${lesson.tasks.length - 1}]`,
      claim: 'the requirements are not met before the learner acts',
      problem,
    };
  }
  for (const [index, { hints }] of lesson.tasks.entries()) {
    for (const [hint, { mistake }] of hints.entries()) {
      if (mistake === undefined) continue;
      const problem = tryMistake(lesson, index, hint, mistake);
      yield {
        field: `tasks[${index}].hints[${hint}]`,
        claim: 'the mistake does not pass, and gets its hint first',
        problem,
      };
    }
  }
}

function tryWaiting(run: LessonRun, index: number): string | undefined {
  if (run.progress.current > index) return 'it is done at once';
  run.answerRightly();
  run.wait(READING_MS);
  return run.progress.current > index ? 'it gets done by waiting' : undefined;
}

function tryMistake(lesson: Lesson, index: number, hint: number, mistake: string): string | undefined {
  const run = startHeadless(lesson);
  const { progress } = run;
  while (progress.current < index) {
    const { current } = progress;
    const problem = run.solve();
    if (problem !== undefined) return `for a learner who does not wait, tasks[${current}].solution ${problem}`;
  }
  run.answerRightly();
  const { output } = run.type(mistake);
  run.wait(AFTER_MISTAKE_MS);
  const printed =
    output.trim() === '' ? '' : `. The script printed: ${output.trim().split('\n').slice(-2).join(' ').slice(0, 300)}`;
  if (progress.current > index) return `the task passes${printed}`;
  const fitting = progress.state().tasks[index]?.hints ?? [];
  if (fitting[0] === hint) return undefined;
  return `${fitting.includes(hint) ? `hints[${fitting[0]}] fits too, and comes first` : 'its `when` does not hold'}${printed}`;
}
