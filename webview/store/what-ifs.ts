// Leads through a What if: the choice of a field in the open box, or an edit of the present, the runs in the worker,
// and the edit of the file.
import type { ManifestPlace } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { EditQuestion } from '../../lab-cluster/pictures/inside/what-if/change-types.ts';
import type { WhatIfStart, WhatIfState } from '../../lab-cluster/pictures/inside/what-if/what-if-types.ts';
import type { TrialQuestion } from '../protocol.ts';
import { basisOf, isOutdated } from './basis.ts';
import type { HostLink } from './host-link.ts';
import { type LevelOf, levelOf, shownComparison, shownWhatIf } from './levels.ts';
import type { OpenWhatIf, Trial, WhatIfRun } from './opened-box.ts';
import type { ViewStore } from './view-store.ts';

interface Effects {
  readonly fail: (error: unknown) => void;
  readonly stopReplay: () => void;
}

type Begun = WhatIfState & { readonly start?: WhatIfStart };

/** A run in the worker, with the level that shows it. */
interface Run {
  readonly kind: 'whatIf' | 'trial';
}

export class WhatIfs {
  readonly #store: ViewStore;
  readonly #host: HostLink;
  readonly #effects: Effects;
  /** Answers to any other run are dropped. */
  #running: Run | undefined;

  constructor(store: ViewStore, host: HostLink, effects: Effects) {
    this.#store = store;
    this.#host = host;
    this.#effects = effects;
    store.subscribe(() => {
      const shown = shownWhatIf(store.state);
      if (shown?.kind !== this.#running?.kind) this.#stop();
      if (shown !== undefined && store.state.lab?.phase === 'running') this.#startIfDue(shown);
    });
  }

  /** `wish` is the field to begin with. */
  choose(wish?: ManifestPlace): void {
    this.#effects.stopReplay();
    this.#offer(wish).catch(this.#effects.fail);
  }

  readonly close = (): void => this.#store.dispatch({ do: 'leave', kind: 'whatIf' });

  /** Returns to the fields, from a run or from its result. */
  readonly back = (): void => {
    this.#stop();
    this.set({ state: undefined, file: undefined, done: undefined, atUs: undefined });
  };

  set(part: Partial<OpenWhatIf>): void {
    this.#store.dispatch({ do: 'changeLevel', kind: 'whatIf', part });
  }

  /** Changes the What if that is on screen, of either kind. */
  setRun(part: Partial<WhatIfRun>): void {
    const kind = shownWhatIf(this.#store.state)?.kind;
    if (kind !== undefined) this.#store.dispatch({ do: 'changeLevel', kind, part });
  }

  readonly run = (): void => this.#runForm(undefined);

  #runForm(start: WhatIfStart | undefined): void {
    const form = levelOf(this.#store.state, 'whatIf');
    if (form === undefined) return;
    const { about, offer, field, typed } = form;
    const value = typed[field] ?? offer.fields.find(({ name }) => name === field)?.suggested ?? '';
    const question = { ...about, field, value, ...(start && { start }) };
    this.#start({ kind: 'whatIf' }, () => this.#host.call('beginWhatIf', question), this.back);
  }

  /** Opens a trial. It runs as soon as there is a cluster. */
  tryEdit(question: TrialQuestion): void {
    this.#effects.stopReplay();
    this.back();
    const { lab, lesson } = this.#store.state;
    this.#store.dispatch({ do: 'open', level: { kind: 'trial', question, basis: basisOf(lab), task: lesson?.title } });
  }

  readonly closeEdit = (): void => this.#store.dispatch({ do: 'leave', kind: 'trial' });

  readonly showLastTrial = (): void => {
    const { lastTrial } = this.#store.state;
    this.#effects.stopReplay();
    this.back();
    if (lastTrial !== undefined) this.#store.dispatch({ do: 'open', level: { ...lastTrial, kind: 'trial' } });
  };

  /** Writes the change to its file, or copies it if there is none. */
  readonly keep = (): void => {
    const { state } = this.#store;
    const changes = shownComparison(state)?.changes ?? [];
    const operation = shownWhatIf(state)?.file ? 'write' : 'copy';
    if (changes.length > 0)
      this.#host.extension.changeFile({ changes, operation }).then((done) => this.setRun({ done }), this.#effects.fail);
  };

  async #offer(wish: ManifestPlace | undefined): Promise<void> {
    const { goal, lab } = this.#store.state;
    const opened = levelOf(this.#store.state, 'box');
    if (opened?.box === undefined) return;
    const about = { address: opened.box.address, ...(goal.at === 'past' && { timeUs: goal.timeUs }) };
    const offer = await this.#host.call('whatIfFields', about);
    if (levelOf(this.#store.state, 'box')?.address !== opened.address) return;
    const wished = offer.fields.find(({ place }) => place.path.join() === wish?.path.join());
    const field = (wished ?? offer.fields[0])?.name ?? '';
    const typed = levelOf(this.#store.state, 'whatIf')?.typed ?? {};
    this.#stop();
    this.#store.dispatch({ do: 'open', level: { kind: 'whatIf', about, offer, field, typed, basis: basisOf(lab) } });
  }

  /** A trial runs without a further click. So does a run that a reload has interrupted, from the same start. */
  #startIfDue(shown: LevelOf<'trial' | 'whatIf'>): void {
    const wasInterrupted = shown.state?.stage === 'running' && this.#running === undefined;
    const start = isOutdated(shown.basis, this.#store.state.lab) ? undefined : shown.start;
    if (shown.kind === 'whatIf' && wasInterrupted) this.#runForm(start);
    if (shown.kind === 'trial' && (wasInterrupted || shown.state === undefined)) this.#runTrial(shown, start);
  }

  #runTrial({ question, basis, task }: Trial, start: WhatIfStart | undefined): void {
    const { lab, lesson } = this.#store.state;
    // The user has done something else while the page was hidden. A restarted cluster has no actions yet.
    const hasMovedOn = lab?.newest !== 0 && isOutdated(basis, lab);
    if (hasMovedOn || task !== lesson?.title) return this.closeEdit();
    const run: Run = { kind: 'trial' };
    const begin = async (): Promise<Begun> => {
      const whole = await this.#withTexts(question);
      // The worker has room for one run, and that may be a newer one by now.
      if (this.#running !== run) throw new Error('This What if was closed.');
      this.#store.dispatch({ do: 'changeLevel', kind: 'trial', part: { question: whole } });
      return this.#host.call('beginWhatIfEdit', { question: withoutUris(whole), ...(start && { start }) });
    };
    this.#start(run, begin, this.closeEdit);
  }

  async #withTexts(question: TrialQuestion): Promise<TrialQuestion> {
    if ('broken' in question) return question;
    const files = question.files.map(async (file) => ({
      ...file,
      text: file.text ?? (await this.#host.extension.readTriedFile({ uri: file.uri ?? '' })),
    }));
    return { files: await Promise.all(files), namespace: question.namespace };
  }

  /** `leave` is called after an error. */
  #start(run: Run, begin: () => Promise<Begun>, leave: () => void): void {
    this.#running = run;
    this.#follow(run, begin).catch((error: unknown) => {
      if (this.#running !== run) return;
      leave();
      this.#effects.fail(error);
    });
  }

  async #follow(run: Run, begin: () => Promise<Begun>): Promise<void> {
    this.setRun({ state: { stage: 'running', share: 0 }, basis: basisOf(this.#store.state.lab) });
    const { start, ...first } = await begin();
    if (this.#running === run) this.setRun({ start });
    let state: WhatIfState = first;
    while (this.#running === run) {
      this.setRun({ state });
      if (state.stage === 'refused' || state.stage === 'done') break;
      state = await this.#host.call('continueWhatIf', null);
    }
    const changes = state.stage === 'done' ? state.comparison.changes : [];
    const file = changes.length > 0 ? await this.#host.extension.changeFile({ changes, operation: 'find' }) : '';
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

function withoutUris(question: TrialQuestion): EditQuestion {
  if ('broken' in question) return question;
  return { ...question, files: question.files.map(({ name, text = '' }) => ({ name, text })) };
}
