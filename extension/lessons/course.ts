// The lesson page: decides what it shows, and passes on its clicks. It also holds the other parts of the course, which
// load together with it.
import { host } from '#host';
import { stepIdOf } from '../../lab-cluster/features/paths/course-index.ts';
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
import type { ResumeOptions } from '../activity/activities.ts';
import { type ExamActivity, type ExampleActivity, hasLesson, type LessonActivity } from '../activity/activity.ts';
import type { Destination, FindDestination, Move } from '../activity/destination.ts';
import { replaceQuestion } from '../activity/leaving.ts';
import { toOwn } from '../activity/own-cluster.ts';
import { sceneOf, sceneToLeave } from '../activity/scenes.ts';
import { MockExams } from '../exams/mock-exams.ts';
import { Homework } from '../hand-in/homework.ts';
import { Home } from '../home/home.ts';
import { shippedPath } from '../host/places.ts';
import { textOf } from '../lab/errors.ts';
import { showError, showInformation } from '../notifications.ts';
import { writeAnalogy } from '../settings.ts';
import { vscode } from '../vscode.ts';
import { lessonPageType } from '../window/registry.ts';
import { Catalog, typedText } from './catalog.ts';
import { CurrentLesson } from './current-lesson.ts';
import { createLessonEditor } from './lesson-editor.ts';
import { LessonPreparer } from './lesson-preparer.ts';
import { LessonRoutes } from './lesson-routes.ts';
import type { LessonRow } from './lesson-rows.ts';
import { puzzleOf, stripOf } from './lesson-strip.ts';
import { LessonWorker } from './lesson-worker.ts';
import { LessonsTree } from './lessons-tree.ts';
import { likelyStart } from './likely-start.ts';
import { Detours } from './milestones/detours.ts';
import { saveCourseFiles } from './open-files.ts';
import { openReport } from './open-report.ts';
import { PagePanel } from './page-panel.ts';
import { pageAt, type Place, titleOf } from './place.ts';
import { ProgressStore } from './progress-store.ts';
import type { RunningLesson } from './running-lesson.ts';
import { runningPage } from './running-page.ts';
import type { CourseServices } from './services.ts';
import { Teacher } from './teacher.ts';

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
  readonly #current: CurrentLesson;
  readonly #routes: LessonRoutes;
  readonly #preparer: LessonPreparer;
  readonly #detours: Detours;
  readonly #panel: PagePanel<Page, FromPage>;
  readonly #subscriptions: vscode.Disposable;
  #place: Place = { at: 'lesson' };
  /** The milestone and task for which the terminal was last folded or opened. */
  #foldedFor = '';

  constructor(services: CourseServices, view: vscode.TreeView<LessonRow>, refreshView: () => void) {
    const { extension } = services;
    const workerFile = shippedPath(extension, 'dist/host/node.cjs');
    const reader = new LessonWorker(workerFile);
    this.#services = services;
    this.#catalog = new Catalog(extension, reader);
    this.progress = new ProgressStore(extension);
    this.tree = new LessonsTree(view, refreshView);
    this.teacher = new Teacher(services, this.#catalog, workerFile);
    const kind = { type: lessonPageType, name: 'Lesson', script: 'lesson.js', titleOf };
    this.#panel = new PagePanel(extension.extensionUri, kind);
    const shared = {
      services,
      catalog: this.#catalog,
      progress: this.progress,
      handIns: () => this.homework.handIns,
      running: () => this.#running,
      show: (place: Place) => this.#show(place),
      onChange: () => this.#update(),
    };
    this.#current = new CurrentLesson({
      ...shared,
      onFinish: () => void this.#announceResult(),
      onEnd: (ended) => this.#showEnded(ended),
    });
    this.#routes = new LessonRoutes({
      ...shared,
      panel: this.#panel,
      returnHome: (route) => this.home.returnTo(route),
      begin: (lesson) => {
        services.clusterView.films.clear();
        this.#place = { at: 'lesson' };
        this.#current.begin(lesson);
      },
    });
    this.#preparer = new LessonPreparer(services, this.#catalog, (id) => this.#routes.importedWork(id));
    this.#detours = new Detours({ ...shared, routes: this.#routes });
    this.exams = new MockExams({
      ...shared,
      openLesson: (id) => this.open(id),
      openRoute: (hash) => this.home.open(hash),
    });
    this.home = new Home({
      ...shared,
      exams: this.exams,
      toExample: (subject, task, cameFrom) => this.#routes.toExample(subject, task, cameFrom),
      openStep: (step) => this.#openStep(step),
      runningStep: () => this.#runningStep,
    });
    this.homework = new Homework({
      ...shared,
      home: this.home,
      showRunning: () => this.open(),
      start: (id, task) => this.start(id, task),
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
      this.#current,
    );
    this.#update();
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
    const hasClosedPage = this.#running?.isOver === false && !this.#panel.isOpen && !this.#isArranging;
    return hasClosedPage ? this.open() : this.home.open();
  }

  /**
   * Shows a lesson without starting it, or a task of the running one. Without `id`, shows the running lesson or Home.
   */
  open(id?: string, task?: number): Promise<void> {
    return this.#services.activities.show(async (signal) => {
      const entry = id === undefined ? undefined : this.#catalog.find(id);
      if (entry === undefined && this.#running === undefined) return this.home.present();
      if (entry === undefined || entry.id === this.#running?.entry.id) return this.#revealRunning(task);
      const loaded = await this.#catalog.load(entry.folder, undefined, this.#services.lab);
      if (signal.aborted) return;
      await this.#reveal(
        'lesson' in loaded ? { at: 'reading', entry, lesson: loaded.lesson } : { at: 'broken', entry, ...loaded },
      );
    });
  }

  /** Shows a teacher the whole text of the lesson that has `file`. The page follows what they type. */
  async preview(file?: string): Promise<void> {
    const entry = await this.teacher.find('Preview a lesson', file);
    if (entry === undefined) return;
    await this.#services.activities.show(async () => {
      const loaded = await this.#catalog.load(entry.folder, typedText(entry.folder));
      await this.#reveal(
        'lesson' in loaded
          ? { at: 'reading', entry, lesson: loaded.lesson, isPreview: true }
          : { at: 'broken', entry, ...loaded },
      );
    });
  }

  /** Replaces the cluster with that of a lesson, at the beginning of one of its tasks. */
  start(id: string, task: number): Promise<void> {
    return this.#go(() => this.#routes.toTask(id, task));
  }

  reset(): Promise<void> {
    return this.#go(() => this.#running && this.#routes.toTask(this.#running.entry.id, firstTask(this.#running.entry)));
  }

  /** The way back to a lesson or an exam that has waited, or that ran before a reload. */
  resume(to: LessonActivity | ExampleActivity | ExamActivity, how: ResumeOptions): Promise<Destination | undefined> {
    return to.kind === 'exam' ? this.exams.toSaved(to.sitting) : this.#routes.toSaved(to, how);
  }

  /** Does what a button of the running lesson's page does. */
  async act(action: LessonAction): Promise<void> {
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
  }

  get #running(): RunningLesson | undefined {
    return this.#current.running;
  }

  /** A lesson is on its way, and its editors are not in their places yet. */
  get #isArranging(): boolean {
    const { move } = this.#services.activities;
    return move !== undefined && hasLesson(move.to);
  }

  get #runningStep(): string | undefined {
    const entry = this.#running?.entry;
    return entry === undefined || entry.example || this.#isArranging ? undefined : stepIdOf(entry);
  }

  #listen(): readonly vscode.Disposable[] {
    const { activities, clusterView } = this.#services;
    const update = (): void => this.#update();
    const report = (error: unknown): void => void showError(textOf(error));
    return [
      activities.onMove(update),
      activities.onLeave((move) => this.#closeFor(move)),
      this.#panel.onMessage((message) => void this.#receive(message).catch(report)),
      this.#panel.onVisibility(update),
      this.#panel.onClose(() => this.#leaveIfClosed()),
      this.home.panel.onVisibility(() => this.#prepareLikelyStart()),
      this.#catalog.onChange(() => void this.#renewPreview().then(update)),
      this.progress.onChange(update),
      clusterView.films.onWish((wish) => void this.#detours.takeFilmWish(wish).catch(report)),
      clusterView.films.onLarge((isLarge) => this.#services.layout().enlargePicture(isLarge)),
      vscode.workspace.onDidChangeConfiguration((change) => change.affectsConfiguration('kubelab.analogy') && update()),
      // Another window may have saved progress.
      vscode.window.onDidChangeWindowState(({ focused }) => focused && this.progress.readAgain()),
    ];
  }

  async #go(find: FindDestination): Promise<void> {
    await this.#services.activities.go(find);
  }

  #openStep(step: Pick<Step, 'kind' | 'id' | 'recordId'>): Promise<void> {
    if (step.kind === 'task') return this.exams.openTask(step.id.replace('task/', ''));
    return this.#go(async () => {
      this.#services.activities.assertMayLeave();
      const isRunning = this.#running?.entry.id === step.recordId && !this.#running.isOver;
      const hasImport = isRunning && (await this.#routes.importedWork(step.recordId)) !== undefined;
      const destination = isRunning && !hasImport ? undefined : await this.#routes.toStep(step);
      if (!isRunning || destination?.mode === 'start') return destination;
      return void (await this.#revealRunning());
    });
  }

  async #receive(message: FromPage): Promise<unknown> {
    switch (message.type) {
      case 'ready':
        return this.#update();
      case 'open':
        return this.open();
      case 'start':
        return this.start(message.id, message.task);
      case 'detour':
        return this.#detours.take(message);
      case 'analogy':
        return writeAnalogy(vscode.workspace.getConfiguration(), message.analogy);
      case 'go':
        return this.home.open(message.route);
      case 'review':
        return this.#running && this.home.open(hashOf({ page: 'review', attempt: this.#running.attempt.id }));
      case 'leave':
        return this.#leave();
      case 'report':
        return vscode.commands.executeCommand('kubelab.reportLesson');
      case 'clock':
        this.progress.hasClock = message.isOn;
        if (this.#place.at === 'lesson') this.#running?.drill?.[message.isOn ? 'startClock' : 'stopClock']();
        return this.#update();
      case 'openTerminal':
        return this.#whenArranged(({ files }) =>
          this.#services.layout().openTerminal(host.uriOf(files.folder), { preserveFocus: false }),
        );
      default:
        return this.#whenArranged(() => this.#act(message));
    }
  }

  /** The first task shows while its editors are still being arranged. A click counts unless its lesson has ended. */
  async #whenArranged(act: (running: RunningLesson) => Promise<void>): Promise<void> {
    const running = this.#running;
    if (this.#isArranging) await this.#services.activities.settled;
    if (running !== undefined && running === this.#running) await act(running);
  }

  /** If the page only shows the text of a lesson, Leave just closes it. */
  #leave(): Promise<void> {
    return this.#go(async (from) => {
      if (hasLesson(from) || from.kind === 'check' || from.kind === 'scratch') return this.#routes.wayOut(from);
      this.#panel.dispose();
      return from.kind === 'own' ? toOwn(this.#services.keeper, from) : undefined;
    });
  }

  async #act(action: LessonAction): Promise<void> {
    const running = this.#running;
    if (running === undefined) return;
    const losesWork = action.type === 'skip' && running.hasOwnObjects;
    if (losesWork && !(await this.#services.confirm(replaceQuestion('A skip')))) return;
    await running.act(action);
    if (this.#services.lab.lesson !== undefined || this.#running !== running) return;
    // The solution of a skipped task has failed.
    this.#place = { at: 'broken', entry: running.entry, problems: [running.page.notice] };
    this.#current.end();
  }

  async #closeFor(move: Move): Promise<void> {
    if (sceneToLeave(move) !== 'lesson') return;
    this.#services.clusterView.films.clear();
    this.#panel.dispose();
    await saveCourseFiles(this.#services.extension);
  }

  #showEnded({ entry, lesson }: RunningLesson): void {
    if (this.#place.at === 'lesson') this.#place = { at: 'reading', entry, lesson };
    this.#update();
    this.#leaveIfClosed();
  }

  /** A learner who closes the page in the middle of a lesson still works in its terminal and its cluster view. */
  #leaveIfClosed(): void {
    const { activities, keeper, extension } = this.#services;
    const { move } = activities;
    // Such a move takes care of the layout itself.
    if (this.#panel.isOpen || (move !== undefined && (sceneToLeave(move) ?? sceneOf(move.to)) !== undefined)) return;
    void activities.follow(async (from) => {
      if (this.#panel.isOpen || from.kind === 'exam' || this.#running?.isOver === false) return undefined;
      if (this.#running !== undefined || from.kind === 'check') return toOwn(keeper, from);
      await saveCourseFiles(extension);
      return void (await this.#services.layout().leave('lesson'));
    });
  }

  /** A learner who can't see the page is told in a notification. */
  async #announceResult(): Promise<void> {
    const page = this.#runningPage();
    const isTold = (this.#panel.isVisible && this.#place.at === 'lesson') || this.#services.clusterView.films.isShown;
    if (page === undefined || isTold) return;
    const { next } = page;
    const onwards = next === undefined ? [] : ['Start Next Step'];
    const message = `${resultText(page)}.${next === undefined ? '' : ` Next: ${next.title}.`}`;
    const choice = await showInformation(message, ...onwards, 'Show Result');
    if (choice === 'Show Result') await this.open(page.entry.id);
    else if (choice !== undefined && next !== undefined) await this.#openStep(next);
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

  async #revealRunning(task?: number): Promise<void> {
    this.#place = { at: 'lesson' };
    if (task !== undefined) await this.#running?.act({ type: 'showTask', task });
    await this.#reveal({ at: 'lesson' });
  }

  async #reveal(place: Place): Promise<void> {
    this.#place = place;
    await this.#services.layout().revealPage(this.#panel);
    this.#update();
  }

  #show(place: Place): void {
    this.#place = place;
    this.#update();
  }

  #update(): void {
    const { activities, clusterView, lab } = this.#services;
    const running = this.#runningPage();
    const isPageVisible = this.#panel.isVisible && this.#place.at === 'lesson';
    const { current } = activities;
    if (running !== undefined && hasLesson(current) && current.lesson.id === running.entry.id)
      activities.note({ ...current, puzzle: puzzleOf(running, { isPageVisible }) });
    this.#panel.post(this.page);
    if (running !== undefined) this.#foldTerminalFor(running);
    // Most pages have a button that starts a cluster. The page itself, and the first picture of a running lesson, come
    // first.
    if (this.#panel.isVisible && this.#panel.hasLoaded && !this.#isArranging)
      lab.expectStart(nextWorkerDelayMs[running === undefined ? 'page' : 'lesson']);
    this.#prepareLikelyStart();
    const strip = running && stripOf(running, { isPageVisible, typedText: this.#running?.typedText });
    clusterView.showLesson(this.#stripWithoutLesson() ?? strip);
    this.#updateTree(running);
  }

  #stripWithoutLesson(): LessonStrip | undefined {
    const place = this.#place;
    // The cluster of a drill has its problems before the drill runs.
    if (place.at === 'starting' && place.entry.kind === 'drill')
      return { place: 'Starting', title: place.entry.title, hidesCauses: true };
    return this.exams.running && { place: 'Exam', title: 'Exam task', hidesCauses: true };
  }

  #updateTree(running: RunningPage | undefined): void {
    const { index, all: entries } = this.#catalog;
    const { learner, records } = this.progress;
    const path = chosenPath(index, learner);
    const nextId = whereToContinue(index, learner)?.step.recordId;
    const facts = { entries, records, path, nextId, running, exams: this.exams.rows };
    this.tree.update(facts, { isArranging: this.#isArranging });
  }

  /** Each new task of a milestone opens the terminal if it has a command to run, and folds it otherwise. */
  #foldTerminalFor({ entry, lesson, shown, milestone }: RunningPage): void {
    const task = lesson.tasks[shown];
    const key = `${entry.id} ${shown}`;
    if (milestone === undefined || task === undefined || key === this.#foldedFor) return;
    this.#foldedFor = key;
    this.#services.layout().foldTerminal(!task.text.includes('```sh'));
  }

  #prepareLikelyStart(): void {
    const facts = {
      page: this.#panel.isVisible ? this.page : undefined,
      isHomeVisible: this.home.panel.isVisible,
      index: this.#catalog.index,
      learner: this.progress.learner,
      runningId: this.#running?.entry.id,
    };
    const isBusy = this.#isArranging || this.exams.running !== undefined;
    this.#preparer.expect(isBusy ? undefined : likelyStart(facts));
  }

  #runningPage(): RunningPage | undefined {
    const running = this.#running;
    if (running === undefined) return undefined;
    const facts = {
      index: this.#catalog.index,
      learner: this.progress.learner,
      attempt: this.#current.attempts,
      isArranging: this.#isArranging,
    };
    return { ...runningPage(this.#services, running, facts), origin: this.#detours.originOf(running.entry.id) };
  }
}
