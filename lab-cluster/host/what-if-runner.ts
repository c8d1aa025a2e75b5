// Holds the running What ifs: that of the view, and those of commands. Each works only while its caller asks, so a
// closed view costs no time.
import { replaySteps } from '../cluster/time/replay.ts';
import type { Experiment } from '../features/what-if/experiment.ts';
import { loadWhatIfs } from '../features/what-if/load-what-if.ts';
import type { Steps } from '../features/what-if/run/copy-run.ts';
import { type Cluster, createCluster } from '../index.ts';
import type { BoxAddress } from '../pictures/inside/box-types.ts';
import type { WhatIfOffer, WhatIfQuestion } from '../pictures/inside/what-if/change-types.ts';
import type { WhatIfStart, WhatIfState } from '../pictures/inside/what-if/what-if-types.ts';
import { MAX_EVENTS } from './kept-history.ts';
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
  /** A run that is still rebuilding its cluster notices by this count that the view no longer wants it. */
  #viewCancellations = 0;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  onEnd(): void {
    for (const caller of this.#running.keys()) this.cancel(caller);
  }

  cancel(caller = VIEW): void {
    if (caller === VIEW) this.#viewCancellations++;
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

  /** With `earlier`, it repeats the run that began there, so that a reloaded view shows the same result. */
  async beginForView(question: WhatIfQuestion, earlier?: WhatIfStart): Promise<WhatIfState & { start?: WhatIfStart }> {
    this.cancel();
    const cancellations = this.#viewCancellations;
    const present = this.#lab.cluster;
    const cluster = earlier !== undefined && this.#canRebuild(earlier) ? await this.#rebuild(earlier) : present;
    if (this.#viewCancellations !== cancellations || this.#lab.cluster !== present) return STOPPED;
    const start = { eventCount: cluster.eventCount, atUs: cluster.nowUs, inputs: cluster.inputs.length };
    return { ...this.begin(question, VIEW, cluster), start };
  }

  begin(question: WhatIfQuestion, caller: string, cluster = this.#lab.cluster): WhatIfState {
    this.cancel(caller);
    const experiment = loadWhatIfs().begin(cluster, this.#lab.options, question);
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

  #canRebuild({ eventCount, atUs, inputs }: WhatIfStart): boolean {
    const { cluster, options } = this.#lab;
    const isInHistory = eventCount <= cluster.eventCount && atUs <= cluster.nowUs && inputs <= cluster.inputs.length;
    const events = eventCount - (options.eventsBefore ?? 0);
    return isInHistory && cluster.inputsEndUs === undefined && events > 0 && events <= MAX_EVENTS;
  }

  async #rebuild({ inputs, ...place }: WhatIfStart): Promise<Cluster> {
    const { cluster: present, options } = this.#lab;
    const cluster = createCluster(options);
    cluster.diagrams.looks.keep(present.diagrams.looks.all);
    const steps = replaySteps(cluster, present.inputs.slice(0, inputs), place);
    while ((await this.#slice(steps, () => true)).done !== true) await this.#lab.letOthersRun();
    return cluster;
  }

  async #slice<Result>(
    steps: Steps<Result> | Generator<void, Result>,
    goesOn: () => boolean,
  ): Promise<IteratorResult<unknown, Result>> {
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
