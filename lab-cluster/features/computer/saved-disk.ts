// Chooses the files of the user's computer that outlast a reload, such as helm repositories, kubectl settings and built
// images.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { entriesOf } from '../../components/node/saved-files.ts';
import { ENTRY_TYPES, type SavedFiles } from '../../unix/files/saved-entries.ts';
import { toText } from '../../unix/bytes.ts';
import type { Volume } from '../../unix/files/volume.ts';
import type { Bytes } from '../../unix/program.ts';

export interface SavedDisk {
  readonly files: SavedFiles;
  /** The paths of the files that did not fit, the largest first. */
  readonly tooLarge: readonly string[];
}

/** Each change writes all files again. */
const MAX_BYTES = 4 * 1024 * 1024;
/** What an entry needs besides its path and content. */
const ENTRY_BYTES = 40;
/** The installed programs always come back, so that `rm -rf /` does not last. */
const INSTALLED = /^\/(?:s?bin|lib|dev|usr(?!\/local\/))(?:\/|$)/;
/** The index of a chart repository can exceed 20 MB, and helm downloads a missing one again. */
const CACHED = /\/helm\/repository\/[^/]+-index\.yaml$/;

/** `shared`: the folders that mirror real ones. The editor has their files. */
export function saveDisk(volume: Volume, base: Volume, shared: readonly Bytes[]): SavedDisk {
  const own = withoutHardLinks(entriesOf(volume, base)).filter(
    ([path, , , , , type]) =>
      type !== 'deleted' &&
      !INSTALLED.test(path) &&
      !CACHED.test(path) &&
      !shared.some((folder) => `${path}/`.startsWith(`${folder}/`)),
  );
  let room = MAX_BYTES;
  const bySize = own.toSorted((a, b) => a[6].length - b[6].length);
  const left = new Set(bySize.filter((entry) => (room -= ENTRY_BYTES + entry[0].length + entry[6].length) < 0));
  return {
    files: own.filter((entry) => !left.has(entry)),
    tooLarge: [...left].map(([path]) => toText(path)).reverse(),
  };
}

export function isSavedDisk(value: unknown): value is SavedDisk {
  const { files, tooLarge } = isPlainObject(value) ? value : {};
  return (
    Array.isArray(files) &&
    files.every(isEntry) &&
    Array.isArray(tooLarge) &&
    tooLarge.every((path) => typeof path === 'string')
  );
}

function isEntry(value: unknown): boolean {
  const [path, mode, uid, gid, modifiedAt, type, content] = Array.isArray(value) ? (value as unknown[]) : [];
  const hasTexts = typeof path === 'string' && typeof content === 'string';
  return hasTexts && [mode, uid, gid, modifiedAt].every(Number.isFinite) && ENTRY_TYPES.some((known) => known === type);
}

/** Each name becomes a file of its own, because the other name may not be saved. */
function withoutHardLinks(files: SavedFiles): SavedFiles {
  const contents = new Map(files.map((entry) => [entry[0], entry[6]]));
  return files.map((entry) => {
    const [path, mode, uid, gid, modifiedAt, type, target] = entry;
    return type === 'hardLink' ? [path, mode, uid, gid, modifiedAt, 'file', contents.get(target) ?? ''] : entry;
  });
}
