// Keeps a chart or an overlay from reading the user's other files through a symbolic link, because it may come from
// someone else.
import { folderOf } from '../validation/warnings/folders.ts';
import { isBelow } from '../../clients/rendering/is-below.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';

export interface ProjectFiles extends SourceFiles {
  /** The links that were not followed. If there is one, a rendering is incomplete. */
  readonly linksOut: ReadonlySet<string>;
}

/**
 * A link in `project` must stay inside it. A link elsewhere, as in a base, must stay in its own folder. The user has
 * named `chosen`.
 */
export function projectFiles(
  files: SourceFiles,
  project: string,
  chosen: readonly string[],
  isAllowed?: (target: string) => boolean,
): ProjectFiles {
  const linksOut = new Set<string>();
  const known = new Map<string, string | undefined>();
  const realPath = (path: string): string | undefined => {
    if (!known.has(path)) known.set(path, files.realPath?.(path));
    return known.get(path);
  };
  const leadsOut = (path: string): boolean => {
    if (isBelow(project, path) || chosen.includes(path) || !path.includes('/')) return false;
    const folder = isBelow(path, project) ? project : folderOf(path);
    const real = realPath(path);
    return (real !== undefined && !isBelow(real, realPath(folder) ?? folder)) || leadsOut(folder);
  };
  // An allowed folder can hold files that are not allowed, so each path behind a link is checked.
  const isClosed = (path: string): boolean => leadsOut(path) && !isAllowed?.(realPath(path) ?? path);
  const read = <T>(path: string, content: () => T | undefined): T | undefined => {
    if (!isClosed(path)) return content();
    if (realPath(path) !== undefined) linksOut.add(path);
    return undefined;
  };
  return {
    linksOut,
    realPath,
    text: (path) => read(path, () => files.text(path)),
    bytes: (path) => read(path, () => files.bytes(path)),
    // Helm also asks this about the entries that .helmignore excludes.
    names: (path) => (isClosed(path) ? undefined : files.names(path)),
  };
}

/**
 * For the files of a shared link, whose kustomization must not name a base of the user. Nothing outside `folder`
 * exists.
 */
export function sealedFiles(files: SourceFiles, folder: string): SourceFiles {
  // Windows also takes a backslash as a separator.
  const isOwn = (path: string): boolean =>
    isBelow(path, folder) && !/\\|\/\.\.(?:\/|$)/.test(path.slice(folder.length));
  return {
    text: (path) => (isOwn(path) ? files.text(path) : undefined),
    bytes: (path) => (isOwn(path) ? files.bytes(path) : undefined),
    names: (path) => (isOwn(path) ? files.names(path) : undefined),
    realPath: (path) => (isOwn(path) ? files.realPath?.(path) : undefined),
  };
}
