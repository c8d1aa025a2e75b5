// The files of volumes as plain data, which is how they are saved.

/** `hardLink` is a further name of an earlier entry. `deleted` is an installed file that a node no longer has. */
export const ENTRY_TYPES = ['file', 'link', 'hardLink', 'folder', 'deleted'] as const;

/** `content` has the bytes of a file, the target of a link, or nothing. */
export type SavedEntry = readonly [
  path: string,
  mode: number,
  uid: number,
  gid: number,
  modifiedAt: number,
  type: (typeof ENTRY_TYPES)[number],
  content: string,
];

/** In the order of `inTreeOrder`, so equal volumes have equal lists. */
export type SavedFiles = readonly SavedEntry[];

/** By the name of the volume, such as `disk/pvc-1234` or `node/node-1`. */
export type SavedVolumes = Readonly<Record<string, SavedFiles>>;

/** The volumes whose files were not saved. `unknown` if there is no list of them. */
export type LostFiles = readonly string[] | 'unknown';

/** Sorts by name, with the content of each folder right after the folder. */
export function inTreeOrder(files: SavedFiles): SavedFiles {
  const keyed = files.map((entry) => [entry[0].replaceAll('/', '\0'), entry] as const);
  return keyed.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, entry]) => entry);
}
