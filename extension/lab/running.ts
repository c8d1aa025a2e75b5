// What a window notes about the cluster that it runs.

/**
 * Lessons, examples, recordings, links and rehearsals have folders of their own, so that they do not replace the user's
 * cluster.
 */
export type Shelf = 'cluster' | 'lesson-cluster' | 'example-cluster' | 'rehearsal-cluster' | 'link-cluster';

/** What ran in the window. It starts again after a reload or a crash. */
export interface Running {
  readonly shelf: Shelf;
  /** What the course needs to continue its lesson. */
  readonly lesson?: unknown;
  /** The lesson is a milestone. Its cluster has a folder of its own, so it waits during a visit to another lesson. */
  readonly isProject?: true;
  /** During the visit of a link: the folder with its files, and what ran before it. */
  readonly link?: {
    readonly folder: string;
    readonly before: Running | undefined;
    readonly isCopy?: true;
    readonly isOpening?: true;
  };
}
