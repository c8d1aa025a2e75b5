// Lists the files below a folder. The folder may come from someone else, so links are followed only inside it.
import { isBelow } from '../../../clients/rendering/is-below.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';

export interface Listing {
  /** In the order of `kubectl apply --recursive`. */
  readonly paths: readonly string[];
  readonly folders: readonly string[];
  readonly linksOut: readonly string[];
  /** The folder has too many files, and the rest is not listed. */
  readonly isCut: boolean;
}

interface Options {
  /** Links must stay in this folder. Default: the listed one. */
  readonly boundary?: string;
  readonly isExcluded?: (path: string) => boolean;
  readonly limit?: number;
}

export const MAX_LISTED = 200_000;
export const MANIFEST_NAME = /\.(?:ya?ml|json)$/i;

const SKIPPED =
  /^(?:node_modules|__pycache__|site-packages|\.(?:git|hg|svn|venv|terraform|terragrunt-cache|direnv|gradle|next|cache|kubelab))$/;
/** It saves a look at most files. A folder may well be called `next.js` or `example.sh`. */
const CERTAIN_FILE =
  /.\.(?:ya?ml|json|tsx?|jsx|go|java|kt|cs|php|rb|[ch]|cpp|s?css|html|txt|xml|png|jpe?g|svg|gif|woff2?|lock|tpl)$/i;

export function listFiles(
  files: SourceFiles,
  top: string,
  { boundary = top, isExcluded, limit = MAX_LISTED }: Options = {},
): Listing {
  const [paths, folders, linksOut]: [string[], string[], string[]] = [[], [], []];
  const realOf = (path: string): string => files.realPath?.(path) ?? path;
  const realBoundary = realOf(boundary);
  const visited = new Set<string>();
  const pending = [top];
  for (let path = pending.pop(); path !== undefined; path = pending.pop()) {
    if (paths.length + folders.length >= limit) return { paths, folders, linksOut, isCut: true };
    const names = path !== top && CERTAIN_FILE.test(path) ? undefined : files.names(path || '/');
    if (names === undefined) {
      // An editor in a browser tells neither the target nor the type of a link.
      (!/\.[^/]*$/.test(path) && realOf(path) === '?' ? linksOut : paths).push(path);
      continue;
    }
    const real = files.realPath?.(path);
    if (real !== undefined && !isBelow(real, realBoundary)) linksOut.push(path);
    else if (!visited.has(real ?? path)) {
      visited.add(real ?? path);
      folders.push(path);
      for (const name of names.toSorted().reverse())
        if (!SKIPPED.test(name) && !isExcluded?.(`${path}/${name}`)) pending.push(`${path}/${name}`);
    }
  }
  return { paths, folders, linksOut, isCut: false };
}

/** False for a file that is surely neither a manifest nor a folder. */
export function maySearch(path: string): boolean {
  return MANIFEST_NAME.test(path) || !CERTAIN_FILE.test(path);
}

/** Asks for each text, folder and link once. */
export function cachedFiles(files: SourceFiles): SourceFiles {
  return {
    text: cached((path: string) => files.text(path)),
    bytes: (path) => files.bytes(path),
    names: cached((path: string) => files.names(path)),
    realPath: cached((path: string) => files.realPath?.(path)),
  };
}

export function cached<Value, Key = void>(compute: (key: Key) => Value): (key: Key) => Value {
  const known = new Map<Key, Value>();
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key) as Value;
  };
}
