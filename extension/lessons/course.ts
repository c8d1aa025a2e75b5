// The course: decides what the lesson page shows, starts lessons, and keeps the Lessons view, the strip and the saved progress up to date.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { globalStorage, shippedPath } from '../host/places.ts';
import { entryName, type FromPage, type LessonAction, type Page, resultText, type RunningPage } from '../../webview/lesson/protocol.ts';
import { EXAM_RUNS, MockExams } from '../exams/mock-exams.ts';
import { sittingKindOf } from '../exams/running-exam.ts';
import { ownerOf } from '../lab/cluster-owner.ts';
import { textOf } from '../lab/errors.ts';
import { showInformation } from '../notifications.ts';
import { readSetting, writeAnalogy } from '../settings.ts';
import { lessonPageType, lessonsViewId } from '../views/registry.ts';
import { Catalog, type CatalogEntry, type LoadedLesson, typedText } from './catalog.ts';
import { firstOpen, nextAfter } from './course-order.ts';
import type { SavedDrill } from './drill-run.ts';
import { LearnerFiles } from './learner-files.ts';
import { createLessonEditor } from './lesson-editor.ts';
import { type CreateLayout, type Layout, LessonLayout } from './lesson-layout.ts';
import { finishedCount, type LessonRow } from './lesson-rows.ts';
import { stripOf } from './lesson-strip.ts';
import { LessonWorker } from './lesson-worker.ts';
import { LessonsTree } from './lessons-tree.ts';
import { reloadFiles, saveFiles } from './open-files.ts';
import { PagePanel } from './page-panel.ts';
import { ProgressStore } from './progress-store.ts';
import { reportText } from './report-text.ts';
import type { CourseServices } from './services.ts';
import { RunningLesson } from './running-lesson.ts';
import { Teacher } from './teacher.ts';

/** Where the learner is. `lesson` is the running lesson, or the start page while none runs. */
type Place =
  | { readonly at: 'lesson' }
  | { readonly at: 'reading'; readonly entry: CatalogEntry; readonly lesson: LoadedLesson['lesson']; readonly isPreview?: true }
  | { readonly at: 'starting'; readonly entry: CatalogEntry }
  | { readonly at: 'broken'; readonly entry: CatalogEntry; readonly problems: readonly string[] };

/** What the window notes of the running lesson. The worker saves the progress with the cluster. */
interface NotedLesson {
  readonly id: string;
  readonly drill: SavedDrill | undefined;
  /** Earlier releases noted none of these. */
  readonly title?: string;
  readonly task?: number;
  readonly hasOwnObjects?: boolean;
}

const IS_RECORDING = 'A lesson is being recorded. Run “Kubelab: Lessons and Teaching… > Stop Recording” first.';
const nextWorkerDelayMs = { page: 300, lesson: 2_000 };

export class Course implements vscode.Disposable {
  readonly tree: LessonsTree;
  readonly progress: ProgressStore;
  readonly teacher: Teacher;
  readonly exams: MockExams;
  readonly #services: CourseServices;
  readonly #catalog: Catalog;
  readonly #panel: PagePanel<Page, FromPage>;
  readonly #layout: Layout;
  readonly #subscriptions: vscode.Disposable;
  #place: Place = { at: 'lesson' };
  #running: RunningLesson | undefined;
  #attempts = 0;
  #isClockWaiting = false;
  #isStarting = false;
  #wasOver = false;
  #restoring: Promise<unknown> = Promise.resolve();

  constructor(services: CourseServices, view: vscode.TreeView<LessonRow>, refreshView: () => void, createLayout?: CreateLayout) {
    const { extension, lab, clusterView } = services;
    const workerFile = shippedPath(extension, 'dist/host/node.cjs');
    const reader = new LessonWorker(workerFile);
    this.#services = services;
    this.#catalog = new Catalog(extension, reader);
    this.#panel = new PagePanel(extension.extensionUri, { type: lessonPageType, name: 'Learn Kubernetes', script: 'lesson.js', titleOf });
    this.#layout = createLayout?.(services, this.#panel) ?? new LessonLayout(services, this.#panel);
    this.progress = new ProgressStore(extension.globalState);
    this.tree = new LessonsTree(view, refreshView);
    const mayRecord = async (): Promise<boolean> => (await this.#mayReplaceWaiting()) && this.#mayReplaceCluster('The recording');
    this.teacher = new Teacher(services, this.#catalog, workerFile, mayRecord);
    const update = (): void => this.#update();
    this.exams = new MockExams({
      services,
      layout: this.#layout,
      progress: this.progress,
      lessons: this.#catalog.builtIn,
      mayReplaceCluster: (subject) => this.#mayReplaceCluster(subject),
      openLesson: (id) => this.open(id),
      onChange: update,
    });
    this.#subscriptions = vscode.Disposable.from(
      this.exams,
      lab.onLesson((state) => {
        if (state !== undefined) this.#running?.take(state);
        else if (this.#running?.isSkipping !== true) this.#endRunning();
      }),
      this.#panel.onMessage((message) => void this.#receive(message)),
      services.terminals.onChange(() => {
        this.#startWaitingClock();
        if (this.#running !== undefined) update();
      }),
      this.#panel.onVisibility(update),
      this.#panel.onClose(() => this.#restoreAfterLesson()),
      this.#catalog.onChange(() => void this.#renewPreview().then(update)),
      createLessonEditor(reader),
      this.progress.onChange(update),
      clusterView.onLessonAnswer((choice) => void this.act({ type: 'answer', choice })),
      vscode.workspace.onDidChangeConfiguration((change) => change.affectsConfiguration('kubelab.analogy') && update()),
      // Another window may have saved progress.
      vscode.window.onDidChangeWindowState(({ focused }) => focused && update()),
      this.#layout,
      reader,
      this.#catalog,
      this.teacher,
    );
    this.#update();
  }

  /** What the lesson page shows now. */
  get page(): Page {
    const place = this.#place;
    switch (place.at) {
      case 'starting':
        return { kind: 'starting', entry: place.entry };
      case 'broken':
        return { kind: 'broken', entry: place.entry, problems: place.problems };
      case 'reading': {
        const { entry, lesson, isPreview } = place;
        const running = this.#running?.isOver === false ? this.#running.entry.title : undefined;
        return {
          kind: 'reading',
          entry,
          lesson,
          record: this.progress.of(entry.id),
          hasClock: this.progress.hasClock,
          running,
          ...(isPreview && { isPreview }),
        };
      }
      case 'lesson':
        return this.#runningPage() ?? this.#startPage();
    }
  }

  get runningKind(): string | undefined {
    return this.#running?.lesson.kind;
  }

  /** Shows a lesson without starting it, or a task of the running one. Without `id`, shows the running lesson or the start page. */
  async open(id?: string, task?: number): Promise<void> {
    const entry = id === undefined ? undefined : this.#catalog.find(id);
    if (this.#isStarting) return this.#reveal();
    if (entry === undefined && this.#running === undefined) await vscode.commands.executeCommand(`${lessonsViewId}.focus`);
    if (entry === undefined || entry.id === this.#running?.entry.id) {
      this.#place = { at: 'lesson' };
      if (task !== undefined) await this.#running?.act({ type: 'showTask', task });
    } else {
      const loaded = await this.#catalog.load(entry.folder);
      if (this.#isStarting) return;
      this.#place = 'lesson' in loaded ? { at: 'reading', entry, lesson: loaded.lesson } : { at: 'broken', entry, ...loaded };
    }
    await this.#reveal();
  }

  /** Shows a teacher the whole text of the lesson that has `file`. The page follows what they type. */
  async preview(file?: string): Promise<void> {
    const entry = await this.teacher.find('Preview a lesson', file);
    const loaded = entry && (await this.#catalog.load(entry.folder, typedText(entry.folder)));
    if (entry === undefined || loaded === undefined || this.#isStarting) return;
    this.#place =
      'lesson' in loaded ? { at: 'reading', entry, lesson: loaded.lesson, isPreview: true } : { at: 'broken', entry, ...loaded };
    await this.#reveal();
  }

  /** While the file has a mistake, the page keeps the last text without one. */
  async #renewPreview(): Promise<void> {
    const place = this.#place;
    const entry = place.at === 'reading' && place.isPreview ? this.#catalog.find(place.entry.id) : undefined;
    if (entry === undefined) return;
    const loaded = await this.#catalog.load(entry.folder, typedText(entry.folder));
    if ('lesson' in loaded && this.#place === place) this.#place = { at: 'reading', entry, lesson: loaded.lesson, isPreview: true };
  }

  /** Replaces the cluster with that of a lesson, at the beginning of one of its tasks. "Continue at task" finds a waiting cluster again. */
  async start(id: string, task: number): Promise<void> {
    const waiting = this.#waitingLesson();
    if (task !== 0 && waiting?.id === id && waiting.task === task) return this.resume(waiting);
    if (await this.#mayReplaceWaiting()) await this.#start(id, task, undefined);
  }

  #waitingLesson(): NotedLesson | undefined {
    return this.#services.keeper.waiting.find((other) => ownerOf(other) === 'lesson')?.lesson as NotedLesson | undefined;
  }

  async #mayReplaceWaiting(): Promise<boolean> {
    const detail = 'You also used it with your own files. Its objects will be lost. Your files are kept.';
    const question = { message: 'Replace the cluster of your last lesson?', detail, action: 'Replace Cluster' };
    return this.#waitingLesson()?.hasOwnObjects !== true || this.#services.confirm(question);
  }

  /** Continues a lesson or an exam task that the user has left. */
  async resume(noted: unknown): Promise<void> {
    if (!(await this.#mayReplaceCluster('The lesson'))) return;
    if (sittingKindOf(noted) === undefined) await this.#reveal();
    await this.continue(noted);
  }

  /** Brings back the user's layout and cluster. The cluster of the lesson or exam task is saved, and waits. */
  async leave(): Promise<void> {
    const { keeper, starter } = this.#services;
    if (this.#isStarting) return;
    if (this.teacher.isRecording) throw new Error(IS_RECORDING);
    const detail = 'It could not be saved, so the objects from your own files will be lost. Your files are kept.';
    const question = { message: 'Stop the cluster of the lesson?', detail, action: 'Stop Cluster' };
    if (!keeper.isKept && this.#running?.hasOwnObjects === true && !(await this.#services.confirm(question))) return;
    if (this.exams.running === 'practice') this.exams.panel.dispose();
    if (ownerOf(keeper.running) === 'lesson') {
      if (this.#running !== undefined) this.#noteLesson(this.#running);
      void starter.stop();
    }
    this.#panel.dispose();
    await Promise.all([this.#restoring, starter.continueOwn()]);
  }

  /** Continues the lesson or exam that ran before a reload or a crash. */
  async continue(noted: unknown): Promise<void> {
    const sitting = sittingKindOf(noted);
    if (sitting !== undefined) return this.exams.continue(sitting);
    const lesson = noted as NotedLesson;
    if (this.#catalog.find(lesson.id) === undefined) await this.#catalog.scan();
    await this.#start(lesson.id, this.progress.of(lesson.id).task, lesson);
  }

  async #start(id: string, task: number, noted: NotedLesson | undefined): Promise<void> {
    const entry = this.#catalog.find(id);
    if (entry === undefined || this.#isStarting) return;
    this.#isStarting = true;
    try {
      if (noted === undefined && !(await this.#mayReplaceCluster(`The ${entry.kind}`))) return;
      this.#place = { at: 'starting', entry };
      await (noted === undefined ? this.#reveal() : this.#update());
      const loaded = await this.#catalog.load(entry.folder, typedText(entry.folder));
      if ('lesson' in loaded) {
        const begin = (): Promise<void> => this.#begin(entry, loaded, task < loaded.lesson.tasks.length ? task : 0, noted);
        await (loaded.lesson.kind === 'drill' ? this.#services.clusterView.whileDrillStarts(begin) : begin());
      } else this.#place = { at: 'broken', entry, problems: loaded.problems };
    } catch (error) {
      this.#place = { at: 'broken', entry, problems: [textOf(error)] };
    } finally {
      this.#isStarting = false;
      this.#update();
    }
  }

  async reset(): Promise<void> {
    if (this.#running !== undefined) await this.start(this.#running.entry.id, 0);
  }

  /** Does what a button of the running lesson's page does. */
  async act(action: LessonAction): Promise<void> {
    await this.open();
    await this.#act(action);
  }

  /** Opens a report about the lesson on the page. It sends nothing. */
  async report(): Promise<void> {
    const { page } = this;
    const running = page.kind === 'running' ? this.#running : undefined;
    if (page.kind === 'start') throw new Error('Open the lesson first. The report will then include your attempt.');
    if (running !== undefined) await saveFiles(running.files.folder);
    const content = reportText({
      entry: page.entry,
      versions: `Kubelab ${(this.#services.extension.extension.packageJSON as { version: string }).version}, VS Code ${vscode.version}`,
      problems: page.kind === 'broken' ? page.problems : [],
      attempt: running && { lesson: running.lesson, state: running.state, commands: running.commands, files: await running.files.read() },
    });
    const document = await vscode.workspace.openTextDocument({ language: 'markdown', content });
    await vscode.window.showTextDocument(document, { viewColumn: await this.#services.columns.forFiles() });
  }

  restorePage(panel: vscode.WebviewPanel): void {
    this.#panel.use(panel);
  }

  dispose(): void {
    this.#subscriptions.dispose();
    this.#running?.dispose();
  }

  async #begin(listed: CatalogEntry, { lesson, folder }: LoadedLesson, task: number, noted: NotedLesson | undefined): Promise<void> {
    const services = this.#services;
    const { lab, keeper, extension } = services;
    // A teacher may have changed the lesson since it was listed.
    const entry = { ...listed, kind: lesson.kind, title: lesson.title, taskTitles: lesson.tasks.map(({ title }) => title) };
    const files = await LearnerFiles.open(globalStorage(extension), entry.id);
    const options = { timeOfDay: true, speed: readSetting(vscode.workspace.getConfiguration(), 'kubelab.speed') };
    services.log('', `# ${entryName(entry)}: ${entry.title}`);
    if (keeper.keepsOwnCluster)
      vscode.window.setStatusBarMessage('Your cluster is saved. Click “Lesson’s cluster” to switch back.', 10_000);
    const keep = (): Promise<unknown> => keeper.open('lesson-cluster', { afresh: noted === undefined });
    const started = lab
      .startLesson({ folder, task, options }, keep)
      .then(async ({ files: changed, isContinued: isKept = false, edition }) => {
        await saveFiles(globalStorage(extension));
        const names = isKept ? [] : await files.replace({ ...lesson.files, ...changed });
        await reloadFiles(files.folder);
        return { isContinued: isKept, replaced: names, played: edition ?? lesson };
      });
    const open = [...lesson.tasks.slice(task), ...lesson.tasks].find((each) => each.open !== undefined)?.open;
    const arrange = async (): Promise<void> => {
      // A solution may write the file, and the learner may have removed it before a reload.
      const isCertain = noted === undefined && (open === undefined || Object.hasOwn(lesson.files, open));
      // A lesson that continues does not open a page that the learner has closed.
      if (!isCertain && (await started).isContinued && !this.#panel.isOpen) return;
      const file = open !== undefined && (isCertain || (await host.files.exists(files.pathOf(open)))) ? files.pathOf(open) : undefined;
      await this.#layout.arrange(files.folder, file, lesson.kind, started);
    };
    const [{ isContinued, replaced, played }] = await Promise.all([started, arrange()]);
    const state = lab.lesson;
    if (state === undefined) throw new Error('The cluster was stopped.');
    this.#running = new RunningLesson({
      services,
      layout: this.#layout,
      entry,
      lesson: played,
      files,
      state,
      replaced,
      drill: isContinued ? noted?.drill : undefined,
      onChange: () => this.#runningChanged(),
    });
    this.#attempts += 1;
    this.#running.hasOwnObjects = isContinued && noted?.hasOwnObjects === true;
    this.#wasOver = isContinued && this.#running.isOver;
    this.#place = { at: 'lesson' };
    // A drill that continues without its page gets no terminal.
    if (this.progress.hasClock && isContinued) this.#running.drill?.startClock();
    this.#isClockWaiting = true;
    this.#startWaitingClock();
    void vscode.commands.executeCommand('setContext', 'kubelab.lesson', lesson.kind);
    this.#runningChanged();
  }

  /** Asks first if the cluster has something that the user made outside a lesson, unless that cluster is kept. */
  async #mayReplaceCluster(subject: string): Promise<boolean> {
    if (this.exams.running === 'exam') throw new Error(EXAM_RUNS);
    await this.exams.leavePractice();
    if (this.teacher.isRecording) throw new Error(IS_RECORDING);
    const { lab, keeper } = this.#services;
    const hasOwnWork = this.#running?.hasOwnObjects ?? (!keeper.keepsOwnCluster && (lab.state?.newest ?? 0) !== 0);
    const detail = `${subject} needs a new cluster. The objects that you have created in this one will be lost. Your files are kept.`;
    return !hasOwnWork || this.#services.confirm({ message: 'Replace your cluster?', detail, action: 'Replace Cluster' });
  }

  /** The clock of a drill starts when its terminal has opened. */
  #startWaitingClock(): void {
    const running = this.#running;
    if (!this.#isClockWaiting || running === undefined || !this.#services.terminals.isReady(host.uriOf(running.files.folder))) return;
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
    this.progress.noteOnLeaving(running.entry.id, running.record);
    void vscode.commands.executeCommand('setContext', 'kubelab.lesson', undefined);
    this.#update();
    this.#restoreAfterLesson();
  }

  /** A learner who closes the page in the middle of a lesson still works in its terminal and its cluster view. */
  #restoreAfterLesson(): void {
    if (this.#panel.isOpen || this.#isStarting || this.#running?.isOver === false || this.exams.running !== undefined) return;
    // The end of the finished lesson's cluster leads here again.
    if (this.#running !== undefined) return void this.leave();
    this.#restoring = saveFiles(globalStorage(this.#services.extension)).then(() => this.#layout.restore());
  }

  #runningChanged(): void {
    const running = this.#running;
    if (running === undefined) return;
    const hasEnded = running.isOver && !this.#wasOver;
    this.#wasOver = running.isOver;
    this.progress.note(running.entry.id, running.record);
    this.#noteLesson(running);
    const page = this.#runningPage();
    if (hasEnded && page !== undefined && !(this.#panel.isVisible && this.#place.at === 'lesson')) void this.#announce(page);
    this.#update();
  }

  #noteLesson({ entry, drill, record, hasOwnObjects }: RunningLesson): void {
    const lesson: NotedLesson = { id: entry.id, drill: drill?.save(), title: entry.title, task: record.task, hasOwnObjects };
    this.#services.keeper.running = { shelf: 'lesson-cluster', lesson };
  }

  async #announce(page: RunningPage): Promise<void> {
    const { next } = page;
    const onwards = next === undefined ? [] : [`Start ${entryName(next)}`];
    const message = `${resultText(page)}.${next === undefined ? '' : ` Next: ${next.title}.`}`;
    const choice = await showInformation(message, ...onwards, 'Show Result');
    if (choice === 'Show Result') await this.open(page.entry.id);
    else if (choice !== undefined && next !== undefined) await this.start(next.id, 0);
  }

  async #receive(message: FromPage): Promise<unknown> {
    switch (message.type) {
      case 'ready':
        return this.#update();
      case 'open':
        return this.open();
      case 'start':
        return this.start(message.id, message.task);
      case 'openTerminal':
        return this.#running && this.#layout.openTerminal(this.#running.files.folder, { preserveFocus: false });
      case 'clock':
        this.progress.hasClock = message.isOn;
        if (this.#place.at === 'lesson') this.#running?.drill?.[message.isOn ? 'startClock' : 'stopClock']();
        return this.#update();
      case 'analogy':
        return writeAnalogy(vscode.workspace.getConfiguration(), message.analogy);
      case 'chooseLesson':
        return vscode.commands.executeCommand(`${lessonsViewId}.focus`);
      case 'ownManifests':
        if (this.#running !== undefined) await this.leave();
        await vscode.commands.executeCommand('kubelab.explorer.focus');
        return vscode.commands.executeCommand('kubelab.openSample');
      case 'leave':
        return this.teacher.isRecording ? this.#panel.dispose() : this.leave();
      case 'report':
        return vscode.commands.executeCommand('kubelab.reportLesson');
      default:
        return this.#act(message);
    }
  }

  async #reveal(): Promise<void> {
    await this.#layout.revealPage();
    this.#update();
  }

  #update(): void {
    const running = this.#runningPage();
    const isPageVisible = this.#panel.isVisible && this.#place.at === 'lesson';
    this.#panel.post(this.page);
    const place = this.#place;
    // Most pages have a button that starts a cluster. The page itself, and the first picture of a running lesson, come first.
    if (this.#panel.isVisible && this.#panel.hasLoaded && !this.#isStarting)
      this.#services.lab.expectStart(nextWorkerDelayMs[running === undefined ? 'page' : 'lesson']);
    // The cluster of a drill has its problems before the drill runs.
    const isDrillStarting = place.at === 'starting' && place.entry.kind === 'drill';
    const examStrip = this.exams.running && { place: 'Exam', title: 'Exam task', hidesCauses: true };
    const strip = isDrillStarting ? { place: 'Starting', title: place.entry.title, hidesCauses: true } : examStrip;
    this.#services.clusterView.showLesson(strip ?? (running && stripOf(running, { isPageVisible })));
    this.tree.update({ entries: this.#catalog.all, records: this.progress.records, running, exams: this.exams.rows });
  }

  #runningPage(): RunningPage | undefined {
    if (this.#running === undefined) return undefined;
    const { page, entry, state } = this.#running;
    const { doneTasks } = this.progress.of(entry.id);
    const playable = this.#catalog.all.filter(({ problems = 0, id }) => problems === 0 || id === entry.id);
    return {
      ...page,
      attempt: this.#attempts,
      missingTerminal: this.#running.isOver ? undefined : this.#services.terminals.whyMissing(host.uriOf(this.#running.files.folder)),
      // The learner has done these tasks before the lesson continued in a new cluster.
      state: {
        ...state,
        tasks: state.tasks.map((task, index) =>
          task.status === 'skipped' && doneTasks.includes(index) ? { ...task, status: 'done' } : task,
        ),
      },
      skipped: state.tasks.filter(({ status }, index) => status === 'skipped' && !doneTasks.includes(index)).length,
      next: nextAfter(entry, playable, this.progress.records),
      analogy: readSetting(vscode.workspace.getConfiguration(), 'kubelab.analogy'),
    };
  }

  #startPage(): Page {
    const { records } = this.progress;
    const lessons = this.#catalog.builtIn.filter(({ kind }) => kind === 'lesson');
    const next = firstOpen(this.#catalog.builtIn, records);
    return {
      kind: 'start',
      next,
      task: records.get(next?.id ?? '')?.task ?? 0,
      finished: finishedCount(lessons, records),
      total: lessons.length,
    };
  }
}

function titleOf(page: Page): string {
  return page.kind === 'start' ? 'Learn Kubernetes' : page.entry.kind === 'drill' ? 'Drill' : 'Lesson';
}
