// The folders, links and empty files of an installation. Machines with the same paths share them, because a cluster has
// thousands.
import { remembered } from '../../base/text/remembered.ts';
import { slot } from '../../base/sim/machine.ts';
import { BUILT_AT_S } from '../../unix/files/base-image.ts';
import type { FolderInode, Inode } from '../../unix/files/inode.ts';
import { type Content, ROOT, Volume } from '../../unix/files/volume.ts';
import type { InstalledFile, InstalledFiles } from './installed-types.ts';

/** A file without its content, which may refer to a whole cluster. */
type Form = { readonly link: string } | { readonly isFolder: true; readonly mode: number } | { readonly mode: number };

const MAX_LAYOUTS = 16;
/** The newest is first. */
const layouts: { readonly outlines: readonly string[]; readonly layout: Layout }[] = [];
const outlinesOfParts = new WeakMap<InstalledFiles, string>();

/** It is fastest if machines share the parts that are equal. */
export function layoutOf(parts: readonly InstalledFiles[]): Layout {
  const outlines = parts.map(outlineOf);
  const known = layouts.find(
    (each) => each.outlines.length === parts.length && each.outlines.every((one, at) => one === outlines[at]),
  );
  if (known !== undefined) return known.layout;
  const layout = new Layout(parts);
  if (layouts.unshift({ outlines, layout }) > MAX_LAYOUTS) layouts.pop();
  return layout;
}

export class Layout {
  /** For each path, the index of the last part that has it. */
  readonly partOf = new Map<string, number>();
  readonly #forms = new Map<string, Form>();
  #empty: EmptyFiles | undefined;

  constructor(parts: readonly InstalledFiles[]) {
    parts.forEach((part, index) => {
      for (const path in part) {
        this.partOf.set(path, index);
        this.#forms.set(path, formOf(part[path] as InstalledFile));
      }
    });
  }

  get empty(): EmptyFiles {
    return (this.#empty ??= createEmptyFiles(this.#forms));
  }

  /** The sorted names in a folder. */
  readonly list = remembered((folder): readonly string[] => {
    const names = new Set<string>();
    const start = `${folder}/`;
    for (const path of this.#forms.keys())
      if (path.startsWith(start)) names.add(path.slice(start.length).replace(/\/.*/, ''));
    return [...names].sort();
  });

  /** False for a folder, and for a path that passes a link or has `..`. */
  readonly isPlainlyMissing = remembered((path) => {
    if (this.#forms.has(path) || !/^(?:\/[^/.][^/]*)+$/.test(path)) return false;
    const inside = `${path}/`;
    for (const [other, form] of this.#forms)
      if (other.startsWith(inside) || ('link' in form && path.startsWith(`${other}/`))) return false;
    return true;
  });
}

interface EmptyFiles {
  readonly volume: Volume;
  /** The path of each regular file, by its inode number. */
  readonly paths: ReadonlyMap<number, string>;
}

function outlineOf(part: InstalledFiles): string {
  let outline = outlinesOfParts.get(part);
  if (outline !== undefined) return outline;
  outline = '';
  for (const path in part) {
    const file = part[path] as InstalledFile;
    outline += `${path}\0${'link' in file ? `link ${file.link}` : `${'isFolder' in file} ${file.mode}`}\0`;
  }
  outlinesOfParts.set(part, outline);
  return outline;
}

function formOf(file: InstalledFile): Form {
  if ('link' in file) return { link: file.link };
  return 'isFolder' in file ? { isFolder: true, mode: file.mode ?? 0o755 } : { mode: file.mode ?? 0o644 };
}

function createEmptyFiles(files: ReadonlyMap<string, Form>): EmptyFiles {
  const volume = new Volume();
  const paths = new Map<number, string>();
  const folders = new Map([['', volume.folder(ROOT)]]);
  const create = (path: string, content: Content, mode: number): Inode => {
    const at = path.lastIndexOf('/');
    return volume.create(folderAt(path.slice(0, at)), path.slice(at + 1), content, {
      uid: 0,
      gid: 0,
      mode,
      nowS: BUILT_AT_S,
    }) as Inode;
  };
  const folderAt = (path: string): FolderInode =>
    slot(folders, path, () => create(path, { type: 'folder' }, 0o755) as FolderInode);
  for (const [path, file] of files) {
    if ('isFolder' in file) folderAt(path).mode = file.mode;
    else if ('link' in file) create(path, { type: 'link', target: file.link }, 0o777);
    else paths.set(create(path, { type: 'file', content: '' }, file.mode).number, path);
  }
  return { volume: volume.freeze(), paths };
}
