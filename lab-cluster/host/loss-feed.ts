// Tells the lesson's feed what the learner has destroyed. The search for it runs in the time that the running cluster
// leaves.
import { LossWatch } from '../features/course/losses/loss-watch.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';
import { LessonFeed } from './lesson-feed.ts';
import { Spares } from './spares/spares.ts';

const SLICE_MS = 12;
const REST_MS = 4;

export class LossFeed implements LabFeature {
  readonly #lab: Lab;
  #watch: LossWatch | undefined;
  #cancelTimer: (() => void) | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  onEnd(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
  }

  afterEvent(): boolean {
    const progress = this.#lab.feature(LessonFeed).running;
    // The trials of a loss use the reference files, which prove nothing about a learner's own project.
    const running = progress?.lesson.project ? undefined : progress;
    if (running !== this.#watch?.progress) this.#watch = running && new LossWatch(running);
    this.#watch?.observe();
    return false;
  }

  afterChange(): void {
    this.afterEvent();
    this.#lab.feature(LessonFeed).noteLoss(this.#watch?.loss);
    if (this.#watch?.isInDoubt === true) this.#cancelTimer ??= this.#lab.platform.after(REST_MS, () => this.#slice());
  }

  #slice(): void {
    const lab = this.#lab;
    const endMs = lab.platform.nowMs() + SLICE_MS;
    this.#cancelTimer = undefined;
    if (this.#watch?.isInDoubt !== true || lab.extras.isMemoryScarce?.() === true) return;
    try {
      this.#watch.search(
        (end) => lab.feature(Spares).clusterFor(lab.options, lab.cluster.inputs, end),
        () => lab.platform.nowMs() >= endMs,
      );
    } catch {
      // A copy that fails must not end the learner's cluster. A new watch forgets these deletions.
      this.#watch.progress.deletions = () => [];
      this.#watch = undefined;
    }
    this.afterChange();
  }
}
