// The interface that keeps the bookmarks and timelines of a cluster on disk. Their content is read only when a user
// goes there.
import type { Cluster, ClusterOptions, LoggedInput, ReplayEnd } from '../index.ts';
import type { Bookmarks } from './bookmarks.ts';
import type { NotedState } from './saved-notes.ts';

/** What the file of a timeline holds. */
export interface SavedTimeline {
  /** Without the options of the program that runs the cluster. */
  readonly options: ClusterOptions;
  readonly inputs: readonly LoggedInput[];
  /** Where the log of the timeline ends. */
  readonly last: { readonly eventCount: number; readonly atUs: number; readonly hash: string };
  /** The last point whose hash the log has. It is before the end if the log became full. */
  readonly lastHashed: SavedPoint | undefined;
}

/** What a replay needs to reach a kept bookmark. */
export interface SavedRecording extends SavedTimeline {
  readonly release: string;
  /** The kept bookmarks of this timeline, by their number. */
  readonly points: ReadonlyMap<number, SavedPoint>;
}

export interface SavedPoint {
  /** How many of the inputs came before it. */
  readonly inputs: number;
  readonly end: ReplayEnd;
  /** The hash of the history there, if it is known. */
  readonly hash?: string;
}

export interface SavedPast {
  /** Whether the user's own bookmarks fill the budget of the disk. */
  readonly isFull: boolean;
  /**
   * For the bookmarks of a session file. They get half of the budget, so that they do not displace the cluster that ran
   * before.
   */
  readonly importBytes: number;
  /** The bookmarks of the restarts that have led to the running cluster, newest first. */
  readonly restarts: readonly number[];
  /** Call this with each new cluster, before it runs. The first call adds the kept bookmarks. */
  follow(cluster: Cluster, options: ClusterOptions, bookmarks: Bookmarks): void;
  /** Keeps the timeline of a cluster that does not run. Bookmarks with its options lead there. */
  keepRepetition(cluster: Cluster, options: ClusterOptions): void;
  /** Writes the new inputs and the changed bookmarks. */
  save(): void;
  /** Resolves when these writes have ended. A failure is reported, and does not reject. */
  readonly saved: Promise<void>;
  /** Saves a last time. The past can still be read. */
  close(): Promise<void>;
  /** Closes it without saving, so that the next start finds the history that this one was about to continue. */
  abandon(): Promise<void>;
  /** The size of the files that `readRecording` would read. */
  recordingBytes(bookmark: number): Promise<number>;
  /** Throws an error that says why the bookmark has no recording. */
  readRecording(bookmark: number): SavedRecording;
  /** Throws an error if the file is missing or damaged. */
  readState(bookmark: number): NotedState;
}
