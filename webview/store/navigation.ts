// Takes the view to where the user has asked to go from outside it: by a command, a lesson, the tree or the editor.
import type { Micros } from '../../lab-cluster/index.ts';
import type { BoxAddress } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { Navigation } from '../protocol.ts';
import { isInPicture } from './application.ts';
import type { Conductor } from './conductor.ts';
import { CursorLines } from './cursor-lines.ts';
import type { HostLink } from './host-link.ts';
import { isOpen } from './levels.ts';
import { boxFor } from './opened-box.ts';
import { sceneOf } from './subject.ts';
import { mayReplayVisit } from './tabs.ts';
import type { ViewStore } from './view-store.ts';
import { clusterNow } from './reduce-subject.ts';

type Message<Type extends Navigation['type']> = Extract<Navigation, { readonly type: Type }>;

export class Navigator {
  readonly #store: ViewStore;
  readonly #conductor: Conductor;
  readonly #lines: CursorLines;

  constructor(store: ViewStore, conductor: Conductor, host: HostLink) {
    this.#lines = new CursorLines(store, host);
    this.#store = store;
    this.#conductor = conductor;
  }

  go(message: Navigation): void {
    const conductor = this.#conductor;
    switch (message.type) {
      case 'showEpisode':
        return this.#showEpisode(message);
      case 'showFault':
        return this.#showFault();
      case 'showLive':
        return this.#showLive();
      case 'showPast':
        return this.#showPast(message.timeUs, message.object);
      case 'showStep':
        return conductor.showTrace(message.span);
      case 'showApplication':
        return conductor.showTabNow('application');
      case 'showArchitecture':
        return conductor.showTabNow('cluster');
      case 'showResult':
        return conductor.showResult();
      case 'showKnown':
        return conductor.showKnown();
      case 'showBox':
        return this.#showBox(message.box);
      case 'tryEdit':
        return conductor.boxes.whatIfs.tryEdit(message.question);
      case 'showRequests':
        return conductor.showRequests(message.search);
      case 'showPacket':
        return conductor.paths.show(message.walk);
      case 'showFilm':
        return this.#store.dispatch({ do: 'open', level: { kind: 'film' } });
      case 'followsFilm':
        return this.#store.dispatch({ do: 'open', level: { kind: 'fromFilm' } });
      case 'select':
        return this.#showObject(message);
      case 'highlight':
        return this.#highlight(message.object, message.isCursor === true);
      case 'explainLine':
        return this.#lines.explain(message.line);
      case 'askPicture':
        return conductor.savePicture();
    }
  }

  #showEpisode({ episode: { root }, isAsked, isFirst }: Message<'showEpisode'>): void {
    const { replays } = this.#conductor;
    this.#store.dispatch({ do: 'giveWay', to: 'newerAction' });
    if (isAsked) return replays.play(root);
    replays.returnToLive();
    if (isFirst) replays.introduce(root);
  }

  /** The fault outlasts a visit, so the Architecture tab stays. */
  #showFault(): void {
    this.#store.dispatch({ do: 'giveWay', to: 'newerAction' });
    this.#conductor.returnToLive();
    const { state } = this.#store;
    if (mayReplayVisit(state.tabs) && !isOpen(state, 'box'))
      this.#store.dispatch({ do: 'restore', part: { tabs: { ...state.tabs, tab: 'cluster' } } });
  }

  /** A lesson asks for this whenever it moves on, which must not end the film of its check. */
  #showLive(): void {
    this.#conductor.replays.stop();
    this.#store.dispatch({ do: 'restore', part: { subject: clusterNow } });
  }

  #showPast(timeUs: Micros, object: string | undefined): void {
    this.#conductor.replays.stop();
    this.#store.dispatch({ do: 'giveWay', to: 'pickedOutside' });
    this.#store.dispatch({ do: 'scene', scene: { kind: 'cluster-past', timeUs } });
    if (object !== undefined) this.#conductor.selectObject(object);
  }

  #showObject({ object, isExplained, explanation }: Message<'select'>): void {
    this.#store.dispatch({ do: 'giveWay', to: 'otherSubject' });
    this.#store.dispatch({ do: 'select', selection: { kind: 'object', object } });
    if (isExplained) this.#store.dispatch({ do: 'explain', on: true });
    this.#conductor.feeds.takeExplanation(explanation);
  }

  /** A component without an inside shows its explanation. */
  #showBox(box: BoxAddress | string): void {
    const address = typeof box === 'string' ? boxFor(box) : box;
    if (address !== undefined) return this.#conductor.boxes.open(address);
    this.#store.dispatch({ do: 'giveWay', to: 'otherSubject' });
    if (typeof box === 'string') this.#conductor.selectComponent(box);
    this.#store.dispatch({ do: 'explain', on: true });
  }

  /**
   * Only a view at rest follows the tree and the editor, and it keeps its tab. A manifest that is not applied yet
   * selects nothing.
   */
  #highlight(object: string, isCursor: boolean): void {
    // The user may still be editing the file of a trial, so only the tree leaves it.
    this.#store.dispatch(isCursor ? { do: 'underCursor', object } : { do: 'giveWay', to: 'pickedOutside' });
    const { state } = this.#store;
    // The card tells of the line, or goes on with a draft, a problem or a client that waits.
    if (isCursor && ['cluster-now', 'draft', 'line'].includes(state.subject.kind)) return;
    const { kind } = sceneOf(state.subject);
    const isAtRest = (kind === 'cluster-now' || kind === 'draft') && !isOpen(state, 'requests');
    if (isAtRest && isInPicture(state, object)) this.#conductor.selectObject(object);
  }
}
