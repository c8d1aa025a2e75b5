// What the user can do in the view. Each action either changes the state, or goes to the part that owns it.
import type { Analogy, Micros, PacketOrder, PastRequest, SpanId } from '../../lab-cluster/index.ts';
import type { BookmarkRow } from '../../lab-cluster/host/protocol.ts';
import type { Problem as Note } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Entrance } from '../../lab-cluster/pictures/request/entrance-types.ts';
import type { DraftAction, FaultWish, ObjectCommand, ResultAction, Tab } from '../protocol.ts';
import type { Selection } from '../subjects/registry.ts';
import { Boxes, type CodeLoader } from './boxes.ts';
import { ClusterFeeds } from './cluster-feeds.ts';
import { createFlowLoader } from './data-flow.ts';
import { draftSubjectOf, isOnlyInDraft, wholeDraft } from './draft.ts';
import { type Fail, failIn } from './failure.ts';
import { FieldLines } from './field-lines.ts';
import { FilmLink } from './film-link.ts';
import { bookmark, continueFromHere, goToBookmark, type History } from './history.ts';
import type { PickedObject } from '../extension-api.ts';
import type { HostLink } from './host-link.ts';
import { isOpen, type LevelKind, levelOf } from './levels.ts';
import type { EditorOperation, Operation, Repair } from './operation.ts';
import { clusterNow } from './reduce-subject.ts';
import { Replays } from './replays.ts';
import { RequestPaths } from './request-paths.ts';
import { type BoxPainter, savedPicture } from './saved-picture.ts';
import { selectionOf } from './subject.ts';
import { TimeControls } from './time-controls.ts';
import type { UserActions } from './user-actions.ts';
import type { Scroll, Switches, ViewData } from './view-data.ts';
import type { ViewStore } from './view-store.ts';

export class Conductor implements UserActions {
  readonly replays: Replays;
  readonly feeds: ClusterFeeds;
  readonly time: TimeControls;
  readonly paths: RequestPaths;
  readonly boxes: Boxes;
  readonly films: FilmLink;
  readonly fieldLines: FieldLines;
  /** Updates what the view knows about the writes of components. */
  readonly loadFlows: () => void;
  readonly #store: ViewStore;
  readonly #host: HostLink;
  readonly #fail: Fail;
  readonly #loadPainter: CodeLoader<BoxPainter>;

  constructor(store: ViewStore, host: HostLink, loadPainter: CodeLoader<BoxPainter>) {
    this.#store = store;
    this.#host = host;
    this.#fail = failIn(store);
    this.#loadPainter = loadPainter;
    this.replays = new Replays(store, host, this.#fail);
    this.feeds = new ClusterFeeds(store, host, this.replays);
    this.time = new TimeControls(store, host, this.replays, this.feeds);
    this.paths = new RequestPaths(store, host, this.replays);
    this.boxes = new Boxes(store, host, {
      fail: this.#fail,
      stopReplay: () => this.replays.stop(),
      skipTo: this.time.skipTo,
    });
    this.films = new FilmLink(store, host);
    this.fieldLines = new FieldLines(host, () => store.dispatch({ do: 'switch', part: {} }));
    this.loadFlows = createFlowLoader(host, (flows) => store.dispatch({ do: 'flows', flows }));
  }

  /** Closes a level. Back and Esc do this with the innermost one. */
  readonly leave = (kind: LevelKind): void => this.#store.dispatch({ do: 'leave', kind });
  readonly showLegend = (): void => this.#store.dispatch({ do: 'open', level: { kind: 'legend' } });

  readonly showResult = (): void => {
    this.showTabNow('application');
    this.#store.dispatch({ do: 'open', level: { kind: 'result' } });
  };

  /** If the folder has a result, Back leads there. */
  showKnown(): void {
    const { result } = this.#store.state;
    if (result === undefined) this.showTabNow('application');
    else this.showResult();
    this.#store.dispatch({ do: 'open', level: { kind: 'known' } });
  }

  readonly actOnResult = (action: ResultAction): void => this.#host.extension.resultAction({ action });

  /** Shows the present in a tab. */
  showTabNow(tab: Tab): void {
    this.chooseTab(tab);
    this.returnToLive();
  }

  readonly chooseTab = (tab: Tab | 'file'): void => this.#store.dispatch({ do: 'tab', tab });

  readonly setDrawing = (part: Partial<ViewData['drawing']>): void => this.#store.dispatch({ do: 'drawing', part });
  readonly savePicture = (): void => {
    savedPicture(this.#store.state, this.#host, () => this.boxes.loadCode(this.#loadPainter))
      .then((pictures) => this.#host.extension.savePicture({ pictures }))
      .catch(this.#fail);
  };

  /** Opens the faulty line. Without a file, it opens the YAML. */
  readonly openNote = ({ object, place, isPlanned }: Note): void => {
    if (place === undefined) return this.openYaml(object);
    const { file, line } = place;
    if (isPlanned) this.actOnDraft({ type: 'open', file, line });
    else this.#host.extension.openSource({ object, file, line });
  };

  /** Turns to another problem of the card's subject. */
  readonly showProblem = (problem: number): void =>
    draftSubjectOf(this.#store.state) === undefined ? this.showLiveProblem(problem) : this.showDraft(problem);
  readonly showLiveProblem = (problem: number): void =>
    this.#store.dispatch({ do: 'scene', scene: { kind: 'cluster-now', problem } });
  readonly showDraft = (problem = 0): void => this.#store.dispatch({ do: 'scene', scene: { ...wholeDraft, problem } });
  readonly actOnDraft = (action: DraftAction): void => this.#host.extension.actOnDraft({ action });

  /** The user selected it in a picture, so the tree and the editor follow. */
  readonly pickObject = (object: string, detail: Omit<PickedObject, 'object'> = {}): void => {
    // Outside has a card, but is no object.
    if (object === 'outside') return;
    this.selectObject(object);
    this.#host.extension.noteSelection({ object, ...detail });
  };

  readonly goToStep = (step: number): void => this.replays.goToStep(step);
  readonly returnToLive = (): void => this.replays.returnToLive();
  readonly lookAt = (timeUs: Micros): void => this.replays.lookAt(timeUs);
  readonly replay = (): void => this.replays.playOrPause();
  readonly showTrace = (span: SpanId): void => this.replays.showSpan(span);
  readonly followSelection = (): void => void this.replays.followSelection().catch(this.#fail);

  readonly select = (selection: Selection | undefined): void => {
    this.replays.stop();
    this.#store.dispatch({ do: 'select', selection });
  };

  readonly selectObject = (object: string): void => this.select({ kind: 'object', object });
  readonly selectComponent = (component: string): void => {
    this.loadFlows();
    this.select({ kind: 'component', component });
  };
  readonly selectCause = (span: SpanId, text: string): void => this.select({ kind: 'cause', span, text });

  /** Closes the selection, or else returns to the live cluster. */
  readonly clear = (): void => {
    this.replays.stop();
    const { state } = this.#store;
    if (selectionOf(state) === undefined && !draftSubjectOf(state)?.selected) {
      this.#store.dispatch({ do: 'scene', scene: clusterNow });
    } else {
      this.select(undefined);
    }
  };

  readonly undo = (): void => this.#host.extension.undo();
  readonly redo = (): void => this.#host.extension.redo();
  readonly forkHere = (): void => void continueFromHere(this.#history, 'fork').catch(this.#fail);
  readonly restoreHere = (): void => void continueFromHere(this.#history, 'restore').catch(this.#fail);
  readonly bookmark = (): void => void bookmark(this.#history).catch(this.#fail);
  readonly goToBookmark = (mark: BookmarkRow): void => void goToBookmark(this.#history, mark).catch(this.#fail);
  readonly showBookmarks = (): void => this.#host.extension.showBookmarks();

  readonly showRequests = (search?: string): void => {
    this.replays.stop();
    if (search !== undefined) this.setSwitches({ requestSearch: search });
    this.#store.dispatch({ do: 'open', level: { kind: 'requests' } });
  };
  readonly readActivity = () => this.#host.call('activity', null).catch(() => []);
  readonly findRequests = (search: string, limit: number): Promise<readonly PastRequest[]> =>
    this.#host.call('requests', { search, limit }).catch((error) => (this.#fail(error), []));

  readonly explain = (object: string): void => {
    this.selectObject(object);
    this.#store.dispatch({ do: 'explain', on: true });
  };

  /** In a box, the cluster explains the box's own object or component. */
  readonly toggleExplain = (): void => {
    this.replays.stop();
    const { state } = this.#store;
    const { isExplained } = state;
    const subject = isExplained || isOpen(state, 'whatIf', 'trial') ? undefined : levelOf(state, 'box')?.box?.subject;
    if (subject !== undefined)
      this.select('object' in subject ? { kind: 'object', ...subject } : { kind: 'component', ...subject });
    this.#store.dispatch({ do: 'explain', on: !isExplained });
  };

  readonly sendPacket = (order: PacketOrder): void => this.paths.send(order);

  readonly accept = (offer: Operation): void => {
    switch (offer.do) {
      case 'sendRequest':
        return this.sendPacket(offer.order);
      case 'playRequest':
        return this.paths.sendAndPlay(offer.order);
      case 'showFailedRequest':
        return this.paths.showFailed(offer.object, offer.nearUs);
      case 'showTrace':
        return this.showTrace(offer.span);
      case 'showStep':
        return this.replays.showStep(offer.root, offer.step);
      case 'showComponent':
        return this.selectComponent(offer.component);
      case 'toggleOpening':
        return this.replays.toggleOpening();
      case 'replay':
        return this.replays.play(offer.root);
      case 'visitArchitecture':
        return this.#store.dispatch({ do: 'visit' });
      case 'showAllParts':
        return this.setSwitches({ showsAllParts: true });
      case 'showResult':
        return this.showResult();
      case 'film':
        return this.films.accept?.(offer.action);
      case 'openBox':
        return this.boxes.open(offer.address);
      case 'cardAction':
        return this.boxes.cardAction(offer.action);
      case 'whatIf':
        return this.boxes.whatIfs[offer.action]();
      case 'tryEdit':
        return this.boxes.whatIfs.tryEdit(offer.question);
      case 'stopProcess':
        return this.kill(offer.process);
      case 'restartProcess':
        return this.restart(offer.process);
      default:
        return this.#askEditor(offer);
    }
  };

  #askEditor(offer: EditorOperation): void {
    switch (offer.do) {
      case 'runCommand':
        // Only the Application picture counts the answers.
        if (offer.command === 'sendTraffic') this.chooseTab('application');
        return this.enter(offer.object, offer.command, offer.entrance);
      case 'openManifest':
        return this.repair(offer.repair);
      case 'showField':
        return this.#host.extension.showField({ place: offer.place, purpose: offer.purpose });
      case 'showLine':
        return this.#host.extension.showLine({ uri: offer.uri, number: offer.number });
      case 'remedy':
        return this.#host.extension.remedy({ remedy: offer.remedy });
      case 'addPart':
        return this.#host.extension.addPart({ part: offer.part });
      case 'applyFault':
        return this.applyFault(offer.wish);
      case 'repairFault':
        return this.repairFault(offer.id);
      case 'showFaultReport':
        return this.reportFault(offer.id);
      case 'takeFirstStep':
        return this.takeFirstStep();
      case 'applyAgain':
      case 'openRejected':
      case 'startCluster':
        return this.#host.extension[offer.do]();
      case 'draft':
        return this.actOnDraft(offer.action);
    }
  }

  readonly kill = (process: string): void => this.feeds.takeAnswer(this.#host.call('kill', { process }));
  readonly restart = (process: string): void => this.feeds.takeAnswer(this.#host.call('restart', { process }));
  readonly setSwitches = (part: Switches): void => this.#store.dispatch({ do: 'switch', part });
  readonly openKeys = (prefix: string): void => this.#store.dispatch({ do: 'keys', keys: { prefix } });
  readonly setTextView = (on: boolean): void => this.#store.dispatch({ do: 'textView', on });
  readonly scrolled = (place: keyof Scroll, key: string, top: number): void =>
    this.#store.dispatch({ do: 'scroll', place, key, top });
  readonly setAnalogy = (analogy: Analogy): void => {
    this.setSwitches({ analogy });
    this.#host.extension.setAnalogy({ analogy });
  };
  readonly openLesson = (): void => this.#host.extension.openLesson();
  readonly answerLesson = (choice: number): void => this.#host.extension.answerLesson({ choice });
  readonly copy = (text: string): void => this.#host.extension.copy({ text });
  readonly applyFault = (wish: FaultWish): void => this.#host.extension.applyFault({ wish });
  readonly repairFault = (id: number | 'all'): void => this.#host.extension.repairFault({ id });
  readonly reportFault = (id: number): void => this.#host.extension.showFaultReport({ id });
  readonly enter = (object: string, command: ObjectCommand, entrance?: Entrance): void =>
    this.#host.extension.enter({ object, command, ...(entrance && { entrance }) });
  readonly takeFirstStep = (): void =>
    this.#host.extension[this.#store.state.firstStep.kind === 'openSample' ? 'openSample' : 'applyFirst']();

  readonly openYaml = (object: string): void => {
    const { goal } = this.#store.state;
    if (isOnlyInDraft(this.#store.state, object) || object === 'outside') return;
    this.#host.extension.openYaml({ object, ...(goal.at === 'past' ? { timeUs: goal.timeUs } : {}) });
  };

  readonly repair = ({ object, source, line }: Repair): void => {
    if (source === undefined) this.openYaml(object);
    else this.#host.extension.openSource({ object, file: source.file, line });
  };

  /** Closes the error message or the notice. */
  readonly closeProblem = (): void => this.#store.dispatch({ do: 'problem', text: '' });

  /** For the links in Explain. They change the subject, and the user wants to read on. */
  readonly inExplanation: UserActions = Object.assign(Object.create(this) as UserActions, {
    selectObject: this.explain,
    selectComponent: this.#thenExplain(this.selectComponent),
    selectCause: this.#thenExplain(this.selectCause),
    showProblem: this.#thenExplain(this.showProblem),
  });

  #thenExplain<Values extends unknown[]>(act: (...values: Values) => void) {
    return (...values: Values): void => {
      act(...values);
      this.#store.dispatch({ do: 'explain', on: true });
    };
  }

  get #history(): History {
    return { store: this.#store, host: this.#host, takeLab: this.feeds.takeLab };
  }
}
