// A sitting with the desks of its tasks: opens tasks, flags them, and grades them. Its owner has the clock, and runs
// the current cluster.
import { domainOf, type ExamName } from './curricula.ts';
import { createDesk, type Desk, restoreDesk, saveDesk } from './desk.ts';
import { gradeTask } from './grading/grade-task.ts';
import { weightsOf } from './score.ts';
import { EXAM_MINUTES, isGraded, leftMsOf, type SatTask, SITTING_FORMAT, type Sitting } from './sitting.ts';
import { type ExamTask, readTask } from './tasks/read-task.ts';
import type { Samples } from './tasks/task-start.ts';
import { choiceIn } from '../../api/shared/releases/choice.ts';

export interface ExamOrder extends Pick<Sitting, 'waitsForTerminal'> {
  /** Absent: the learner practises one task. */
  readonly exam?: ExamName | undefined;
  readonly seed: number;
  /** In the order of the exam. `file` is the text of the task's file. */
  readonly tasks: readonly Pick<SatTask, 'name' | 'file'>[];
}

/** The texts of `ExamRun.save`, by the index of the task. */
export type SavedDesks = Readonly<Record<string, string>>;

export interface ExamSources {
  readonly desks: SavedDesks;
  readonly samples: Samples;
}

/**
 * Simplified: a cluster stands still while the candidate works on other tasks, and makes up for at most this time at
 * the return.
 */
const MAX_AWAY_MS = 60_000;

/** Throws an error if a task cannot be read. */
export function createSitting({ exam, seed, waitsForTerminal, tasks: files }: ExamOrder, dateMs: number): Sitting {
  const tasks = files.map(({ name, file }) => {
    const { title, lesson, minutes, text, solution, explanation, items, goals, cluster } = taskOf({ name, file }, seed);
    const domain = exam && domainOf(exam, items)?.title;
    if (exam !== undefined && domain === undefined) throw new Error(`${name}: the task names no item of the ${exam}`);
    const shown = {
      title,
      lesson,
      minutes,
      text,
      solution,
      explanation,
      goals: goals.map(({ check: _, ...goal }) => goal),
    };
    return {
      name,
      file,
      ...choiceIn({ kubernetes: cluster.kubernetes }),
      ...shown,
      domain: domain ?? '',
      isFlagged: false,
      isSeen: false,
      spentMs: 0,
    };
  });
  const weights = exam === undefined ? [] : weightsOf(exam, tasks);
  const weighed = tasks.map((task, index) => ({ ...task, weight: weights[index] ?? 100 }));
  return {
    format: SITTING_FORMAT,
    ...(exam && { exam }),
    seed,
    startedMs: dateMs,
    ...(waitsForTerminal && { waitsForTerminal }),
    current: 0,
    tasks: weighed,
  };
}

export class ExamRun {
  #sitting: Sitting;
  readonly #sources: ExamSources;
  readonly #desks = new Map<number, Desk>();
  readonly #dateMs: () => number;
  /** When each task was last the current one. */
  readonly #leftMs = new Map<number, number>();
  #gradedWork: { readonly task: number; readonly text: string } | undefined;

  constructor(sitting: Sitting, sources: ExamSources, dateMs: () => number) {
    this.#sitting = sitting;
    this.#sources = sources;
    this.#dateMs = dateMs;
  }

  get sitting(): Sitting {
    return this.#sitting;
  }

  get isTimeUp(): boolean {
    return leftMsOf(this.#sitting, this.#dateMs()) === 0;
  }

  /** Makes or restores the desk of a task if it is not in memory, which takes about a second. */
  desk(index: number): Desk {
    const desk = this.#desks.get(index) ?? this.#build(index);
    this.#desks.set(index, desk);
    return desk;
  }

  /** Makes a task the current one. */
  open(index: number): Desk {
    const desk = this.desk(index);
    this.#countTime();
    const nowMs = this.#dateMs();
    const awayMs = Math.min(nowMs - (this.#leftMs.get(index) ?? nowMs), MAX_AWAY_MS);
    if (awayMs > 0) desk.cluster.runUntil(desk.cluster.nowUs + Math.round(awayMs * 1000));
    this.#leftMs.set(index, nowMs);
    // The clock starts when the first cluster is there.
    const isFirst = !this.#sitting.tasks.some(({ isSeen }) => isSeen);
    this.#sitting = { ...this.#sitting, current: index, ...(isFirst && { startedMs: nowMs }) };
    this.#change(index, { isSeen: true });
    return desk;
  }

  /** Starts a clock that has waited for the terminal. Returns false if it did not wait. */
  startClock(): boolean {
    const { waitsForTerminal, ...sitting } = this.#sitting;
    if (waitsForTerminal !== true || sitting.end !== undefined) return false;
    this.#sitting = { ...sitting, startedMs: this.#dateMs() };
    return true;
  }

  flag(index: number, { isFlagged }: Pick<SatTask, 'isFlagged'>): void {
    this.#change(index, { isFlagged });
  }

  /** The text of the current task's desk. */
  save(): string {
    this.#countTime();
    return saveDesk(this.desk(this.#sitting.current));
  }

  /** Stops the clock. `gradeNext` then grades the tasks. */
  end(): void {
    if (this.#sitting.end !== undefined) return;
    this.#countTime();
    const timeUp = { atMs: this.#sitting.startedMs + EXAM_MINUTES * 60_000, reason: 'time is up' } as const;
    this.#sitting = { ...this.#sitting, end: this.isTimeUp ? timeUp : { atMs: this.#dateMs(), reason: 'ended' } };
  }

  /** Grades one more task of an exam that has ended. Returns false if none is left. */
  gradeNext(): boolean {
    const index = this.#sitting.tasks.findIndex((task) => !isGraded(task));
    const task = this.#sitting.tasks[index];
    if (task === undefined || this.#sitting.end === undefined) return false;
    // No task earns a point at its start, so one that was never opened needs no cluster.
    if (task.isSeen) this.#grade(index);
    else this.#change(index, { results: task.goals.map(() => ({ isMet: false, found: '' })) });
    this.#desks.delete(index);
    return true;
  }

  /** Grades the task that the learner practises. It stays open. */
  check(): void {
    if (this.#sitting.exam !== undefined) throw new Error('an exam is graded only at its end');
    this.#grade(this.#sitting.current);
  }

  /** The work text of the task that was graded since the last call. */
  takeGradedWork(): { readonly task: number; readonly text: string } | undefined {
    const work = this.#gradedWork;
    this.#gradedWork = undefined;
    return work;
  }

  #grade(index: number): void {
    try {
      const { recorder, files } = this.desk(index);
      const task = this.#task(index);
      const { runs, end } = recorder.recording;
      if (runs.length > 0 && end === undefined)
        this.#gradedWork = {
          task: index,
          text: recorder.text({ revision: task.revision, seed: this.#sitting.seed, files }),
        };
      this.#change(index, { results: gradeTask(task, this.desk(index)) });
    } catch (error) {
      // A fault of the simulation in one task must not cost the candidate the whole result.
      this.#change(index, { problem: `it cannot be graded: ${(error as Error).message}` });
    }
  }

  #build(index: number): Desk {
    const saved = this.#sources.desks[index];
    try {
      if (saved !== undefined) return restoreDesk(saved);
    } catch {
      this.#change(index, { problem: 'its saved cluster is damaged' });
    }
    const { desk, problem } = createDesk(this.#task(index), this.#sources.samples, this.#dateMs());
    if (problem !== undefined) this.#change(index, { problem: `its cluster did not start (${problem})` });
    return desk;
  }

  #task(index: number): ExamTask {
    const task = this.#sitting.tasks[index];
    if (task === undefined) throw new Error(`the exam has no task ${index + 1}`);
    return taskOf(task, this.#sitting.seed);
  }

  #countTime(): void {
    const { current, tasks, end } = this.#sitting;
    const [sinceMs, nowMs] = [this.#leftMs.get(current), this.#dateMs()];
    if (sinceMs === undefined || end !== undefined) return;
    this.#leftMs.set(current, nowMs);
    const countedMs = (leftMsOf(this.#sitting, sinceMs) ?? nowMs) - (leftMsOf(this.#sitting, nowMs) ?? sinceMs);
    this.#change(current, { spentMs: (tasks[current]?.spentMs ?? 0) + Math.max(0, countedMs) });
  }

  #change(index: number, change: Partial<SatTask>): void {
    this.#sitting = {
      ...this.#sitting,
      tasks: this.#sitting.tasks.map((task, at) => (at === index ? { ...task, ...change } : task)),
    };
  }
}

export function taskOf(
  { name, file, kubernetes }: Pick<SatTask, 'name' | 'file' | 'kubernetes'>,
  seed: number,
): ExamTask {
  const read = readTask(name, file, seed);
  if ('problems' in read) throw new Error(`${name}: ${read.problems.join('; ')}`);
  return { ...read.task, cluster: { ...read.task.cluster, ...choiceIn({ kubernetes }) } };
}
