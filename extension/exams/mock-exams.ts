// Mock exams and single exam tasks in VS Code: starts them in the lab, saves what the lab sends, and shows their page
// and terminal.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { globalStorage, shippedPath, workspaceStorage } from '../host/places.ts';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import { nextStep } from '../../lab-cluster/features/paths/path-state.ts';
import {
  drawExam,
  type ExamName,
  isFinished,
  MAX_SEED,
  MIN_NEW_SEED,
  type TaskEntry,
} from '../../lab-cluster/index.ts';
import type { ExamPage, FromExamPage } from '../../webview/exam/protocol.ts';
import { textOf } from '../lab/errors.ts';
import type { Catalog } from '../lessons/catalog.ts';
import { readFolder } from '../lessons/folder-files.ts';
import { lessonsFolder } from '../lessons/folder-paths.ts';
import type { LessonRow } from '../lessons/lesson-rows.ts';
import { PagePanel } from '../lessons/page-panel.ts';
import type { ProgressStore } from '../lessons/progress-store.ts';
import type { CourseServices } from '../lessons/services.ts';
import { examPageType } from '../window/registry.ts';
import { endQuestion, introOf, pageOf } from './exam-pages.ts';
import { examId, examRows, examTaskId } from './exam-rows.ts';
import { runningOf, type SittingKind, sittingKindOf } from './running-exam.ts';
import { attemptIdOf } from './sitting-attempt.ts';
import { SittingNotes } from './sitting-notes.ts';
import { type SittingChange, SittingStore } from './sitting-store.ts';

/** What the exams use of the course. */
export interface ExamParts {
  readonly services: CourseServices;
  readonly progress: ProgressStore;
  readonly catalog: Catalog;
  readonly mayReplaceCluster: (subject: string) => Promise<boolean>;
  readonly openLesson: (id: string) => Promise<void>;
  readonly openRoute: (hash: string) => Promise<unknown>;
  readonly onChange: () => void;
}

type Start = LabMethods['startExam']['params'];
type Place =
  | { readonly at: 'intro'; readonly exam: ExamName; readonly seed: number }
  | { readonly at: 'starting' }
  | { readonly at: 'sitting'; readonly kind: SittingKind }
  | { readonly at: 'stopped'; readonly problem: string; readonly retry: () => Promise<void> };

export const EXAM_RUNS = 'A mock exam is running. End it first.';
const OTHER_WINDOW = 'It is running in another VS Code window. End it there, or close that window.';

export class MockExams implements vscode.Disposable {
  readonly entries: readonly TaskEntry[];
  readonly panel: PagePanel<ExamPage, FromExamPage>;
  readonly #parts: ExamParts;
  readonly #notes: SittingNotes;
  readonly #stores: Readonly<Record<SittingKind, SittingStore>>;
  /** No real folder stands behind the terminal of an exam. This name only tells it from others. */
  readonly #terminal: vscode.Uri;
  readonly #subscriptions: vscode.Disposable;
  #place: Place;
  #running: SittingKind | undefined;
  #wanted: number | undefined;
  #isBusy = false;
  #isArranging = false;
  /** Whether the last attempt to open the terminal has worked. */
  #hadTerminal = false;
  #notice = '';

  constructor(parts: ExamParts) {
    const { extension, lab, terminals } = parts.services;
    const storage = workspaceStorage(extension);
    this.#parts = parts;
    this.entries = parts.catalog.tasks;
    this.#notes = new SittingNotes(parts.progress, extension);
    this.#stores = {
      exam: new SittingStore(host.path.join(storage, 'exam')),
      practice: new SittingStore(host.path.join(storage, 'exam-practice')),
    };
    this.#terminal = host.uriOf(host.path.join(lessonsFolder(globalStorage(extension)), 'exam'));
    this.#place = this.#restingPlace();
    // An unreadable exam is reported when the user opens it.
    this.#showSavedReview().catch(() => undefined);
    const titleOf = ({ kind }: ExamPage): string => (kind === 'practice' ? 'Exam Task' : 'Mock Exam');
    this.panel = new PagePanel(extension.extensionUri, {
      type: examPageType,
      name: 'Mock Exam',
      script: 'exam.js',
      titleOf,
    });
    this.#subscriptions = vscode.Disposable.from(
      lab.onExam((change) => this.#take(change)),
      lab.onState((state) => state === null && this.#loseCluster()),
      this.panel.onMessage(
        (message) => void this.#receive(message).catch((error: unknown) => this.#tell(textOf(error))),
      ),
      this.panel.onClose(() => this.#running === 'practice' && void this.leavePractice()),
      terminals.onChange(() => {
        this.#hadTerminal ||= terminals.isReady(this.#terminal);
        this.#post();
      }),
      terminals.onLine(() => this.#running === 'practice' && this.#notes.noteWork(this.#stores.practice)),
      vscode.window.onDidCloseTerminal(() => this.#reopenTerminal()),
    );
  }

  /** What runs in the lab, or starts there. */
  get running(): SittingKind | undefined {
    return this.#running;
  }

  get rows(): readonly LessonRow[] {
    const sitting = this.#running && this.#stores[this.#running].sitting;
    const id =
      sitting && (sitting.exam === undefined ? examTaskId(sitting.tasks[0]?.name ?? '') : examId(sitting.exam));
    return examRows(this.entries, this.#parts.progress.records, this.#place.at === 'starting' ? undefined : id);
  }

  /** Shows the exam that has not ended yet, or else the page that starts one. */
  async open(exam: ExamName, seed = newSeed()): Promise<void> {
    if (this.#place.at === 'starting') return this.panel.reveal();
    if (this.#running === 'exam') return this.#arrange();
    await this.#stores.exam.readAgain();
    if (this.#stores.exam.sitting !== undefined && !this.#hasReview && this.#place.at !== 'stopped')
      return this.continue('exam');
    await this.leavePractice();
    this.#go({ at: 'intro', exam, seed });
    this.panel.reveal();
  }

  async practise(name: string, seed = newSeed()): Promise<void> {
    if (!this.entries.some((entry) => entry.name === name)) throw new Error(`The course has no exam task ${name}.`);
    const tasks = await this.#filesOf([{ name }]);
    if (await this.#mayStart('The task')) await this.#start('practice', { from: { seed, tasks } });
  }

  /** Continues a task that the learner has left unsolved. Otherwise it starts with new values. */
  async openTask(name: string): Promise<void> {
    if (this.#running !== 'practice') await this.#stores.practice.readAgain();
    const { sitting } = this.#stores.practice;
    const isLeft = sitting?.tasks[0]?.name === name && this.#parts.progress.learner.stopped?.step === `task/${name}`;
    if (!isLeft) return this.practise(name);
    if (this.#running === 'practice') return this.#isOpen ? this.#arrange() : this.panel.reveal();
    if (await this.#mayStart('The task')) await this.continue('practice');
  }

  /** Continues what ran before a reload or a crash. */
  async continue(kind: SittingKind): Promise<void> {
    const store = this.#stores[kind];
    const desks = await store
      .readAgain()
      .then(() => store.desks())
      .catch(textOf);
    if (typeof desks === 'string') {
      this.#go({ at: 'stopped', problem: desks, retry: () => this.continue(kind) });
      return this.panel.reveal();
    }
    // A second click has come while the files were read.
    if (this.#place.at === 'starting') return;
    if (store.sitting !== undefined && !isFinished(store.sitting))
      return this.#start(kind, { from: store.sitting, desks });
    void this.#notes.noteExam(this.#stores.exam);
    this.#forgetRunning();
    this.#go(this.#restingPlace());
  }

  async end(): Promise<void> {
    const { sitting } = this.#stores.exam;
    const { services } = this.#parts;
    if (this.#running !== 'exam' || sitting === undefined) throw new Error('No mock exam is running.');
    if (!this.#isOpen || !(await services.confirm(endQuestion(sitting, Date.now()))) || !this.#isOpen) return;
    // The cluster stops with the last result, and the answer may not come any more.
    await services.lab.call('actInExam', { action: 'end' }).catch(() => undefined);
  }

  /**
   * A review shows the solution of `step`. The learner may go back to the task, or meet it again in a later attempt.
   */
  noteReview(attempt: string, step: string | undefined): void {
    const { sitting } = this.#stores.practice;
    if (step?.startsWith('task/') === true) this.#notes.noteShownSolution(step);
    if (sitting !== undefined && attemptIdOf(sitting) === attempt) this.#notes.noteSolution(sitting);
  }

  /** Stops the task that the learner practises, and gives the window its layout back. */
  async leavePractice(): Promise<void> {
    if (this.#running !== 'practice') return;
    await this.#stop(this.#restingPlace());
  }

  dispose(): void {
    this.#subscriptions.dispose();
    for (const store of Object.values(this.#stores)) store.release();
  }

  async #showSavedReview(): Promise<void> {
    const first = this.#place;
    await this.#stores.exam.readAgain({ mayAsk: false });
    void this.#notes.noteExam(this.#stores.exam);
    if (this.#place !== first || !this.#hasReview) return;
    this.#place = this.#restingPlace();
    this.#post();
  }

  #restingPlace(): Place {
    return this.#hasReview ? { at: 'sitting', kind: 'exam' } : { at: 'intro', exam: 'CKA', seed: newSeed() };
  }

  /** A reload then starts no sitting. The user's own cluster, or a lesson, stays noted. */
  #forgetRunning(): void {
    const { keeper } = this.#parts.services;
    this.#running = undefined;
    if (sittingKindOf(keeper.running?.lesson) !== undefined) keeper.running = undefined;
  }

  get #hasReview(): boolean {
    const { sitting } = this.#stores.exam;
    return sitting !== undefined && isFinished(sitting);
  }

  /** Whether the candidate can work now. */
  get #isOpen(): boolean {
    return (
      this.#running !== undefined &&
      this.#place.at === 'sitting' &&
      this.#stores[this.#running].sitting?.end === undefined
    );
  }

  get #hasTerminal(): boolean {
    return this.#parts.services.terminals.has(this.#terminal);
  }

  async #receive(message: FromExamPage): Promise<unknown> {
    const { lab } = this.#parts.services;
    this.#notice = '';
    switch (message.type) {
      case 'ready':
        return this.#post();
      case 'intro':
        return this.open(message.exam);
      case 'start': {
        const { exam, seed } = message;
        const tasks = await this.#filesOf(drawExam(exam, this.entries, seed));
        return (
          (await this.#mayStart('The exam')) &&
          this.#start('exam', { from: { exam, seed, tasks, waitsForTerminal: true } })
        );
      }
      case 'show':
        await this.#show(message.task);
        return message.toTerminal && this.#focusTerminal();
      case 'flag':
        return lab.call('actInExam', { action: message.isFlagged ? 'flag' : 'unflag', task: message.task });
      case 'copy':
        await vscode.env.clipboard.writeText(message.text);
        return message.toTerminal && this.#focusTerminal();
      case 'openTerminal':
        return this.#isOpen && !this.#isArranging && this.#arrange({ mayAsk: true });
      case 'check':
        return this.#isBusy || this.#whileBusy(() => this.#check());
      case 'opened':
        return this.#stores.practice.sitting && this.#notes.noteSolution(this.#stores.practice.sitting);
      case 'go':
        return this.#parts.openRoute(message.route);
      case 'end':
        return this.end();
      case 'practise':
        return this.practise(message.name, message.seed);
      case 'continue':
        return this.#place.at === 'stopped' && this.#place.retry();
      case 'review':
        await this.leavePractice();
        this.#go({ at: 'sitting', kind: 'exam' });
        return this.panel.reveal();
      case 'lesson':
        return this.#parts.openLesson(message.id);
      case 'leave':
        this.panel.dispose();
        return this.#parts.services.starter.continueOwn();
    }
  }

  async #check(): Promise<void> {
    await this.#parts.services.lab.call('actInExam', { action: 'check' });
    await this.#notes.noteCheck(this.#stores.practice);
  }

  #filesOf(
    entries: readonly { readonly name: string }[],
  ): Promise<readonly { readonly name: string; readonly file: string }[]> {
    const read = async (file: string): Promise<string> => host.files.shippedText(file) ?? host.files.readText(file);
    const folder = shippedPath(this.#parts.services.extension, 'walkthroughs/exam-tasks');
    return Promise.all(
      entries.map(async ({ name }) => ({ name, file: await read(host.path.join(folder, `${name}.yaml`)) })),
    );
  }

  async #mayStart(subject: string): Promise<boolean> {
    if (this.#running === 'exam') throw new Error(EXAM_RUNS);
    return this.#place.at !== 'starting' && (this.#running === 'practice' || this.#parts.mayReplaceCluster(subject));
  }

  async #start(kind: SittingKind, start: Start): Promise<void> {
    const { extension, lab, keeper, terminals } = this.#parts.services;
    this.#running = kind;
    this.#go({ at: 'starting' });
    this.panel.reveal();
    try {
      if (!(await this.#stores[kind].hold())) throw new Error(OTHER_WINDOW);
      terminals.close();
      const samples = await readFolder(shippedPath(extension, 'walkthroughs/samples'));
      await lab.startExam({ ...start, samples });
      keeper.running = runningOf(kind);
      this.#notes.noteStart(this.#stores[kind]);
      this.#isArranging = true;
      this.#go({ at: 'sitting', kind });
    } catch (error) {
      this.#forgetRunning();
      const retry = (): Promise<void> => ('format' in start.from ? this.continue(kind) : this.#start(kind, start));
      return this.#go({ at: 'stopped', problem: textOf(error), retry });
    }
    if (this.#isOpen) await this.#arrange();
    else await this.#finishIfGraded();
  }

  async #stop(next: Place): Promise<void> {
    const { services } = this.#parts;
    this.#running = undefined;
    this.#go(next);
    services.terminals.close(this.#terminal);
    await Promise.all([services.starter.stop(), services.layout().leave('exam')]);
  }

  /**
   * The candidate reads the text while its cluster starts. Of several quick clicks, only the last one starts a cluster.
   */
  async #show(task: number): Promise<void> {
    const isSwitching = this.#wanted !== undefined;
    this.#wanted = task;
    if (isSwitching) return this.#post();
    await this.#whileBusy(async () => {
      try {
        for (let shown: number | undefined; shown !== this.#wanted;)
          await this.#parts.services.lab.call('actInExam', { action: 'show', task: (shown = this.#wanted ?? task) });
      } finally {
        this.#wanted = undefined;
      }
    });
  }

  async #whileBusy(work: () => Promise<unknown>): Promise<void> {
    this.#isBusy = true;
    this.#post();
    await work().finally(() => (this.#isBusy = false));
    this.#post();
  }

  #take(change: SittingChange): void {
    if (this.#running === undefined) return;
    this.#stores[this.#running]
      .save(change)
      .catch((error: unknown) => this.#tell(`Your work is not saved, and a reload would lose it: ${textOf(error)}`));
    this.#post();
    void this.#finishIfGraded();
  }

  async #finishIfGraded(): Promise<void> {
    const { sitting } = this.#stores.exam;
    if (this.#running !== 'exam' || this.#place.at !== 'sitting' || sitting?.exam === undefined || !isFinished(sitting))
      return;
    void this.#notes.noteExam(this.#stores.exam);
    await this.#stop({ at: 'sitting', kind: 'exam' });
    this.panel.reveal();
  }

  /** The user has stopped the cluster of a practised task, or the worker has crashed. */
  #loseCluster(): void {
    const kind = this.#running;
    if (kind === undefined || this.#place.at === 'starting') return;
    this.#running = undefined;
    this.#go({ at: 'stopped', problem: '', retry: () => this.continue(kind) });
  }

  /** VS Code's question about trust comes only after the page has explained it. */
  async #arrange({ mayAsk = false } = {}): Promise<void> {
    const { services } = this.#parts;
    this.#isArranging = true;
    try {
      if (services.terminals.needsTrust && !mayAsk && !this.#hasTerminal) this.panel.reveal(vscode.ViewColumn.One);
      else await services.layout().show({ place: 'exam', page: this.panel, folder: this.#terminal });
    } finally {
      this.#isArranging = false;
      this.#post();
    }
  }

  /**
   * A candidate easily types `exit` once too often. A terminal that VS Code has refused would only be refused again.
   */
  #reopenTerminal(): void {
    if (!this.#hadTerminal || this.#hasTerminal) return;
    this.#hadTerminal = false;
    if (this.panel.isVisible && this.#isOpen) void this.#arrange();
  }

  async #focusTerminal(): Promise<void> {
    if (this.#isOpen)
      await (this.#hasTerminal ? this.#parts.services.terminals.open({ folder: this.#terminal }) : this.#arrange());
  }

  #tell(notice: string): void {
    this.#notice = notice;
    this.#post();
  }

  #go(place: Place): void {
    this.#place = place;
    this.#notice = '';
    for (const [kind, store] of Object.entries(this.#stores)) if (kind !== this.#running) store.release();
    void vscode.commands.executeCommand('setContext', 'kubelab.exam', this.#running);
    this.#post();
    this.#parts.onChange();
  }

  #post(): void {
    const { hasClass } = this.#parts.progress.learner;
    if (this.panel.isOpen) this.panel.post({ ...this.#page(), ...(hasClass && { hasClass }) });
  }

  #page(): ExamPage {
    const place = this.#place;
    const { progress, catalog, services } = this.#parts;
    if (place.at === 'stopped') return { kind: 'stopped', problem: place.problem };
    if (place.at === 'intro') {
      const bestPercent = progress.of(examId(place.exam)).score?.points;
      return introOf(place.exam, { seed: place.seed, bestPercent, last: this.#stores.exam.sitting });
    }
    const sitting = place.at === 'sitting' ? this.#stores[place.kind].sitting : undefined;
    const missingTerminal =
      this.#isArranging && !services.terminals.needsTrust ? undefined : services.terminals.whyMissing(this.#terminal);
    const next =
      sitting?.exam === undefined
        ? nextStep(catalog.index, progress.learner, `task/${sitting?.tasks[0]?.name}`)
        : undefined;
    const facts = {
      dateMs: Date.now(),
      lessons: catalog.builtIn,
      next,
      wanted: this.#wanted,
      isBusy: this.#isBusy,
      notice: this.#notice,
    };
    return sitting === undefined
      ? { kind: 'starting' }
      : pageOf(sitting, { ...facts, missingTerminal, hasReview: this.#hasReview });
  }
}

function newSeed(): number {
  return MIN_NEW_SEED + Math.floor(Math.random() * (MAX_SEED + 1 - MIN_NEW_SEED));
}
