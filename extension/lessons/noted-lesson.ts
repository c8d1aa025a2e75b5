// What a window notes of its lesson, so that it continues after a reload. The worker saves the progress with the
// cluster.
import type { SavedDrill } from './drill-run.ts';

/** The part of an attempt that only the window knows. */
export interface AttemptNotes {
  readonly id: string;
  /** The hints that the learner has opened, as `TASK/HINT`. */
  readonly hints: readonly string[];
  readonly usedSolution: boolean;
  /** The tasks whose solutions the learner has opened, or seen after a skip. Releases before 0.10.0 noted none. */
  readonly solutions?: readonly number[];
  /** The id of the lesson that a hint of this milestone has opened last. */
  readonly visited?: string;
}

export interface NotedLesson {
  readonly id: string;
  readonly drill: SavedDrill | undefined;
  /** Earlier releases noted none of these. */
  readonly title?: string;
  readonly task?: number;
  readonly hasOwnObjects?: boolean;
  readonly isOver?: boolean;
  readonly attempt?: AttemptNotes;
}
