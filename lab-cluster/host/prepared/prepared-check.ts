// Holds the cluster for the next check of a milestone. It starts while the learner types, because its start needs none
// of their files.
import type { Lesson } from '../../features/course/lesson.ts';
import { loadMilestones } from '../../features/course/milestone/load-milestones.ts';
import type { StartedCheck } from '../../features/course/milestone/run/milestones.ts';
import type { LabFeature } from '../lab-feature.ts';

export class PreparedCheck implements LabFeature {
  #waiting: { readonly lesson: string; readonly started: StartedCheck } | undefined;

  prepare(lesson: Lesson): void {
    const started = this.take(lesson) ?? loadMilestones().startCheck(lesson);
    this.#waiting = { lesson: JSON.stringify(lesson), started };
  }

  /** Undefined unless a cluster waits for exactly this lesson. The caller owns it. */
  take(lesson: Lesson): StartedCheck | undefined {
    const waiting = this.#waiting;
    this.#waiting = undefined;
    return waiting?.lesson === JSON.stringify(lesson) ? waiting.started : undefined;
  }

  beforeStart(): void {
    this.#waiting = undefined;
  }
}
