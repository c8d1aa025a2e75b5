// Does what a learner would do in a lesson, as fast as the cluster can run: makes the starting state, answers
// questions, runs solutions. A lesson that `continues` another replays that one's solutions, or resumes their stored
// result, so that every learner and the grader get the same starting state.
import { createCluster } from '../../cluster/create-cluster.ts';
import type { SavedDisk } from '../computer/saved-disk.ts';
import { type ScriptResult, ScriptRunner, WORKSPACE } from '../computer/script-runner.ts';
import { historyLimits } from '../../cluster/time/history-limits.ts';
import { bootLimitUs, createBootCheck } from '../../cluster/observe/boot-check.ts';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { readImageText } from '../../components/node/images/image-file.ts';
import { isRuntimeName } from '../../components/node/runtime/products/registry.ts';
import type { Lesson } from './lesson.ts';
import { type Conduct, Progress, type ProgressOptions } from './progress.ts';
import { loadMilestones } from './milestone/load-milestones.ts';
import { isChecked } from './milestone/requirement.ts';
import { beginsAfter, withStoredStart } from './stored-starts/stored-start.ts';
import { givenCommands } from './submission.ts';
import { WorkBudget } from './work-budget.ts';
import { runnable } from './solution/runnable.ts';

type Files = Readonly<Record<string, string>>;

/** What the lesson's own solutions do. `steps`: the work that they need. */
type SolvedRun = Conduct & { readonly steps: number };

const solvedRuns = new WeakMap<Lesson, SolvedRun>();
const TOO_MUCH_WORK = 'exceeded the simulation limit for a submission';
/** The metrics server is the last add-on that gets ready. */
export const ADD_ONS_READY_US = 35_000_000;
/** Longer than the eviction of a failed node's pods takes. */
export const WAIT_LIMIT_US = 600_000_000;

/** Every learner gets the same cluster, so that the texts can name its nodes and addresses. */
export function optionsOf({
  cluster: { runtime, ...cluster },
  images,
}: Pick<Lesson, 'cluster' | 'images'>): Pick<ClusterOptions, keyof Lesson['cluster'] | 'seed' | 'images'> {
  const read = Object.values(images).map(readImageText);
  return {
    seed: 1,
    ...cluster,
    ...(isRuntimeName(runtime) && { runtime }),
    images: read.flatMap((each) => (each.ok ? [each.image] : [])),
  };
}

/** A new cluster in the lesson's starting state. Throws an error if the lesson's `start` fails. */
export function startHeadless(lesson: Lesson, files: Files = lesson.files, options?: ProgressOptions): LessonRun {
  const cluster = bootedWith(withStoredStart(lesson, { ...optionsOf(lesson), ...historyLimits() }));
  return prepare(lesson, cluster, files, options);
}

/** A new cluster in which all solutions have run, up to the last required one of this lesson. */
export function solvedCluster(lesson: Lesson): Cluster {
  const cluster = bootedWith({ ...optionsOf(lesson), ...historyLimits() });
  solveRequiredTasks(lesson, cluster);
  return cluster;
}

function bootedWith(options: ClusterOptions): Cluster {
  const cluster = createCluster(options);
  const isUp = createBootCheck(cluster);
  const limitUs = cluster.nowUs + bootLimitUs(cluster);
  while (!isUp()) if (cluster.nowUs > limitUs || !cluster.step()) throw new Error('the cluster did not start');
  return cluster;
}

/**
 * Runs the solutions in a cluster of their own, once for each lesson. A task without a solution runs the commands of
 * its text.
 */
export function solvedRun(lesson: Lesson): SolvedRun {
  const known = solvedRuns.get(lesson);
  if (known !== undefined) return known;
  const started = startHeadless(lesson, lesson.files, {});
  const { progress } = started;
  const budget = new WorkBudget(progress, () => Number.POSITIVE_INFINITY);
  const run = new LessonRun(progress, lesson.files, budget);
  if (lesson.project) run.loadDisk(started.disk);
  for (const [index, task] of lesson.tasks.entries()) {
    if (progress.current === index) run.answerRightly();
    if (progress.current === index && task.solution === '') for (const script of givenCommands(task)) run.type(script);
    if (progress.current === index && run.solve() !== undefined && progress.current === index) progress.skip(index);
  }
  const solved = { ...progress.conduct, steps: budget.spent };
  solvedRuns.set(lesson, solved);
  return solved;
}

/**
 * Brings a cluster that has just started into the lesson's starting state. That of a milestone is made from the
 * learner's `files`. Selectors are immutable, so the learner might not be able to apply their files over the objects of
 * our solution.
 */
function prepare(
  lesson: Lesson,
  cluster: Cluster,
  files: Files,
  options: ProgressOptions = { solved: () => solvedRun(lesson) },
): LessonRun {
  if (lesson.continues === undefined) cluster.runUntil(ADD_ONS_READY_US);
  else if (beginsAfter(lesson.continues, cluster.options)) finishResume(cluster);
  else solveRequiredTasks(lesson.continues, cluster);
  let disk: SavedDisk | undefined;
  if (lesson.start !== '') {
    const setup = Object.entries(lesson.setup).map(([path, text]) => [`setup/${path}`, text] as const);
    const isOwn = lesson.project !== undefined && files !== lesson.files;
    const runner = new ScriptRunner(cluster, {
      files: { ...(isOwn ? files : lesson.files), ...Object.fromEntries(setup) },
    });
    // A mistake in the learner's files must not keep them out of the milestone in which they can repair it.
    const problem = failureOf(runner.run(isOwn ? runnable(lesson.start) : strict(lesson.start)));
    if (problem !== undefined && !isOwn) throw new Error(`start: ${problem}`);
    if (lesson.project) disk = runner.computer.save([WORKSPACE]);
  }
  cluster.runToIdle(WAIT_LIMIT_US);
  cluster.forgetEpisodes();
  const run = new LessonRun(new Progress(lesson, cluster, options), files);
  if (disk !== undefined) run.loadDisk(disk);
  return run;
}

/** What fails while the programs of a stored state start again is not the learner's doing. */
function finishResume(cluster: Cluster): void {
  cluster.runUntil(cluster.nowUs + ADD_ONS_READY_US);
  cluster.parts.packets.requests.discountReload();
}

/** Leaves the cluster as a learner does who follows the solutions. */
function solveRequiredTasks(lesson: Lesson, cluster: Cluster): void {
  const run = prepare(lesson, cluster, lesson.files, {});
  const { progress } = run;
  while (progress.task !== undefined && progress.task.isOptional !== true) {
    const { current } = progress;
    const problem = run.solve();
    if (problem !== undefined)
      throw new Error(`start: in the lesson "${lesson.title}", tasks[${current}].solution ${problem}`);
  }
  progress.stop();
}

/**
 * Like `prepare`, but it also runs the solutions of the tasks before `task`, which count as skipped. `own`: the
 * learner's files in a project.
 */
export function prepareAtTask(lesson: Lesson, cluster: Cluster, task: number, own?: Files): LessonRun {
  const files = (lesson.project && own) ?? lesson.files;
  const run = prepare(lesson, cluster, files);
  const { progress } = run;
  while (progress.current < Math.min(task, lesson.tasks.length)) {
    const { current } = progress;
    const problem = run.solve();
    if (problem === undefined) continue;
    if (files === lesson.files) throw new Error(`tasks[${current}].solution ${problem}`);
    progress.skip(current);
  }
  for (let index = 0; index < task; index++) progress.skip(index);
  progress.startedAt = cluster.eventCount;
  return run;
}

const WAITING_LINE = /^(?:#.*|sleep \d+)$/gm;

export class LessonRun {
  readonly progress: Progress;
  readonly #runner: ScriptRunner;
  readonly #files: Files;
  readonly #budget: WorkBudget | undefined;
  #afterStep: (() => void) | undefined;

  /** `files`: those of the learner. Without `budget`, only simulated time limits a script. */
  constructor(progress: Progress, files: Files, budget?: WorkBudget) {
    this.#budget = budget;
    this.progress = progress;
    this.#files = files;
    this.#runner = new ScriptRunner(progress.cluster, {
      files,
      hasStartTime: true,
      isOfCourse: true,
      afterStep: () => {
        progress.observe();
        this.#afterStep?.();
      },
      onOutput: (text) => progress.print(text),
      reasonToStop: () => (budget?.step() === false ? TOO_MUCH_WORK : undefined),
    });
  }

  /** The learner's folder as it is now. */
  get files(): Files {
    return this.#runner.files();
  }

  /** The learner's files that scripts have changed or created. */
  get changedFiles(): Files {
    return Object.fromEntries(
      Object.entries(this.#runner.files()).filter(([path, text]) => this.#files[path] !== text),
    );
  }

  /** What scripts have changed on the computer outside the learner's folder, such as helm repositories. */
  get disk(): SavedDisk {
    return this.#runner.computer.save([WORKSPACE]);
  }

  loadDisk(disk: SavedDisk): void {
    this.#runner.computer.load(disk);
  }

  /** Runs a script as if the learner typed it. `afterStep` is called after each event of the cluster meanwhile. */
  type(script: string, afterStep?: () => void): ScriptResult {
    this.#afterStep = afterStep;
    this.#budget?.begin();
    const result = this.#runner.run(runnable(script));
    this.progress.observe();
    return result;
  }

  /** Answers the question of the current task, and runs the script that shows its outcome. */
  answer(choice: number): void {
    const outcome = this.progress.task?.question?.outcome ?? '';
    this.progress.answer(choice, outcome === '' ? '' : this.type(outcome).output);
  }

  /** Gives the right answer, if the current task has an open question. */
  answerRightly(): void {
    if (this.progress.hasOpenQuestion)
      this.answer(this.progress.task?.question?.choices.findIndex(({ isRight }) => isRight) ?? 0);
  }

  /** Solves the current task. Returns a problem if its solution fails, or does not meet the goals. */
  solve(): string | undefined {
    const { progress } = this;
    const { current, task } = progress;
    const { project, tasks } = progress.lesson;
    this.answerRightly();
    if (project && current === tasks.length - 1) this.#runner.replaceFiles(project.solved);
    const solution = task?.solution ?? '';
    // A solution that only sleeps would take the cluster past the moment at which the next question pauses it.
    const wouldOvershoot =
      tasks[current + 1]?.question?.pauses === true && solution.replace(WAITING_LINE, '').trim() === '';
    const failure = solution === '' || wouldOvershoot ? undefined : failureOf(this.type(strict(solution)));
    if (failure !== undefined) return failure;
    if (task !== undefined && isChecked(task))
      progress.takeCheck(loadMilestones().checkMilestone(progress.lesson, this.files));
    else this.finish(current);
    if (progress.current > current) return undefined;
    const open = progress
      .state()
      .tasks[current]?.goals.flatMap(({ isMet, found }, index) =>
        isMet ? [] : [`"${task?.goals[index]?.title}" (${found})`],
      );
    return `does not meet ${open?.join(', ')}`;
  }

  /** Runs until the task is done and the cluster is idle or waits for an answer, for at most ten minutes. */
  finish(index: number): void {
    const { progress } = this;
    this.#run(WAIT_LIMIT_US, () => progress.current > index && (progress.waitsForAnswer || progress.cluster.idle));
  }

  /** Runs until the cluster is idle, and then for `ms`. */
  wait(ms: number): void {
    this.#run(WAIT_LIMIT_US, () => this.progress.cluster.idle);
    this.#run(ms * 1000, () => false);
  }

  #run(limitUs: number, isOver: () => boolean): void {
    const { cluster } = this.progress;
    const endUs = cluster.nowUs + limitUs;
    this.#budget?.begin();
    while (!isOver() && (cluster.nextUs() ?? Number.POSITIVE_INFINITY) <= endUs && this.#budget?.step() !== false) {
      cluster.step();
      this.progress.observe();
    }
  }
}

export function strict(script: string): string {
  return `set -e; ${runnable(script)}`;
}

export function failureOf({ exitCode, stderr }: ScriptResult): string | undefined {
  if (exitCode === 0) return undefined;
  return `ends with exit code ${exitCode}${stderr === '' ? '' : `: ${stderr.trim().split('\n').slice(-3).join(' ')}`}`;
}
