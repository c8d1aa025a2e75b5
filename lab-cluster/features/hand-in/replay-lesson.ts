// Repeats a learner's work in the reader's own copy of a lesson or drill, and tests its goals as the lab did.
import type { ClusterOptions } from '../../cluster/cluster-types.ts';
import type { Lesson } from '../course/lesson.ts';
import { LessonRun } from '../course/lesson-run.ts';
import type { Progress } from '../course/progress.ts';
import { type LessonCluster, reloaded, restored, startedAt } from './lesson-clusters.ts';
import { marksBefore, marksOf, type TaskMarks } from './lesson-marks.ts';
import { type Player, type ReplayOptions, type Stage, withPlayer } from './player.ts';
import { expectField, isNote } from './read-work.ts';
import type { Note, Run, Work } from './work.ts';
import { loadMilestones } from '../course/milestone/load-milestones.ts';

export interface ReplayedLesson extends LessonCluster {
  readonly tasks: readonly TaskMarks[];
  /** False: the history differs from the recorded one, so the actions were repeated at their times. */
  readonly isExact: boolean;
  /** A rewind or a restore has undone a part of the state that the learner was given. */
  readonly undoesStart: boolean;
  /** The revision of etcd at which the learner took over after the last start. */
  readonly startRevision: number;
}

/**
 * In another history, a task may end this much later than it did for the learner. It covers the longest back-off of a
 * container.
 */
const LATE_US = 330_000_000;
const UNEARNED = {
  isMet: false,
  isLost: false,
  found: 'It held before the learner began the task, because an earlier task was not done.',
};

/** Throws an error if the work is damaged, or exceeds a limit. */
export function replayLesson(work: Work, lesson: Lesson, options: ReplayOptions = {}): ReplayedLesson {
  return withPlayer(work, options, (player) => new LessonReplay(lesson, player).play(work.runs));
}

class LessonReplay {
  readonly #lesson: Lesson;
  readonly #player: Player;
  #before: readonly TaskMarks[] = [];
  #tasks: readonly TaskMarks[] = [];
  /** For the tasks after one that the replay left unfinished: the goals that held at once. */
  readonly #free = new Map<number, readonly boolean[]>();
  #lastStart = 0;
  #startRevision = 0;
  /** Where the learner took over each cluster. A rewind keeps the options of its cluster. */
  readonly #given = new WeakMap<ClusterOptions, { readonly eventCount: number; readonly inputs: number }>();
  #undoesStart = false;
  /** For each check that is still to come, whether it can decide a mark. */
  #checks: boolean[] = [];

  constructor(lesson: Lesson, player: Player) {
    this.#lesson = lesson;
    this.#player = player;
  }

  play(runs: readonly Run[]): ReplayedLesson {
    let present: LessonCluster | undefined;
    this.#checks = decidingChecks(runs, this.#lesson.tasks.length - 1);
    for (const [index, run] of runs.entries()) {
      const { progress, options } = (present = this.#begin(run, index, present));
      this.#noteBegin(run, present);
      const onNote = (note: Note): void => this.#take(note, progress, stage);
      const stage: Stage = { cluster: progress.cluster, options, observe: () => progress.observe(), onNote };
      this.#before = this.#before.slice(0, progress.current);
      this.#player.budget.spend(progress.cluster);
      this.#player.play(run, stage);
      if (index === runs.length - 1) progress.testAgain();
      this.#tasks = marksOf(progress.state(), this.#before, index).map((marks, task) =>
        withoutFree(marks, this.#free.get(task)),
      );
      if (this.#player.isOver) break;
    }
    const { isExact } = this.#player;
    return {
      ...(present as LessonCluster),
      tasks: this.#tasks,
      isExact,
      undoesStart: this.#undoesStart,
      startRevision: this.#startRevision,
    };
  }

  /** It compares the replayed clusters, because the numbers in a file may be edited. */
  #noteBegin({ begin }: Run, { progress: { cluster }, options }: LessonCluster): void {
    const { eventCount, inputs, revision } = cluster;
    const given = this.#given.get(options);
    if (begin.type === 'start') this.#startRevision = revision;
    if (begin.type === 'restore') this.#undoesStart ||= (options.resume?.etcd.revision ?? 0) < this.#startRevision;
    else if (given !== undefined) this.#undoesStart ||= eventCount < given.eventCount || inputs.length < given.inputs;
    else this.#given.set(options, { eventCount, inputs: inputs.length });
  }

  #begin({ begin, options, from }: Run, index: number, present: LessonCluster | undefined): LessonCluster {
    const player = this.#player;
    if (begin.type === 'start' || present === undefined) {
      const task = Math.min(begin.type === 'start' ? begin.task : 0, this.#lesson.tasks.length);
      this.#before = marksBefore(task, this.#tasks);
      this.#free.clear();
      this.#lastStart = index;
      return startedAt(this.#lesson, { ...(begin.type === 'start' && begin), type: 'start', task }, options);
    }
    if (begin.type === 'reload') return reloaded(present, options);
    const { progress } = present;
    if (begin.type === 'restore')
      return restored(
        present,
        player.isExact ? begin.revision : progress.cluster.parts.store.revisionAt(player.ownTime(begin.atUs)),
        options,
      );
    expectField(begin.run >= this.#lastStart, `runs[${index}].begin.run`, 'a run since the last start');
    const earlier = player.rewind(begin.run, begin.inputs, from);
    progress.follow(earlier.cluster);
    return { progress, options: earlier.options };
  }

  #take(note: Note, progress: Progress, stage: Stage): void {
    const { cluster } = progress;
    if (note.type === 'output') progress.print(note.text);
    else if (note.type === 'answer') cluster.parts.answers.recorder?.(note);
    else if (note.type === 'read') cluster.readAs(note.request);
    else if (note.type === 'check') this.#check(note.files, progress);
    else if (note.type === 'next') this.#leave(note.task, progress, stage);
    else if (note.type === 'choice' && note.task === progress.current && progress.hasOpenQuestion)
      new LessonRun(progress, note.files ?? this.#lesson.files).answer(note.choice);
  }

  #check(files: Lesson['files'], progress: Progress): void {
    const isDeciding = this.#checks.shift() === true;
    if (isDeciding && this.#lesson.project && progress.current === this.#lesson.tasks.length - 1)
      progress.takeCheck(loadMilestones().checkMilestone(this.#lesson, files));
  }

  /**
   * If this copy of the lesson asks for more than the learner's did, the task stays unfinished, and the later ones
   * still count.
   */
  #leave(task: number, progress: Progress, stage: Stage): void {
    if (progress.current !== task || progress.task === undefined) return;
    progress.testAgain();
    if (!this.#player.isExact && progress.current === task) new LessonRun(progress, this.#lesson.files).answerRightly();
    this.#player.waitFor(stage, () => progress.current > task, LATE_US);
    if (progress.current > task) return;
    progress.skip(task);
    for (const [index, { goals }] of progress.state().tasks.entries())
      if (index > task && index <= progress.current)
        this.#free.set(
          index,
          goals.map(({ isMet }) => isMet),
        );
  }
}

/**
 * A check takes seconds, and the next one replaces its result. So only the last one before the end of its task or of
 * the work runs.
 */
function decidingChecks(runs: readonly Run[], lastTask: number): boolean[] {
  const notes = runs.flatMap(({ entries }) => entries.map((entry) => entry[2])).filter(isNote);
  const types = notes
    .filter((each) => each.type === 'check' || (each.type === 'next' && each.task === lastTask))
    .map(({ type }) => type);
  return types.flatMap((type, index) => (type === 'check' ? [types[index + 1] !== 'check'] : []));
}

/**
 * A goal such as "the pod is gone" also holds if the pod never existed. It counts only if the learner then finished its
 * task.
 */
function withoutFree(marks: TaskMarks, free: readonly boolean[] = []): TaskMarks {
  if (!free.includes(true) || marks.status === 'ahead' || (marks.status === 'done' && free.includes(false)))
    return marks;
  return {
    ...marks,
    status: 'open',
    goals: marks.goals.map((goal, index) => (goal.isMet && free[index] === true ? UNEARNED : goal)),
  };
}
