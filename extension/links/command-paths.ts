// Reads which paths the lines of a shell name. Pure: it knows neither the files nor the values of variables.
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';

export interface NamedPath {
  /** Relative to the shared folder. */
  readonly path: string;
  /** What a folder of this name stands for. `source`: a chart or an overlay. `application`: a source, or else its manifests. */
  readonly folders: 'none' | 'source' | 'manifests' | 'recursive' | 'application';
  /** Whether the command sends the content. Share warns if such a path matches no file. */
  readonly isSent?: true;
}

interface ShellLine {
  readonly line: string;
  /** The working folder at its start. By default, that in which the line before has ended. */
  readonly folder?: string | undefined;
}

const HERE_DOCUMENT = /<<-?\s*['"]?(\w+)['"]?(.*)\n(?:.*\n)*?\s*\1$/gm;
const COMMAND = /[()]|(?:'[^'\n]*'|"[^"\n]*"|\$\([^()]*\)|(?<!\S)#.*|[^|;&()\n])+/g;
const BEFORE_PROGRAM = /^\s*(?:(?:\w+=\S*|[{!]|if|then|else|do|while|until|time|sudo|env|watch|timeout\s+\S+)\s+)*/;
const NAME_FLAG = /^(?:-n|--namespace|--context|--kube-context)$/;

export function pathsInLines(lines: readonly ShellLine[]): readonly NamedPath[] {
  const found: NamedPath[] = [];
  let folder = '.';
  const resolve = (path: string): string => posix.join(/^[/~$]/.test(path) ? '' : folder, path);
  for (const { line, folder: start } of lines) {
    folder = start ?? folder;
    let previous = '$OLDPWD';
    const outer: string[] = [];
    for (const command of line.replaceAll('\\\n', ' ').replace(HERE_DOCUMENT, '$2').match(COMMAND) ?? []) {
      const [program = '', ...args] = wordsOf(command.replace(BEFORE_PROGRAM, ''));
      if (program === '(' || program === 'pushd') outer.push(folder);
      if (program === ')' || program === 'popd') folder = outer.pop() ?? '$OLDPWD';
      else if (program === 'cd' || program === 'pushd')
        [previous, folder] = [folder, args[0] === '-' ? previous : resolve(args.at(-1) ?? '~')];
      else for (const name of pathsInCommand(program, args)) found.push({ ...name, path: resolve(name.path) });
    }
  }
  return found;
}

/** Without comments and quotes. It also splits lists and `key=value`, so it serves for a kustomization too. */
export function wordsOf(text: string): readonly string[] {
  const words = text.match(/#.*|'[^'\n]+'|"[^"\n]+"|[<>]|(?:\{[^\s{}]*\}|[^\s=|;<>,[\]{}'"])+/g) ?? [];
  return words.filter((word) => !word.startsWith('#')).map((word) => word.replace(/^['"]|['"]$/g, ''));
}

function pathsInCommand(program: string, words: readonly string[]): readonly NamedPath[] {
  const args = words.filter((word, at) => !NAME_FLAG.test(word) && !NAME_FLAG.test(words[at - 1] ?? ''));
  if (program === 'kubectl' || program === 'k') return pathsOfKubectl(args);
  if (program === 'kubelab') return args[0] === 'test' ? args.slice(1).map((path) => ({ path, folders: 'application' })) : [];
  if (program === 'kustomize' && args[0] === 'build') return overlayIn(args.slice(1));
  if (program !== 'helm') return [program, ...words].map((path) => ({ path, folders: 'none' }));
  if (args[0] === 'list' || args[0] === 'ls') return [];
  return args.flatMap((path, at): readonly NamedPath[] =>
    /^(?:-f|--values)$/.test(args[at - 1] ?? '') ? sentPath(path, 'none') : [{ path, folders: 'source' }],
  );
}

function pathsOfKubectl(args: readonly string[]): readonly NamedPath[] {
  const verb = args.find((word) => !word.startsWith('-'));
  if (verb === 'logs') return [];
  if (verb === 'kustomize') return overlayIn(args.slice(args.indexOf(verb) + 1));
  const isRecursive = args.some((word, at) => /^(?:-Rf?|--recursive)$/.test(word) && args[at + 1] !== 'false');
  const readsFiles = args.some((word) => word === '<' || word.startsWith('--from-'));
  // The flags after `--` belong to a program in a container.
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  return args.flatMap((path, at): readonly NamedPath[] => {
    const flag = at < end ? (args[at - 1] ?? '') : '';
    if (/^(?:-R?f|--filename)$/.test(flag)) return sentPath(path, isRecursive ? 'recursive' : 'manifests');
    if (flag === '-k' || flag === '--kustomize') return sentPath(path, 'source');
    // The `secrets` of `kubectl get secrets` names no file.
    return readsFiles || flag.startsWith('-') || /[./]/.test(path) ? [{ path, folders: 'none' }] : [];
  });
}

function overlayIn(args: readonly string[]): readonly NamedPath[] {
  const paths = args.filter((word, at) => !/^[->]/.test(word) && !/^(?:>|-o|--output)$/.test(args[at - 1] ?? ''));
  return (paths.length === 0 ? ['.'] : paths).map((path) => ({ path, folders: 'source' }));
}

function sentPath(path: string, folders: NamedPath['folders']): readonly NamedPath[] {
  return /^(?:-|<|\/dev\/stdin)$|:\/\//.test(path) ? [] : [{ path, folders, isSent: true }];
}
