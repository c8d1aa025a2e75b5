// Resolves the paths that the files of a repository name.
import { cleanPath } from '../../../base/text/clean-path.ts';

/** Undefined if the path leads out of `root`. */
export function pathInside(root: string, written: string, from = root): string | undefined {
  const inside = cleanPath(`.${from.slice(root.length)}/${written.replaceAll('\\', '/')}`);
  if (/^\.\.(?:\/|$)/.test(inside)) return undefined;
  return inside === '.' ? root : `${root}/${inside}`;
}
