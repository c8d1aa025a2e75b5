// The course: decides what the lesson page shows, starts lessons, and keeps the Lessons view, the strip and the saved
// progress up to date.
import { vscode } from '../vscode.ts';
import { stepIdOf } from '../../lab-cluster/features/paths/course-index.ts';
import { host } from '#host';
import { shippedPath } from '../host/places.ts';
import type { Step } from '../../lab-cluster/features/paths/course-types.ts';
import { chosenPath, whereToContinue } from '../../lab-cluster/features/paths/path-state.ts';
import { hashOf } from '../../webview/home/routes.ts';
import {
  firstTask,
  type FromPage,
  type LessonAction,
  type Page,
  resultText,
  type RunningPage,
} from '../../webview/lesson/protocol.ts';
import type { LessonStrip } from '../../webview/protocol.ts';
import { EXAM_RUNS, MockExams } from '../exams/mock-exams.ts';
import { sittingKindOf } from '../exams/running-exam.ts';
import { Home } from '../home/home.ts';
import { Homework } from '../hand-in/homework.ts';
import type { ContinuableWork, PendingImport } from '../hand-in/kept-work.ts';
import { ownerOf } from '../lab/cluster-owner.ts';
import { textOf } from '../lab/errors.ts';
import { showError, showInformation } from '../notifications.ts';
import { writeAnalogy } from '../settings.ts';
import { lessonPageType } from '../window/registry.ts';
import { beginLesson, type BegunLesson } from './begin-lesson.ts';
import { Catalog, typedText } from './catalog.ts';
import { exampleEntry, interruptedStep, mayInterrupt } from './example.ts';
import { createLessonEditor } from './lesson-editor.ts';
import { noteAttempt, noteForReload, noteProgress } from './lesson-notes.ts';
import { LessonPreparer } from './lesson-preparer.ts';
import type { LessonRow } from './lesson-rows.ts';
import { stripOf } from './lesson-strip.ts';
import { LessonWorker } from './lesson-worker.ts';
import { LessonsTree } from './lessons-tree.ts';
import { likelyStart } from './likely-start.ts';
import { lessonAmong, type NotedLesson } from './noted-lesson.ts';
import { saveCourseFiles } from './open-files.ts';
import { openReport } from './open-report.ts';
import { PagePanel } from './page-panel.ts';
import { pageAt, type Place, titleOf } from './place.ts';
import { ProgressStore } from './progress-store.ts';
import type { CourseServices } from './services.ts';
import { RunningLesson } from './running-lesson.ts';
import { runningPage } from './running-page.ts';
import { Teacher } from './teacher.ts';
import { importedWork, mayContinueImported } from './transfer/imported-lessons.ts';
import { Checker } from './milestones/checker.ts';
import { Detours } from './milestones/detours.ts';

interface StartOptions {
  readonly opensPage?: boolean;
  readonly imported?: ContinuableWork;
}

const IS_RECORDING = 'A lesson is being recorded. Run “Kubelab: Stop Recording” first.';
const nextWorkerDelayMs = { page: 300, lesson: 2_000 };

export class Course implements vscode.Disposable {
  readonly tree: LessonsTree;
  readonly progress: ProgressStore;
  readonly homework: Homework;
  readonly teacher: Teacher;
  readonly exams: MockExams;
  readonly home: Home;
  readonly #services: CourseServices;
  readonly #catalog: Catalog;
  readonly #checker: Checker;
  readonly #preparer: LessonPreparer;
  readonly #detours: Detours;
  readonly #panel: PagePanel<Page, FromPage>;
  readonly #subscriptions: vscode.Disposable;
  #place: Place = { at: 'lesson' };
  #running: RunningLesson | undefined;
  #attempts = 0;
  #isClockWaiting = false;
  #isStarting = false;
  #wasOver = false;
  /** The milestone and task for which the terminal was last folded or opened. */
  #foldedFor = '';
  #continuing: Promise<void> = Promise.resolve();
  #restoring: Promise<unknown> = Promise.resolve();
  /** The first task shows while the window is still being arranged. Its buttons wait for this. */
  #arranging: Promise<void> = Promise.resolve();

  constructor(services: CourseServices, view: vscode.TreeView<LessonRow>, refreshView: () => void) {
    const { extension } = services;
    const workerFile = shippedPath(extension, 'dist/host/node.cjs');
    const reader = new LessonWorker(workerFile);
    this.#services = services;
    this.#catalog = new Catalog(extension, reader);
    this.#preparer = new LessonPreparer(services, this.#catalog, (id) => this.#importedWork(id));
    this.#panel = new PagePanel(extension.extensionUri, {
      type: lessonPageType,
      name: 'Lesson',
      script: 'lesson.js',
      titleOf,
    });
    this.progress = new ProgressStore(extension);
    this.tree = new LessonsTree(view, refreshView);
    const mayRecord = async (): Promise<boolean> =>
      (await this.#mayReplaceWaiting()) && this.#mayReplaceCluster('The recording');
    this.teacher = new Teacher(services, this.#catalog, workerFile, mayRecord);
    const update = (): void => this.#update();
    this.exams = new MockExams({
      services,
      progress: this.progress,
      catalog: this.#catalog,
      mayReplaceCluster: (subject) => this.#mayReplaceCluster(subject),
      openLesson: (id) => this.open(id),
      openRoute: (hash) => this.home.open(hash),
      onChange: update,
    });
    this.home = new Home({
      services,
      catalog: this.#catalog,
      progress: this.progress,
      exams: this.exams,
      isLessonStarting: () => this.#isStarting,
      openStep: (step) => this.#openStep(step),
      openExample: (subject, task) => this.#openExample(subject, task),
      openPlayground: () => this.#openPlayground(),
      runningStep: () =>
        this.#running === undefined || this.#running.entry.example || this.#isStarting
          ? undefined
          : stepIdOf(this.#running.entry),
    });
    this.#checker = new Checker(services.lab);
    this.#detours = this.#createDetours();
    const controls = { running: () => this.#running, showRunning: () => this.open(), start: this.start.bind(this) };
    this.homework = new Homework({
      services,
      catalog: this.#catalog,
      progress: this.progress,
      home: this.home,
      ...controls,
    });
    this.#subscriptions = vscode.Disposable.from(
      this.homework,
      this.exams,
      this.home,
      ...this.#listen(),
      createLessonEditor(reader),
      reader,
      this.#preparer,
      this.#catalog,
      this.teacher,
    );
    this.#update();
  }

  #createDetours(): Detours {
    return new Detours({
      services: this.#services,
      catalog: this.#catalog,
      running: () => this.#running,
      show: (page) => {
        this.#place = { at: 'moment', page };
        this.#update();
      },
      start: (id, task) => this.start(id, task),
      resume: (noted) => this.resume(noted),
      openLesson: (id) => this.#openStep({ kind: 'lesson', id, recordId: id }),
    });
  }

  #listen(): readonly vscode.Disposable[] {
    const { lab, terminals, clusterView } = this.#services;
    const update = (): void => this.#update();
    return [
      lab.onLesson((state) => {
        if (state !== undefined) this.#running?.take(state);
        else if (this.#running?.isSkipping !== true) this.#endRunning();
      }),
      this.#panel.onMessage((message) => void this.#receive(message)),
      terminals.onChange(() => {
        this.#startWaitingClock();
        if (this.#running !== undefined) update();
      }),
      this.#panel.onVisibility(update),
      this.home.panel.onVisibility(() => this.#prepareLikelyStart()),
      this.#panel.onClose(() => this.#restoreAfterLesson()),
      this.#catalog.onChange(() => void this.#renewPreview().then(update)),
      this.progress.onChange(update),
      clusterView.films.onWish(
        (wish) => void this.#detours.takeFilmWish(wish).catch((error: unknown) => showError(textOf(error))),
      ),
      clusterView.films.onLarge((isLarge) => this.#services.layout().enlargePicture(isLarge)),
      vscode.workspace.onDidChangeConfiguration((change) => change.affectsConfiguration('kubelab.analogy') && update()),
      // Another window may have saved progress.
      vscode.window.onDidChangeWindowState(({ focused }) => focused && this.progress.readAgain()),
    ];
  }

  /** Each new task of a milestone opens the terminal if it has a command to run, and folds it otherwise. */
  #foldTerminalFor({ entry, lesson, shown, milestone }: RunningPage): void {
    const [task, key] = [lesson.tasks[shown], `${entry.id} ${shown}`];
    if (milestone === undefined || task === undefined || key === this.#foldedFor) return;
    this.#foldedFor = key;
    this.#services.layout().foldTerminal(!task.text.includes('```sh'));
  }

  /** What the lesson page shows now. */
  get page(): Page {
    const place = this.#place;
    if (place.at === 'lesson') return this.#runningPage() ?? { kind: 'start' };
    return pageAt(place, this.progress, this.#running?.isOver === false ? this.#running.entry.title : undefined);
  }

  get runningKind(): string | undefined {
    return this.#running?.lesson.kind;
  }

  /** Shows Home. A learner who has closed the page of an unfinished lesson gets that page back first. */
  openFront(): Promise<unknown> {
    return this.#isStarting || (this.#running?.isOver === false && !this.#panel.isOpen)
      ? this.open()
      : this.home.open();
  }

  /**
   * Shows a lesson without starting it, or a task of the running one. Without `id`, shows the running lesson or Home.
   */
  async open(id?: string, task?: number): Promise<void> {
    const entry = id === undefined ? undefined : this.#catalog.find(id);
    if (this.#isStarting) return this.#panel.reveal();
    if (entry === undefined && this.#running === undefined) return void (await this.home.open());
    if (entry === undefined || entry.id === this.#running?.entry.id) {
      this.#place = { at: 'lesson' };
      if (task !== undefined) await this.#running?.act({ type: 'showTask', task });
    } else {
      const loaded = await this.#catalog.load(entry.folder, undefined, this.#services.lab);
      if (this.#isStarting) return;
      this.#place =
        'lesson' in loaded ? { at: 'reading', entry, lesson: loaded.lesson } : { at: 'broken', entry, ...loaded };
    }
    await this.#reveal();
  }

  /** Shows a teacher the whole text of the lesson that has `file`. The page follows what they type. */
  async preview(file?: string): Promise<void> {
    const entry = await this.teacher.find('Preview a lesson', file);
    const loaded = entry && (await this.#catalog.load(entry.folder, typedText(entry.folder)));
    if (entry === undefined || loaded === undefined || this.#isStarting) return;
    this.#place =
      'lesson' in loaded
        ? { at: 'reading', entry, lesson: loaded.lesson, isPreview: true }
        : { at: 'broken', entry, ...loaded };
    await this.#reveal();
  }

  /** While the file has a mistake, the page keeps the last text without one. */
  async #renewPreview(): Promise<void> {
    const place = this.#place;
    const entry = place.at === 'reading' && place.isPreview ? this.#catalog.find(place.entry.id) : undefined;
    if (entry === undefined) return;
    const loaded = await this.#catalog.load(entry.folder, typedText(entry.folder));
    if ('lesson' in loaded && this.#place === place)
      this.#place = { at: 'reading', entry, lesson: loaded.lesson, isPreview: true };
  }

  /**
   * Replaces the cluster with that of a lesson, at the beginning of one of its tasks. "Continue at task" finds a
   * waiting cluster again.
   */
  async start(id: string, task: number): Promise<void> {
    if (this.#catalog.find(id)?.example !== undefined) return this.#start(id, task, undefined);
    const imported = this.#running?.entry.id === id ? undefined : await this.#importedWork(id);
    if (imported?.unfinished.task === task && (await this.#mayContinueImported(id, imported)))
      return this.#continueImported(id, imported);
    const waiting = this.#waitingLesson(id);
    if (task !== 0 && waiting?.id === id && waiting.task === task) return this.resume(waiting);
    if (await this.#mayReplaceWaiting(id)) await this.#start(id, task, undefined);
  }

  async #importedWork(id: string): Promise<PendingImport | undefined> {
    const entry = this.#catalog.find(id);
    return entry && importedWork(this.homework.handIns.works, this.progress, entry);
  }

  async #mayContinueImported(id: string, imported: PendingImport): Promise<boolean> {
    const entry = this.#catalog.find(id);
    return (
      entry !== undefined &&
      mayContinueImported({ services: this.#services, handIns: this.homework.handIns }, entry, imported)
    );
  }

  async #continueImported(id: string, imported: ContinuableWork): Promise<void> {
    if (await this.#mayReplaceWaiting(id)) await this.#start(id, imported.unfinished.task, undefined, { imported });
  }

  async #openStep({ kind, id, recordId }: Pick<Step, 'kind' | 'id' | 'recordId'>): Promise<void> {
    const { keeper, starter } = this.#services;
    if (this.exams.running === 'exam') throw new Error(EXAM_RUNS);
    if (this.teacher.isRecording) throw new Error(IS_RECORDING);
    if (kind === 'task')
      return this.#services
        .layout()
        .releaseHome()
        .then(() => this.exams.openTask(id.replace('task/', '')));
    const imported = await this.#importedWork(recordId);
    if (imported !== undefined && (await this.#mayContinueImported(recordId, imported)))
      return this.#continueImported(recordId, imported);
    const isUnfinished = (noted: NotedLesson | undefined): boolean => noted?.id === recordId && noted.isOver !== true;
    if (isUnfinished(this.#waitingLesson(recordId))) return this.resume(this.#waitingLesson(recordId));
    if (isUnfinished(lessonAmong([keeper.running]))) {
      await this.#reveal();
      // After a reload, its cluster may not run yet.
      await starter.ensure();
      if (this.#running?.entry.id === recordId) return this.open(recordId);
    }
    await this.start(recordId, this.progress.of(recordId).task);
  }

  /** False if there is no such example. */
  async #openExample(subject: string, task: number): Promise<boolean> {
    const services = this.#services;
    if (this.exams.running === 'exam') throw new Error(EXAM_RUNS);
    if (this.teacher.isRecording) throw new Error(IS_RECORDING);
    // After a reload, Home can be used before the last lesson runs again.
    if (ownerOf(services.keeper.running) === 'lesson') await this.#continuing;
    services.lab.expectStart();
    const entry = await exampleEntry(services, this.#catalog, {
      subject,
      task,
      interrupted: interruptedStep(services.keeper),
    });
    if (entry === undefined || this.#isStarting || !(await mayInterrupt(services, this.#running)))
      return entry !== undefined;
    if (this.#running !== undefined) noteForReload(this.#running, services);
    this.#catalog.example = entry;
    await this.#start(entry.id, task, undefined);
    return true;
  }

  /** An example returns to the step that it has interrupted. */
  #leavePage(): Promise<void> {
    const [newest] = this.#services.keeper.waiting;
    const isDetour = this.#running?.entry.example?.interrupted !== undefined && newest?.lesson !== undefined;
    return isDetour ? this.resume(newest.lesson) : this.leave();
  }

  async #openPlayground(): Promise<unknown> {
    if (this.exams.running === 'exam') throw new Error(EXAM_RUNS);
    if (this.#running !== undefined || this.exams.running !== undefined) await this.leave();
    await vscode.commands.executeCommand('kubelab.explorer.focus');
    return vscode.commands.executeCommand('kubelab.openSample');
  }

  /** The one whose cluster a start of `id` would replace. A milestone and a plain lesson can both wait. */
  #waitingLesson(id = ''): NotedLesson | undefined {
    const isMilestone = this.#catalog.find(id)?.project !== undefined;
    return lessonAmong(this.#services.keeper.waiting.filter(({ isProject = false }) => isProject === isMilestone));
  }

  async #mayReplaceWaiting(id?: string): Promise<boolean> {
    const detail =
      'You’ve also applied your own files to it. Those objects will be lost, but the files themselves are safe.';
    const question = { message: 'Replace the cluster of your last lesson?', detail, action: 'Replace Cluster' };
    return this.#waitingLesson(id)?.hasOwnObjects !== true || this.#services.confirm(question);
  }

  /** Continues a lesson or an exam task that the user has left. */
  async resume(noted: unknown): Promise<void> {
    if (!(await this.#mayReplaceCluster('The lesson'))) return;
    await this.continue(noted, { opensPage: true });
  }

  /** Brings back the user's layout and cluster. The cluster of the lesson or exam task is saved, and waits. */
  async leave(): Promise<void> {
    const { keeper, starter } = this.#services;
    if (this.#isStarting) return;
    if (this.teacher.isRecording) throw new Error(IS_RECORDING);
    const detail = 'It could not be saved, so the objects from your own files will be lost. Your files are kept.';
    const question = { message: 'Stop the cluster of the lesson?', detail, action: 'Stop Cluster' };
    if (!keeper.isKept && this.#running?.hasOwnObjects === true && !(await this.#services.confirm(question))) return;
    const switched = this.#services.clusterView.empty.expectCluster();
    this.#services.clusterView.films.clear();
    if (this.exams.running === 'practice') this.exams.panel.dispose();
    if (['lesson', 'example'].includes(ownerOf(keeper.running)) || this.#detours.checked !== undefined) {
      if (this.#running !== undefined) noteForReload(this.#running, this.#services);
      this.homework.handIns.keepRunning();
      void starter.stop();
    }
    this.#panel.dispose();
    await Promise.all([this.#restoring, starter.continueOwn().finally(switched)]);
  }

  /** Continues the lesson or exam that ran before a reload or a crash. */
  async continue(noted: unknown, { opensPage = false } = {}): Promise<void> {
    const sitting = sittingKindOf(noted);
    if (sitting !== undefined) return this.exams.continue(sitting);
    const lesson = noted as NotedLesson;
    if (lesson.example !== undefined)
      this.#catalog.example = await exampleEntry(this.#services, this.#catalog, lesson.example);
    if (this.#catalog.find(lesson.id) === undefined) await this.#catalog.scan();
    this.#continuing = this.#start(lesson.id, lesson.example?.task ?? this.progress.of(lesson.id).task, lesson, {
      opensPage,
    });
    await this.#continuing;
  }

  async #start(
    id: string,
    task: number,
    noted: NotedLesson | undefined,
    { opensPage = true, imported }: StartOptions = {},
  ): Promise<void> {
    const entry = this.#catalog.find(id);
    if (entry === undefined || this.#isStarting) return;
    const { keeper, clusterView } = this.#services;
    const layout = this.#services.layout();
    this.#isStarting = true;
    const switched = clusterView.empty.expectCluster();
    let arranged = (): void => undefined;
    try {
      const lessonWaits = entry.example !== undefined && ownerOf(keeper.running) === 'lesson' && keeper.isKept;
      if (
        noted === undefined &&
        !lessonWaits &&
        !(await this.#mayReplaceCluster(`The ${entry.example ? 'example' : entry.kind}`))
      )
        return;
      if (this.#running?.entry.id !== id) this.homework.handIns.keepRunning();
      this.#place = { at: 'starting', entry };
      this.#arranging = new Promise((resolve) => (arranged = resolve));
      if (opensPage) await layout.announceLesson(this.#panel);
      this.#update();
      const loaded = await this.#catalog.load(entry.texts ?? entry.folder, typedText(entry.folder), this.#services.lab);
      if ('lesson' in loaded) {
        const start = { ...loaded, entry, task: task < loaded.lesson.tasks.length ? task : 0, noted, imported };
        const begin = (): Promise<void> =>
          beginLesson(this.#services, this.#panel, start, (parts) => this.#begin(parts));
        if (loaded.lesson.kind === 'drill') this.#services.secrecy.hide('causes');
        else if (loaded.lesson.tasks[task]?.question) this.#services.secrecy.hide('answer');
        await begin();
        this.#running?.revealLine();
        if (noted === undefined && entry.example === undefined) this.homework.handIns.noteStart(entry);
      } else this.#place = { at: 'broken', entry, problems: loaded.problems };
    } catch (error) {
      this.#place = { at: 'broken', entry, problems: [textOf(error)] };
    } finally {
      this.#isStarting = false;
      arranged();
      switched();
      this.#update();
      if (!this.home.panel.isVisible) await layout.releaseHome();
    }
  }

  async reset(): Promise<void> {
    if (this.#running !== undefined) await this.start(this.#running.entry.id, firstTask(this.#running.entry));
  }

  /** Does what a button of the running lesson's page does. */
  async act(action: LessonAction): Promise<void> {
    if (this.#place.at === 'lesson') await this.#arranging;
    await this.open();
    await this.#act(action);
  }

  report(): Promise<void> {
    return openReport(this.#services, this.page, this.#running);
  }

  restorePage(panel: vscode.WebviewPanel): void {
    this.#panel.use(panel);
  }

  dispose(): void {
    this.#subscriptions.dispose();
    this.#running?.dispose();
  }

  #begin(parts: BegunLesson): void {
    const isContinued = parts.continued !== undefined;
    this.#services.clusterView.films.clear();
    const requiresOptional = (): boolean => chosenPath(this.#catalog.index, this.progress.learner)?.exam !== undefined;
    this.#running = new RunningLesson({
      ...parts,
      checker: this.#checker,
      requiresOptional,
      onChange: () => this.#runningChanged(),
    });
    this.#attempts += 1;
    this.#wasOver = isContinued && this.#running.isOver;
    this.#place = { at: 'lesson' };
    // A drill that continues without its page gets no terminal.
    if (this.progress.hasClock && isContinued) this.#running.drill?.startClock();
    this.#isClockWaiting = true;
    this.#startWaitingClock();
    void vscode.commands.executeCommand('setContext', 'kubelab.lesson', parts.lesson.kind);
    this.#runningChanged();
  }

  /**
   * Asks first if the cluster has something that the user made outside a lesson, unless that cluster is kept or a
   * replayed copy.
   */
  async #mayReplaceCluster(subject: string): Promise<boolean> {
    if (this.exams.running === 'exam') throw new Error(EXAM_RUNS);
    await this.exams.leavePractice();
    if (this.teacher.isRecording) throw new Error(IS_RECORDING);
    const { lab, keeper } = this.#services;
    if (keeper.running?.link?.isCopy === true || this.#detours.checked !== undefined) return true;
    const hasOwnWork = this.#running?.hasOwnObjects ?? (!keeper.keepsOwnCluster && (lab.state?.newest ?? 0) !== 0);
    const detail = `${subject} needs a new cluster. The objects that you have created in this one will be lost. Your files are kept.`;
    return (
      !hasOwnWork || this.#services.confirm({ message: 'Replace your cluster?', detail, action: 'Replace Cluster' })
    );
  }

  /** The clock of a drill starts when its terminal has opened. */
  #startWaitingClock(): void {
    const running = this.#running;
    if (
      !this.#isClockWaiting ||
      running === undefined ||
      !this.#services.terminals.isReady(host.uriOf(running.files.folder))
    )
      return;
    this.#isClockWaiting = false;
    if (this.progress.hasClock) running.drill?.startClock();
  }

  async #act(action: LessonAction): Promise<void> {
    const running = this.#running;
    if (running === undefined || (action.type === 'skip' && !(await this.#mayReplaceCluster('A skip')))) return;
    await running.act(action);
    if (this.#services.lab.lesson !== undefined || this.#running !== running) return;
    // The solution of a skipped task has failed.
    this.#place = { at: 'broken', entry: running.entry, problems: [running.page.notice] };
    this.#endRunning();
  }

  #endRunning(): void {
    const running = this.#running;
    if (running === undefined) return;
    running.dispose();
    this.#running = undefined;
    if (this.#place.at === 'lesson') this.#place = { at: 'reading', entry: running.entry, lesson: running.lesson };
    if (running.entry.example === undefined) this.progress.noteOnLeaving(running.entry.id, running.record);
    void vscode.commands.executeCommand('setContext', 'kubelab.lesson', undefined);
    this.#update();
    this.#restoreAfterLesson();
  }

  /** A learner who closes the page in the middle of a lesson still works in its terminal and its cluster view. */
  #restoreAfterLesson(): void {
    if (this.#panel.isOpen || this.#isStarting || this.#running?.isOver === false || this.exams.running !== undefined)
      return;
    // The end of the finished lesson's cluster leads here again.
    if (this.#running !== undefined || this.#detours.checked !== undefined) return void this.leave();
    this.#restoring = saveCourseFiles(this.#services.extension).then(() => this.#services.layout().leave('lesson'));
  }

  #runningChanged(): void {
    const running = this.#running;
    if (running === undefined) return;
    if (running.entry.example !== undefined) {
      this.homework.handIns.noteExample(running);
      noteForReload(running, this.#services);
      return this.#update();
    }
    const hasEnded = running.isOver && !this.#wasOver;
    this.#wasOver = running.isOver;
    noteProgress(running, this.progress);
    this.homework.handIns.note(running);
    noteForReload(running, this.#services);
    if (hasEnded) void noteAttempt(running, this.progress, this.#services);
    const page = this.#runningPage();
    const isTold = (this.#panel.isVisible && this.#place.at === 'lesson') || this.#services.clusterView.films.isShown;
    if (hasEnded && page !== undefined && !isTold) void this.#announce(page);
    this.#update();
  }

  async #announce(page: RunningPage): Promise<void> {
    const { next } = page;
    const onwards = next === undefined ? [] : ['Start Next Step'];
    const message = `${resultText(page)}.${next === undefined ? '' : ` Next: ${next.title}.`}`;
    const choice = await showInformation(message, ...onwards, 'Show Result');
    if (choice === 'Show Result') await this.open(page.entry.id);
    else if (choice !== undefined && next !== undefined) await this.#openStep(next);
  }

  async #receive(message: FromPage): Promise<unknown> {
    if (this.#isStarting && this.#place.at === 'lesson' && message.type !== 'ready') await this.#arranging;
    switch (message.type) {
      case 'ready':
        return this.#update();
      case 'open':
        return this.open();
      case 'start':
        return this.start(message.id, message.task);
      case 'detour':
        return this.#detours.take(message).catch((error: unknown) => showError(textOf(error)));
      case 'openTerminal':
        return (
          this.#running &&
          this.#services.layout().openTerminal(host.uriOf(this.#running.files.folder), { preserveFocus: false })
        );
      case 'clock':
        this.progress.hasClock = message.isOn;
        if (this.#place.at === 'lesson') this.#running?.drill?.[message.isOn ? 'startClock' : 'stopClock']();
        return this.#update();
      case 'analogy':
        return writeAnalogy(vscode.workspace.getConfiguration(), message.analogy);
      case 'go':
        return this.home.open(message.route);
      case 'review':
        return this.#running && this.home.open(hashOf({ page: 'review', attempt: this.#running.attempt.id }));
      case 'leave':
        return this.teacher.isRecording ? this.#panel.dispose() : this.#leavePage();
      case 'report':
        return vscode.commands.executeCommand('kubelab.reportLesson');
      default:
        return this.#act(message);
    }
  }

  async #reveal(): Promise<void> {
    await this.#services.layout().revealPage(this.#panel);
    this.#update();
  }

  #update(): void {
    const running = this.#runningPage();
    const isPageVisible = this.#panel.isVisible && this.#place.at === 'lesson';
    this.#panel.post(this.page);
    if (running !== undefined) this.#foldTerminalFor(running);
    const place = this.#place;
    // Most pages have a button that starts a cluster. The page itself, and the first picture of a running lesson, come
    // first.
    if (this.#panel.isVisible && this.#panel.hasLoaded && !this.#isStarting)
      this.#services.lab.expectStart(nextWorkerDelayMs[running === undefined ? 'page' : 'lesson']);
    this.#prepareLikelyStart();
    // The cluster of a drill has its problems before the drill runs.
    const isDrillStarting = place.at === 'starting' && place.entry.kind === 'drill';
    const examStrip = this.exams.running && { place: 'Exam', title: 'Exam task', hidesCauses: true };
    const strip = isDrillStarting ? { place: 'Starting', title: place.entry.title, hidesCauses: true } : examStrip;
    const shown: LessonStrip | undefined =
      strip ?? (running && stripOf(running, { isPageVisible, typedText: this.#running?.typedText }));
    this.#services.clusterView.showLesson(shown);
    if (shown?.hidesCauses) this.#services.secrecy.hide('causes');
    else if (shown?.hidesAnswer) this.#services.secrecy.hide('answer');
    else if (!this.#isStarting) this.#services.secrecy.hide('nothing');
    const [{ index, all: entries }, { learner, records }] = [this.#catalog, this.progress];
    const [path, nextId] = [chosenPath(index, learner), whereToContinue(index, learner)?.step.recordId];
    this.tree.update(
      { entries, records, path, nextId, running, exams: this.exams.rows },
      { isArranging: this.#isStarting },
    );
  }

  #prepareLikelyStart(): void {
    const page = this.#panel.isVisible ? this.page : undefined;
    const facts = {
      page,
      isHomeVisible: this.home.panel.isVisible,
      index: this.#catalog.index,
      learner: this.progress.learner,
    };
    const isBusy = this.#isStarting || this.exams.running !== undefined;
    this.#preparer.expect(isBusy ? undefined : likelyStart({ ...facts, runningId: this.#running?.entry.id }));
  }

  #runningPage(): RunningPage | undefined {
    const facts = {
      index: this.#catalog.index,
      learner: this.progress.learner,
      attempt: this.#attempts,
      isArranging: this.#isStarting,
    };
    const running = this.#running;
    return (
      running && { ...runningPage(this.#services, running, facts), origin: this.#detours.originOf(running.entry.id) }
    );
  }
}
