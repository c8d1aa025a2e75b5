// Reads which paths kubectl, helm and the other clients of the cluster get as arguments. Pure. The shell has expanded
// the words.
import type { NamedPath } from '../terminal-messages.ts';

/** Their values are names in the cluster, which a folder may also have. */
const NAME_FLAG = /^(?:-n|--namespace|--context|--kube-context)$/;
const CREDENTIAL_FLAG =
  /^--(?:kubeconfig|client-key|client-certificate|key-file|cert-file|keyring|passphrase-file|registry-config)$/;
const FILE_FLAG = /^--(?:from-file|from-env-file|patch-file|cert|key|values|set-file)$/;

/**
 * The arguments of a program, with each value of a flag as a word of its own. It leaves out the files with credentials.
 */
export function argumentsOf(words: readonly string[]): readonly string[] {
  return withoutFlag(
    words.flatMap((word) => /^(--[\w-]+)=(.*)$/s.exec(word)?.slice(1) ?? word),
    CREDENTIAL_FLAG,
  );
}

/** Undefined for a program that is no client. The path `-` stands for standard input. */
export function pathsOfClient(program: string, words: readonly string[]): readonly NamedPath[] | undefined {
  const args = withoutFlag(words.flatMap(splitShortFlag), NAME_FLAG);
  if (program === 'kubectl') return pathsOfKubectl(args);
  if (program === 'kubelab')
    return args[0] === 'test' ? args.slice(1).map((path) => ({ path, folders: 'application' })) : [];
  if (program === 'kustomize') return args[0] === 'build' ? overlayIn(args.slice(1)) : [];
  if (program !== 'helm') return undefined;
  if (args[0] === 'list' || args[0] === 'ls') return [];
  return args.flatMap((path, at): readonly NamedPath[] => {
    const flag = args[at - 1] ?? '';
    return flag === '-f' || FILE_FLAG.test(flag) ? sentFiles(flag, path) : [{ path, folders: 'source' }];
  });
}

function withoutFlag(words: readonly string[], flag: RegExp): readonly string[] {
  return words.filter((word, at) => !flag.test(word) && !flag.test(words[at - 1] ?? ''));
}

/** `-f=value` and `-fvalue` become two words. */
function splitShortFlag(word: string): readonly string[] {
  return /^(-R?f|-[kn])=?(.+)$/s.exec(word)?.slice(1) ?? [word];
}

function pathsOfKubectl(words: readonly string[]): readonly NamedPath[] {
  // The words after `--` belong to a program in a container.
  const args = words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
  const verb = args.find((word) => !word.startsWith('-'));
  if (verb === 'logs') return [];
  if (verb === 'kustomize') return overlayIn(args.slice(args.indexOf(verb) + 1));
  const isRecursive = args.some((word, at) => /^(?:-Rf?|--recursive)$/.test(word) && args[at + 1] !== 'false');
  return args.flatMap((value, at): readonly NamedPath[] => {
    const flag = args[at - 1] ?? '';
    if (/^(?:-R?f|--filename)$/.test(flag))
      return value.split(',').flatMap((path) => sent(path, isRecursive ? 'recursive' : 'manifests'));
    if (flag === '-k' || flag === '--kustomize') return sent(value, 'source');
    return FILE_FLAG.test(flag) ? sentFiles(flag, value) : [];
  });
}

function overlayIn(args: readonly string[]): readonly NamedPath[] {
  const paths = args.filter((word, at) => !word.startsWith('-') && !/^(?:-o|--output)$/.test(args[at - 1] ?? ''));
  return (paths.length === 0 ? ['.'] : paths).map((path) => ({ path, folders: 'source' }));
}

function sentFiles(flag: string, list: string): readonly NamedPath[] {
  const hasKey = flag === '--from-file' || flag === '--set-file';
  return list.split(',').flatMap((item) => sent(hasKey ? item.slice(item.indexOf('=') + 1) : item, 'none'));
}

function sent(path: string, folders: NamedPath['folders']): readonly NamedPath[] {
  return path === '' || path.includes('://')
    ? []
    : [{ path: path === '/dev/stdin' ? '-' : path, folders, isSent: true }];
}
