// Holds the lesson whose cluster runs, and saves its progress whenever that changes.
import { host } from '#host';
import { chosenPath } from '../../lab-cluster/features/paths/path-state.ts';
import { hasLesson } from '../activity/activity.ts';
import type { Move } from '../activity/destination.ts';
import type { HandIns } from '../hand-in/hand-ins.ts';
import { vscode } from '../vscode.ts';
import type { BegunLesson } from './begin-lesson.ts';
import type { Catalog } from './catalog.ts';
import { noteAttempt, noteForReload, noteProgress } from './lesson-notes.ts';
import { Checker } from './milestones/checker.ts';
import type { ProgressStore } from './progress-store.ts';
import { RunningLesson } from './running-lesson.ts';
import type { CourseServices } from './services.ts';

interface CurrentParts {
  readonly services: CourseServices;
  readonly catalog: Catalog;
  readonly progress: ProgressStore;
  handIns(): HandIns;
  onChange(): void;
  /** The learner has just finished the last task. */
  onFinish(): void;
  /** The lesson's cluster has ended. */
  onEnd(ended: RunningLesson): void;
}

export class CurrentLesson implements vscode.Disposable {
  /** Counts the starts, so that the page can tell a new attempt from the last one. */
  attempts = 0;
  readonly #parts: CurrentParts;
  readonly #checker: Checker;
  readonly #subscriptions: vscode.Disposable;
  #running: RunningLesson | undefined;
  #isClockWaiting = false;
  #wasOver = false;

  constructor(parts: CurrentParts) {
    const { lab, terminals, activities } = parts.services;
    this.#parts = parts;
    this.#checker = new Checker(lab);
    this.#subscriptions = vscode.Disposable.from(
      lab.onLesson((state) => {
        if (state !== undefined) this.#running?.take(state);
        else if (this.#running?.isSkipping !== true || activities.move !== undefined) this.end();
      }),
      terminals.onChange(() => {
        this.#startWaitingClock();
        if (this.#running !== undefined) parts.onChange();
      }),
      activities.onLeave((move) => this.#save(move)),
    );
  }

  get running(): RunningLesson | undefined {
    return this.#running;
  }

  begin(lesson: BegunLesson): void {
    const { catalog, progress } = this.#parts;
    const isContinued = lesson.continued !== undefined;
    this.#running = new RunningLesson({
      ...lesson,
      checker: this.#checker,
      requiresOptional: () => chosenPath(catalog.index, progress.learner)?.exam !== undefined,
      onChange: () => this.#noteChange(),
    });
    this.attempts += 1;
    this.#wasOver = isContinued && this.#running.isOver;
    // A drill that continues without its page gets no terminal.
    if (progress.hasClock && isContinued) this.#running.drill?.startClock();
    this.#isClockWaiting = true;
    this.#startWaitingClock();
    void vscode.commands.executeCommand('setContext', 'kubelab.lesson', lesson.lesson.kind);
    this.#noteChange();
  }

  end(): void {
    const ended = this.#running;
    if (ended === undefined) return;
    ended.dispose();
    this.#running = undefined;
    if (ended.entry.example === undefined) this.#parts.progress.noteOnLeaving(ended.entry.id, ended.record);
    void vscode.commands.executeCommand('setContext', 'kubelab.lesson', undefined);
    this.#parts.onEnd(ended);
  }

  dispose(): void {
    this.#subscriptions.dispose();
    this.#running?.dispose();
  }

  #save({ to }: Move): void {
    const running = this.#running;
    if (running === undefined) return;
    noteForReload(running, this.#parts.services);
    if (!hasLesson(to) || to.lesson.id !== running.entry.id) this.#parts.handIns().keepRunning();
  }

  /** The clock of a drill starts when its terminal has opened. */
  #startWaitingClock(): void {
    const { services, progress } = this.#parts;
    const running = this.#running;
    if (!this.#isClockWaiting || running === undefined) return;
    if (!services.terminals.isReady(host.uriOf(running.files.folder))) return;
    this.#isClockWaiting = false;
    if (progress.hasClock) running.drill?.startClock();
  }

  #noteChange(): void {
    const { services, progress } = this.#parts;
    const running = this.#running;
    if (running === undefined) return;
    if (running.entry.example !== undefined) {
      this.#parts.handIns().noteExample(running);
      noteForReload(running, services);
      return this.#parts.onChange();
    }
    const hasFinished = running.isOver && !this.#wasOver;
    this.#wasOver = running.isOver;
    noteProgress(running, progress);
    this.#parts.handIns().note(running);
    noteForReload(running, services);
    if (hasFinished) {
      void noteAttempt(running, progress, services);
      this.#parts.onFinish();
    }
    this.#parts.onChange();
  }
}
