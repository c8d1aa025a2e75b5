// Describes how the files of volumes differ from those of an earlier save. Every format stores volumes as such changes,
// and the first save as its changes from nothing. `volume-sum.ts` applies them.
import type { SavedEntry, SavedFiles, SavedVolumes } from '../../../unix/files/saved-entries.ts';
import type { Bytes } from '../../../unix/open-file.ts';
import { MAX_PIECE_BYTES, MIN_COPY_BYTES, type Piece, pieceCharacters, piecesOf } from './content-pieces.ts';

/**
 * A saved entry with its content in pieces. `source` is the path of its earlier version, if the file was renamed or
 * copied.
 */
export type ChangedEntry = readonly [
  path: string,
  mode: number,
  uid: number,
  gid: number,
  modifiedAt: number,
  type: SavedEntry[5],
  pieces: readonly Piece[],
  source?: string,
];

/**
 * About a megabyte of JSON at most. If a path appears again in the next change of the same save, its content continues
 * there.
 */
export interface VolumeChange {
  readonly volume: string;
  /** The whole volume was deleted. */
  readonly isGone?: true;
  readonly removed?: readonly string[];
  readonly entries?: readonly ChangedEntry[];
}

/** What an entry needs besides its path and content. */
const ENTRY_CHARACTERS = 40;

const sizes = new WeakMap<SavedFiles, number>();

export function* volumeChanges(earlier: SavedVolumes, volumes: SavedVolumes): Generator<VolumeChange> {
  for (const volume of Object.keys(earlier)) if (!Object.hasOwn(volumes, volume)) yield { volume, isGone: true };
  for (const [volume, files] of Object.entries(volumes)) {
    const before = Object.hasOwn(earlier, volume) ? earlier[volume] : undefined;
    if (before === undefined && files.length === 0) yield { volume };
    if (before !== files) yield* fileChanges(volume, before ?? [], files);
  }
}

/** About how many bytes the files need when they are saved in full. */
export function savedBytes(volumes: SavedVolumes): number {
  let total = 0;
  for (const files of Object.values(volumes)) {
    const bytes =
      sizes.get(files) ?? files.reduce((sum, entry) => sum + ENTRY_CHARACTERS + entry[0].length + entry[6].length, 0);
    sizes.set(files, bytes);
    total += bytes;
  }
  return total;
}

export function changeCharacters({ removed = [], entries = [] }: VolumeChange): number {
  const ofEntry = (entry: ChangedEntry): number =>
    entry[6].reduce<number>((sum, piece) => sum + pieceCharacters(piece), ENTRY_CHARACTERS + entry[0].length);
  return removed.join().length + entries.reduce((sum, entry) => sum + ofEntry(entry), 0);
}

function* fileChanges(volume: string, before: SavedFiles, files: SavedFiles): Generator<VolumeChange> {
  const unseen = new Map(before.map((entry) => [entry[0], entry]));
  const findCopied = copyFinder(before);
  let entries: ChangedEntry[] = [];
  let characters = 0;
  for (const entry of files) {
    const [path, mode, uid, gid, modifiedAt, type, content] = entry;
    const known = unseen.get(path);
    unseen.delete(path);
    if (known?.every((field, index) => field === entry[index]) === true) continue;
    const source = known?.[6] === content ? known : (findCopied(content) ?? known);
    const begin = (): Piece[] => {
      const pieces: Piece[] = [];
      const changed = [path, mode, uid, gid, modifiedAt, type, pieces] as const;
      entries.push(source === undefined || source === known ? changed : [...changed, source[0]]);
      characters += ENTRY_CHARACTERS + path.length;
      return pieces;
    };
    let pieces = begin();
    for (const piece of piecesOf(content, source?.[6])) {
      if (characters >= MAX_PIECE_BYTES && pieces.length > 0) {
        yield take();
        pieces = begin();
      }
      pieces.push(piece);
      characters += pieceCharacters(piece);
    }
    if (characters >= MAX_PIECE_BYTES) yield take();
  }
  if (entries.length > 0) yield take();
  const removed = [...unseen.keys()];
  for (let at = 0; at < removed.length; at += 10_000) yield { volume, removed: removed.slice(at, at + 10_000) };

  function take(): VolumeChange {
    const change = { volume, entries };
    [entries, characters] = [[], 0];
    return change;
  }
}

/** Finds an earlier file with this content, so that a rename or a copy does not save it again. */
function copyFinder(files: SavedFiles): (content: Bytes) => SavedEntry | undefined {
  const keyOf = (content: Bytes): string => `${content.length} ${content.slice(0, 32)} ${content.slice(-32)}`;
  let byKey: ReadonlyMap<string, SavedEntry> | undefined;
  return (content) => {
    if (content.length < MIN_COPY_BYTES) return undefined;
    byKey ??= new Map(files.map((entry) => [keyOf(entry[6]), entry]));
    const found = byKey.get(keyOf(content));
    return found?.[6] === content ? found : undefined;
  };
}
