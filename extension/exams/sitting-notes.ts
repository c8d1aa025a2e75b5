// Notes the results of mock exams and practised tasks in the learner's progress and attempts.
import type * as vscode from 'vscode';
import { isSolved } from '../../lab-cluster/features/paths/results.ts';
import { isFinished, type Sitting } from '../../lab-cluster/index.ts';
import { OpenedSolutions } from '../hand-in/opened-solutions.ts';
import type { ProgressStore } from '../lessons/progress-store.ts';
import { noRecord } from '../lessons/saved-progress.ts';
import { examId, examTaskId } from './exam-rows.ts';
import { attemptIdOf, attemptOf } from './sitting-attempt.ts';
import type { SittingStore } from './sitting-store.ts';

/** The id of the last attempt in which the learner opened the solution. */
const solutionKey = 'kubelab.exam.openedSolution';

export class SittingNotes {
  readonly #progress: ProgressStore;
  readonly #memory: vscode.Memento;
  readonly #solutions: OpenedSolutions;

  constructor(progress: ProgressStore, { workspaceState, globalState }: vscode.ExtensionContext) {
    this.#solutions = new OpenedSolutions(globalState);
    this.#progress = progress;
    this.#memory = workspaceState;
  }

  noteStart({ sitting }: SittingStore): void {
    if (sitting?.exam !== undefined) this.#progress.noteRunningExam(sitting.exam);
  }

  /** A practised task becomes the learner's place on Home with their first command or check. */
  noteWork({ sitting }: SittingStore): void {
    if (sitting !== undefined && sitting.exam === undefined && !this.#isSolved(sitting))
      this.#progress.noteStopped(`task/${sitting.tasks[0]?.name}`, 0);
  }

  /** For the hand-ins of later attempts. */
  noteShownSolution(step: string): void {
    this.#solutions.addTask(step);
  }

  noteSolution(sitting: Sitting): void {
    this.noteShownSolution(`task/${sitting.tasks[0]?.name}`);
    void this.#memory.update(solutionKey, attemptIdOf(sitting));
  }

  /** Also for the exam that an earlier release has saved. */
  async noteExam(store: SittingStore): Promise<void> {
    const { sitting } = store;
    const isOver = sitting === undefined || isFinished(sitting);
    this.#progress.noteRunningExam(isOver ? undefined : sitting.exam);
    if (!isOver || sitting === undefined) return;
    const attempt = this.#progress.attempts.find(attemptIdOf(sitting));
    if (attempt === undefined) return this.#add(sitting, store);
    // The work of a task may have been unreadable at the end of the exam.
    const known = (await this.#progress.attempts.details(attempt.id).catch(() => undefined))?.work;
    if (known === undefined || sitting.tasks.every(({ isSeen }, index) => !isSeen || index in known)) return;
    const work = { ...(await store.works({ mayAsk: false })), ...known };
    if (store.sitting?.startedMs === sitting.startedMs) await this.#progress.remember(attempt, { sitting, work });
  }

  /** A practised task is one attempt. Each check renews it, until the task is solved. */
  async noteCheck(store: SittingStore): Promise<void> {
    const { sitting } = store;
    if (sitting === undefined || this.#isSolved(sitting)) return;
    this.noteWork(store);
    if (this.#hasSeenSolution(sitting)) await this.#keepUnaided(attemptIdOf(sitting));
    await this.#add(sitting, store);
  }

  /**
   * Strength counts only results without the solution. If a check with its help replaced the miss, only successes would
   * count.
   */
  async #keepUnaided(id: string): Promise<void> {
    const { attempts } = this.#progress;
    const earlier = attempts.find(id);
    if (earlier === undefined || earlier.results.some(({ usedSolution }) => usedSolution)) return;
    await this.#progress.remember(
      { ...earlier, id: `0${id}` },
      (await attempts.details(id).catch(() => undefined)) ?? { work: {} },
    );
  }

  #hasSeenSolution(sitting: Sitting): boolean {
    return this.#memory.get(solutionKey) === attemptIdOf(sitting);
  }

  #isSolved(sitting: Sitting): boolean {
    return this.#progress.attempts.find(attemptIdOf(sitting))?.results.every(isSolved) === true;
  }

  async #add(sitting: Sitting, store: SittingStore): Promise<void> {
    const progress = this.#progress;
    const attempt = attemptOf(sitting, { nowMs: Date.now(), usedSolution: this.#hasSeenSolution(sitting) });
    const { exam, results } = attempt;
    if (exam !== undefined)
      progress.note(examId(exam.name), {
        ...noRecord,
        isFinished: exam.isPassed,
        score: { points: exam.percent, maxPoints: 100 },
      });
    for (const { step } of results.filter(isSolved)) {
      progress.note(examTaskId(step.replace('task/', '')), { ...noRecord, isFinished: true });
      progress.noteStopped(step, undefined);
    }
    await progress.remember(attempt, { sitting, work: await store.works() });
  }
}
