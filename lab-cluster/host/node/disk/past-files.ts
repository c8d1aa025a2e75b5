// The files of a kept past: a list of bookmarks, a stored state for each of them, and a log of inputs for each timeline.
// docs/reference/data-directory.md describes them.
import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { Bookmark } from '../../bookmarks.ts';
import { type NotedState, readNotes } from '../../saved-notes.ts';
import type { SavedPoint, SavedRecording } from '../../saved-past.ts';
import { type ClusterOptions, inputIn, parseTaggedJson } from '../../../index.ts';
import { NewerFile, readIntactPart } from './read-state-file.ts';
import { decodeLine } from './state-format.ts';
import { linesOf, type SavedCluster } from './state-lines.ts';

export const INDEX_FILE = 'bookmarks.jsonl';
export const FORMAT = 1;
/** Other files in the folder, such as damaged ones, are never deleted. */
export const OWN_FILE = /^(?:state|timeline)-\d+\.jsonl$/;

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

export interface PastIndex {
  readonly format: number;
  /** The highest number in the name of a file. */
  readonly files: number;
  /** The timeline of the cluster that ran last. */
  readonly present?: string;
  readonly timelines: Readonly<Record<string, TimelineEntry>>;
  readonly bookmarks: readonly (BookmarkFacts & BookmarkEntry)[];
}

/** A line of a timeline's file. Only the first one has the options. */
export interface TimelineRecord {
  readonly options?: ClusterOptions;
  /** How many inputs the earlier lines have. */
  readonly after: number;
  readonly inputs: readonly unknown[];
  readonly last: SavedRecording['last'];
}

/** Undefined if there is none yet. */
export function readIndex(dir: string): PastIndex | 'damaged' | undefined {
  const file = path.join(dir, INDEX_FILE);
  if (!existsSync(file)) return undefined;
  const index = decodeLine(readFileSync(file).subarray(0, -1)) as Partial<PastIndex> | null | undefined;
  if (index?.format === undefined) return 'damaged';
  if (index.format !== FORMAT) throw new NewerFile(file, `format ${index.format}`);
  return index as PastIndex;
}

export function removeOwnFiles(dir: string): void {
  for (const name of [INDEX_FILE, ...readdirSync(dir).filter((each) => OWN_FILE.test(each))]) rmSync(path.join(dir, name));
}

/** Ignores an unfinished last line, as a crash leaves it. */
export function readTimeline(file: string): Omit<SavedRecording, 'points'> {
  const content = contentOf(file);
  const entries: unknown[] = [];
  let first: TimelineRecord | undefined;
  let newest: TimelineRecord | undefined;
  for (const { offset, bytes } of linesOf(content)) {
    const record = decodeLine(bytes, parseTaggedJson) as TimelineRecord | undefined;
    if (record === undefined && offset + bytes.length === content.length) break;
    if (record?.after !== entries.length) throw setAside(file);
    for (const entry of record.inputs) entries.push(entry);
    first ??= record;
    newest = record;
  }
  if (first?.options === undefined || newest === undefined) throw setAside(file);
  return { options: first.options, inputs: entries.map(inputIn), last: newest.last };
}

export function readStoredState(file: string): NotedState {
  const { saved, isWhole } = readIntactPart(file, contentOf(file));
  if (saved === undefined || !isWhole) throw setAside(file);
  return savedIn(file, saved);
}

export function savedIn(file: string, { state, nodes, ignored: _ignored, end: _end, ...options }: SavedCluster): NotedState {
  const kept = readNotes(state, { workers: nodes, ...options });
  if (typeof kept === 'string') throw new NewerFile(file, kept);
  return kept;
}

function contentOf(file: string): Buffer {
  if (existsSync(file)) return readFileSync(file);
  throw existsSync(damagedName(file)) ? damage(file) : new Error(`${file} is missing`);
}

function setAside(file: string): Error {
  renameSync(file, damagedName(file));
  return damage(file);
}

function damage(file: string): Error {
  return new Error(`a file is damaged, and is kept as ${damagedName(file)}`);
}

function damagedName(file: string): string {
  return file.replace(/\.jsonl$/, '.damaged.jsonl');
}
