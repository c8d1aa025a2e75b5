// Leads through a What if in the open box: the choice of a field, the runs in the worker, and the edit of the file.
import type { ManifestPlace } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { HostLink } from './host-link.ts';
import { type OpenWhatIf, shownComparison } from './opened-box.ts';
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
  #running: object | undefined;

  constructor(store: ViewStore, host: HostLink, effects: Effects) {
    this.#store = store;
    this.#host = host;
    this.#effects = effects;
    store.subscribe(() => {
      const open = this.#open;
      if (open === undefined) this.#stop();
      else if (open.timeline !== store.state.lab?.past?.timeline) this.close();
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

  readonly run = (): void => {
    const run = (this.#running = {});
    this.#follow(run).catch((error: unknown) => {
      if (this.#running !== run) return;
      this.back();
      this.#effects.fail(error);
    });
  };

  /** Writes the change to its file, or copies it if there is none. */
  readonly keep = (): void => {
    const change = shownComparison(this.#open)?.change;
    const operation = this.#open?.file ? 'write' : 'copy';
    if (change !== undefined) this.#host.changeFile(change, operation).then((done) => this.set({ done }), this.#effects.fail);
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

  async #follow(run: object): Promise<void> {
    if (this.#open === undefined) return;
    const { about, offer, field, typed } = this.#open;
    const value = typed[field] ?? offer.fields.find(({ name }) => name === field)?.suggested ?? '';
    this.set({ state: { stage: 'running', share: 0 } });
    let state = await this.#host.call('beginWhatIf', { ...about, field, value });
    while (this.#running === run) {
      this.set({ state });
      if (state.stage === 'refused' || state.stage === 'done') break;
      state = await this.#host.call('continueWhatIf', null);
    }
    const file = state.stage === 'done' ? await this.#host.changeFile(state.comparison.change, 'find') : undefined;
    if (this.#running !== run) return;
    this.#running = undefined;
    this.set({ file });
  }

  #stop(): void {
    if (this.#running === undefined) return;
    this.#running = undefined;
    // A cluster that has stopped has no copies left.
    this.#host.call('cancelWhatIf', null).catch(() => undefined);
  }
}
