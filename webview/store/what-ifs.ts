// Leads through a What if: the choice of a field in the open box, or an edit of the present, the runs in the worker,
// and the edit of the file.
import type { ManifestPlace } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { EditQuestion } from '../../lab-cluster/pictures/inside/what-if/change-types.ts';
import type { WhatIfState } from '../../lab-cluster/pictures/inside/what-if/what-if-types.ts';
import type { HostLink } from './host-link.ts';
import { type OpenWhatIf, shownComparison, type WhatIfRun } from './opened-box.ts';
import type { ViewStore } from './view-store.ts';

interface Effects {
  readonly fail: (error: unknown) => void;
  readonly stopReplay: () => void;
}

export class WhatIfs {
  readonly #store: ViewStore;
  readonly #host: HostLink;
  readonly #effects: Effects;
  /** Answers to any other run are dropped. */
  #running: { readonly isEdit: boolean } | undefined;

  constructor(store: ViewStore, host: HostLink, effects: Effects) {
    this.#store = store;
    this.#host = host;
    this.#effects = effects;
    store.subscribe(() => {
      const { triedEdit, lab } = store.state;
      const shown = triedEdit ?? this.#open;
      if (shown === undefined || this.#running?.isEdit === (triedEdit === undefined)) this.#stop();
      if (shown === undefined || shown.timeline === lab?.past?.timeline) return;
      if (triedEdit === undefined) this.close();
      else this.closeEdit();
    });
  }

  /** `wish` is the field to begin with. */
  choose(wish?: ManifestPlace): void {
    this.#effects.stopReplay();
    this.#offer(wish).catch(this.#effects.fail);
  }

  readonly close = (): void => this.#store.dispatch({ do: 'box', part: { whatIf: undefined } });

  /** Returns to the fields, from a run or from its result. */
  readonly back = (): void => {
    this.#stop();
    this.set({ state: undefined, file: undefined, done: undefined, atUs: undefined });
  };

  set(part: Partial<OpenWhatIf>): void {
    const open = this.#open;
    if (open !== undefined) this.#store.dispatch({ do: 'box', part: { whatIf: { ...open, ...part } } });
  }

  /** Changes the What if that is on screen, of either kind. */
  setRun(part: Partial<WhatIfRun>): void {
    const { triedEdit } = this.#store.state;
    if (triedEdit === undefined) this.set(part);
    else this.#store.dispatch({ do: 'triedEdit', edit: { ...triedEdit, ...part } });
  }

  readonly run = (): void => {
    if (this.#open === undefined) return;
    const { about, offer, field, typed } = this.#open;
    const value = typed[field] ?? offer.fields.find(({ name }) => name === field)?.suggested ?? '';
    this.#start(() => this.#host.call('beginWhatIf', { ...about, field, value }), this.back);
  };

  tryEdit(question: EditQuestion): void {
    this.#effects.stopReplay();
    this.back();
    this.#store.dispatch({ do: 'triedEdit', edit: { question, timeline: this.#store.state.lab?.past?.timeline } });
    this.#start(() => this.#host.call('beginWhatIfEdit', { question }), this.closeEdit);
  }

  readonly closeEdit = (): void => {
    if (this.#store.state.triedEdit !== undefined) this.#store.dispatch({ do: 'triedEdit', edit: undefined });
  };

  /** Writes the change to its file, or copies it if there is none. */
  readonly keep = (): void => {
    const { state } = this.#store;
    const changes = shownComparison(state)?.changes ?? [];
    const operation = (state.triedEdit ?? this.#open)?.file ? 'write' : 'copy';
    if (changes.length > 0)
      this.#host.changeFile(changes, operation).then((done) => this.setRun({ done }), this.#effects.fail);
  };

  get #open(): OpenWhatIf | undefined {
    return this.#store.state.opened?.whatIf;
  }

  async #offer(wish: ManifestPlace | undefined): Promise<void> {
    const { opened, goal, lab } = this.#store.state;
    if (opened?.box === undefined) return;
    const about = { address: opened.box.address, ...(goal.at === 'past' && { timeUs: goal.timeUs }) };
    const offer = await this.#host.call('whatIfFields', about);
    if (this.#store.state.opened?.address !== opened.address) return;
    const wished = offer.fields.find(({ place }) => place.path.join() === wish?.path.join());
    const field = (wished ?? offer.fields[0])?.name ?? '';
    this.#stop();
    const whatIf = { about, offer, field, typed: this.#open?.typed ?? {}, timeline: lab?.past?.timeline };
    this.#store.dispatch({ do: 'box', part: { whatIf } });
  }

  /** `leave` is called after an error. */
  #start(begin: () => Promise<WhatIfState>, leave: () => void): void {
    const run = (this.#running = { isEdit: this.#store.state.triedEdit !== undefined });
    this.#follow(run, begin).catch((error: unknown) => {
      if (this.#running !== run) return;
      leave();
      this.#effects.fail(error);
    });
  }

  async #follow(run: object, begin: () => Promise<WhatIfState>): Promise<void> {
    this.setRun({ state: { stage: 'running', share: 0 } });
    let state = await begin();
    while (this.#running === run) {
      this.setRun({ state });
      if (state.stage === 'refused' || state.stage === 'done') break;
      state = await this.#host.call('continueWhatIf', null);
    }
    const changes = state.stage === 'done' ? state.comparison.changes : [];
    const file = changes.length > 0 ? await this.#host.changeFile(changes, 'find') : '';
    if (this.#running !== run) return;
    this.#running = undefined;
    this.setRun({ file });
  }

  #stop(): void {
    if (this.#running === undefined) return;
    this.#running = undefined;
    // A cluster that has stopped has no copies left.
    this.#host.call('cancelWhatIf', null).catch(() => undefined);
  }
}
