// The places of the page: the course, an exam, a link and the playground. It fills the areas for each, and returns there after a reload.
import type * as api from 'vscode';
import { entryName } from '../../../webview/lesson/protocol.ts';
import type { App } from '../../app.ts';
import { EXAM_RUNS } from '../../exams/mock-exams.ts';
import { sittingKindOf } from '../../exams/running-exam.ts';
import { examPageType, lessonPageType, rehearsalPageType } from '../../views/registry.ts';
import { vscode } from '../../vscode.ts';
import { WORKSPACE } from '../files/paths.ts';
import type { Shell } from '../shell.ts';
import { Uri, ViewColumn } from '../values/api-values.ts';
import type { Tab } from './pane.ts';

type Place = 'course' | 'exam' | 'playground' | 'link';

const PLACE = 'page.place';
/** The paths of the playground's open files. The last one is in front. */
const OPEN_FILES = 'page.openFiles';
const SAMPLE = 'first-app.yaml';

export class Places {
  readonly #shell: Shell;
  readonly #app: () => App;
  readonly #memory: api.Memento;
  readonly #files: Tab;
  #place: Place | undefined;
  #folder: api.Uri | undefined;

  constructor(shell: Shell, app: () => App) {
    const { context, filesTab, editors } = shell.workspace;
    this.#shell = shell;
    this.#app = app;
    this.#memory = context.workspaceState;
    this.#files = { label: 'Files', rank: 1, element: filesTab.element };
    shell.frame.side.add(this.#files);
    shell.panels.onClose((type) => type === examPageType && queueMicrotask(() => void this.leave('exam').catch(shell.report)));
    editors.onDidChangeTabs(() => this.#noteOpenFiles());
  }

  /** The place that the address names, or else the one before the reload, or else the first lesson that is not finished. */
  async showFirst(): Promise<void> {
    const { keeper, course, clusterView, ensureCluster } = this.#app();
    const { panels, header } = this.#shell;
    const noted = keeper.running?.lesson;
    const saved = this.#memory.get<Place>(PLACE);
    if (noted !== undefined) {
      if (sittingKindOf(noted) === undefined) {
        clusterView.show(true);
        await panels.restore(lessonPageType, 'Lesson');
      }
      await ensureCluster();
    } else if (keeper.running !== undefined && location.hash !== '') await ensureCluster();
    if ((await this.followAddress()) || this.#place !== undefined) return;
    if (keeper.linkFolder !== undefined) return this.showLink(Uri.file(keeper.linkFolder), undefined);
    if (saved === 'exam') {
      await panels.restore(examPageType, 'Mock Exam');
      this.#place = saved;
      this.#shell.frame.setPurpose(saved);
      return header.setPlace('Mock exam');
    }
    const { page } = course.load();
    if (saved === 'playground' || keeper.running !== undefined || page.kind !== 'start' || page.next === undefined)
      return this.#showPlayground();
    await this.#startLesson(page.next.id);
  }

  get isShown(): boolean {
    return this.#place !== undefined;
  }

  /** Shows the place of the cluster that ran before a link. */
  showAgain(): Promise<void> {
    this.#place = undefined;
    return this.showFirst();
  }

  /** Follows `#lesson=ID` and `#playground` once, so that a reload stays where the user has gone since. False if it goes nowhere. */
  async followAddress(): Promise<boolean> {
    const wishes = new URLSearchParams(location.hash.slice(1));
    const id = wishes.get('lesson');
    if (id === null && !wishes.has('playground')) return false;
    history.replaceState(null, '', location.href.split('#')[0]);
    if (!(await this.#mayLeaveFor(id))) return false;
    await (id === null ? this.#showPlayground() : this.#startLesson(id));
    const { page } = this.#app().course.load();
    const isFound = id === null || (page.kind !== 'start' && page.entry.id === id);
    if (!isFound)
      void this.#shell.messages.show('warning', `The lesson “${id.slice(0, 100)}” did not start. Choose one in the menu at the top.`);
    return isFound;
  }

  async showLesson(folder: Uri, file: Uri | undefined, kind: 'lesson' | 'drill'): Promise<void> {
    const { course, clusterView, terminals } = this.#app();
    const { frame, workspace } = this.#shell;
    const { page } = course.load();
    frame.setPurpose(kind);
    await this.#enter('course', page.kind === 'start' ? 'Course' : `${entryName(page.entry)}: ${page.entry.title}`, folder);
    clusterView.show(true);
    frame.bringToFront(frame.side);
    if (file !== undefined) await workspace.editors.show(file, { preview: false, preserveFocus: true });
    await terminals.open({ folder, preserveFocus: true });
  }

  async showLink(folder: api.Uri, file: api.Uri | undefined): Promise<void> {
    const { clusterView, terminals } = this.#app();
    const { frame, workspace } = this.#shell;
    frame.setPurpose('playground');
    clusterView.show(true);
    await this.#enter('link', 'Shared link', folder);
    frame.side.show(this.#files, { preserveFocus: true });
    if (file !== undefined) await workspace.editors.show(Uri.file(file.path), { preview: false, preserveFocus: true });
    await terminals.open({ folder, preserveFocus: true });
  }

  async showExam(folder: api.Uri): Promise<void> {
    const { course, clusterView, terminals } = this.#app();
    const { frame } = this.#shell;
    frame.setPurpose('exam');
    clusterView.close();
    await this.#enter('exam', course.load().exams.running === 'exam' ? 'Mock exam' : 'Exam task', folder);
    await terminals.open({ folder, viewColumn: ViewColumn.Two, editor: 'terminal' });
    frame.bringToFront(frame.side);
  }

  /** Asks first if that ends a link with changed files. */
  async openPlayground(): Promise<void> {
    if (await this.#app().links().mayLeave()) await this.#showPlayground();
  }

  /** For a link that Stop Cluster or a preset has ended. A lesson, an exam and another link show their own places. */
  async leaveLink(): Promise<void> {
    const { running } = this.#app().keeper;
    if (this.#place !== 'link') return;
    // A terminal would start the cluster that the user has just stopped.
    if (running === undefined) await this.#enterPlayground();
    else if (running.shelf === 'cluster') await this.#showPlayground();
  }

  /** If the user has closed the page of this place, the playground follows. */
  async leave(place: 'course' | 'exam'): Promise<void> {
    const isOpen = this.#shell.panels.get(place === 'exam' ? examPageType : lessonPageType) !== undefined;
    // A link that opens has stopped the lesson, and shows its own place soon.
    if (place !== this.#place || isOpen || this.#app().keeper.running?.link?.isOpening === true) return;
    this.#place = undefined;
    await this.#showPlayground();
  }

  /** A lesson or an exam first gets its own terminal back. An exam has no second one. */
  async addTerminal(): Promise<void> {
    const { terminals } = this.#app();
    const folder = this.#folder;
    if (folder !== undefined && (this.#place === 'exam' || !terminals.has(folder))) await terminals.open({ folder });
    else await this.#shell.commands.execute('workbench.action.terminal.new');
  }

  /** On a phone, the lesson covers the picture and the terminal below it. */
  uncoverTerminal(): void {
    this.#shell.frame.bringToFront(this.#shell.frame.picture);
  }

  /** The lesson or exam that runs. */
  get #noted(): { readonly id?: string } | undefined {
    return this.#app().keeper.running?.lesson as { readonly id?: string } | undefined;
  }

  /** An address may come from a stranger. `id`: the lesson that it names. The playground's cluster is kept, so it needs no question. */
  async #mayLeaveFor(id: string | null): Promise<boolean> {
    const { keeper, confirm } = this.#app();
    const noted = this.#noted;
    if (sittingKindOf(noted) === 'exam') throw new Error(EXAM_RUNS);
    if (noted === undefined ? keeper.linkFolder === undefined : noted.id === id) return true;
    return confirm({
      message: `Open ${id === null ? 'the playground' : 'another lesson'}?`,
      detail:
        id === null && noted !== undefined
          ? 'The current cluster is saved, so you can switch back to it.'
          : 'Opening this address stops the current cluster. Your finished tasks are kept, but your work on the current one will be lost.',
      action: 'Open It',
    });
  }

  /** Leaves a lesson or a link, and shows the user's own cluster. */
  async #showPlayground(): Promise<void> {
    const { keeper, starter, terminals } = this.#app();
    await this.#enterPlayground();
    if (keeper.running?.lesson !== undefined || keeper.linkFolder !== undefined) await starter.stop();
    await terminals.open({ folder: Uri.file(WORKSPACE), preserveFocus: true });
  }

  /** Shows the files that were open. The first visit gets a sample. */
  async #enterPlayground(): Promise<void> {
    const { course, clusterView } = this.#app();
    const { frame } = this.#shell;
    const { exams } = course.load();
    if (exams.running === 'exam') throw new Error(EXAM_RUNS);
    const folder = Uri.file(WORKSPACE);
    const paths = this.#memory.get<readonly string[]>(OPEN_FILES) ?? (await this.#addSample());
    await exams.leavePractice();
    frame.setPurpose('playground');
    clusterView.show(true);
    await this.#enter('playground', 'Playground', folder);
    frame.side.show(this.#files, { preserveFocus: true });
    // Another tab may have deleted a file.
    for (const path of paths)
      await this.#shell.workspace.editors.show(Uri.file(path), { preview: false, preserveFocus: true }).catch(() => undefined);
  }

  async #startLesson(id: string): Promise<void> {
    const { course: loader, clusterView, lab } = this.#app();
    const course = loader.load();
    // The lesson's page may show another lesson, which the user only reads.
    const isRunning = lab.lesson !== undefined && this.#noted?.id === id;
    // The cluster's worker loads while another one reads the lesson.
    lab.expectStart();
    clusterView.show(true);
    await (isRunning ? course.open(id) : course.start(id, course.progress.of(id).task));
  }

  /** Closes what belongs to another place, or to another lesson. */
  async #enter(place: Place, title: string, folder: api.Uri): Promise<void> {
    const { header, panels, frame, terminals, debug, workspace } = this.#shell;
    const isMove = this.#folder !== undefined && this.#folder.path !== folder.path;
    this.#place = place;
    this.#folder = folder;
    void this.#memory.update(PLACE, place);
    header.setPlace(title);
    if (place !== 'course') panels.get(lessonPageType)?.dispose();
    if (place === 'exam') frame.side.remove(this.#files);
    else {
      panels.get(examPageType)?.dispose();
      frame.side.add(this.#files);
      workspace.filesTab.showFolder(place === 'playground' ? undefined : folder);
    }
    if (!isMove) return;
    debug.disconnect();
    panels.get(rehearsalPageType)?.dispose();
    this.#app().terminals.close();
    for (const terminal of terminals.all) terminal.dispose();
    await workspace.editors.close(workspace.editors.tabs.filter(({ editor }) => !editor.document.uri.path.startsWith(`${folder.path}/`)));
  }

  async #addSample(): Promise<readonly string[]> {
    const { fs } = vscode.workspace;
    if ((await fs.readDirectory(Uri.file(WORKSPACE))).length > 0) return [];
    const sample = await fs.readFile(Uri.joinPath(this.#shell.workspace.context.extensionUri, 'walkthroughs', 'samples', SAMPLE));
    await fs.writeFile(Uri.file(`${WORKSPACE}/${SAMPLE}`), sample);
    return [`${WORKSPACE}/${SAMPLE}`];
  }

  #noteOpenFiles(): void {
    if (this.#place !== 'playground') return;
    const { tabs, visible } = this.#shell.workspace.editors;
    const uris = [...tabs.map(({ editor }) => editor), ...visible].map(({ document }) => document.uri);
    void this.#memory.update(
      OPEN_FILES,
      uris.filter(({ scheme, path }) => scheme === 'file' && path.startsWith(`${WORKSPACE}/`)).map(({ path }) => path),
    );
  }
}
