// The only place with effects: turns the user's actions into requests to the cluster, and its answers into changes of
// the state.
import type { Analogy, Micros, PacketOrder, PacketWalk, PastRequest, SpanId } from '../../lab-cluster/index.ts';
import type { BookmarkRow, LabState, Speed } from '../../lab-cluster/host/protocol.ts';
import type { Problem as Note } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Selection } from '../subjects/registry.ts';
import type { FaultWish, LessonStrip, ObjectCommand, ResultAction, Tab, ToView } from '../protocol.ts';
import { isInPicture } from './application.ts';
import { applicationFeed, clusterFeed, CursorMover } from './cursor-mover.ts';
import { createFlowLoader } from './data-flow.ts';
import { createExplainer } from './explainer.ts';
import { FieldLines } from './field-lines.ts';
import { FilmLink } from './film-link.ts';
import type { FilmRequest } from '../../lab-cluster/pictures/film/film-types.ts';
import { bookmark, continueFromHere, goToBookmark, type History, undo } from './history.ts';
import type { HostLink } from './host-link.ts';
import { Poller } from './poller.ts';
import type { EditorOperation, Operation, Repair } from './operation.ts';
import { overviewText, verdictCounts } from './attention.ts';
import { clusterNow, withoutReports } from './reduce.ts';
import { loadSaved, saveChanges } from './saved-view.ts';
import { type BoxPainter, savedPicture } from './saved-picture.ts';
import { sceneOf, selectionOf } from './subject.ts';
import { mayReplayVisit } from './tabs.ts';
import type { UserActions } from './user-actions.ts';
import { bookmarksOf, dueOf, type Scroll, type Switches, type ViewData } from './view-data.ts';
import type { ViewStore } from './view-store.ts';
import { Replays } from './replays.ts';
import { Boxes, type CodeLoader } from './boxes.ts';
import { boxFor } from './opened-box.ts';
import type { BoxAddress } from '../../lab-cluster/pictures/inside/box-types.ts';
import { shownRequest } from './shown-request.ts';
import type { Entrance } from '../../lab-cluster/pictures/request/entrance-types.ts';
import { createRepeatWatch } from './request-repeats.ts';

const reactionMs = 500;
/** The lab rejects a longer skip. The next run of a CronJob can be further away. */
const maxSkipMs = 86_400_000;

export class Conductor implements UserActions {
  readonly #store: ViewStore;
  readonly #host: HostLink;
  readonly #loadPainter: CodeLoader<BoxPainter>;
  readonly #explainer: ReturnType<typeof createExplainer>;
  readonly #poller: Poller;
  readonly replays: Replays;
  readonly boxes: Boxes;
  readonly fieldLines: FieldLines;
  readonly films: FilmLink;
  readonly #cursor: CursorMover;
  readonly #application: CursorMover;
  readonly #isRepeat = createRepeatWatch();
  #phase = '';
  /** The extension follows files for a preview. */
  #hasPreview = false;
  /** What the extension was told last. */
  #isPlaying = false;
  /** Updates what the view knows about the writes of components. */
  readonly loadFlows: () => void;

  constructor(store: ViewStore, host: HostLink, loadPainter: CodeLoader<BoxPainter>) {
    this.#loadPainter = loadPainter;
    this.#store = store;
    this.#host = host;
    this.#explainer = createExplainer(store, host);
    this.#poller = new Poller(store, host);
    this.replays = new Replays(store, host, this.#fail);
    this.boxes = new Boxes(store, host, {
      fail: this.#fail,
      stopReplay: () => this.replays.stop(),
      skipTo: this.skipTo,
    });
    this.fieldLines = new FieldLines(host, () => store.dispatch({ do: 'switch', part: {} }));
    this.films = new FilmLink(store, host);
    this.#cursor = new CursorMover(store, clusterFeed(host), this.#fail);
    this.#application = new CursorMover(store, applicationFeed(host), this.#fail);
    this.loadFlows = createFlowLoader(host, (flows) => store.dispatch({ do: 'flows', flows }));
    saveChanges(store, host);
    store.subscribe(() => {
      this.#cursor.refresh();
      this.#explainer.refresh();
      this.#application.refresh();
      this.#poller.wake();
      if (this.#hasPreview && store.state.preview === undefined) {
        this.#hasPreview = false;
        host.send({ type: 'closePreview' });
      }
      if (this.#isPlaying !== store.state.playing) {
        this.#isPlaying = store.state.playing;
        host.send({ type: 'replay', isPlaying: this.#isPlaying });
      }
    });
  }

  start(): void {
    const { part, root } = loadSaved(this.#host.load());
    this.#store.dispatch({ do: 'restore', part });
    if (root !== undefined) {
      this.#poller.restore(root, this.returnToLive);
    }
    this.#host.send({ type: 'ready' });
  }

  /** Handles a message from the extension. */
  take(message: ToView): void {
    if (this.#host.take(message)) return;
    this.films.take(message);
    switch (message.type) {
      case 'state':
        return this.#takeLab(message.state);
      case 'picture':
        return this.#store.dispatch({ do: 'picture', delta: message.delta, cursor: message.cursor });
      case 'showEpisode':
        this.setSwitches(withoutReports);
        if (message.isAsked === true) return this.replays.play(message.episode.root);
        this.returnToLive();
        return message.isFirst && this.replays.introduce(message.episode.root);
      case 'showFault':
        this.setSwitches(withoutReports);
        this.returnToLive();
        return this.#showForecast();
      case 'application':
        return this.#store.dispatch({ do: 'application', news: message });
      case 'preview':
        return this.#takePreview(message.preview);
      case 'askPicture':
        return this.savePicture();
      case 'highlight':
        return this.#highlight(message.object, message.isCursor === true);
      case 'showBox':
        return this.#showBox(message.box);
      case 'tryEdit':
        return this.boxes.whatIfs.tryEdit(message.question);
      case 'select':
        return this.#showObject(message);
      case 'sources':
        return this.#store.dispatch({ do: 'sources', sources: message.sources });
      case 'services':
        return this.#store.dispatch({ do: 'services', ports: message.ports });
      case 'repaired':
        return this.#store.dispatch({ do: 'switch', part: { repaired: message.repair } });
      case 'emptyState':
        return this.#store.dispatch({ do: 'emptyState', part: message.state });
      case 'noPorts':
        return this.#store.dispatch({ do: 'services', ports: [], hasPorts: false });
      case 'analogy':
        return this.#store.dispatch({ do: 'analogy', analogy: message.analogy });
      case 'lesson':
        return this.#takeLesson(message.strip);
      case 'showStep':
        return this.showTrace(message.span);
      case 'showPast':
        return this.#showPast(message.timeUs, message.object);
      case 'showApplication':
      case 'showArchitecture':
        this.boxes.close();
        this.returnToLive();
        return this.chooseTab(message.type === 'showApplication' ? 'application' : 'cluster');
      case 'showLive':
        return this.returnToLive();
      case 'rejection':
        return this.#takeRejection(message.rejection);
      case 'faultyLines':
        return this.#store.dispatch({ do: 'faultyLines', lines: message.lines });
      case 'packetSeen':
        return this.#takePacket(message.walk);
      case 'showRequests':
        return this.showRequests(message.search);
      case 'showPacket':
        return this.#showPacket(message.walk);
      default:
        return this.#takeResult(message);
    }
  }

  #takeRejection(rejection: ViewData['rejection']): void {
    if (rejection?.isEdited === false) this.replays.stop();
    this.#store.dispatch({ do: 'rejection', rejection });
  }

  #takeResult(message: ToView): void {
    if (message.type === 'folderResult') this.setSwitches({ result: message.result });
    else if (message.type === 'waitingToOpen') this.setSwitches({ waitingToOpen: message.text });
    else if (message.type === 'known') this.setSwitches({ known: message.known });
    else if (message.type === 'showResult') this.showResult();
    else if (message.type === 'showKnown')
      this.#showReport({ showsResult: this.#store.state.result !== undefined, showsKnown: true, known: message.known });
  }

  readonly showResult = (): void => this.#showReport({ showsResult: true });
  readonly actOnResult = (action: ResultAction): void => this.#host.send({ type: 'resultAction', action });

  readonly watchRequest = (walk: PacketWalk): void => {
    this.#showPacket(walk);
    this.replay();
  };

  #showReport(levels: Switches): void {
    this.boxes.close();
    this.returnToLive();
    this.chooseTab('application');
    this.setSwitches(levels);
  }

  /** A request of an earlier task would cover the experiment that follows a question. */
  #takeLesson(strip: LessonStrip | undefined): void {
    const { state } = this.#store;
    const isNewQuestion = strip?.hidesAnswer === true && strip.title !== state.lesson?.title;
    if (isNewQuestion && shownRequest(state) !== undefined) this.returnToLive();
    this.#store.dispatch({ do: 'lesson', strip });
  }

  #takePreview(preview: ViewData['preview']): void {
    this.#hasPreview = false;
    this.#store.dispatch({ do: 'preview', preview });
    this.#hasPreview = preview !== undefined;
  }

  #takePacket(walk: PacketWalk): void {
    const path = walk.flow?.path;
    const isRepeat = path !== undefined && this.#isRepeat(path);
    if (!isRepeat || this.#store.state.subject.kind === 'packet') this.#store.dispatch({ do: 'packetSeen', walk });
  }

  #showPast(timeUs: Micros, object: string | undefined): void {
    this.replays.stop();
    this.#store.dispatch({ do: 'scene', scene: { kind: 'cluster-past', timeUs } });
    if (object !== undefined) this.selectObject(object);
  }

  setVisible(visible: boolean): void {
    this.#cursor.setVisible(visible);
    this.#poller.setVisible(visible);
    this.#application.setVisible(visible);
  }

  readonly chooseTab = (tab: Tab | 'file'): void => this.#store.dispatch({ do: 'tab', tab });

  readonly setDrawing = (part: Partial<ViewData['drawing']>): void => this.#store.dispatch({ do: 'drawing', part });
  readonly closePreview = (): void => this.#store.dispatch({ do: 'preview', preview: undefined });
  readonly openFile = (file: string, line: number): void => this.#host.send({ type: 'openFile', file, line });
  readonly savePicture = (): void => {
    savedPicture(this.#store.state, this.#host, () => this.boxes.loadCode(this.#loadPainter))
      .then((pictures) => this.#host.send({ type: 'savePicture', pictures }))
      .catch(this.#fail);
  };

  /** Opens the faulty line. Without a file, it opens the YAML. */
  readonly openNote = ({ object, place }: Note): void => {
    if (this.#store.state.preview === undefined) {
      return place === undefined
        ? this.openYaml(object)
        : this.#host.send({ type: 'openSource', object, file: place.file, line: place.line });
    }
    if (place !== undefined) this.openFile(place.file, place.line);
  };

  readonly showProblem = (problem: number): void => {
    const isPreview = this.#store.state.preview !== undefined;
    this.#store.dispatch({
      do: 'scene',
      scene: isPreview ? { kind: 'preview', problem, selected: '' } : { kind: 'cluster-now', problem },
    });
  };

  /** The user selected it in a picture, so the tree and the editor follow. */
  readonly pickObject = (object: string): void => {
    // Outside has a card, but is no object.
    if (object === 'outside') return;
    this.selectObject(object);
    this.#host.send({ type: 'selected', object });
  };

  /**
   * Only a view at rest follows the tree and the editor, and it keeps its tab. A manifest that is not applied yet
   * selects nothing.
   */
  #highlight(object: string, isCursor: boolean): void {
    const { subject, requests } = this.#store.state;
    const { kind } = sceneOf(subject);
    if (isCursor) this.#store.dispatch({ do: 'underCursor', object });
    // A click into a file must not replace the caption, which may tell of a problem or of a client that waits.
    if (isCursor && subject.kind === 'cluster-now') return;
    if ((kind === 'cluster-now' || kind === 'preview') && !requests.isOpen && isInPicture(this.#store.state, object))
      this.selectObject(object);
  }

  #showObject({ object, isExplained, explanation }: Extract<ToView, { readonly type: 'select' }>): void {
    this.boxes.close();
    this.closePreview();
    this.#store.dispatch({ do: 'select', selection: { kind: 'object', object } });
    if (isExplained) this.#store.dispatch({ do: 'explain', on: true });
    this.#explainer.give(explanation);
  }

  /** A component without an inside shows its explanation. */
  #showBox(box: BoxAddress | string): void {
    const address = typeof box === 'string' ? boxFor(box) : box;
    if (address !== undefined) return this.boxes.open(address);
    this.boxes.close();
    if (typeof box === 'string') this.selectComponent(box);
    this.#store.dispatch({ do: 'explain', on: true });
  }

  /** The fault outlasts a visit, so the Architecture tab stays. */
  #showForecast(): void {
    const { tabs, opened } = this.#store.state;
    if (mayReplayVisit(tabs) && opened === undefined)
      this.#store.dispatch({ do: 'restore', part: { tabs: { ...tabs, tab: 'cluster' } } });
  }

  readonly goToStep = (step: number): void => this.replays.goToStep(step);
  readonly returnToLive = (): void => this.replays.returnToLive();
  readonly lookAt = (timeUs: Micros): void => this.replays.lookAt(timeUs);
  readonly replay = (): void => this.replays.playOrPause();
  readonly showTrace = (span: SpanId): void => this.replays.showSpan(span);
  readonly followSelection = (): void => void this.replays.followSelection().catch(this.#fail);
  readonly stepBack = (): void => this.replays.move(-1);

  /** The bar's buttons then move through a replay, and leave the cluster alone. */
  get isReplay(): boolean {
    const { state } = this.#store;
    return (
      state.goal.at === 'past' ||
      (state.opened?.box === undefined && state.lesson?.hidesCauses !== true && shownRequest(state) !== undefined)
    );
  }

  /** In the live cluster it runs one event. */
  readonly stepForward = (): void => {
    if (this.isReplay) this.replays.move(1);
    else this.#lab(this.#host.call('step', null));
  };

  /** In the past this plays and pauses the replay, otherwise the cluster. */
  readonly playOrPause = (): void => {
    const { lab } = this.#store.state;
    if (this.isReplay) {
      return this.replay();
    }
    if (lab) {
      this.#lab(this.#host.call(lab.paused ? 'resume' : 'pause', null));
    }
  };

  /** Runs until the components have acted on a deadline. */
  readonly skipTo = (atUs: Micros): void =>
    this.skip(Math.ceil(Math.max(0, atUs - (this.#store.state.lab?.timeUs ?? atUs)) / 1000) + reactionMs);

  readonly skipAhead = (): void => {
    const [next] = dueOf(this.#store.state);
    if (next === undefined) this.skip(10_000);
    else this.skipTo(next.atUs);
  };

  readonly skip = (ms: number): void => {
    if (this.#store.state.goal.at === 'live') {
      this.#lab(this.#host.call('skip', { ms: Math.min(ms, maxSkipMs) }));
    }
  };

  readonly setSpeed = (speed: Speed): void => this.#lab(this.#host.call('speed', { speed }));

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
    if (selectionOf(this.#store.state) === undefined && this.#store.state.preview === undefined) {
      this.#store.dispatch({ do: 'scene', scene: clusterNow });
    } else {
      this.select(undefined);
    }
  };

  readonly undo = (): void => void undo(this.#history).catch(this.#fail);
  readonly forkHere = (): void => void continueFromHere(this.#history, 'fork').catch(this.#fail);
  readonly restoreHere = (): void => void continueFromHere(this.#history, 'restore').catch(this.#fail);
  readonly bookmark = (): void => void bookmark(this.#history).catch(this.#fail);
  readonly goToBookmark = (mark: BookmarkRow): void => void goToBookmark(this.#history, mark).catch(this.#fail);
  readonly showBookmarks = (): void => this.#host.send({ type: 'showBookmarks' });

  readonly nextBookmark = (direction: 1 | -1): void => {
    const { lab, goal } = this.#store.state;
    const bookmarks = bookmarksOf(this.#store.state).filter(({ isHere }) => isHere);
    const here = goal.at === 'past' ? goal.timeUs : (lab?.timeUs ?? 0) + 1;
    const target =
      direction > 0 ? bookmarks.find((mark) => mark.timeUs > here) : bookmarks.findLast((mark) => mark.timeUs < here);
    if (target !== undefined) {
      this.lookAt(target.timeUs);
    }
  };

  readonly showRequests = (search?: string): void => {
    this.replays.stop();
    this.closePreview();
    this.#store.dispatch({ do: 'requests', isOpen: true, search });
  };
  readonly closeRequests = (): void => this.#store.dispatch({ do: 'requests', isOpen: false });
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
    const { isExplained, opened, triedEdit } = this.#store.state;
    const subject = isExplained || (triedEdit ?? opened?.whatIf) !== undefined ? undefined : opened?.box?.subject;
    if (subject !== undefined)
      this.select('object' in subject ? { kind: 'object', ...subject } : { kind: 'component', ...subject });
    this.#store.dispatch({ do: 'explain', on: !isExplained });
  };

  readonly sendPacket = (order: PacketOrder): void => {
    // The request waits until the cluster runs, and only the live view says so.
    if (this.#store.state.lab?.paused === true && shownRequest(this.#store.state)) this.returnToLive();
    this.#host.call('packet', order).then(this.#showPacket).catch(this.#fail);
  };

  readonly accept = (offer: Operation): void => {
    switch (offer.do) {
      case 'sendRequest':
        return this.sendPacket(offer.order);
      case 'playRequest':
        return void this.#host.call('packet', offer.order).then(this.watchRequest).catch(this.#fail);
      case 'showFailedRequest':
        return void this.#showFailedRequest(offer.object, offer.nearUs).catch(this.#fail);
      case 'showTrace':
        return this.showTrace(offer.span);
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
        return this.#host.send({ type: 'showField', place: offer.place, purpose: offer.purpose });
      case 'remedy':
        return this.#host.send({ type: 'remedy', remedy: offer.remedy });
      case 'addPart':
        return this.#host.send({ type: 'addPart', part: offer.part });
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
      case 'applyPreview':
        return this.#host.send({ type: offer.do });
    }
  }

  readonly #showPacket = (walk: PacketWalk): void => {
    this.boxes.whatIfs.closeEdit();
    this.boxes.close();
    this.replays.stop();
    this.#store.dispatch({ do: 'scene', scene: { kind: 'packet', walk } });
  };

  async #showFailedRequest(object: string, nearUs: Micros | undefined): Promise<void> {
    const walk = await this.#host.call('failedRequest', { object, ...(nearUs !== undefined && { nearUs }) });
    if (!walk) throw new Error('No failed request has been recorded here. Send a request or traffic to see its path.');
    this.#showPacket(walk);
  }

  showFilmedRequest({ startUs, endUs }: FilmRequest): void {
    const show = (walk: PacketWalk | undefined): void => {
      if (!walk)
        throw new Error(
          'Steady traffic keeps the paths of only a few failed requests. Send a request to see its path.',
        );
      this.setSwitches({ showsFilm: false, followsFilm: true });
      this.#showPacket(walk);
    };
    this.#host.call('filmedRequest', { startUs, endUs }).then(show).catch(this.#fail);
  }

  readonly kill = (process: string): void => this.#lab(this.#host.call('kill', { process }));
  readonly restart = (process: string): void => this.#lab(this.#host.call('restart', { process }));
  readonly setSwitches = (part: Switches): void => this.#store.dispatch({ do: 'switch', part });
  readonly openKeys = (prefix: string): void => this.#store.dispatch({ do: 'keys', keys: { prefix } });
  readonly setTextView = (on: boolean): void => this.#store.dispatch({ do: 'textView', on });
  readonly scrolled = (place: keyof Scroll, key: string, top: number): void =>
    this.#store.dispatch({ do: 'scroll', place, key, top });
  readonly setAnalogy = (analogy: Analogy): void => {
    this.#store.dispatch({ do: 'analogy', analogy });
    this.#host.send({ type: 'analogy', analogy: analogy });
  };
  readonly openLesson = (): void => this.#host.send({ type: 'openLesson' });
  readonly answerLesson = (choice: number): void => this.#host.send({ type: 'answerLesson', choice });
  readonly copy = (text: string): void => this.#host.send({ type: 'copy', text });
  readonly applyFault = (wish: FaultWish): void => this.#host.send({ type: 'applyFault', wish });
  readonly repairFault = (id: number | 'all'): void => this.#host.send({ type: 'repairFault', id });
  readonly reportFault = (id: number): void => this.#host.send({ type: 'showFaultReport', id });
  readonly enter = (object: string, command: ObjectCommand, entrance?: Entrance): void =>
    this.#host.send({ type: 'enter', object, command, ...(entrance && { entrance }) });
  readonly takeFirstStep = (): void =>
    this.#host.send({ type: this.#store.state.firstStep.kind === 'openSample' ? 'openSample' : 'applyFirst' });

  readonly openYaml = (object: string): void => {
    const { goal, preview } = this.#store.state;
    // The objects of a preview are not in the cluster.
    if (preview !== undefined || object === 'outside') return;
    this.#host.send({ type: 'openYaml', object, ...(goal.at === 'past' ? { timeUs: goal.timeUs } : {}) });
  };

  readonly repair = ({ object, source, line }: Repair): void => {
    if (source === undefined) this.openYaml(object);
    else if (this.#store.state.preview !== undefined) this.openFile(source.file, line);
    else this.#host.send({ type: 'openSource', object, file: source.file, line });
  };

  /** Closes the error message. */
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

  readonly #fail = (error: unknown): void => {
    this.#store.dispatch({ do: 'problem', text: error instanceof Error ? error.message : String(error) });
  };

  /** Uses the state of the lab that a request returns. */
  #lab(answer: Promise<LabState>): void {
    answer.then((state) => this.#takeLab(state)).catch(this.#fail);
  }

  #takeLab(state: LabState | null): void {
    const before = this.#store.state.lab;
    this.#store.dispatch({ do: 'lab', state });
    if (before?.phase === 'running' && state?.phase === 'running' && before.past?.timeline !== state.past?.timeline) {
      this.replays.stop();
      this.#poller.forget();
      this.#store.dispatch({ do: 'rewound' });
      this.#cursor.renew();
      this.#application.renew();
    }
    const phase = state?.phase ?? 'none';
    if (phase !== this.#phase) {
      this.#phase = phase;
      if (phase !== 'running') {
        this.replays.stop();
        this.#poller.forget();
      }
    }
    if (state?.phase === 'running' && before?.idle === false && state.idle && this.#store.state.goal.at === 'live') {
      const view = this.#store.state;
      // A new cluster can settle before its first picture arrives.
      const counts = view.picture.nodes.length === 0 ? '' : ` ${overviewText(view.picture)}${verdictCounts(view)}`;
      this.#announce(`Settled at revision ${state.revision}.${counts}`);
    }
  }

  get #history(): History {
    return { store: this.#store, host: this.#host, takeLab: (state) => this.#takeLab(state) };
  }

  #announce(text: string): void {
    this.#store.dispatch({ do: 'announce', text });
  }
}
