// Knows all lessons, drills and paths: those of the extension from the indexes that the build writes, and those in the
// workspace.
import { shownText } from '../../lab-cluster/base/text/file-text.ts';
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import { hasPath, readIndex, shippedPath } from '../host/places.ts';
import { courseIndexOf } from '../../lab-cluster/features/paths/course-index.ts';
import type { CourseIndex, PathFile } from '../../lab-cluster/features/paths/course-types.ts';
import type { Lesson, LessonFolder, TaskEntry } from '../../lab-cluster/index.ts';
import type { CourseEntry } from '../../webview/lesson/protocol.ts';
import { hasLessonKeys, isLessonFile } from '../editor/lesson-file.ts';
import { Emitter } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import { throttle } from '../lab/throttle.ts';
import { readLessonFolder } from './folder-files.ts';
import { isInside } from './folder-paths.ts';
import type { LessonWorker } from './lesson-worker.ts';
import { problemOffset } from './problem-place.ts';
import { pathSuffix, readWorkspacePaths } from './workspace-paths.ts';
import type { LabClient } from '../lab/lab-client.ts';

export interface CatalogEntry extends CourseEntry {
  readonly folder: string;
  /** The example of an answer has these in place of a folder. */
  readonly texts?: LessonFolder;
  /** For a drill: the name of the lesson that teaches it. */
  readonly lesson?: string | undefined;
  /** How many problems a lesson of the workspace has. */
  readonly problems?: number;
}

export interface LoadedLesson {
  readonly lesson: Lesson;
  readonly folder: LessonFolder;
}

interface LessonFindings {
  readonly problems: readonly string[];
  readonly warnings?: readonly string[];
}

export const lessonFile = 'lesson.yaml';
const maxWorkspaceLessons = 200;
const rescanMs = 500;

export class Catalog implements vscode.Disposable {
  /** The latest example. It can be found, but no list has it. */
  example: CatalogEntry | undefined;
  readonly builtIn: readonly CatalogEntry[];
  readonly tasks: readonly TaskEntry[];
  readonly #paths: readonly PathFile[];
  readonly #worker: LessonWorker;
  readonly #changes = new Emitter<void>();
  readonly #diagnostics = vscode.languages.createDiagnosticCollection('kubelab lessons');
  readonly #subscriptions: { dispose(): void }[];
  /** The result of each lesson's last check. It is valid until a file of the lesson changes. */
  readonly #checked = new Map<string, LessonFindings>();
  #workspace: readonly CatalogEntry[] = [];
  #workspacePaths: readonly PathFile[] = [];
  #index: CourseIndex | undefined;
  #scanning = Promise.resolve();
  /** A start or reset reads its lesson again. */
  #lastLoaded: LoadedLesson | undefined;

  constructor(extension: vscode.ExtensionContext, worker: LessonWorker) {
    this.#worker = worker;
    const index = readIndex(extension, 'course') as readonly CatalogEntry[];
    this.builtIn = index.map((entry) => ({ ...entry, folder: shippedPath(extension, entry.folder) }));
    this.tasks = readIndex(extension, 'exam-tasks') as readonly TaskEntry[];
    this.#paths = readIndex(extension, 'paths') as readonly PathFile[];
    const rescan = throttle(rescanMs, () => void this.scan());
    // A moved or deleted folder is reported without its files, so this watches everything.
    const watcher = vscode.workspace.createFileSystemWatcher('**');
    const changed = (uri: vscode.Uri): void => {
      const file = host.pathOf(uri);
      const touched = this.#workspace.filter(
        ({ folder }) => folder === file || isInside(folder, file) || isInside(file, folder),
      );
      for (const { id } of touched) this.#checked.delete(id);
      if (touched.length > 0 || host.path.basename(file) === lessonFile || file.endsWith(pathSuffix)) rescan();
    };
    this.#subscriptions = [
      rescan,
      watcher,
      watcher.onDidChange(changed),
      watcher.onDidDelete(changed),
      watcher.onDidCreate((uri) =>
        host.path.extname(host.pathOf(uri)) === '' && !/[/\\](?:\.|node_modules)/.test(host.pathOf(uri))
          ? rescan()
          : changed(uri),
      ),
      vscode.workspace.onDidChangeTextDocument(
        ({ document }) => (isLessonFile(document) || document.uri.path.endsWith(pathSuffix)) && changed(document.uri),
      ),
      vscode.workspace.onDidChangeWorkspaceFolders(() => rescan()),
      this.#diagnostics,
    ];
    rescan();
  }

  readonly onChange = this.#changes.event;

  get workspace(): readonly CatalogEntry[] {
    return this.#workspace;
  }

  get all(): readonly CatalogEntry[] {
    return [...this.builtIn, ...this.#workspace];
  }

  /** A lesson with problems is left out. */
  get index(): CourseIndex {
    const entries = this.all.filter(({ problems = 0 }) => problems === 0);
    const shipped = this.#paths.filter(({ name }) => !this.#workspacePaths.some((own) => own.name === name));
    return (this.#index ??= courseIndexOf({
      entries,
      tasks: this.tasks,
      paths: [...shipped, ...this.#workspacePaths],
    }));
  }

  find(id: string): CatalogEntry | undefined {
    return [...this.all, this.example].find((entry) => entry?.id === id);
  }

  /**
   * `typed`: the text of a lesson.yaml with changes that are not saved. Pass `lab` for a lesson that is about to start.
   */
  async load(
    source: string | LessonFolder,
    typed?: string,
    lab?: LabClient,
  ): Promise<LoadedLesson | { readonly problems: readonly string[] }> {
    try {
      const folder = typeof source === 'string' ? await readLessonFolder(source, typed) : source;
      if (this.#lastLoaded !== undefined && JSON.stringify(this.#lastLoaded.folder) === JSON.stringify(folder))
        return this.#lastLoaded;
      const read = await (lab?.readLesson({ folder }) ?? this.#worker.call('readLesson', { folder }));
      return 'lesson' in read ? (this.#lastLoaded = { lesson: read.lesson, folder }) : read;
    } catch (error) {
      return { problems: [textOf(error)] };
    }
  }

  /** Underlines the problems and warnings that the teacher's check has found. */
  noteCheck(id: string, findings: LessonFindings): Promise<void> {
    this.#checked.set(id, findings);
    return this.scan();
  }

  /** Reads the lessons of the workspace again. */
  scan(): Promise<void> {
    this.#scanning = this.#scanning.catch(() => undefined).then(() => this.#scan());
    return this.#scanning;
  }

  dispose(): void {
    vscode.Disposable.from(...this.#subscriptions).dispose();
  }

  async #scan(): Promise<void> {
    const files = await host.findFiles(`**/${lessonFile}`, '**/node_modules/**', maxWorkspaceLessons);
    const sorted = files.filter(hasPath).sort((a, b) => (a.path < b.path ? -1 : 1));
    const read = (await Promise.all(sorted.map((file) => this.#read(file)))).filter((each) => each !== undefined);
    this.#workspace = read.map(({ entry }) => entry);
    const paths = await readWorkspacePaths(this.#worker, () =>
      courseIndexOf({ entries: this.all, tasks: this.tasks, paths: this.#paths }),
    );
    this.#workspacePaths = paths.flatMap(({ path }) => path ?? []);
    this.#index = undefined;
    this.#diagnostics.clear();
    for (const path of paths) this.#diagnostics.set(path.file, diagnosticsOf(path.text, path));
    for (const { file, diagnostics } of read) this.#diagnostics.set(file, diagnostics);
    this.#changes.fire();
  }

  async #read(file: vscode.Uri) {
    const folder = host.path.dirname(host.pathOf(file));
    const id = `workspace/${posix.dirname(vscode.workspace.asRelativePath(file, true))}`;
    const typed = typedText(folder);
    const loaded = await this.load(folder, typed);
    const text = typed ?? (await savedText(file));
    // Other tools use the same file name.
    if ('problems' in loaded && !hasLessonKeys(text) && this.find(id) === undefined) return undefined;
    const findings: LessonFindings = 'problems' in loaded ? loaded : (this.#checked.get(id) ?? { problems: [] });
    const unread = {
      kind: 'lesson',
      title: host.path.basename(folder),
      chapter: '',
      summary: '',
      minutes: 0,
      exams: [],
      tasks: [],
    } as const;
    const { kind, title, chapter, summary, minutes, exams, tasks } = 'lesson' in loaded ? loaded.lesson : unread;
    const taskTitles = tasks.map((task) => task.title);
    const entry = {
      id,
      folder,
      number: 0,
      kind,
      title,
      chapter,
      summary,
      minutes,
      exams,
      taskTitles,
      problems: findings.problems.length,
    };
    const optionalTasks = 'lesson' in loaded ? loaded.lesson.tasks.filter(({ isOptional }) => isOptional).length : 0;
    const lesson = 'lesson' in loaded ? loaded.lesson.lesson : undefined;
    const project = 'lesson' in loaded ? loaded.lesson.project?.name : undefined;
    return { file, entry: { ...entry, optionalTasks, lesson, project }, diagnostics: diagnosticsOf(text, findings) };
  }
}

/** The text of a folder's lesson.yaml, if it has changes that are not saved. */
export function typedText(folder: string): string | undefined {
  return vscode.workspace.textDocuments
    .find(({ uri, isDirty }) => isDirty && host.pathOf(uri) === host.path.join(folder, lessonFile))
    ?.getText();
}

function savedText(file: vscode.Uri): Thenable<string> {
  return vscode.workspace.fs.readFile(file).then(shownText, () => '');
}

function diagnosticsOf(text: string, { problems, warnings = [] }: LessonFindings): vscode.Diagnostic[] {
  const lines = text.split('\n');
  return [...problems, ...warnings].map((problem, index) => {
    const severity = index < problems.length ? vscode.DiagnosticSeverity.Error : vscode.DiagnosticSeverity.Warning;
    const before = text.slice(0, problemOffset(text, problem)).split('\n');
    const line = before.length - 1;
    const range = new vscode.Range(line, before[line]?.length ?? 0, line, lines[line]?.trimEnd().length ?? 0);
    return Object.assign(new vscode.Diagnostic(range, problem.replace(/^lesson\.yaml: /, ''), severity), {
      source: 'kubelab',
    });
  });
}
