// The files of a kept past: a list of bookmarks, a stored state for each of them, a log of inputs for each timeline,
// and logs of large volumes.
// Their lines have checksums, as in `state-format.ts`. A bookmark is on disk when its command ends, but inputs are not
// flushed, so a power failure can shorten the last timeline.
import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import { FORMATS, type PastIndex, timelineOf, type TimelineRecord } from '../../past/past-store.ts';
import { type NotedState, readNotes } from '../../saved-notes.ts';
import type { SavedTimeline } from '../../saved-past.ts';
import { parseTaggedJson } from '../../../index.ts';
import { NewerFile, readIntactPart } from './read-state-file.ts';
import { decodeLine } from './state-format.ts';
import { linesOfFile, type SavedCluster } from './state-lines.ts';

export const INDEX_FILE = 'bookmarks.jsonl';
/** Other files in the folder, such as damaged ones, are never deleted. */
export const OWN_FILE = /^(?:state|timeline|volumes)-\d+\.jsonl$/;

/** Undefined if there is none yet. */
export function readIndex(dir: string): PastIndex | 'damaged' | undefined {
  const file = path.join(dir, INDEX_FILE);
  if (!existsSync(file)) return undefined;
  const index = decodeLine(readFileSync(file).subarray(0, -1)) as Partial<PastIndex> | null | undefined;
  if (index?.format === undefined) return 'damaged';
  if (!FORMATS.includes(index.format)) throw new NewerFile(file, `format ${index.format}`);
  return index as PastIndex;
}

export function removeOwnFiles(dir: string): void {
  for (const name of [INDEX_FILE, ...readdirSync(dir).filter((each) => OWN_FILE.test(each))])
    rmSync(path.join(dir, name));
}

/** Ignores an unfinished last line, as a crash leaves it. */
export function readTimeline(file: string): SavedTimeline {
  const records = [...linesOfFile(existing(file))].flatMap(({ bytes, isUnfinished }) => {
    const record = decodeLine(bytes, parseTaggedJson) as TimelineRecord | undefined;
    return record === undefined && isUnfinished ? [] : [record];
  });
  const timeline = timelineOf(records);
  if (timeline === undefined) throw setAside(file);
  return timeline;
}

/** Undefined stands for a damaged line. */
export function* readRecords(file: string): Generator<unknown> {
  for (const { bytes, isUnfinished } of linesOfFile(existing(file))) yield isUnfinished ? undefined : decodeLine(bytes);
}

export function readStoredState(file: string): NotedState {
  const { saved, isWhole } = readIntactPart(existing(file));
  if (saved === undefined || !isWhole) throw setAside(file);
  return savedIn(file, saved);
}

export function savedIn(
  file: string,
  { state, nodes, ignored: _ignored, end: _end, ...options }: SavedCluster,
): NotedState {
  const kept = readNotes(state, { workers: nodes, ...options });
  if (typeof kept === 'string') throw new NewerFile(file, kept);
  return kept;
}

function existing(file: string): string {
  if (existsSync(file)) return file;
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
