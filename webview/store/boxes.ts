// Opens and closes a box, keeps its data at the moment on screen, and carries out its actions.
import type { BoxAddress, ManifestPlace, CardAction } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { Box } from '../../lab-cluster/pictures/inside/box.ts';
import type { HostLink } from './host-link.ts';
import type { ViewStore } from './view-store.ts';
import type { OpenedBox } from './opened-box.ts';
import { shownRequest } from './shown-request.ts';
import { clusterNow } from './reduce-subject.ts';
import { WhatIfs } from './what-ifs.ts';
import { levelOf, shownComparison } from './levels.ts';

/** While only the clock moves, the view asks this often at most. */
const MIN_PAUSE_MS = 200;
const MAX_PAUSE_MS = 2_000;
/** A costly box gets a fifth of the cluster's time, so that it doesn't slow down what it shows. */
const PAUSE_PER_COST = 4;

/** The code of boxes uses the store, so callers pass its loader in. There is only one. */
export type CodeLoader<Code> = (readScript: () => Promise<string>) => Promise<Code>;

interface Effects {
  readonly fail: (error: unknown) => void;
  readonly stopReplay: () => void;
  readonly skipTo: (atUs: number) => void;
}

export class Boxes {
  /** Where the user opened the box. It grows from there. */
  origin: DOMRect | undefined;
  readonly whatIfs: WhatIfs;
  readonly #store: ViewStore;
  readonly #host: HostLink;
  readonly #effects: Effects;
  #asked = { wish: '', news: '' };
  #isBusy = false;
  /** A second click must not repeat an action. */
  #isPoking = false;
  #pause: ReturnType<typeof setTimeout> | undefined;
  #reported: string | undefined;
  #code: Promise<unknown> | undefined;

  constructor(store: ViewStore, host: HostLink, effects: Effects) {
    this.#store = store;
    this.#host = host;
    this.#effects = effects;
    this.whatIfs = new WhatIfs(store, host, effects);
    store.subscribe(() => this.#refresh());
  }

  readonly open = (address: BoxAddress, origin?: DOMRect): void => {
    this.origin = origin;
    this.#effects.stopReplay();
    this.#asked = { wish: '', news: '' };
    this.#store.dispatch({ do: 'openBox', address });
  };

  readonly close = (): void => this.#store.dispatch({ do: 'leave', kind: 'box' });

  /** A failure closes the box or the request. The next one tries again. */
  async loadCode<Code>(load: CodeLoader<Code>): Promise<Code> {
    try {
      return (await (this.#code ??= load(() => this.#host.extension.readBoxScript()))) as Code;
    } catch (error) {
      this.#code = undefined;
      this.whatIfs.closeEdit();
      this.close();
      if (shownRequest(this.#store.state)) this.#store.dispatch({ do: 'scene', scene: clusterNow });
      throw new Error(`The inside did not load. Check the network, and open it again. ${(error as Error).message}`, {
        cause: error,
      });
    }
  }

  withCode<Code>(load: CodeLoader<Code>, use: (code: Code) => void): void {
    this.loadCode(load).then(use, this.#effects.fail);
  }

  select(selected: string | undefined, place?: ManifestPlace): void {
    this.#store.dispatch({ do: 'changeLevel', kind: 'box', part: { selected } });
    if (place !== undefined) this.#host.extension.showField({ place, purpose: 'look' });
  }

  setLanes(part: Pick<OpenedBox, 'isUnfolded' | 'heldScale'>): void {
    this.#store.dispatch({ do: 'changeLevel', kind: 'box', part });
  }

  cardAction(cardAction: CardAction): void {
    const box = this.#opened?.box;
    if ('skipToUs' in cardAction) this.#effects.skipTo(cardAction.skipToUs);
    else if ('open' in cardAction) this.open(cardAction.open);
    else if ('edit' in cardAction) this.#host.extension.showField({ place: cardAction.edit, purpose: 'edit' });
    else if ('command' in cardAction)
      this.#host.extension.enter({ object: cardAction.object, command: cardAction.command });
    else if ('describeImage' in cardAction) this.#host.extension.describeImage({ image: cardAction.describeImage });
    else if (box !== undefined && !this.#isPoking) {
      // The action is for the object on screen, also if the controller has moved on to another.
      const address =
        'follows' in box && box.follows !== undefined ? { ...box.address, follows: box.follows } : box.address;
      this.#isPoking = true;
      // The user wants to see what happens to this pod, also if a lesson would move on to its successor.
      if (address.kind === 'pod') this.#store.dispatch({ do: 'changeLevel', kind: 'box', part: { address } });
      this.#host
        .call('cardAction', { address, label: cardAction.label, ...this.#moment })
        .catch(this.#effects.fail)
        .finally(() => (this.#isPoking = false));
    }
  }

  get #opened(): OpenedBox | undefined {
    return levelOf(this.#store.state, 'box');
  }

  get #moment(): { readonly timeUs?: number } {
    const { goal } = this.#store.state;
    return goal.at === 'past' ? { timeUs: goal.timeUs } : {};
  }

  #refresh(): void {
    const { lab, goal, picture } = this.#store.state;
    const opened = this.#opened;
    this.#report(opened?.box?.kind === 'container' ? undefined : opened?.box?.address);
    if (opened === undefined) this.#asked.wish = '';
    if (shownComparison(this.#store.state) !== undefined) return;
    if (opened === undefined || this.#isBusy || lab?.phase !== 'running') return;
    const { address } = opened;
    const wish = JSON.stringify([address, goal, lab.past?.timeline, opened.box === undefined]);
    const news = goal.at === 'live' ? `${lab.timeUs} ${lab.revision} ${lab.newest} ${picture.timeUs}` : '';
    if (wish === this.#asked.wish && (news === this.#asked.news || this.#pause !== undefined)) return;
    this.#asked = { wish, news };
    this.#isBusy = true;
    const askedMs = performance.now();
    void this.#host
      .call('box', { address, ...this.#moment })
      .then((box) => this.#take(address, box ?? undefined))
      .catch((error: unknown) => {
        // A cluster that stops or turns into a drill closes the box itself.
        if (this.#opened?.address !== address || opened.isOfLesson === true) return;
        // The user cannot close a box that is not on screen.
        if (opened.box === undefined) this.close();
        this.#effects.fail(error);
      })
      .finally(() => {
        this.#isBusy = false;
        const pauseMs = Math.min(MAX_PAUSE_MS, Math.max(MIN_PAUSE_MS, PAUSE_PER_COST * (performance.now() - askedMs)));
        this.#pause ??= setTimeout(() => {
          this.#pause = undefined;
          this.#refresh();
        }, pauseMs);
        this.#refresh();
      });
  }

  #take(asked: BoxAddress, box: Box | undefined): void {
    const opened = this.#opened;
    if (opened?.address !== asked) return;
    const shown = opened.box?.address;
    if (box === undefined && (shown?.kind !== asked.kind || shown.name !== asked.name) && opened.isOfLesson !== true) {
      if (shown === undefined) this.close();
      else this.#store.dispatch({ do: 'openBox', address: shown });
      if (opened.isRestored !== true) this.#effects.fail(`There is no ${asked.kind} to open at this moment.`);
      return;
    }
    if (box === undefined) return this.#store.dispatch({ do: 'changeLevel', kind: 'box', part: { isMissing: true } });
    const { name } = box.address;
    // The cluster chooses a pod or a controller only once.
    const address = opened.isOfLesson === true || asked.name === name ? asked : box.address;
    this.#store.dispatch({ do: 'changeLevel', kind: 'box', part: { address, box, isMissing: false } });
  }

  /** A shared link opens at this box. It does not hold the containers of the computer. */
  #report(shown: BoxAddress | undefined): void {
    const address = shown && withoutStep(shown);
    const text = JSON.stringify(address);
    if (text === this.#reported) return;
    this.#reported = text;
    this.#host.extension.noteBox({ address });
  }
}

/** Another history numbers its spans differently. */
function withoutStep({ step: _step, ...address }: BoxAddress): BoxAddress {
  return address;
}
