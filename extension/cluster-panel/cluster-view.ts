// What the rest of the extension can show in the cluster view, and when that brings the view to the front.
import type { PacketWalk, TraceStep } from '../../lab-cluster/index.ts';
import type { BoxAddress } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { LessonStrip, Navigation, TrialQuestion } from '../../webview/protocol.ts';
import type { Secrecy } from '../activity/secrecy.ts';
import type { Manifests } from '../editor/manifests.ts';
import { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import type { ServiceAddresses } from '../lab/service-addresses.ts';
import type { Columns } from '../layout/editor-columns.ts';
import { vscode } from '../vscode.ts';
import type { AppliedFileIndex } from '../window/applied-file-index.ts';
import { EmptyView } from './empty-view.ts';
import { FilmRelay } from './film-relay.ts';
import { LabRelay } from './lab-relay.ts';
import { PageMemory } from './page-memory.ts';
import { ResultRelay } from './result-relay.ts';
import { RunningActions } from './running-actions.ts';
import { shareSurroundings } from './share-surroundings.ts';
import { SharedState } from './shared-state.ts';
import { ShownPlace } from './shown-place.ts';
import { TriedFiles } from './tried-files.ts';
import { ViewPanel } from './view-panel.ts';

interface Services {
  readonly extension: Pick<vscode.ExtensionContext, 'extensionUri'>;
  readonly lab: LabClient;
  readonly secrecy: Secrecy;
  readonly columns: Columns;
  readonly addresses: ServiceAddresses;
  readonly manifests: Manifests;
  readonly appliedFiles: AppliedFileIndex;
  /** Whether Start Cluster would continue the user's own saved cluster. */
  readonly continuesOwnCluster: () => Promise<boolean>;
}

export class ClusterView implements vscode.Disposable {
  readonly panel: ViewPanel;
  readonly state: SharedState;
  readonly memory: PageMemory;
  readonly shown = new ShownPlace();
  readonly actions = new RunningActions();
  readonly relay: LabRelay;
  readonly empty: EmptyView;
  readonly results: ResultRelay;
  readonly films: FilmRelay;
  readonly triedFiles: TriedFiles;
  readonly #lab: LabClient;
  readonly #secrecy: Secrecy;
  readonly #taskChanges = new Emitter<void>();
  readonly #subjectChanges = new Emitter<void>();
  readonly #subscriptions: vscode.Disposable;

  /** Fires when the lesson page turns to another task. */
  readonly onOtherTask = this.#taskChanges.event;
  /** Fires when a command or a lesson shows something else in the view. */
  readonly onOtherSubject = this.#subjectChanges.event;

  constructor(services: Services) {
    const { extension, lab, secrecy, columns, appliedFiles } = services;
    const panel = new ViewPanel(extension.extensionUri, columns);
    const state = new SharedState(panel);
    this.#lab = lab;
    this.#secrecy = secrecy;
    this.panel = panel;
    this.state = state;
    this.memory = new PageMemory(lab, panel);
    this.relay = new LabRelay(lab, panel, appliedFiles.places, this.shown);
    this.empty = new EmptyView(services, (part) => state.set(part));
    this.triedFiles = new TriedFiles(state);
    this.results = new ResultRelay(state, (navigation) => void this.showOutcome(navigation));
    this.films = new FilmRelay(state, {
      post: (navigation) => panel.post(navigation),
      // A film begins some seconds after the click. If the learner is typing by then, it waits in its tab.
      go: (navigation) => (columns.isEditingOverPicture() ? panel.deliver(navigation) : this.#go(navigation)),
    });
    this.#subscriptions = vscode.Disposable.from(
      panel,
      this.memory,
      this.relay,
      this.empty,
      this.triedFiles,
      shareSurroundings(state, services),
      panel.onLoad(() => this.#greetPage()),
      panel.onLeave(() => this.#dropPage()),
    );
  }

  get isOpen(): boolean {
    return this.panel.isOpen;
  }

  /** Messages need not repeat what a visible view shows. */
  get isVisible(): boolean {
    return this.panel.isVisible;
  }

  /**
   * The card lies where VS Code shows notifications, so it takes their place. An open box has its own card, and a drill
   * has none.
   */
  get showsLiveCard(): boolean {
    const isCovered = this.shown.isPast || this.shown.box !== undefined;
    return this.#secrecy.shown('liveCard', this.isVisible && this.#lab.isRunning && !isCovered) ?? false;
  }

  /** Opens the view in a separate column, or brings it to the front. With `column`, it opens there or moves there. */
  show(preserveFocus = false, column?: vscode.ViewColumn): void {
    this.panel.show(preserveFocus, column);
  }

  close(): void {
    this.panel.close();
  }

  /**
   * Shows what an action has done. A slow action doesn't bring the view in front of what the user chose after it: the
   * outcome then waits in the view's tab. Returns whether the user sees it now.
   */
  showOutcome(navigation: Navigation): boolean {
    const isInFront = !this.#hasTurnedAway;
    if (isInFront) this.#go(navigation);
    else if (this.isOpen) this.#send(navigation);
    return isInFront;
  }

  /** Shows the outcome of the newest action. The first Apply of a profile is replayed, if the user is watching. */
  async showNewestAction({ isFirst = false } = {}): Promise<boolean> {
    const [episode] = await this.#lab.call('episodes', { limit: 1 });
    if (episode === undefined) return false;
    return this.showOutcome({ type: 'showEpisode', episode, ...(isFirst && !this.#hasTurnedAway && { isFirst }) });
  }

  /** Plays the newest action. With `file`, it prefers the newest one for that file. */
  async replayNewestAction(file = ''): Promise<void> {
    const episodes = await this.#lab.call('episodes', { limit: file === '' ? 1 : 100 });
    const episode = episodes.find(({ title }) => title.includes(file)) ?? episodes[0];
    if (episode !== undefined) this.#go({ type: 'showEpisode', episode, isAsked: true });
  }

  showFault(): void {
    this.showOutcome({ type: 'showFault' });
  }

  /** Without `strip`, no lesson runs. */
  showLesson(strip: LessonStrip | undefined): void {
    const before = this.state.current.lesson;
    if (strip !== undefined && strip.place !== before?.place) this.#subjectChanges.fire();
    this.state.set({ lesson: strip });
    if (strip?.isPageVisible === true && strip.title !== before?.title) this.#taskChanges.fire();
  }

  /** Ends a replay, so that the learner sees the effect of the next action. It does not open the view. */
  showLive(): void {
    if (this.shown.isPast) this.panel.post({ type: 'showLive' });
  }

  /** Selects an object quietly. It does not open the view. */
  highlight(object: string, origin?: { readonly isCursor: true }): void {
    this.panel.post({ type: 'highlight', object, ...origin });
  }

  showTab(tab: 'Application' | 'Architecture'): void {
    this.#go({ type: `show${tab}` });
  }

  /** A text names an object or a component. */
  showBox(box: BoxAddress | string): void {
    const shown = this.#secrecy.shown('box', box);
    if (shown !== undefined) this.#go({ type: 'showBox', box: shown });
  }

  tryEdit(question: TrialQuestion): void {
    this.#go({ type: 'tryEdit', question });
  }

  showPast(timeUs: number, object?: string): void {
    this.#go({ type: 'showPast', timeUs, ...(object !== undefined && { object }) });
  }

  showStep({ span }: Pick<TraceStep, 'span'>): void {
    this.#go({ type: 'showStep', span });
  }

  showPacket(walk: PacketWalk): void {
    this.#go({ type: 'showPacket', walk });
  }

  async select(object: string, options?: { readonly isExplained: true }): Promise<void> {
    this.#go({ type: 'select', object, explanation: await this.#lab.call('explain', { object }), ...options });
  }

  /** Opens the list of past requests with the focus in its search field. */
  showRequests(search: string): void {
    this.#go({ type: 'showRequests', search });
    this.show();
  }

  /** The page answers with the command Save Picture. */
  askPicture(): void {
    this.show(true);
    this.panel.deliver({ type: 'askPicture' });
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  get #hasTurnedAway(): boolean {
    return this.actions.isOvertaken && !this.isVisible;
  }

  #go(navigation: Navigation): void {
    this.show(true);
    this.#send(navigation);
  }

  #send(navigation: Navigation): void {
    this.#subjectChanges.fire();
    this.panel.deliver(navigation);
  }

  #greetPage(): void {
    // Without a cluster, the page offers to start one.
    if (this.#lab.state === null) this.#lab.expectStart();
    this.shown.isReplaying = false;
    this.empty.start();
    this.state.sendAll();
    const { message } = this.memory;
    if (message !== undefined) this.panel.post(message);
    this.relay.start();
  }

  #dropPage(): void {
    this.actions.noteLeaving();
    this.empty.dispose();
    this.shown.clear();
    this.relay.stop();
  }
}
