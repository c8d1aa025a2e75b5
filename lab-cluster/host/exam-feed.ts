// Runs a mock exam in the lab: makes the cluster of the current task the running one, ends the exam on time, and sends
// what must be saved.
import type { ExamOrder, ExamRun, ExamSources } from '../features/exam/exam-run.ts';
import { loadExams } from '../features/exam/load-exams.ts';
import type { Sitting } from '../features/exam/sitting.ts';
import type { Desk } from '../features/exam/desk.ts';
import { ExamTerminals } from './exam-terminals.ts';
import type { LabFeature } from './lab-feature.ts';
import type { LabMessage } from './lab-messages.ts';
import type { Lab } from './lab.ts';
import { closeLeftClients } from './time-travel.ts';

const TICK_MS = 1000;
/** The candidate reads the new task meanwhile. */
const PREPARE_NEXT_MS = 600;

export class ExamFeed implements LabFeature {
  readonly #lab: Lab;
  #running: { readonly run: ExamRun; readonly terminals: ExamTerminals } | undefined;
  #desk: Desk | undefined;
  #visit: ExamTerminals | undefined;
  #isSwitching = false;
  #hasUnsaved = false;
  #grading: Promise<void> | undefined;
  #cancelTick: (() => void) | undefined;
  #cancelPreparing: (() => void) | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /** Undefined unless a mock exam or an exam task is running. */
  get sitting(): Sitting | undefined {
    return this.#running?.run.sitting;
  }

  start(from: ExamOrder | Sitting, sources: ExamSources): void {
    const { createSitting, ExamRun } = loadExams();
    const dateMs = (): number => this.#lab.platform.dateMs();
    const sitting = 'format' in from ? from : createSitting(from, dateMs());
    this.#stop();
    this.#running = { run: new ExamRun(sitting, sources, dateMs), terminals: new ExamTerminals(this.#lab) };
    this.#show(sitting.current);
    this.#tick();
  }

  /** Gives the terminals the files of a replayed task, until another cluster starts. */
  visit(desk: Desk): void {
    (this.#visit = new ExamTerminals(this.#lab)).enter(desk, 'copy');
  }

  show(task: number): void {
    if (task === this.#openRun().sitting.current) return;
    this.#save();
    this.#show(task);
  }

  flag(task: number, flag: { readonly isFlagged: boolean }): void {
    this.#openRun().flag(task, flag);
    this.#post();
  }

  check(): void {
    const run = this.#openRun();
    this.#running?.terminals.copyToDesk();
    this.#lab.runDirectly(() => run.check());
    this.#save();
  }

  /** Resolves when all tasks are graded. */
  end(): Promise<void> {
    if (this.#running === undefined) throw new Error('no exam is running: start one first');
    return (this.#grading ??= this.#grade(this.#running.run));
  }

  beforeStart(): void {
    if (!this.#isSwitching) this.#stop();
  }

  afterChange(): void {
    this.#desk?.statuses.update(this.#desk.cluster);
  }

  /** Commands on a node or in a pod end without a `line`, so every output counts as work. */
  onMessage(message: LabMessage): void {
    if (this.#desk === undefined || !('event' in message) || message.event !== 'terminal') return;
    this.#hasUnsaved = true;
    if (message.change.type === 'line') {
      this.#desk.recorder.note({ ...message.change, type: 'command' });
      // The candidate may reload as soon as the prompt is back.
      this.#save();
    }
    if (message.change.type === 'output' && this.#running?.run.startClock() === true) this.#post();
  }

  /** The run of an exam that the candidate may still work on. */
  #openRun(): ExamRun {
    const run = this.#running?.run;
    if (run === undefined) throw new Error('no exam is running: start one first');
    if (run.sitting.end !== undefined || run.isTimeUp) throw new Error('the exam has ended');
    return run;
  }

  #show(task: number): void {
    if (this.#running === undefined) return;
    const { run, terminals } = this.#running;
    const desk = run.open(task);
    terminals.leave();
    closeLeftClients(desk.cluster);
    this.#isSwitching = true;
    this.#lab.adopt(desk.cluster, desk.options);
    this.#isSwitching = false;
    this.#desk = desk;
    terminals.enter(desk, run.sitting.exam === undefined ? 'practice' : `task-${task + 1}`);
    this.#post();
    this.#cancelPreparing?.();
    const isNextNew = run.sitting.tasks[task + 1]?.isSeen === false;
    this.#cancelPreparing = isNextNew
      ? this.#lab.platform.after(PREPARE_NEXT_MS, () => void run.desk(task + 1))
      : undefined;
  }

  /** It reads the date each time, because timers stand still while the computer sleeps. */
  #tick(): void {
    const run = this.#running?.run;
    if (run === undefined) return;
    if (run.isTimeUp || run.sitting.end !== undefined) return void this.end();
    if (this.#hasUnsaved) this.#save();
    this.#cancelTick = this.#lab.platform.after(TICK_MS, () => this.#tick());
  }

  async #grade(run: ExamRun): Promise<void> {
    this.#cancelTick?.();
    this.#cancelPreparing?.();
    run.end();
    this.#save();
    this.#running?.terminals.leave();
    this.#lab.pace.set({ paused: true });
    do {
      this.#post();
      await this.#lab.letOthersRun();
    } while (this.#running?.run === run && run.gradeNext());
  }

  #save(): void {
    if (this.#running === undefined) return;
    const { run, terminals } = this.#running;
    terminals.copyToDesk();
    this.#hasUnsaved = false;
    try {
      this.#post({ task: run.sitting.current, text: run.save() });
    } catch (error) {
      this.#lab.post({
        event: 'saving',
        works: false,
        text: `the cluster of this task is not saved: ${(error as Error).message}`,
      });
    }
  }

  #post(desk?: { readonly task: number; readonly text: string }): void {
    const run = this.#running?.run;
    const work = run?.takeGradedWork();
    if (run !== undefined)
      this.#lab.post({ event: 'exam', sitting: run.sitting, ...(desk && { desk }), ...(work && { work }) });
  }

  #stop(): void {
    this.#cancelTick?.();
    this.#cancelPreparing?.();
    this.#running?.terminals.close();
    this.#visit?.close();
    this.#visit = this.#running = this.#desk = this.#grading = undefined;
  }
}
