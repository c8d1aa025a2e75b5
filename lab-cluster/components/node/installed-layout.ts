// The folders, links and empty files of an installation. Machines with the same paths share them, because a cluster has thousands.
import { slot } from '../../base/sim/machine.ts';
import { BUILT_AT_S } from '../../unix/files/base-image.ts';
import type { FolderInode, Inode } from '../../unix/files/inode.ts';
import { type Content, ROOT, Volume } from '../../unix/files/volume.ts';
import type { InstalledFile } from './installed-types.ts';

type Files = ReadonlyMap<string, InstalledFile>;

interface Layout {
  /** The files of the first machine with this layout, without their contents. */
  readonly entries: readonly (readonly [path: string, form: string | number])[];
  readonly volume: Volume;
  /** The path of each regular file, by its inode number. */
  readonly paths: ReadonlyMap<number, string>;
}

const MAX_LAYOUTS = 16;
/** The newest is first. */
const layouts: Layout[] = [];

export function layoutOf(files: Files): Layout {
  const known = layouts.find(({ entries }) => fits(entries, files));
  if (known !== undefined) return known;
  const layout = createLayout(files);
  if (layouts.unshift(layout) > MAX_LAYOUTS) layouts.pop();
  return layout;
}

function fits(entries: Layout['entries'], files: Files): boolean {
  if (entries.length !== files.size) return false;
  let at = 0;
  for (const [path, file] of files) {
    const entry = entries[at++];
    if (entry?.[0] !== path || entry[1] !== formOf(file)) return false;
  }
  return true;
}

/** The target of a link, the mode of a file, or the complement of a folder's mode. */
function formOf(file: InstalledFile): string | number {
  return 'link' in file ? file.link : 'isFolder' in file ? ~(file.mode ?? 0o755) : (file.mode ?? 0o644);
}

function createLayout(files: Files): Layout {
  const volume = new Volume();
  const paths = new Map<number, string>();
  const folders = new Map([['', volume.folder(ROOT)]]);
  const create = (path: string, content: Content, mode: number): Inode => {
    const at = path.lastIndexOf('/');
    return volume.create(folderAt(path.slice(0, at)), path.slice(at + 1), content, { uid: 0, gid: 0, mode, nowS: BUILT_AT_S }) as Inode;
  };
  const folderAt = (path: string): FolderInode => slot(folders, path, () => create(path, { type: 'folder' }, 0o755) as FolderInode);
  for (const [path, file] of files) {
    if ('isFolder' in file) folderAt(path).mode = file.mode ?? 0o755;
    else if ('link' in file) create(path, { type: 'link', target: file.link }, 0o777);
    else paths.set(create(path, { type: 'file', content: '' }, file.mode ?? 0o644).number, path);
  }
  return { entries: [...files].map(([path, file]) => [path, formOf(file)]), volume: volume.freeze(), paths };
}
