// The places of the page: the course, an exam, a link and the playground. It fills the areas for each, and returns
// there after a reload.
import type * as api from 'vscode';
import {
  type Activity,
  hasLesson,
  isOwn,
  isStopped,
  linkOf,
  NO_CLUSTER,
  needsCourse,
} from '../../activity/activity.ts';
import type { Destination, Steps } from '../../activity/destination.ts';
import type { App } from '../../app.ts';
import type { GuidingPage, TourScene } from '../../layout/layout.ts';
import { showsObject } from '../../window/object-documents.ts';
import {
  appPageType,
  eventsPageType,
  examPageType,
  lessonPageType,
  rehearsalPageType,
  tourPageType,
} from '../../window/registry.ts';
import { vscode } from '../../vscode.ts';
import { OPENED_LINK, PLAYGROUND } from '../early/address.ts';
import type { Work } from '../early/header.ts';
import { WORKSPACE } from '../files/paths.ts';
import type { Shell } from '../shell.ts';
import { EventEmitter, Uri, ViewColumn } from '../values/api-values.ts';
import type { Tab } from './pane.ts';
import { prepareApply } from '../../project/stand-in-offers.ts';

type Place = 'course' | 'exam' | 'playground' | 'link';

const PLACE = 'page.place';
/** The paths of the playground's open files. The last one is in front. */
const OPEN_FILES = 'page.openFiles';
const OPEN_OBJECTS = 'page.openObjects';
const HAS_TOUR = 'page.hasTour';
/** No file or terminal belongs to this folder. */
const NO_FOLDER = Uri.file('/nowhere');
const SAMPLE = 'first-app.yaml';

/** The tabs of the playground that show objects of the cluster, such as Describe and Edit. */
interface OpenObjects {
  readonly uris: readonly string[];
  /** Whether the last one covers the files. */
  readonly isInFront: boolean;
}

export class Places {
  readonly #shell: Shell;
  readonly #app: () => App;
  readonly #memory: api.Memento;
  readonly #files: Tab;
  readonly #changes = new EventEmitter<void>();
  readonly #emptied = new EventEmitter<void>();
  #place: Place | undefined;
  #folder: api.Uri | undefined;

  readonly onChange = this.#changes.event;
  /** Fires when the user has closed the last page, and no cluster of theirs follows. */
  readonly onEmpty = this.#emptied.event;

  constructor(shell: Shell, app: () => App) {
    const { context, filesTab, editors } = shell.workspace;
    this.#shell = shell;
    this.#app = app;
    this.#memory = context.workspaceState;
    this.#files = { label: 'Files', rank: 1, element: filesTab.element };
    shell.frame.side.add(this.#files);
    shell.frame.fitEditorBelow(filesTab.content);
    shell.panels.onClose(
      (type) => type === examPageType && queueMicrotask(() => void this.#afterExamPage().catch(shell.report)),
    );
    shell.panels.onClose(() => setTimeout(() => void this.#reportIfEmpty()));
    shell.panels.onWork(() => this.#changes.fire());
    editors.onDidChangeTabs(() => this.#noteOpenFiles());
  }

  get isEmpty(): boolean {
    return this.#place === undefined && !this.#shell.panels.hasPage;
  }

  /** Undefined on the way from one place to another. */
  get work(): Work | undefined {
    const { panels } = this.#shell;
    if (panels.hasPage) return panels.work;
    const isCopy = linkOf(this.#activity)?.isCopy === true;
    if (this.#place === 'link') return { address: OPENED_LINK, title: isCopy ? 'Replayed copy' : 'Shared link' };
    return this.#place === 'playground' || this.#place === undefined
      ? { address: PLAYGROUND, title: 'Playground' }
      : undefined;
  }

  /** The pages before and after a mock exam have no cluster, and the exam itself allows no link. */
  get canShare(): boolean {
    return this.#place !== undefined && this.work?.address.startsWith('#/exam/') === false;
  }

  /** Fills the areas for the lesson, the exam or the link that ran before. */
  async restore(): Promise<void> {
    const { clusterView, ensureCluster } = this.#app();
    if (!needsCourse(this.#activity)) return this.showOpenedLink();
    if (hasLesson(this.#activity)) {
      clusterView.show(true);
      await this.#shell.panels.restore(lessonPageType, 'Lesson');
    }
    await ensureCluster();
    await this.#app().activities.settled;
  }

  /** False unless the score of an exam was shown before the reload. */
  async restoreScore(): Promise<boolean> {
    if (!this.isEmpty || this.#memory.get<Place>(PLACE) !== 'exam') return false;
    this.#place = 'exam';
    this.#shell.frame.setPurpose('exam');
    await this.#shell.panels.restore(examPageType, 'Mock Exam');
    return true;
  }

  /** Shows the playground, if its cluster has continued without it. */
  async showOwnCluster(): Promise<void> {
    if (this.#place === undefined && isOwn(this.#activity) && !isStopped(this.#activity)) await this.#showPlayground();
  }

  async showOpenedLink(): Promise<void> {
    const { linkFolder } = this.#app().activities;
    if (linkFolder !== undefined) await this.showLink(Uri.file(linkFolder), undefined);
  }

  /** Shows the place of the cluster that ran before a link. A lesson or an exam shows its own. */
  async showAgain(): Promise<void> {
    this.#place = undefined;
    await this.showOpenedLink();
    await this.showOwnCluster();
    this.#changes.fire();
    if (this.isEmpty) this.#emptied.fire();
  }

  async mayLeaveLink(): Promise<boolean> {
    const link = linkOf(this.#activity);
    if (link === undefined || link.isCopy) return true;
    const detail = 'Opening this address stops the cluster of the link. Its objects will be lost.';
    return this.#app().confirm({ message: 'Leave the link’s cluster?', detail, action: 'Open It' });
  }

  async showLesson(folder: Uri, file: Uri | undefined, kind: 'lesson' | 'drill' | 'milestone'): Promise<void> {
    const { clusterView, terminals } = this.#app();
    const { frame, workspace } = this.#shell;
    frame.setPurpose(kind);
    frame.setTerminalEmpty(!terminals.isUsed(folder));
    await this.#enter('course', folder);
    clusterView.show(true);
    frame.bringToFront(frame.side);
    if (file !== undefined) await workspace.editors.show(file, { preview: false, preserveFocus: true });
    await workspace.unsavedEdits.reopen(folder);
    await terminals.open({ folder, preserveFocus: true });
  }

  async showLink(folder: api.Uri, file: api.Uri | undefined, intro?: string): Promise<void> {
    const { clusterView, terminals } = this.#app();
    const { frame, workspace } = this.#shell;
    frame.setPurpose('playground');
    clusterView.show(true);
    await this.#enter('link', folder);
    frame.side.show(this.#files, { preserveFocus: true });
    if (file !== undefined) await workspace.editors.show(Uri.file(file.path), { preview: false, preserveFocus: true });
    await workspace.unsavedEdits.reopen(folder);
    await terminals.open({ folder, intro, preserveFocus: true });
  }

  async showExam(folder: api.Uri): Promise<void> {
    const { clusterView, terminals } = this.#app();
    const { frame, workspace } = this.#shell;
    frame.setPurpose('exam');
    clusterView.close();
    await this.#enter('exam', folder);
    await workspace.unsavedEdits.reopen(folder);
    await terminals.open({ folder, viewColumn: ViewColumn.Two, editor: 'terminal' });
    frame.bringToFront(frame.side);
  }

  /** Asks first if that ends a link with changed files. */
  async openPlayground(): Promise<void> {
    const app = this.#app();
    await app.activities.go((from) => ({ ...this.toPlayground(from), confirm: () => app.links().mayLeave() }));
  }

  /** Opens the playground with the text in a new file, and draws that. */
  async openPasted(text: string, { isCompose = false } = {}): Promise<void> {
    const { commands, workspace } = this.#shell;
    const app = this.#app();
    let file: Uri | undefined;
    // The file comes first, so that a new playground gets no sample beside it.
    const write = (): void => void (file = workspace.filesTab.addPasted(text, isCompose ? 'compose.yaml' : 'app.yaml'));
    await app.activities.go((from) => ({ ...this.toPlayground(from, write), confirm: () => app.links().mayLeave() }));
    if (file === undefined || this.#place !== 'playground') return;
    await workspace.editors.show(file, { preview: false });
    if (isCompose) return void (await commands.execute('kubelab.createFromCompose', file));
    app.notes.set(file, true);
    await commands.execute('kubelab.previewApplication', file);
  }

  toPlayground(from: Activity, beforeEntering?: () => void): Destination {
    const prepare = async (): Promise<Steps> => {
      beforeEntering?.();
      const isBack = this.#isBackInPlayground;
      await this.#enterPlayground();
      return { arrange: () => this.#fillPlayground({ isBack }) };
    };
    // The playground's terminal starts the cluster.
    return { to: isOwn(from) ? from : NO_CLUSTER, mode: 'resume', keepsCluster: isOwn(from), prepare };
  }

  /** The first and the last page of an exam have the whole window, like its tasks. */
  async showExamPage(page: GuidingPage): Promise<void> {
    page.reveal(ViewColumn.One);
    // The tour and a link would lose their terminals, so they stay beside the page.
    if (this.#folder === undefined || this.#activity.kind !== 'own') return;
    const hadExam = this.#memory.get<Place>(PLACE) === 'exam';
    this.#shell.frame.setPurpose('exam');
    this.#app().clusterView.close();
    await this.#enter('exam', NO_FOLDER);
    // After a reload, the address tells which exam it was.
    if (!hadExam) void this.#memory.update(PLACE, undefined);
  }

  /** Get Started is a guide beside the playground. */
  async showTour({ page, sample, needs }: TourScene): Promise<void> {
    const { frame, workspace } = this.#shell;
    const { clusterView, terminals } = this.#app();
    if (!page.isOpen) await this.#enterTour();
    frame.setTerminalEmpty(needs !== 'tools' && !terminals.isUsed(Uri.file(WORKSPACE)));
    page.reveal(ViewColumn.One);
    clusterView.show(true);
    await workspace.editors.show(Uri.file((await sample()).path), { preview: false, preserveFocus: true });
  }

  async #enterTour(): Promise<void> {
    const { frame } = this.#shell;
    const { terminals } = this.#app();
    const folder = Uri.file(WORKSPACE);
    if (this.#place !== 'playground') await this.#enterPlayground();
    frame.setPurpose('tour');
    frame.setTerminalEmpty(!terminals.isUsed(folder));
    void this.#memory.update(HAS_TOUR, true);
    void terminals.open({ folder, preserveFocus: true });
  }

  endTour(): void {
    void this.#memory.update(HAS_TOUR, undefined);
    if (this.#shell.frame.purpose === 'tour') this.#shell.frame.setPurpose('playground');
  }

  /** For a link that Stop Cluster or a preset has ended. A lesson, an exam and another link show their own places. */
  async leaveLink(): Promise<void> {
    if (this.#place !== 'link') return;
    // A terminal would start the cluster that the user has just stopped.
    if (isStopped(this.#activity)) await this.#enterPlayground();
    else if (isOwn(this.#activity)) await this.#showPlayground();
  }

  /** If the user has closed the page of this place, the playground follows, unless Home is shown. */
  async leave(place: 'course' | 'exam'): Promise<void> {
    const isOpen = this.#shell.panels.get(place === 'exam' ? examPageType : lessonPageType) !== undefined;
    // A link that opens has stopped the lesson, and shows its own place soon.
    if (place !== this.#place || isOpen || this.#isLinkOpening) return;
    this.#place = undefined;
    const { home, panels } = this.#shell;
    if (!home.isShown && !panels.hasPage && isOwn(this.#activity)) await this.#showPlayground();
  }

  /** A lesson or an exam first gets its own terminal back. An exam has no second one. */
  async addTerminal(): Promise<void> {
    const { terminals } = this.#app();
    const folder = this.#folder;
    if (folder !== undefined && (this.#place === 'exam' || !terminals.has(folder))) await terminals.open({ folder });
    else await this.#shell.commands.execute('workbench.action.terminal.new');
  }

  enlargePicture(isLarge: boolean): void {
    this.#shell.frame.enlargePicture(isLarge);
  }

  uncoverFiles(): void {
    this.#shell.frame.milestone.show('editor');
  }

  foldTerminal(isFolded: boolean): void {
    this.#shell.frame.milestone.foldTerminal(isFolded);
  }

  uncoverTerminal(): void {
    this.#shell.frame.uncoverTerminal();
  }

  get #isLinkOpening(): boolean {
    return this.#app().activities.move?.to.kind === 'link';
  }

  get #activity(): Activity {
    return this.#app().activities.current;
  }

  /** The page was reloaded in the playground. */
  get #isBackInPlayground(): boolean {
    return this.#place === undefined && this.#memory.get<Place>(PLACE) === 'playground';
  }

  /** The window is also empty for a moment on the way from one place to another. */
  async #reportIfEmpty(): Promise<void> {
    await this.#app().activities.settled;
    if (this.isEmpty) this.#emptied.fire();
  }

  /** The course first decides what becomes of the exam. */
  async #afterExamPage(): Promise<void> {
    const { activities } = this.#app();
    await activities.settled;
    if (this.#place === 'exam' && this.#shell.panels.get(examPageType) === undefined) await this.leave('exam');
  }

  /** Call this only while the window is with the user's own cluster. */
  async #showPlayground(): Promise<void> {
    const isBack = this.#isBackInPlayground;
    await this.#enterPlayground();
    await this.#fillPlayground({ isBack });
  }

  async #fillPlayground({ isBack }: { readonly isBack: boolean }): Promise<void> {
    const { terminals } = this.#app();
    if (this.#memory.get(HAS_TOUR) === true)
      await this.#enterTour().then(() => this.#shell.panels.restore(tourPageType, 'Get Started'));
    if (isBack) await this.#shell.panels.restoreAppPage();
    await terminals.open({ folder: Uri.file(WORKSPACE), preserveFocus: true });
    void prepareApply(this.#app());
  }

  /** Shows the files that were open. The first visit gets a sample. */
  async #enterPlayground(): Promise<void> {
    const { clusterView } = this.#app();
    const { frame, workspace } = this.#shell;
    const folder = Uri.file(WORKSPACE);
    const paths = this.#memory.get<readonly string[]>(OPEN_FILES) ?? (await this.#addSample());
    const objects = this.#memory.get<OpenObjects>(OPEN_OBJECTS, { uris: [], isInFront: false });
    const hasOwnCluster = isOwn(this.#activity) && !isStopped(this.#activity);
    frame.setPurpose('playground');
    clusterView.show(true);
    await this.#enter('playground', folder);
    frame.side.show(this.#files, { preserveFocus: true });
    // Another tab may have deleted a file.
    for (const path of paths) await this.#reopen(Uri.file(path));
    await workspace.unsavedEdits.reopen(folder);
    // These wait for the cluster, and the playground must not wait for them.
    if (hasOwnCluster) void this.#reopenObjects(objects, paths.at(-1));
  }

  async #reopenObjects({ uris, isInFront }: OpenObjects, frontFile: string | undefined): Promise<void> {
    if (uris.length === 0) return;
    await this.#app().clusterIsBack;
    for (const uri of uris) if (this.#place === 'playground') await this.#reopen(Uri.parse(uri));
    if (!isInFront && frontFile !== undefined && this.#place === 'playground') await this.#reopen(Uri.file(frontFile));
  }

  async #reopen(uri: Uri): Promise<void> {
    await this.#shell.workspace.editors.show(uri, { preview: false, preserveFocus: true }).catch(() => undefined);
  }

  /** Closes what belongs to another place, or to another lesson. */
  async #enter(place: Place, folder: api.Uri): Promise<void> {
    const { messages, panels, frame, terminals, debug, workspace } = this.#shell;
    const isMove = this.#folder !== undefined && this.#folder.path !== folder.path;
    this.#place = place;
    this.#folder = folder;
    void this.#memory.update(PLACE, place);
    this.#changes.fire();
    if (place !== 'playground') this.endTour();
    if (place !== 'course') panels.get(lessonPageType)?.dispose();
    if (place === 'exam') frame.side.remove(this.#files);
    else {
      panels.get(examPageType)?.dispose();
      frame.side.add(this.#files);
      workspace.filesTab.showFolder(place === 'playground' ? undefined : folder);
    }
    if (!isMove) return;
    messages.closeErrors();
    debug.disconnect();
    for (const type of [rehearsalPageType, appPageType, eventsPageType]) panels.get(type)?.dispose();
    this.#app().terminals.close();
    for (const terminal of terminals.all) terminal.dispose();
    await workspace.editors.close(
      workspace.editors.tabs.filter(({ editor }) => !editor.document.uri.path.startsWith(`${folder.path}/`)),
    );
  }

  async #addSample(): Promise<readonly string[]> {
    const { fs } = vscode.workspace;
    if ((await fs.readDirectory(Uri.file(WORKSPACE))).length > 0) return [];
    const sample = await fs.readFile(
      Uri.joinPath(this.#shell.workspace.context.extensionUri, 'walkthroughs', 'samples', SAMPLE),
    );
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
    const objects: OpenObjects = {
      uris: uris.filter(showsObject).map(String),
      isInFront: uris.slice(-1).some(showsObject),
    };
    void this.#memory.update(OPEN_OBJECTS, objects);
  }
}
