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
import { NO_CLUSTER, needsCourse, type SittingKind, sittingOf } from '../activity/activity.ts';
import type { Destination, FindDestination, Move, Steps } from '../activity/destination.ts';
import { toOwn } from '../activity/own-cluster.ts';
import { sceneOf, sceneToLeave } from '../activity/scenes.ts';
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
import { attemptIdOf } from './sitting-attempt.ts';
import { SittingNotes } from './sitting-notes.ts';
import { type SittingChange, SittingStore } from './sitting-store.ts';

/** What the exams use of the course. */
export interface ExamParts {
  readonly services: CourseServices;
  readonly progress: ProgressStore;
  readonly catalog: Catalog;
  readonly openLesson: (id: string) => Promise<void>;
  readonly openRoute: (hash: string) => Promise<unknown>;
  readonly onChange: () => void;
}

type Start = LabMethods['startExam']['params'];
type Place =
  | { readonly at: 'intro'; readonly exam: ExamName; readonly seed: number }
  | { readonly at: 'starting' }
  | { readonly at: 'sitting'; readonly kind: SittingKind }
  | { readonly at: 'stopped'; readonly problem: string; readonly retry: () => Promise<Destination | undefined> };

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
  #wanted: number | undefined;
  #isBusy = false;
  #isArranging = false;
  /** Whether the last attempt to open the terminal has worked. */
  #hadTerminal = false;
  #notice = '';
  /** The value of the context key `kubelab.exam`. */
  #announced: SittingKind | undefined;

  constructor(parts: ExamParts) {
    const { extension, lab, terminals, activities } = parts.services;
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
      this.panel.onClose(() => activities.move === undefined && void this.#leaveIfClosed()),
      activities.onLeave((move) => this.#closeFor(move)),
      activities.onChange(() => this.#followActivity()),
      activities.onMove(() => this.#followActivity()),
      terminals.onChange(() => {
        this.#hadTerminal ||= terminals.isReady(this.#terminal);
        this.#post();
      }),
      terminals.onLine(() => this.running === 'practice' && this.#notes.noteWork(this.#stores.practice)),
      vscode.window.onDidCloseTerminal(() => this.#reopenTerminal()),
    );
  }

  get running(): SittingKind | undefined {
    return sittingOf(this.#parts.services.activities.current);
  }

  /** The first page of an exam, or its score, is in front. */
  get showsOwnPage(): boolean {
    return this.panel.isVisible && this.running === undefined;
  }

  get rows(): readonly LessonRow[] {
    const sitting = this.running && this.#stores[this.running].sitting;
    const id =
      sitting && (sitting.exam === undefined ? examTaskId(sitting.tasks[0]?.name ?? '') : examId(sitting.exam));
    return examRows(this.entries, this.#parts.progress.records, this.#place.at === 'starting' ? undefined : id);
  }

  /** Shows the exam that has not ended yet, or else the page that starts one. */
  open(exam: ExamName, seed = newSeed()): Promise<void> {
    const { services } = this.#parts;
    return this.#move(async () => {
      if (this.running === 'exam' && this.#place.at === 'sitting') {
        await services.layout().releaseHome();
        return void (await this.#arrange());
      }
      await this.#stores.exam.readAgain();
      const isUnfinished = this.#stores.exam.sitting !== undefined && !this.#hasReview;
      if (this.running === 'exam' || (isUnfinished && this.#place.at !== 'stopped')) return this.toSaved('exam');
      return this.#toPage({ at: 'intro', exam, seed });
    });
  }

  practise(name: string, seed = newSeed()): Promise<void> {
    return this.#move(() => this.#toTask(name, seed));
  }

  /** Continues a task that the learner has left unsolved. Otherwise it starts with new values. */
  openTask(name: string): Promise<void> {
    const { services, progress } = this.#parts;
    return this.#move(async () => {
      if (this.running !== 'practice') await this.#stores.practice.readAgain();
      const { sitting } = this.#stores.practice;
      const isLeft = sitting?.tasks[0]?.name === name && progress.learner.stopped?.step === `task/${name}`;
      if (!isLeft) return this.#toTask(name, newSeed());
      if (this.running !== 'practice' || this.#place.at !== 'sitting') return this.toSaved('practice');
      await services.layout().releaseHome();
      return void (await (this.#isOpen ? this.#arrange() : this.panel.reveal()));
    });
  }

  /** The way to a sitting that has waited, or that ran before a reload or a crash. Undefined if it can't go on. */
  async toSaved(kind: SittingKind): Promise<Destination | undefined> {
    const store = this.#stores[kind];
    const desks = await store
      .readAgain()
      .then(() => store.desks())
      .catch(textOf);
    if (typeof desks === 'string') {
      this.#go({ at: 'stopped', problem: desks, retry: () => this.toSaved(kind) });
      return void this.panel.reveal();
    }
    if (store.sitting !== undefined && !isFinished(store.sitting))
      return this.#toSitting(kind, { from: store.sitting, desks });
    void this.#notes.noteExam(this.#stores.exam);
    return void this.#go(this.#restingPlace());
  }

  async end(): Promise<void> {
    const { sitting } = this.#stores.exam;
    const { services } = this.#parts;
    if (this.running !== 'exam' || sitting === undefined) throw new Error('No mock exam is running.');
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

  get #hasReview(): boolean {
    const { sitting } = this.#stores.exam;
    return sitting !== undefined && isFinished(sitting);
  }

  /** Whether the candidate can work now. */
  get #isOpen(): boolean {
    return (
      this.running !== undefined &&
      this.#place.at === 'sitting' &&
      this.#stores[this.running].sitting?.end === undefined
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
      case 'start':
        return this.#move(() => this.#toExam(message.exam, message.seed));
      case 'show':
        await this.#show(message.task);
        return message.toTerminal && this.#focusTerminal();
      case 'flag':
        return lab.call('actInExam', { action: message.isFlagged ? 'flag' : 'unflag', task: message.task });
      case 'copy':
        await vscode.env.clipboard.writeText(message.text);
        return message.toTerminal && this.#focusTerminal();
      case 'openTerminal':
        return this.#openTerminal();
      case 'check':
        return this.#check();
      case 'opened':
        return this.#noteOpenedSolution();
      case 'go':
        return this.#parts.openRoute(message.route);
      case 'end':
        return this.end();
      case 'practise':
        return this.practise(message.name, message.seed);
      case 'continue':
        return this.#move(() => (this.#place.at === 'stopped' ? this.#place.retry() : undefined));
      case 'review':
        return this.#move(() => this.#toPage({ at: 'sitting', kind: 'exam' }));
      case 'lesson':
        return this.#parts.openLesson(message.id);
      case 'leave':
        this.panel.dispose();
        return this.#move((from) => (from.kind === 'own' ? toOwn(this.#parts.services.keeper, from) : undefined));
    }
  }

  async #openTerminal(): Promise<void> {
    if (this.#isOpen && !this.#isArranging) await this.#arrange({ mayAsk: true });
  }

  #noteOpenedSolution(): void {
    const { sitting } = this.#stores.practice;
    if (sitting !== undefined) this.#notes.noteSolution(sitting);
  }

  async #check(): Promise<void> {
    if (this.#isBusy) return;
    await this.#whileBusy(async () => {
      await this.#parts.services.lab.call('actInExam', { action: 'check' });
      await this.#notes.noteCheck(this.#stores.practice);
    });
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

  async #move(find: FindDestination): Promise<void> {
    await this.#parts.services.activities.go(find);
  }

  /** To a page that has no cluster. It takes the place of a lesson or a practised task, which waits. */
  async #toPage(place: Place): Promise<Destination | undefined> {
    const { services } = this.#parts;
    const arrange = (): Promise<void> => {
      this.#go(place);
      return services.layout().showExamPage(this.panel);
    };
    const from = services.activities.current;
    if (!needsCourse(from) && from.kind !== 'check') return void (await arrange());
    const prepare = (): Steps => {
      this.#go(place);
      // Without a page, the web app would open its playground.
      this.panel.reveal();
      return { arrange };
    };
    return { to: NO_CLUSTER, mode: 'resume', keepsPage: true, prepare };
  }

  async #toExam(exam: ExamName, seed: number): Promise<Destination | undefined> {
    // The button was clicked twice.
    if (this.running === 'exam' && this.#stores.exam.sitting?.seed === seed) return undefined;
    const tasks = await this.#filesOf(drawExam(exam, this.entries, seed));
    return this.#toSitting('exam', { from: { exam, seed, tasks, waitsForTerminal: true } });
  }

  async #toTask(name: string, seed: number): Promise<Destination> {
    if (!this.entries.some((entry) => entry.name === name)) throw new Error(`The course has no exam task ${name}.`);
    return this.#toSitting('practice', { from: { seed, tasks: await this.#filesOf([{ name }]) } });
  }

  #toSitting(kind: SittingKind, start: Start): Destination {
    const { services } = this.#parts;
    const mode = 'format' in start.from ? 'resume' : 'start';
    const retry = async (): Promise<Destination | undefined> =>
      mode === 'resume' ? this.toSaved(kind) : this.#toSitting(kind, start);
    const fail = (error: unknown): undefined => void this.#go({ at: 'stopped', problem: textOf(error), retry });
    const startCluster = async (samples: Readonly<Record<string, string>>): Promise<boolean> => {
      services.terminals.close();
      await services.lab.startExam({ ...start, samples });
      this.#notes.noteStart(this.#stores[kind]);
      this.#isArranging = true;
      this.#go({ at: 'sitting', kind });
      return true;
    };
    const prepare = async (): Promise<Steps> => {
      this.#go({ at: 'starting' });
      await services.layout().releaseHome();
      this.panel.reveal();
      if (!(await this.#stores[kind].hold())) throw new Error(OTHER_WINDOW);
      const samples = await readFolder(shippedPath(services.extension, 'walkthroughs/samples'));
      return {
        start: () => startCluster(samples).catch((error: unknown) => fail(error) ?? false),
        arrange: async (started) => (await started) && (this.#isOpen ? this.#arrange() : this.#finishIfGraded()),
      };
    };
    return { to: { kind: 'exam', sitting: kind }, mode, prepare: () => prepare().catch(fail) };
  }

  /** After Stop Cluster, and during a link or a rehearsal, the page stays and offers to continue. */
  #closeFor(move: Move): void {
    const kind = sittingOf(move.from);
    if (kind === undefined || move.to.kind === 'exam') return;
    const isPaused = move.mode === 'stop' || move.mode === 'reset' || sceneOf(move.to) === 'exam';
    this.#go(isPaused ? { at: 'stopped', problem: '', retry: () => this.toSaved(kind) } : this.#restingPlace());
    if (isPaused) return;
    this.#hadTerminal = false;
    this.#parts.services.terminals.close(this.#terminal);
    if (sceneToLeave(move) === 'exam' && !move.keepsPage) this.panel.dispose();
  }

  /** A task that the learner has closed waits. A mock exam goes on, because its clock does. */
  #leaveIfClosed(): Promise<unknown> {
    return this.#parts.services.activities.follow(() =>
      this.running === 'practice' && !this.panel.isOpen ? { to: NO_CLUSTER, mode: 'resume' } : undefined,
    );
  }

  /** Another window may use the sittings that this one neither runs nor starts. */
  #followActivity(): void {
    const used = [this.running, sittingOf(this.#parts.services.activities.move?.to)];
    for (const kind of ['exam', 'practice'] as const) if (!used.includes(kind)) this.#stores[kind].release();
    if (this.running === this.#announced) return;
    this.#announced = this.running;
    void vscode.commands.executeCommand('setContext', 'kubelab.exam', this.running);
    this.#parts.onChange();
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
        let shown: number | undefined;
        while (shown !== this.#wanted) {
          shown = this.#wanted ?? task;
          await this.#parts.services.lab.call('actInExam', { action: 'show', task: shown });
        }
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
    if (this.running === undefined) return;
    this.#stores[this.running]
      .save(change)
      .catch((error: unknown) => this.#tell(`Your work is not saved, and a reload would lose it: ${textOf(error)}`));
    this.#post();
    this.#finishIfGraded();
  }

  #finishIfGraded(): void {
    const isGraded = (): boolean => this.running === 'exam' && this.#place.at === 'sitting' && this.#hasReview;
    if (!isGraded()) return;
    void this.#parts.services.activities.follow(() => {
      if (!isGraded()) return undefined;
      void this.#notes.noteExam(this.#stores.exam);
      const arrange = async (): Promise<void> => this.panel.reveal();
      return { to: NO_CLUSTER, mode: 'resume', keepsPage: true, prepare: () => ({ arrange }) };
    });
  }

  /** The worker has crashed. */
  #loseCluster(): void {
    const kind = this.running;
    if (kind === undefined || this.#place.at === 'starting') return;
    this.#go({ at: 'stopped', problem: '', retry: () => this.toSaved(kind) });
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
