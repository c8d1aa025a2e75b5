// Turns the work that a learner has imported into a saved cluster, which then starts as it does after a reload.
import { saveLogs } from '../../cluster/saved/saved-logs.ts';
import type { Lesson, LessonFolder } from '../../features/course/lesson.ts';
import { loadReplays } from '../../features/hand-in/load-replays.ts';
import type { LabFeature } from '../lab-feature.ts';
import type { Lab } from '../lab.ts';
import { type NotedState, readNotes, withNotes } from '../saved-notes.ts';

/** `edition`: the earlier edition of the lesson, if the work answers one. `problem` is a sentence. */
export type RebuiltLesson =
  { readonly kept: NotedState; readonly edition: Lesson | undefined } | { readonly problem: string };

export class ImportedLesson implements LabFeature {
  readonly #lab: Lab;
  /** The waiting worker replays the work before the click, and keeps the result until then. */
  #last: { readonly key: string; readonly rebuilt: RebuiltLesson } | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  rebuild(work: string, folder: LessonFolder): RebuiltLesson {
    const key = JSON.stringify([work, folder]);
    if (this.#last?.key !== key) this.#last = { key, rebuilt: this.#replay(work, folder) };
    return this.#last.rebuilt;
  }

  beforeStart(): void {
    this.#last = undefined;
  }

  #replay(work: string, folder: LessonFolder): RebuiltLesson {
    try {
      const { progress, options, recording, edition } = loadReplays().continueWork(work, folder, () =>
        this.#lab.platform.nowMs(),
      );
      const { cluster } = progress;
      const state = cluster.save(undefined, 'all');
      if (state === undefined) return { problem: 'Its etcd has never started.' };
      const withLogs = { ...state, files: { ...state.files, ...saveLogs(cluster.parts) } };
      const kept = readNotes(withNotes(withLogs, cluster, options, progress, { work: recording }), {});
      return typeof kept === 'string'
        ? { problem: `This version of Kubelab doesn’t know its ${kept}.` }
        : { kept, edition };
    } catch (error) {
      return { problem: (error as Error).message };
    }
  }
}
