// Builds the parts of the course, which load together on first use, and connects them.
import { chosenPath, whereToContinue } from '../../lab-cluster/features/paths/path-state.ts';
import type { FromPage, Page, RunningPage } from '../../webview/lesson/protocol.ts';
import type { ResumeOptions } from '../activity/activities.ts';
import type { ExamActivity, ExampleActivity, LessonActivity } from '../activity/activity.ts';
import type { Destination } from '../activity/destination.ts';
import { MockExams } from '../exams/mock-exams.ts';
import { Homework } from '../hand-in/homework.ts';
import { Home } from '../home/home.ts';
import { shippedPath } from '../host/places.ts';
import { vscode } from '../vscode.ts';
import { lessonPageType } from '../window/registry.ts';
import { Catalog } from './catalog.ts';
import { CurrentLesson } from './current-lesson.ts';
import { createLessonEditor } from './lesson-editor.ts';
import { LessonPage } from './lesson-page.ts';
import { LessonPreparer } from './lesson-preparer.ts';
import { LessonRoutes } from './lesson-routes.ts';
import type { LessonRow } from './lesson-rows.ts';
import { LessonWorker } from './lesson-worker.ts';
import { LessonsTree } from './lessons-tree.ts';
import { likelyStart } from './likely-start.ts';
import { Detours } from './milestones/detours.ts';
import { PagePanel } from './page-panel.ts';
import { type Place, titleOf } from './place.ts';
import { ProgressStore } from './progress-store.ts';
import type { CourseServices } from './services.ts';
import { Teacher } from './teacher.ts';

export class Course implements vscode.Disposable {
  readonly tree: LessonsTree;
  readonly progress: ProgressStore;
  readonly homework: Homework;
  readonly teacher: Teacher;
  readonly exams: MockExams;
  readonly home: Home;
  readonly lesson: LessonPage;
  readonly panel: PagePanel<Page, FromPage>;
  readonly #catalog: Catalog;
  readonly #current: CurrentLesson;
  readonly #routes: LessonRoutes;
  readonly #preparer: LessonPreparer;
  readonly #subscriptions: vscode.Disposable;

  constructor(services: CourseServices, view: vscode.TreeView<LessonRow>, refreshView: () => void) {
    const { extension } = services;
    const workerFile = shippedPath(extension, 'dist/host/node.cjs');
    const reader = new LessonWorker(workerFile);
    this.#catalog = new Catalog(extension, reader);
    this.progress = new ProgressStore(extension);
    this.tree = new LessonsTree(view, refreshView);
    this.teacher = new Teacher(services, this.#catalog, workerFile);
    const kind = { type: lessonPageType, name: 'Lesson', script: 'lesson.js', titleOf };
    this.panel = new PagePanel(extension.extensionUri, kind);
    const shared = {
      services,
      catalog: this.#catalog,
      progress: this.progress,
      handIns: () => this.homework.handIns,
      running: () => this.#current.running,
      show: (place: Place) => this.lesson.show(place),
      onChange: () => this.lesson.update(),
    };
    this.#current = new CurrentLesson({
      ...shared,
      onFinish: () => void this.lesson.announceResult(),
      onEnd: (ended) => this.lesson.showEnded(ended),
    });
    this.#routes = new LessonRoutes({
      ...shared,
      panel: this.panel,
      returnHome: (route) => this.home.returnTo(route),
      begin: (lesson) => this.lesson.begin(lesson),
    });
    this.#preparer = new LessonPreparer(services, this.#catalog, (id) => this.#routes.importedWork(id));
    const detours = new Detours({ ...shared, routes: this.#routes });
    this.exams = new MockExams({
      ...shared,
      openLesson: (id) => this.lesson.open(id),
      openRoute: (hash) => this.home.open(hash),
    });
    this.home = new Home({
      ...shared,
      exams: this.exams,
      toExample: (subject, task, cameFrom) => this.#routes.toExample(subject, task, cameFrom),
      openStep: (step) => this.lesson.openStep(step),
      runningStep: () => this.lesson.runningStep,
    });
    this.homework = new Homework({
      ...shared,
      home: this.home,
      showRunning: () => this.lesson.open(),
      start: (id, task) => this.lesson.start(id, task),
    });
    this.lesson = new LessonPage({
      ...shared,
      panel: this.panel,
      current: this.#current,
      routes: this.#routes,
      detours,
      teacher: this.teacher,
      exams: this.exams,
      home: this.home,
      onUpdate: (running) => {
        this.#prepareLikelyStart();
        this.#updateTree(running);
      },
    });
    this.#subscriptions = vscode.Disposable.from(
      this.homework,
      this.exams,
      this.home,
      this.lesson,
      this.home.panel.onVisibility(() => this.#prepareLikelyStart()),
      // Another window may have saved progress.
      vscode.window.onDidChangeWindowState(({ focused }) => focused && this.progress.readAgain()),
      createLessonEditor(reader),
      reader,
      this.#preparer,
      this.#catalog,
      this.teacher,
      this.#current,
    );
    this.lesson.update();
  }

  /** The way back to a lesson or an exam that has waited, or that ran before a reload. */
  resume(to: LessonActivity | ExampleActivity | ExamActivity, how: ResumeOptions): Promise<Destination | undefined> {
    return to.kind === 'exam' ? this.exams.toSaved(to.sitting) : this.#routes.toSaved(to, how);
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  #updateTree(running: RunningPage | undefined): void {
    const { index, all: entries } = this.#catalog;
    const { learner, records } = this.progress;
    const path = chosenPath(index, learner);
    const nextId = whereToContinue(index, learner)?.step.recordId;
    const facts = { entries, records, path, nextId, running, exams: this.exams.rows };
    this.tree.update(facts, { isArranging: this.lesson.isArranging });
  }

  #prepareLikelyStart(): void {
    const facts = {
      page: this.panel.isVisible ? this.lesson.page : undefined,
      isHomeVisible: this.home.panel.isVisible,
      index: this.#catalog.index,
      learner: this.progress.learner,
      runningId: this.#current.running?.entry.id,
    };
    const isBusy = this.lesson.isArranging || this.exams.running !== undefined;
    this.#preparer.expect(isBusy ? undefined : likelyStart(facts));
  }
}
