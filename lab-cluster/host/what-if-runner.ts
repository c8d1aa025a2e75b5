// Holds the running What ifs: that of the view, and those of commands. Each works only while its caller asks, so a
// closed view costs no time.
import type { Experiment } from '../features/what-if/experiment.ts';
import { loadWhatIfs } from '../features/what-if/load-what-if.ts';
import type { Steps } from '../features/what-if/run/copy-run.ts';
import type { BoxAddress } from '../pictures/inside/box-types.ts';
import type { WhatIfOffer, WhatIfQuestion } from '../pictures/inside/what-if/change-types.ts';
import type { WhatIfState } from '../pictures/inside/what-if/what-if-types.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';

/** The user's cluster runs between two slices. */
const SLICE_MS = 16;
const ANSWER_MS = 200;
/** A command that was interrupted asks no more, and its copies are freed after this time. */
const ABANDONED_MS = 30_000;
const VIEW = '';
const STOPPED: WhatIfState = {
  stage: 'refused',
  reason: 'The run has stopped, because the timeline changed or another run began.',
  isUndecided: true,
};

export class WhatIfRunner implements LabFeature {
  readonly #lab: Lab;
  readonly #running = new Map<string, { readonly experiment: Experiment; cancelExpiry?: () => void }>();

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  onEnd(): void {
    for (const caller of this.#running.keys()) this.cancel(caller);
  }

  cancel(caller = VIEW): void {
    this.#running.get(caller)?.cancelExpiry?.();
    this.#running.delete(caller);
  }

  async offer(address: BoxAddress, timeUs: number | undefined): Promise<WhatIfOffer> {
    const steps = loadWhatIfs().offer(this.#lab.cluster, this.#lab.options, address, timeUs);
    for (;;) {
      const step = await this.#slice(steps, () => true);
      if (step.done === true) return step.value;
      await this.#lab.letOthersRun();
    }
  }

  begin(question: WhatIfQuestion, caller = VIEW): WhatIfState {
    this.cancel(caller);
    const experiment = loadWhatIfs().begin(this.#lab.cluster, this.#lab.options, question);
    if ('reason' in experiment) return experiment;
    this.#running.set(caller, { experiment });
    this.#keep(caller);
    return experiment.state;
  }

  /** Works for a moment, or until the next stage. Other messages are answered in between. */
  async proceed(caller = VIEW): Promise<WhatIfState> {
    const lab = this.#lab;
    const { experiment } = this.#running.get(caller) ?? {};
    const endMs = lab.platform.nowMs() + ANSWER_MS;
    this.#keep(caller);
    while (experiment !== undefined && experiment === this.#running.get(caller)?.experiment) {
      const { stage } = experiment.state;
      await this.#slice(experiment.steps, () => experiment.state.stage === stage);
      const { state } = experiment;
      if (state.stage === 'done' || state.stage === 'refused') this.cancel(caller);
      if (state.stage !== stage || lab.platform.nowMs() >= endMs) return state;
      await lab.letOthersRun();
    }
    return STOPPED;
  }

  async #slice<Result>(steps: Steps<Result>, goesOn: () => boolean): Promise<IteratorResult<unknown, Result>> {
    const { platform } = this.#lab;
    const endMs = platform.nowMs() + SLICE_MS;
    for (;;) {
      const step = steps.next();
      if (step.done !== true && step.value !== undefined) await step.value;
      if (step.done === true || !goesOn() || platform.nowMs() >= endMs) return step;
    }
  }

  #keep(caller: string): void {
    const running = this.#running.get(caller);
    if (running === undefined || caller === VIEW) return;
    running.cancelExpiry?.();
    running.cancelExpiry = this.#lab.platform.after(ABANDONED_MS, () => this.cancel(caller));
  }
}
