// The panel of the cluster view. It passes messages between the page and the cluster, and opens files and documents for
// the page.
import type { Secrecy } from '../activity/secrecy.ts';
import { vscode } from '../vscode.ts';
import { host } from '#host';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { PacketWalk, TraceStep } from '../../lab-cluster/index.ts';
import type {
  FaultyLines,
  FromView,
  LessonStrip,
  Preview,
  RejectedApply,
  RepairedFault,
  ToView,
  ViewMethod,
} from '../../webview/protocol.ts';
import { type ObjectRef, parseRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { ManifestClient } from '../editor/manifest-client.ts';
import type { Manifests } from '../editor/manifests.ts';
import { type ClusterMemo, createMemo } from '../lab/cluster-memo.ts';
import { Emitter } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import type { LabClient } from '../lab/lab-client.ts';
import type { ServiceAddresses } from '../lab/service-addresses.ts';
import { showError } from '../notifications.ts';
import { readSetting } from '../settings.ts';
import { ApplicationRelay } from './application-relay.ts';
import {
  type AppliedOutline,
  AppliedSources,
  type AppliedText,
  type RenderedSources,
  type SavedPlace,
} from '../window/applied-sources.ts';
import type { Columns } from '../layout/editor-columns.ts';
import { FilePlaces } from '../window/file-places.ts';
import { FilmRelay } from './film-relay.ts';
import { EmptyView } from './empty-view.ts';
import type { ObjectDocuments } from '../window/object-documents.ts';
import { allowedMethods } from './page-permissions.ts';
import { askForAnswerFirst } from '../window/question-notice.ts';
import { clusterViewType } from '../window/registry.ts';
import { ResultRelay } from './result-relay.ts';
import { scriptAnswer, showPage } from '../window/show-page.ts';
import { componentId } from '../explorer/tree-node.ts';
import { runViewCommand } from './view-commands.ts';
import { ViewOutbox } from './view-outbox.ts';
import type { EditQuestion } from '../../lab-cluster/pictures/inside/what-if/change-types.ts';
import type { BoxAddress } from '../../lab-cluster/pictures/inside/box-types.ts';

/** How many spans of an episode are sent to the page. The page requests more if it needs them. */
const maxSpans = 500;

/** It draws a preview while the page is visible, and acts on its buttons and links. */
export interface PreviewOwner extends vscode.Disposable {
  setVisible(isVisible: boolean): void;
  apply(): Promise<void>;
  openFile(name: string, line: number): Promise<void>;
}

interface Services {
  readonly extension: Pick<vscode.ExtensionContext, 'extensionUri'>;
  readonly lab: LabClient;
  readonly secrecy: Secrecy;
  readonly documents: ObjectDocuments;
  readonly columns: Columns;
  readonly addresses: ServiceAddresses;
  readonly reader: ManifestClient;
  readonly manifests: Manifests;
}

interface ReplayOptions {
  /** The first Apply of this profile, whose replay plays in the Architecture tab. */
  readonly isFirst?: true;
  readonly isAsked?: true;
  /** Prefers the newest request for this file. */
  readonly file?: string | undefined;
  /** From `watchForLeaving`. */
  readonly hasLeft?: () => boolean;
}

export class ClusterView implements vscode.WebviewPanelSerializer, vscode.Disposable {
  readonly places: FilePlaces;
  readonly empty: EmptyView;
  readonly results = new ResultRelay({
    post: (message) => this.#post(message),
    deliver: (message) => this.#deliver(message),
  });
  readonly films = new FilmRelay({
    post: (message) => this.#post(message),
    // A film begins some seconds after the click. If the learner is typing by then, it waits in its tab.
    deliver: (message) => this.#columns.isEditingOverPicture() || this.#deliver(message),
  });
  /** The box that is open in the view. */
  shownBox: BoxAddress | undefined;
  readonly #extensionUri: vscode.Uri;
  readonly #lab: LabClient;
  readonly #documents: ObjectDocuments;
  readonly #columns: Columns;
  readonly #addresses: ServiceAddresses;
  readonly #subscriptions: vscode.Disposable[];
  #panel: vscode.WebviewPanel | undefined;
  /** Exists from the page's message `ready` until the page is hidden or closed. */
  #outbox: ViewOutbox | undefined;
  /** Messages for a page that is not ready yet. Only the newest of each type is kept. */
  readonly #undelivered = new Map<ToView['type'], ToView>();
  readonly #pastChanges = new Emitter<boolean>();
  /** The instant in the picture, unless that shows the present. */
  #pastUs: number | undefined;
  #isReplaying = false;
  /** How often the view was covered or closed. */
  #timesHidden = 0;
  readonly #lessonAnswers = new Emitter<number>();
  #strip: LessonStrip | undefined;
  readonly #secrecy: Secrecy;
  readonly #taskChanges = new Emitter<void>();
  readonly #sources = new AppliedSources();
  readonly #savedSources: ClusterMemo<SavedPlace>;
  readonly #sourceChanges = new Emitter<void>();
  #faultyLines: FaultyLines = {};
  #rejection: RejectedApply | undefined;
  readonly #rejectionWishes = new Emitter<'applyAgain' | 'openRejected'>();
  readonly #relay: ApplicationRelay;
  readonly #selections = new Emitter<string>();
  readonly #fileWishes = new Emitter<
    Extract<FromView, { type: 'changeFile' }> & { readonly answer: (text: string) => void }
  >();
  readonly #boxWishes = new Emitter<Extract<FromView, { type: 'showField' | 'describeImage' | 'addPart' }>>();
  #previewOwner: PreviewOwner | undefined;
  #preview: Preview | undefined;

  constructor({ extension, lab, secrecy, documents, columns, addresses, reader, manifests }: Services) {
    this.places = new FilePlaces(this.#sources, reader, manifests, lab);
    this.#relay = new ApplicationRelay(this.places, (message) => this.#post(message));
    this.empty = new EmptyView(manifests, (state) => this.#post({ type: 'emptyState', state }));
    this.#columns = columns;
    this.#addresses = addresses;
    this.#extensionUri = extension.extensionUri;
    this.#lab = lab;
    this.#secrecy = secrecy;
    this.#documents = documents;
    this.#savedSources = createMemo<SavedPlace>(lab, 'sources', (saved) => {
      this.#sources.restore(saved);
      this.#announceSources();
    });
    this.#subscriptions = [
      this.#savedSources,
      this.empty,
      vscode.window.registerWebviewPanelSerializer(clusterViewType, this),
      vscode.workspace.onDidChangeConfiguration(
        (change) => change.affectsConfiguration('kubelab.analogy') && this.#postAnalogy(),
      ),
      vscode.Disposable.from(
        lab.onState((state) => {
          if (state === null) {
            this.#setPast(undefined);
            this.#relay.stop();
            this.#sources.clear();
            this.#announceSources();
          }
          this.#post({ type: 'state', state });
        }),
      ),
      vscode.Disposable.from(
        lab.onPicture(({ delta, cursor }) => {
          this.#setPast(cursor.at === 'past' ? cursor.timeUs : undefined);
          this.#post({ type: 'picture', delta, cursor });
        }),
        lab.onPacket((walk) => this.#post({ type: 'packetSeen', walk })),
        lab.onOtherHistory(() => this.results.forgetKnown()),
        addresses.onChange(() => this.#postServices()),
        lab.onApplication((change) => this.#listening && this.#relay.take(change)),
        this.places.onChange(() => this.#relay.placeAgain()),
        this.places,
        secrecy.onChange(() => this.#secrecy.hidesCauses && this.endPreview()),
      ),
    ];
  }

  /** True if the view is visible. Messages then need not repeat what it shows. */
  get isVisible(): boolean {
    return this.#panel?.visible === true;
  }

  /**
   * The card lies where VS Code shows notifications, so it takes their place. An open box has its own card, and a drill
   * has none.
   */
  get showsLiveCard(): boolean {
    return (
      this.isVisible &&
      this.#lab.isRunning &&
      !this.showsPast &&
      !this.hasPreview &&
      !this.#secrecy.hidesCauses &&
      this.shownBox === undefined
    );
  }

  get showsPast(): boolean {
    return this.#pastUs !== undefined;
  }

  /** The earlier instant at which the user holds the picture. A replay only passes its instants, so it has none. */
  get heldUs(): number | undefined {
    return this.#isReplaying ? undefined : this.#pastUs;
  }

  /**
   * Fires with true when the view begins to show the past, and with false when it shows the present again or is closed.
   */
  readonly onShowsPast = this.#pastChanges.event;

  /** Fires when the lesson page turns to another task. */
  readonly onOtherTask = this.#taskChanges.event;

  /** Fires when objects were applied from a file. */
  readonly onSources = this.#sourceChanges.event;

  /** Fires with the learner's choice for the question in the strip. */
  readonly onLessonAnswer = this.#lessonAnswers.event;

  /** Fires with the object that the user has selected in a picture. */
  readonly onSelected = this.#selections.event;

  /** Fires when an open box needs the editor. */
  readonly onBoxWish = this.#boxWishes.event;
  readonly onFileWish = this.#fileWishes.event;
  readonly onRejectionWish = this.#rejectionWishes.event;

  /** Shows and marks the line, as a click on a field in the view does. */
  showField(wish: Extract<FromView, { type: 'showField' }>): void {
    this.#boxWishes.fire(wish);
  }

  get hasPreview(): boolean {
    return this.#previewOwner !== undefined;
  }

  get isOpen(): boolean {
    return this.#panel !== undefined;
  }

  /** Opens the view in a separate column, or brings it to the front. With `column`, it opens there or moves there. */
  show(preserveFocus = false, column?: vscode.ViewColumn): void {
    if (this.#panel !== undefined) {
      this.#panel.reveal(column, preserveFocus);
      return;
    }
    const viewColumn = column ?? this.#columns.forClusterView();
    this.#usePanel(
      vscode.window.createWebviewPanel(
        clusterViewType,
        'Cluster view',
        { viewColumn, preserveFocus },
        { enableScripts: true },
      ),
    );
  }

  /**
   * Call this when an action begins that will open the view at its end. The result says whether the user has covered or
   * closed the view since then. That choice is newer, so the action must respect it.
   */
  watchForLeaving(): () => boolean {
    const before = this.#timesHidden;
    return () => this.#timesHidden > before && !this.isVisible;
  }

  close(): void {
    this.#panel?.dispose();
  }

  /** Opens the view. It replaces an earlier preview. */
  beginPreview(owner: PreviewOwner): void {
    this.#previewOwner?.dispose();
    this.#previewOwner = owner;
    if (!this.#listening) this.#preview = undefined;
    this.show(true);
    owner.setVisible(this.#listening);
  }

  showPreview(owner: PreviewOwner, preview: Preview): void {
    if (owner !== this.#previewOwner || JSON.stringify(preview) === JSON.stringify(this.#preview)) return;
    this.#preview = preview;
    this.#post({ type: 'preview', preview });
  }

  /** With `owner`, only if that preview is still open. */
  endPreview(owner = this.#previewOwner): void {
    if (owner === undefined || owner !== this.#previewOwner) return;
    owner.dispose();
    this.#previewOwner = undefined;
    this.#preview = undefined;
    this.#post({ type: 'preview', preview: undefined });
  }

  /** The page answers with the command Save Picture. */
  askPicture(): void {
    this.#deliver({ type: 'askPicture' });
  }

  /** Selects an object quietly. It does not open the view. */
  highlight(object: string, origin?: { readonly isCursor: true }): void {
    this.#post({ type: 'highlight', object, ...origin });
  }

  /** Without `strip`, no lesson runs. */
  showLesson(strip: LessonStrip | undefined): void {
    if (JSON.stringify(strip) === JSON.stringify(this.#strip)) return;
    // A preview would cover the picture that teaches the next task.
    if (strip !== undefined && strip.place !== this.#strip?.place) this.endPreview();
    const isOtherTask = strip?.isPageVisible === true && strip.title !== this.#strip?.title;
    this.#strip = strip;
    this.#post({ type: 'lesson', strip });
    if (isOtherTask) this.#taskChanges.fire();
  }

  /** Ends a replay, so that the learner sees the effect of the next action. It does not open the view. */
  showLive(): void {
    if (this.showsPast) this.#post({ type: 'showLive' });
  }

  showTab(tab: 'Application' | 'Architecture'): void {
    this.#deliver({ type: `show${tab}` });
  }

  /** A text names an object or a component. */
  showBox(box: BoxAddress | string): void {
    if (this.#secrecy.hidesCauses)
      throw new Error('The inside shows the causes. You can open it when the drill or exam has ended.');
    if (this.#secrecy.hidesAnswer) return askForAnswerFirst();
    this.#deliver({ type: 'showBox', box });
  }

  tryEdit(question: EditQuestion): void {
    if (this.#secrecy.hidesCauses)
      throw new Error('What if shows the causes. You can use it when the drill or exam has ended.');
    if (this.#secrecy.hidesAnswer) return askForAnswerFirst();
    this.#deliver({ type: 'tryEdit', question });
  }

  showFault(): void {
    this.#deliver({ type: 'showFault' });
  }

  noteRepair(repair: RepairedFault): void {
    this.#post({ type: 'repaired', repair });
  }

  showPast(timeUs: number, object?: string): void {
    this.#deliver({ type: 'showPast', timeUs, ...(object !== undefined && { object }) });
  }

  showStep({ span }: Pick<TraceStep, 'span'>): void {
    this.#deliver({ type: 'showStep', span });
  }

  /** Replays the newest request. */
  async showNewestEpisode({
    file = '',
    hasLeft = this.watchForLeaving(),
    ...options
  }: ReplayOptions = {}): Promise<void> {
    const episodes = await this.#lab.call('episodes', { limit: file === '' ? 1 : 100 });
    const newest = episodes.find(({ title }) => title.includes(file)) ?? episodes[0];
    if (newest === undefined) return;
    const episode = await this.#lab.call('episode', { root: newest.root, limit: maxSpans });
    if (!hasLeft()) this.#deliver({ type: 'showEpisode', episode, ...options });
  }

  /** Call this when manifests of a file were applied. */
  noteSources(file: AppliedText, outlines: readonly AppliedOutline[], refs: readonly ObjectRef[]): void {
    this.#sources.note(file, outlines, refs);
    this.#savedSources.save(this.#sources.save());
    this.#announceSources();
  }

  /** Call this when a chart or an overlay has written these objects. */
  forgetSources(refs: readonly ObjectRef[]): void {
    this.#sources.forget(refs);
    this.#savedSources.save(this.#sources.save());
  }

  /** Call this when the objects of charts and overlays have changed, or their files. */
  noteRendered(rendered: RenderedSources): void {
    this.#sources.rendered = rendered;
    this.#announceSources();
  }

  /** The file that an object was last applied from, and its manifest then. */
  sourceOf(object: string): ReturnType<AppliedSources['of']> {
    return this.#sources.of(object);
  }

  noteRejection(rejection: RejectedApply | undefined): void {
    this.#rejection = rejection;
    this.#post({ type: 'rejection', rejection });
  }

  noteFaultyLines(lines: FaultyLines): void {
    if (JSON.stringify(lines) === JSON.stringify(this.#faultyLines)) return;
    this.#faultyLines = lines;
    this.#post({ type: 'faultyLines', lines });
  }

  async select(object: string, options?: { readonly isExplained: true }): Promise<void> {
    this.#deliver({ type: 'select', object, explanation: await this.#lab.call('explain', { object }), ...options });
  }

  /** Opens the list of past requests with the focus in its search field. */
  showRequests(search: string): void {
    this.#deliver({ type: 'showRequests', search });
    this.show();
  }

  showPacket(walk: PacketWalk): void {
    this.#deliver({ type: 'showPacket', walk });
  }

  /** Called by VS Code when it restores the panel in a reopened window. That window has no cluster yet. */
  deserializeWebviewPanel(panel: vscode.WebviewPanel): Promise<void> {
    if (this.#panel === undefined) this.#usePanel(panel);
    else panel.dispose();
    return Promise.resolve();
  }

  dispose(): void {
    this.#panel?.dispose();
    vscode.Disposable.from(...this.#subscriptions).dispose();
  }

  get #listening(): boolean {
    return this.#outbox !== undefined;
  }

  #announceSources(): void {
    this.places.forget();
    this.#post({ type: 'sources', sources: this.#sources.list() });
    this.#sourceChanges.fire();
  }

  #usePanel(panel: vscode.WebviewPanel): void {
    this.#panel = panel;
    panel.webview.options = { enableScripts: true, localResourceRoots: [] };
    const icon = (theme: string): vscode.Uri =>
      vscode.Uri.joinPath(this.#extensionUri, 'media', `cluster-${theme}.svg`);
    panel.iconPath = { light: icon('light'), dark: icon('dark') };
    panel.webview.onDidReceiveMessage((message: FromView) => void this.#receive(message));
    panel.onDidChangeViewState(() => {
      if (panel.visible) return;
      this.#timesHidden += 1;
      this.#stopListening();
    });
    panel.onDidDispose(() => {
      this.#timesHidden += 1;
      this.#stopListening();
      this.endPreview();
      if (this.#panel === panel) this.#panel = undefined;
    });
    showPage(panel, this.#extensionUri, 'Cluster view', 'main.js');
  }

  #startListening(): void {
    this.#outbox = new ViewOutbox((message) => void this.#panel?.webview.postMessage(message));
    this.#isReplaying = false;
    // Without a cluster, the page offers to start one.
    if (this.#lab.state === null && this.#previewOwner === undefined) this.#lab.expectStart();
    this.empty.start();
    this.#post({ type: 'state', state: this.#lab.state });
    this.#post({ type: 'sources', sources: this.#sources.list() });
    if (Object.keys(this.#faultyLines).length > 0) this.#post({ type: 'faultyLines', lines: this.#faultyLines });
    this.#postServices();
    if (!host.hasPorts) this.#post({ type: 'noPorts' });
    this.#postAnalogy();
    this.#post({ type: 'lesson', strip: this.#strip });
    if (this.#preview !== undefined) this.#post({ type: 'preview', preview: this.#preview });
    this.results.postAgain();
    this.films.postAgain();
    this.#previewOwner?.setVisible(true);
    for (const message of this.#undelivered.values()) this.#post(message);
    this.#undelivered.clear();
    if (this.#rejection !== undefined) this.noteRejection(this.#rejection);
  }

  /** VS Code unloads a hidden page, so it needs no pictures. The page sends `ready` again when it is visible. */
  #stopListening(): void {
    if (!this.#listening) return;
    this.#outbox = undefined;
    this.empty.dispose();
    this.shownBox = undefined;
    this.#setPast(undefined);
    this.#previewOwner?.setVisible(false);
    this.#lab.call('follow', { on: false }).catch(() => undefined);
    this.#relay.stop();
    this.#lab.call('followApplication', { on: false }).catch(() => undefined);
  }

  #setPast(timeUs: number | undefined): void {
    const { showsPast } = this;
    this.#pastUs = timeUs;
    if (showsPast !== this.showsPast) this.#pastChanges.fire(this.showsPast);
  }

  #deliver(message: ToView): void {
    // The preview would cover what the user has asked for.
    if (message.type !== 'askPicture') this.endPreview();
    this.show(true);
    if (this.#listening) this.#post(message);
    else this.#undelivered.set(message.type, message);
  }

  #post(message: ToView): void {
    this.#outbox?.post(message);
  }

  #postServices(): void {
    this.#post({ type: 'services', ports: this.#addresses.ports });
  }

  #postAnalogy(): void {
    this.#post({ type: 'analogy', analogy: readSetting(vscode.workspace.getConfiguration(), 'kubelab.analogy') });
  }

  async #receive(message: FromView): Promise<void> {
    switch (message.type) {
      case 'ready':
        return this.#startListening();
      case 'synced':
        return this.#outbox?.confirm();
      case 'window':
        this.#columns.noteWindowWidth(message.widthPx);
        return;
      case 'boxShown':
        this.shownBox = message.address;
        return;
      case 'readBoxScript':
        return this.#sendBoxScript(message.id);
      case 'changeFile':
        return this.#fileWishes.fire({
          ...message,
          answer: (result) => this.#post({ type: 'result', id: message.id, result }),
        });
      case 'findLine':
        return this.#post({ type: 'result', id: message.id, result: await this.places.lineOf(message.place) });
      case 'call':
        return this.#call(message.id, message.method, message.params);
      default:
        return this.#act(message);
    }
  }

  /** What the user has done in the page. */
  async #act(message: FromView): Promise<void> {
    switch (message.type) {
      case 'openYaml':
        return this.#openYaml(message.object, message.timeUs);
      case 'applyAgain':
      case 'openRejected':
        return this.#rejectionWishes.fire(message.type);
      case 'filmWish':
        return this.films.take(message.wish);
      case 'resultAction':
        return this.results.take(message.action);
      case 'openSource':
        await this.#sources.open(message, await this.#columns.forFiles());
        return;
      case 'openFile':
        await this.#previewOwner
          ?.openFile(message.file, message.line)
          .catch((error: unknown) => void showError(textOf(error)));
        return;
      case 'applyPreview':
        return this.#previewOwner?.apply();
      case 'closePreview':
        this.endPreview();
        return;
      case 'selected':
        this.#selections.fire(message.object);
        return;
      case 'showField':
      case 'describeImage':
      case 'addPart':
        return this.#boxWishes.fire(message);
      case 'replay':
        this.#isReplaying = message.isPlaying;
        return;
      case 'answerLesson':
        this.#lessonAnswers.fire(message.choice);
        return;
      case 'applyFirst':
        return this.empty.apply();
      default:
        return runViewCommand(message);
    }
  }

  async #call(id: number, method: ViewMethod, params: LabMethods[ViewMethod]['params']): Promise<void> {
    try {
      if (!allowedMethods.has(method)) throw new Error(`The view may not call ${String(method)}.`);
      // These commands also show the forecast and the report.
      const isShortForm = (method === 'kill' || method === 'restart') && params !== null && 'process' in params;
      if (isShortForm) await vscode.commands.executeCommand(`kubelab.${method}Component`, componentId(params.process));
      if (method === 'followApplication') this.#relay.stop();
      this.#post({ type: 'result', id, result: isShortForm ? this.#lab.state : await this.#resultOf(method, params) });
    } catch (error) {
      this.#post({ type: 'error', id, error: textOf(error) });
    }
  }

  async #sendBoxScript(id: number): Promise<void> {
    const asking = this.#outbox;
    const answer = await scriptAnswer(this.#extensionUri, 'boxes.js', id);
    // A reloaded page numbers its requests anew.
    if (asking === this.#outbox) this.#post(answer);
  }

  async #resultOf(method: ViewMethod, params: LabMethods[ViewMethod]['params']): Promise<unknown> {
    if (method !== 'application') return this.#lab.call(method, params);
    const { diagram, traffic } = await this.#lab.call(method, params as LabMethods['application']['params']);
    return { diagram: { ...diagram, problems: await this.places.placed(diagram.problems) }, traffic };
  }

  async #openYaml(object: string, timeUs: number | undefined): Promise<void> {
    const ref = parseRef(object);
    if (ref === undefined) return;
    try {
      const past = timeUs === undefined ? undefined : await this.#lab.call('reach', { timeUs });
      await this.#documents.openYaml(ref, past?.nearest.revision);
    } catch (error) {
      void showError(textOf(error));
    }
  }
}
