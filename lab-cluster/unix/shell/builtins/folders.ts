// Builtins for the current folder: `cd`, `pwd`, and bash's `pushd`, `popd` and `dirs`.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import { ShellError } from '../errors.ts';
import type { Builtin, Shell } from '../shell.ts';

export const folderBuiltins: Readonly<Record<string, Builtin>> = {
  cd: { run: runCd },
  chdir: { run: runCd },
  pwd: {
    *run(shell, [, option]) {
      const physical = option === '-P' ? shell.process.files.resolve('.') : undefined;
      yield* shell.process.print(`${physical?.ok === true ? physical.value : currentFolder(shell)}\n`);
      return 0;
    },
  },
  pushd: {
    isBash: true,
    *run(shell, [, path]) {
      const [top] = shell.folders;
      const target = path ?? top;
      if (target === undefined) throw new ShellError('no other directory', 1);
      const before = currentFolder(shell);
      changeFolder(shell, target, false);
      shell.folders = [before, ...(path === undefined ? shell.folders.slice(1) : shell.folders)];
      return yield* printFolders(shell);
    },
  },
  popd: {
    isBash: true,
    *run(shell) {
      const [top, ...rest] = shell.folders;
      if (top === undefined) throw new ShellError('directory stack empty', 1);
      changeFolder(shell, top, false);
      shell.folders = rest;
      return yield* printFolders(shell);
    },
  },
  dirs: { run: printFolders, isBash: true },
};

/** The path by which the user went here, with its symbolic links. */
function currentFolder(shell: Shell): Bytes {
  return shell.logicalFolder ?? shell.process.folder;
}

function* printFolders(shell: Shell): Task<number> {
  const home = shell.variables.get('HOME') ?? '';
  const shorten = (path: Bytes): Bytes =>
    home !== '' && (path === home || path.startsWith(`${home}/`)) ? `~${path.slice(home.length)}` : path;
  yield* shell.process.print(`${[currentFolder(shell), ...shell.folders].map(shorten).join(' ')}\n`);
  return 0;
}

function* runCd(shell: Shell, [, ...words]: readonly Bytes[]): Task<number> {
  let isPhysical = false;
  while (/^-[LPe@]+$/.test(words[0] ?? '') || words[0] === '--') {
    const option = words.shift();
    if (option === '--') break;
    isPhysical = option?.endsWith('P') === true;
  }
  if (/^-./.test(words[0] ?? '')) throw new ShellError(`illegal option -${words[0]?.charAt(1)}`);
  const [given] = words;
  if (shell.dialect === 'bash' && words.length > 1) throw new ShellError('too many arguments', 1);
  const target = given ?? shell.variables.get('HOME');
  if (target === undefined) {
    if (shell.dialect === 'bash') throw new ShellError('HOME not set', 1);
    return 0;
  }
  const isBack = target === '-';
  const path = isBack ? (shell.variables.get('OLDPWD') ?? currentFolder(shell)) : target;
  const isFound = changeFolder(shell, path, isPhysical);
  if (isBack || isFound) yield* shell.process.print(`${currentFolder(shell)}\n`);
  return 0;
}

/** Returns whether CDPATH led to the folder. */
function changeFolder(shell: Shell, path: Bytes, isPhysical: boolean): boolean {
  const { process, variables } = shell;
  const searched = /^\.{0,2}(?:\/|$)/.test(path)
    ? []
    : (variables.get('CDPATH') ?? '').split(':').filter((folder) => folder !== '');
  const isFolder = (candidate: Bytes): boolean => {
    const facts = process.files.facts(candidate);
    return facts.ok && facts.value.type === 'folder';
  };
  const found = searched.map((folder) => `${folder}/${path}`).find(isFolder);
  const before = currentFolder(shell);
  const logical = normalize(found ?? path, before);
  const target = process.files.resolve(logical);
  const error = !target.ok
    ? target.error
    : !isFolder(logical)
      ? 'ENOTDIR'
      : process.files.mayAccess(logical, 'execute')
        ? undefined
        : 'EACCES';
  if (error !== undefined || !target.ok) {
    throw new ShellError(`can't cd to ${path}: ${errorText(error ?? 'ENOENT')}`);
  }
  process.folder = target.value;
  shell.logicalFolder = isPhysical ? target.value : logical;
  for (const [name, value] of [
    ['OLDPWD', before],
    ['PWD', shell.logicalFolder],
  ] as const) {
    variables.set(name, value);
    variables.change(name, { isExported: true });
  }
  return found !== undefined;
}

/** Without `.` and `..`. A symbolic link stays, and `..` leads out of it. */
function normalize(path: Bytes, from: Bytes): Bytes {
  const segments: Bytes[] = [];
  for (const segment of (path.startsWith('/') ? path : `${from}/${path}`).split('/')) {
    if (segment === '..') segments.pop();
    else if (segment !== '' && segment !== '.') segments.push(segment);
  }
  return `/${segments.join('/')}`;
}
