// Loads the course when the user first needs it. In Node it is a bundle of its own, so that it does not slow down the
// activation.
import { vscode } from '../vscode.ts';
import type { ManualPanel } from '../manual/manual-panel.ts';
import type { Columns } from '../layout/editor-columns.ts';
import { examPageType, homePageType, lessonPageType, lessonsViewId } from '../window/registry.ts';
import type { Course } from './course.ts';
import type { LessonRow } from './lesson-rows.ts';
import type { CourseServices } from './services.ts';
import { untilWindowCloses } from '../explorer/tree-changes.ts';
import type { Layout } from '../layout/layout.ts';

export type LoadCourse = () => typeof Course;

/** Replaces the way in which the extension arranges the editor groups of VS Code. */
export interface Arrangement {
  readonly columns: Columns;
  readonly createLayout: (services: CourseServices) => Layout;
  readonly manual: Pick<ManualPanel, 'show' | 'dispose'>;
}

export class CourseLoader implements vscode.Disposable {
  readonly #loadCourse: LoadCourse;
  readonly #services: () => CourseServices;
  readonly #changes = new vscode.EventEmitter<undefined>();
  readonly #view: vscode.TreeView<LessonRow>;
  readonly #subscriptions: vscode.Disposable[];
  #course: Course | undefined;

  constructor(loadCourse: LoadCourse, services: () => CourseServices) {
    this.#loadCourse = loadCourse;
    this.#services = services;
    this.#view = vscode.window.createTreeView<LessonRow>(lessonsViewId, {
      treeDataProvider: {
        onDidChangeTreeData: untilWindowCloses(() => services().lab, this.#changes.event),
        getChildren: (row) => [...(row?.children ?? this.load().tree.rows)],
        getTreeItem: (row) => this.load().tree.item(row),
        getParent: (row) => this.load().tree.parent(row),
      },
    });
    // The course underlines the problems in the file of a lesson or a path.
    const loadFor = ({ uri }: vscode.TextDocument): void => {
      if (/(?:\/lesson|\.path)\.yaml$/.test(uri.path)) this.load();
    };
    this.#subscriptions = [
      this.#view,
      this.#changes,
      vscode.workspace.onDidOpenTextDocument(loadFor),
      vscode.window.registerWebviewPanelSerializer(lessonPageType, {
        deserializeWebviewPanel: (panel) => Promise.resolve(this.load().panel.use(panel)),
      }),
      vscode.window.registerWebviewPanelSerializer(examPageType, {
        deserializeWebviewPanel: (panel) => Promise.resolve(this.load().exams.panel.use(panel)),
      }),
      vscode.window.registerWebviewPanelSerializer(homePageType, {
        deserializeWebviewPanel: (panel) => Promise.resolve(this.load().home.panel.use(panel)),
      }),
    ];
    queueMicrotask(() => vscode.workspace.textDocuments.forEach(loadFor));
  }

  get loaded(): Course | undefined {
    return this.#course;
  }

  load(): Course {
    this.#course ??= new (this.#loadCourse())(this.#services(), this.#view, () => this.#changes.fire(undefined));
    return this.#course;
  }

  dispose(): void {
    this.#course?.dispose();
    vscode.Disposable.from(...this.#subscriptions).dispose();
  }
}
