// Rebuilds the files of volumes from the changes of one save after another. It checks them, because they come from
// files and links.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { ENTRY_TYPES, inTreeOrder, type SavedEntry, type SavedVolumes } from '../../../unix/files/saved-entries.ts';
import { MAX_FILE_BYTES } from '../../../unix/files/volume.ts';
import type { Bytes } from '../../../unix/open-file.ts';
import { MAX_PIECE_BYTES, type Piece } from './content-pieces.ts';
import type { ChangedEntry, VolumeChange } from './volume-changes.ts';

/** The content stays in parts. Joining them after each small change would copy a large file thousands of times. */
interface PartedFile {
  /** `parts` replaces its content. */
  readonly entry: SavedEntry;
  readonly parts: Bytes[];
  bytes: number;
}

type PartedVolume = Map<string, PartedFile>;

/** What a save does to one volume. An undefined file is removed. */
type Pending = Map<string, PartedFile | undefined> | 'gone';

const MAX_PARTS = 512;

export class VolumeSum {
  readonly #unchanged: Map<string, SavedVolumes[string]>;
  readonly #changed = new Map<string, PartedVolume>();
  readonly #pending = new Map<string, Pending>();

  constructor(earlier: SavedVolumes = {}) {
    this.#unchanged = new Map(Object.entries(earlier));
  }

  /**
   * The change counts only after `commit`, so an unfinished save leaves no trace. Throws an error if it is not a valid
   * change.
   */
  add(change: unknown): void {
    need(isChange(change), 'a volume must have a name, and lists of files');
    const { volume, isGone, removed = [], entries = [] } = change;
    const pending = isGone ? 'gone' : (this.#pending.get(volume) ?? new Map<string, PartedFile | undefined>());
    this.#pending.set(volume, pending);
    if (pending === 'gone') return;
    const earlier = this.#filesOf(volume);
    for (const path of removed) pending.set(path, undefined);
    for (const [path, mode, uid, gid, modifiedAt, type, pieces, source = path] of entries) {
      const file = pending.get(path) ?? { entry: [path, mode, uid, gid, modifiedAt, type, ''], parts: [], bytes: 0 };
      pending.set(path, file);
      for (const piece of pieces) append(file, partsOf(piece, earlier?.get(source)));
    }
  }

  commit(): void {
    for (const [volume, pending] of this.#pending) {
      if (pending === 'gone') {
        this.#unchanged.delete(volume);
        this.#changed.delete(volume);
        continue;
      }
      const files = this.#filesOf(volume) ?? new Map<string, PartedFile>();
      this.#changed.set(volume, files);
      for (const [path, file] of pending) {
        if (file === undefined) files.delete(path);
        else files.set(path, file.parts.length > MAX_PARTS ? { ...file, parts: [file.parts.join('')] } : file);
      }
    }
    this.#pending.clear();
  }

  /** As of the last `commit`. */
  get volumes(): SavedVolumes {
    const joined = ({ entry: [path, mode, uid, gid, modifiedAt, type], parts }: PartedFile): SavedEntry => {
      // Unlike `join`, `+` copies nothing until a program reads the file.
      return [path, mode, uid, gid, modifiedAt, type, parts.reduce((content, part) => content + part, '')];
    };
    const changed = [...this.#changed].map(
      ([volume, files]) => [volume, inTreeOrder([...files.values()].map(joined))] as const,
    );
    return Object.fromEntries([...this.#unchanged, ...changed]);
  }

  #filesOf(volume: string): PartedVolume | undefined {
    const files = this.#unchanged.get(volume);
    if (files !== undefined) {
      this.#unchanged.delete(volume);
      this.#changed.set(
        volume,
        new Map(files.map((entry) => [entry[0], { entry, parts: [entry[6]], bytes: entry[6].length }])),
      );
    }
    return this.#changed.get(volume);
  }
}

/** For the changes of a single save. */
export function withVolumeChanges(earlier: SavedVolumes, changes: Iterable<unknown>): SavedVolumes {
  const sum = new VolumeSum(earlier);
  for (const change of changes) sum.add(change);
  sum.commit();
  return sum.volumes;
}

function append(file: PartedFile, parts: Iterable<Bytes>): void {
  for (const part of parts) {
    file.parts.push(part);
    file.bytes += part.length;
    need(file.bytes <= MAX_FILE_BYTES, `a file in a volume can have at most ${MAX_FILE_BYTES >> 20} MiB`);
  }
}

function* partsOf(piece: Piece, earlier: PartedFile | undefined): Generator<Bytes> {
  if (typeof piece === 'string') return yield piece;
  if ('base64' in piece) return yield latinOfBase64(piece.base64);
  if ('zeros' in piece) return yield '\0'.repeat(piece.zeros);
  const end = piece.from + piece.length;
  need(earlier !== undefined && end <= earlier.bytes, 'a file in a volume refers to content that is missing');
  let at = 0;
  for (const part of earlier.parts) {
    if (at >= end) return;
    if (at + part.length > piece.from) yield part.slice(Math.max(0, piece.from - at), end - at);
    at += part.length;
  }
}

function isChange(value: unknown): value is VolumeChange {
  if (!isPlainObject(value)) return false;
  const { volume, removed = [], entries = [] } = value;
  return (
    isText(volume) &&
    Array.isArray(removed) &&
    removed.every(isText) &&
    Array.isArray(entries) &&
    entries.every(isEntry)
  );
}

function isEntry(value: unknown): value is ChangedEntry {
  const [path, mode, uid, gid, modifiedAt, type, pieces, source = ''] = Array.isArray(value)
    ? (value as unknown[])
    : [];
  const hasNumbers = [mode, uid, gid, modifiedAt].every((field) => typeof field === 'number');
  const hasType = ENTRY_TYPES.some((known) => known === type);
  return isText(path) && isText(source) && hasNumbers && hasType && Array.isArray(pieces) && pieces.every(isPiece);
}

function isPiece(value: unknown): value is Piece {
  if (!isPlainObject(value)) return isText(value);
  if ('base64' in value) return isText(value['base64']);
  if ('zeros' in value) return isCount(value['zeros']) && value['zeros'] <= MAX_PIECE_BYTES;
  return isCount(value['from']) && isCount(value['length']);
}

function isText(value: unknown): value is string {
  return typeof value === 'string';
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function need(holds: boolean, rule: string): asserts holds {
  if (!holds) throw new Error(`it is damaged: ${rule}`);
}
