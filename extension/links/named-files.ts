// Finds the files that the paths of commands stand for. Pure.
import { shownText } from '../../lab-cluster/base/text/file-text.ts';
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import { KUSTOMIZATIONS } from '../../lab-cluster/manifests/validation/file-role.ts';
import type { NamedPath } from '../../lab-cluster/index.ts';

/** The contents of files by their path. */
type Contents = ReadonlyMap<string, string>;

/** `unmatched`: the sent paths that stand for no file. */
export function namedFiles(
  all: Contents,
  given: readonly NamedPath[],
): Record<'paths' | 'unmatched', readonly string[]> {
  const names = [...given];
  const found = new Set<string>();
  const unmatched = new Set<string>();
  for (const name of names) {
    const paths = filesAt(all, name.path, name.folders);
    if (paths.length === 0 && name.isSent === true) unmatched.add(name.path);
    for (const path of paths.filter((each) => !found.has(each))) {
      found.add(path);
      for (const further of namesInKustomization(all, path)) names.push(further);
    }
  }
  return { paths: [...found].sort(), unmatched: [...unmatched] };
}

export function namesInKustomization(all: Contents, path: string): readonly NamedPath[] {
  const words = KUSTOMIZATIONS.includes(posix.basename(path)) ? wordsOf(shownText(all.get(path) ?? '')) : [];
  return words
    .filter((word) => !posix.isAbsolute(word))
    .map((word) => ({ path: posix.join(path, '..', word), folders: 'source' }));
}

/** `line`: one that the editor has written for helm. */
export function valueFilesIn(line: string): readonly NamedPath[] {
  return [...line.matchAll(/ -f (?:'([^']*)'|(\S+))/g)].map(([, quoted, plain = '']) => ({
    path: quoted ?? plain,
    folders: 'none',
    isSent: true,
  }));
}

/** What begins each path inside the folder. */
export function folderPrefix(folder: string): string {
  return folder === '.' ? '' : `${folder}/`;
}

/** The words of a kustomization, without comments and quotes. It also splits lists and `key=value`. */
function wordsOf(text: string): readonly string[] {
  const words = text.match(/#.*|'[^'\n]+'|"[^"\n]+"|[^\s=|;<>,[\]{}'"]+/g) ?? [];
  return words.filter((word) => !word.startsWith('#')).map((word) => word.replace(/^['"]|['"]$/g, ''));
}

function filesAt(all: Contents, path: string, folders: NamedPath['folders']): readonly string[] {
  if (all.has(path)) return [path];
  if (folders === 'none') return [];
  const below = folderPrefix(path);
  const inside = (): readonly string[] => [...all.keys()].filter((file) => file.startsWith(below));
  if (folders === 'source' || folders === 'application') {
    if (all.has(`${below}Chart.yaml`)) return inside();
    const kustomizations = KUSTOMIZATIONS.map((name) => below + name).filter((file) => all.has(file));
    if (folders === 'source' || kustomizations.length > 0) return kustomizations;
  }
  return inside().filter(
    (file) => /\.(?:ya?ml|json)$/.test(file) && (folders === 'recursive' || !file.includes('/', below.length)),
  );
}
