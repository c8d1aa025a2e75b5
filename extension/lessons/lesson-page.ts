// The lesson page: decides what it shows, and passes on its clicks.
import { host } from '#host';
import { stepIdOf } from '../../lab-cluster/features/paths/course-index.ts';
import type { Step } from '../../lab-cluster/features/paths/course-types.ts';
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
import { hasLesson } from '../activity/activity.ts';
import type { FindDestination, Move } from '../activity/destination.ts';
import { replaceQuestion } from '../activity/leaving.ts';
import { toOwn } from '../activity/own-cluster.ts';
import { sceneOf, sceneToLeave } from '../activity/scenes.ts';
import type { MockExams } from '../exams/mock-exams.ts';
import type { Home } from '../home/home.ts';
import { textOf } from '../lab/errors.ts';
import { showError, showInformation } from '../notifications.ts';
import { writeAnalogy } from '../settings.ts';
import { vscode } from '../vscode.ts';
import type { BegunLesson } from './begin-lesson.ts';
import { type Catalog, typedText } from './catalog.ts';
import type { CurrentLesson } from './current-lesson.ts';
import type { LessonRoutes } from './lesson-routes.ts';
import { EXAM_STRIP, puzzleOf, startingStrip, stripOf } from './lesson-strip.ts';
import type { Detours } from './milestones/detours.ts';
import { saveCourseFiles } from './open-files.ts';
import { openReport } from './open-report.ts';
import type { PagePanel } from './page-panel.ts';
import { pageAt, type Place } from './place.ts';
import type { ProgressStore } from './progress-store.ts';
import type { RunningLesson } from './running-lesson.ts';
import { runningPage } from './running-page.ts';
import type { CourseServices } from './services.ts';
import type { Teacher } from './teacher.ts';

const nextWorkerDelayMs = { page: 300, lesson: 2_000 };

/** What the page uses of the course. */
interface PageParts {
  readonly services: CourseServices;
  readonly catalog: Catalog;
  readonly progress: ProgressStore;
  readonly panel: PagePanel<Page, FromPage>;
  readonly current: CurrentLesson;
  readonly routes: LessonRoutes;
  readonly detours: Detours;
  readonly teacher: Teacher;
  readonly exams: MockExams;
  readonly home: Home;
  /** The page has been drawn again. `running` is undefined unless a lesson runs. */
  onUpdate(running: RunningPage | undefined): void;
}

export class LessonPage implements vscode.Disposable {
  readonly #parts: PageParts;
  readonly #services: CourseServices;
  readonly #catalog: Catalog;
  readonly #panel: PagePanel<Page, FromPage>;
  readonly #subscriptions: vscode.Disposable;
  #place: Place = { at: 'lesson' };
  /** The milestone and task for which the terminal was last folded or opened. */
  #foldedFor = '';

  constructor(parts: PageParts) {
    const { services, catalog, panel, progress, detours } = parts;
    const { activities, clusterView } = services;
    this.#parts = parts;
    this.#services = services;
    this.#catalog = catalog;
    this.#panel = panel;
    const update = (): void => this.update();
    const report = (error: unknown): void => void showError(textOf(error));
    this.#subscriptions = vscode.Disposable.from(
      activities.onMove(update),
      activities.onLeave((move) => this.#closeFor(move)),
      panel.onMessage((message) => void this.#receive(message).catch(report)),
      panel.onVisibility(update),
      panel.onClose(() => this.#leaveIfClosed()),
      catalog.onChange(() => void this.#renewPreview().then(update)),
      progress.onChange(update),
      clusterView.films.onWish((wish) => void detours.takeFilmWish(wish).catch(report)),
      clusterView.films.onLarge((isLarge) => services.layout().enlargePicture(isLarge)),
      vscode.workspace.onDidChangeConfiguration((change) => change.affectsConfiguration('kubelab.analogy') && update()),
    );
  }

  /** What the lesson page shows now. */
  get page(): Page {
    const place = this.#place;
    if (place.at === 'lesson') return this.#runningPage() ?? { kind: 'start' };
    return pageAt(place, this.#parts.progress, this.#running?.isOver === false ? this.#running.entry.title : undefined);
  }

  get runningKind(): string | undefined {
    return this.#running?.lesson.kind;
  }

  /** Shows Home. A learner who has closed the page of an unfinished lesson gets that page back first. */
  openFront(): Promise<unknown> {
    const hasClosedPage = this.#running?.isOver === false && !this.#panel.isOpen && !this.isArranging;
    return hasClosedPage ? this.open() : this.#parts.home.open();
  }

  /**
   * Shows a lesson without starting it, or a task of the running one. Without `id`, shows the running lesson or Home.
   */
  open(id?: string, task?: number): Promise<void> {
    return this.#services.activities.show(async (signal) => {
      const entry = id === undefined ? undefined : this.#catalog.find(id);
      if (entry === undefined && this.#running === undefined) return this.#parts.home.present();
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
    const entry = await this.#parts.teacher.find('Preview a lesson', file);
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

  /** Continues or starts a step of a path. */
  openStep(step: Pick<Step, 'kind' | 'id' | 'recordId'>): Promise<void> {
    if (step.kind === 'task') return this.#parts.exams.openTask(step.id.replace('task/', ''));
    return this.#go(async () => {
      this.#services.activities.assertMayLeave();
      const isRunning = this.#running?.entry.id === step.recordId && !this.#running.isOver;
      const hasImport = isRunning && (await this.#parts.routes.importedWork(step.recordId)) !== undefined;
      const destination = isRunning && !hasImport ? undefined : await this.#parts.routes.toStep(step);
      if (!isRunning || destination?.mode === 'start') return destination;
      return void (await this.#revealRunning());
    });
  }

  /** Replaces the cluster with that of a lesson, at the beginning of one of its tasks. */
  start(id: string, task: number): Promise<void> {
    return this.#go(() => this.#parts.routes.toTask(id, task));
  }

  reset(): Promise<void> {
    return this.#go(
      () => this.#running && this.#parts.routes.toTask(this.#running.entry.id, firstTask(this.#running.entry)),
    );
  }

  /** Does what a button of the running lesson's page does. */
  async act(action: LessonAction): Promise<void> {
    await this.open();
    await this.#act(action);
  }

  report(): Promise<void> {
    return openReport(this.#services, this.page, this.#running);
  }

  /** A lesson is on its way, and its editors are not in their places yet. */
  get isArranging(): boolean {
    const { move } = this.#services.activities;
    return move !== undefined && hasLesson(move.to);
  }

  get runningStep(): string | undefined {
    const entry = this.#running?.entry;
    return entry === undefined || entry.example || this.isArranging ? undefined : stepIdOf(entry);
  }

  /** Takes over a lesson whose cluster has started. */
  begin(lesson: BegunLesson): void {
    this.#services.clusterView.films.clear();
    this.#place = { at: 'lesson' };
    this.#parts.current.begin(lesson);
  }

  show(place: Place): void {
    this.#place = place;
    this.update();
  }

  showEnded({ entry, lesson }: RunningLesson): void {
    if (this.#place.at === 'lesson') this.#place = { at: 'reading', entry, lesson };
    this.update();
    this.#leaveIfClosed();
  }

  /** A learner who can't see the page is told in a notification. */
  async announceResult(): Promise<void> {
    const page = this.#runningPage();
    const isTold = (this.#panel.isVisible && this.#place.at === 'lesson') || this.#services.clusterView.films.isShown;
    if (page === undefined || isTold) return;
    const { next } = page;
    const onwards = next === undefined ? [] : ['Start Next Step'];
    const message = `${resultText(page)}.${next === undefined ? '' : ` Next: ${next.title}.`}`;
    const choice = await showInformation(message, ...onwards, 'Show Result');
    if (choice === 'Show Result') await this.open(page.entry.id);
    else if (choice !== undefined && next !== undefined) await this.openStep(next);
  }

  update(): void {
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
    if (this.#panel.isVisible && this.#panel.hasLoaded && !this.isArranging)
      lab.expectStart(nextWorkerDelayMs[running === undefined ? 'page' : 'lesson']);
    const strip = running && stripOf(running, { isPageVisible, typedText: this.#running?.typedText });
    clusterView.showLesson(this.#stripWithoutLesson() ?? strip);
    this.#parts.onUpdate(running);
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  get #running(): RunningLesson | undefined {
    return this.#parts.current.running;
  }

  async #go(find: FindDestination): Promise<void> {
    await this.#services.activities.go(find);
  }

  async #receive(message: FromPage): Promise<unknown> {
    switch (message.type) {
      case 'ready':
        return this.update();
      case 'open':
        return this.open();
      case 'start':
        return this.start(message.id, message.task);
      case 'detour':
        return this.#parts.detours.take(message);
      case 'analogy':
        return writeAnalogy(vscode.workspace.getConfiguration(), message.analogy);
      case 'go':
        return this.#parts.home.open(message.route);
      case 'review':
        return this.#running && this.#parts.home.open(hashOf({ page: 'review', attempt: this.#running.attempt.id }));
      case 'leave':
        return this.#leave();
      case 'report':
        return vscode.commands.executeCommand('kubelab.reportLesson');
      case 'clock':
        this.#parts.progress.hasClock = message.isOn;
        if (this.#place.at === 'lesson') this.#running?.drill?.[message.isOn ? 'startClock' : 'stopClock']();
        return this.update();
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
    if (this.isArranging) await this.#services.activities.settled;
    if (running !== undefined && running === this.#running) await act(running);
  }

  /** If the page only shows the text of a lesson, Leave just closes it. */
  #leave(): Promise<void> {
    return this.#go(async (from) => {
      if (hasLesson(from) || from.kind === 'check' || from.kind === 'scratch') return this.#parts.routes.wayOut(from);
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
    this.#parts.current.end();
  }

  async #closeFor(move: Move): Promise<void> {
    if (sceneToLeave(move) !== 'lesson') return;
    this.#services.clusterView.films.clear();
    this.#panel.dispose();
    await saveCourseFiles(this.#services.extension);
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
    this.update();
  }

  #stripWithoutLesson(): LessonStrip | undefined {
    const place = this.#place;
    const starting = place.at === 'starting' ? startingStrip(place.entry) : undefined;
    return starting ?? (this.#parts.exams.running && EXAM_STRIP);
  }

  /** Each new task of a milestone opens the terminal if it has a command to run, and folds it otherwise. */
  #foldTerminalFor({ entry, lesson, shown, milestone }: RunningPage): void {
    const task = lesson.tasks[shown];
    const key = `${entry.id} ${shown}`;
    if (milestone === undefined || task === undefined || key === this.#foldedFor) return;
    this.#foldedFor = key;
    this.#services.layout().foldTerminal(!task.text.includes('```sh'));
  }

  #runningPage(): RunningPage | undefined {
    const running = this.#running;
    if (running === undefined) return undefined;
    const facts = {
      index: this.#catalog.index,
      learner: this.#parts.progress.learner,
      attempt: this.#parts.current.attempts,
      isArranging: this.isArranging,
    };
    return { ...runningPage(this.#services, running, facts), origin: this.#parts.detours.originOf(running.entry.id) };
  }
}
