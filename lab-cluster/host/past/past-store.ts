// The files of a kept past, and what a disk or a browser's storage must do with them.
import { type ClusterOptions, inputIn, type SavedState } from '../../index.ts';
import type { Bookmark } from '../bookmarks.ts';
import type { NotedState } from '../saved-notes.ts';
import type { SavedPoint, SavedTimeline } from '../saved-past.ts';

export const FORMAT = 2;
/** Format 1 had no logs of volumes. */
export const FORMATS = [1, FORMAT];

/** Its writes return the number of bytes. Its reads throw an error for a missing or damaged file. */
export interface PastStore {
  /** For messages. */
  readonly place: string;
  readonly maxBytes: number;
  /** Of all states and logs. Called before the first write. */
  sizes(): Promise<readonly (readonly [name: string, bytes: number])[]>;
  /** Gives the state of the continued cluster this name too, if that needs no copy. */
  link?(name: string): boolean;
  writeState(name: string, state: SavedState): Promise<number>;
  writeLines(name: string, lines: readonly string[], how: 'append' | 'replace'): Promise<number>;
  /** Makes the written lines survive a power failure. */
  flush?(name: string): Promise<unknown>;
  writeIndex(text: string): Promise<unknown>;
  remove(name: string): Promise<unknown>;
  readState(name: string): NotedState;
  /** The parsed lines of a log. Undefined stands for a damaged one. */
  readRecords(name: string): Iterable<unknown>;
  readTimeline(name: string): SavedTimeline;
}

export interface TimelineEntry {
  readonly release: string;
  /** The file with the state from which it began. Absent if it began empty. */
  readonly start?: string;
  /** False if the cluster ran on after the log had ended. */
  isComplete: boolean;
}

export interface BookmarkEntry {
  /** The file with its stored state. */
  readonly state: string;
  /** The files of the timelines in whose past it is. A replay uses the last one. */
  timelines: readonly string[];
  /** Absent: at the end of its timeline. */
  point?: SavedPoint;
}

export type BookmarkFacts = Pick<Bookmark, 'id' | 'name' | 'timeUs' | 'revision' | 'dateMs' | 'isFork' | 'isRestart'>;

/** The volumes after the changes of this many states in a log. */
export interface VolumePlace {
  readonly log: string;
  readonly states: number;
}

export interface VolumeIndex {
  /** By the name of a state's file. A state without a place holds its volumes itself. */
  readonly places: Readonly<Record<string, VolumePlace>>;
  /** The end of the log to which the next state is added. */
  readonly end?: VolumePlace;
}

export interface PastIndex {
  readonly format: number;
  /** The highest number in the name of a file. */
  readonly files: number;
  /** The timeline of the cluster that ran last. */
  readonly present?: string;
  readonly timelines: Readonly<Record<string, TimelineEntry>>;
  readonly bookmarks: readonly (BookmarkFacts & BookmarkEntry)[];
  readonly volumes?: VolumeIndex;
}

/** A line of a timeline's file. Only the first one has the options. */
export interface TimelineRecord {
  readonly options?: ClusterOptions;
  /** How many inputs the earlier lines have. */
  readonly after: number;
  readonly inputs: readonly unknown[];
  readonly last: SavedTimeline['last'];
}

/** Undefined if a record is damaged or missing. */
export function timelineOf(records: readonly (TimelineRecord | undefined)[]): SavedTimeline | undefined {
  const entries: unknown[] = [];
  let lastHashed: SavedPoint | undefined;
  for (const record of records) {
    if (record?.after !== entries.length) return undefined;
    for (const entry of record.inputs) entries.push(entry);
    const { hash, ...end } = record.last;
    if (hash !== '') lastHashed = { inputs: entries.length, end, hash };
  }
  const [options, last] = [records[0]?.options, records.at(-1)?.last];
  return options && last && { options, inputs: entries.map(inputIn), last, lastHashed };
}
