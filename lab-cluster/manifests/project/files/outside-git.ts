// Tells which files of a checkout are not its own: those that Git ignores, and other checkouts inside it.
// The CLI asks Git. The editor reads Git's files instead, because a browser has no git, and an untrusted folder may
// start no program.
import { cleanPath } from '../../../base/text/clean-path.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import { folderOf, foldersAbove } from '../../validation/warnings/folders.ts';
import type { GitCheckout, ProjectRequest } from '../project-types.ts';
import { readIndex } from './git-index.ts';
import { gitPatterns } from './ignore-patterns.ts';
import { cached, MANIFEST_NAME } from './listing.ts';

export type OutsideGit = (path: string) => 'ignored' | 'checkout' | undefined;

/** `ignoredPaths` take the place of Git's answer. A checkout may begin above `project`, unless that is sealed. */
export function outsideGit(
  files: SourceFiles,
  {
    project = '',
    isSealed,
    ignoredPaths,
    askGit,
  }: Pick<ProjectRequest, 'project' | 'isSealed' | 'ignoredPaths' | 'askGit'>,
): OutsideGit {
  const checkoutAt = cached((top: string) => askGit?.(top) ?? readCheckout(files, top));
  const topOf: (folder: string) => string | undefined = cached((folder: string) => {
    if (has(files, folder, '.git')) return folder;
    if (folder === project) return isSealed ? undefined : topAboveProject();
    return folder.includes('/') ? topOf(folderOf(folder)) : undefined;
  });
  const topAboveProject = (): string | undefined => {
    // Listing these folders would outdate the editor's results at each change in them.
    const top = foldersAbove(project).find(
      (each) => (files.text(`${each}/.git/HEAD`) ?? files.text(`${each}/.git`)) !== undefined,
    );
    // A repository of dotfiles ignores the whole home folder, and has nothing to say about a project in it.
    return top === undefined || checkoutAt(top).isIgnored(project) ? undefined : top;
  };
  const known = ignoredPaths && new Set(ignoredPaths);
  return cached((path: string) => {
    const top = isBelow(project, path) || !path.includes('/') ? undefined : topOf(folderOf(path));
    if (top === undefined || isBelow(path, `${top}/.git`)) return undefined;
    if (!MANIFEST_NAME.test(path) && has(files, path, '.git') && !checkoutAt(top).isTracked(path)) return 'checkout';
    const isIgnored = known
      ? [path, ...foldersAbove(path)].some((each) => known.has(each))
      : checkoutAt(top).isIgnored(path);
    return isIgnored ? 'ignored' : undefined;
  });
}

/** Undefined if the folder is in no checkout. */
export function checkoutAround(
  files: SourceFiles,
  folder: string,
  { askGit }: Pick<ProjectRequest, 'askGit'>,
): GitCheckout | undefined {
  const top = [folder, ...foldersAbove(folder)].find(
    (each) => (files.text(`${each}/.git/HEAD`) ?? files.text(`${each}/.git`)) !== undefined,
  );
  return top === undefined ? undefined : (askGit?.(top) ?? readCheckout(files, top));
}

// Simplified: the user's global config and list of ignored names are not read.
function readCheckout(files: SourceFiles, top: string): GitCheckout {
  const { own, common } = gitFolders(files, top);
  const config = files.text(`${common}/config`) ?? '';
  const ignorecase = /^\s*ignorecase *= *true/im.test(config);
  const folded = (name: string): string => (ignorecase ? name.toLowerCase() : name);
  const patternsOf = cached((folder: string) => {
    const local = folder === top ? files.text(`${common}/info/exclude`) : undefined;
    const listed = has(files, folder, '.gitignore') ? files.text(`${folder}/.gitignore`) : undefined;
    const lines = [local, listed].flatMap((text) => text?.split(/\r?\n/) ?? []);
    return gitPatterns(lines, { ignorecase });
  });
  const tracked = cached((): ReadonlySet<string> | undefined => {
    const index = files.bytes(`${own}/index`);
    if (index === undefined) return has(files, own, 'HEAD') ? new Set() : undefined;
    const paths = readIndex(index, /objectformat *= *sha256/i.test(config) ? 32 : 20, (name) =>
      files.bytes(`${own}/${name}`),
    );
    return paths && new Set([...paths].map(folded));
  });
  // With a damaged index, every file may be tracked.
  const isTracked = (path: string): boolean => tracked()?.has(folded(path.slice(top.length + 1).normalize())) !== false;
  const matchesPattern = (path: string): boolean => {
    const end = MANIFEST_NAME.test(path) || files.names(path) === undefined ? '' : '/';
    const folders = foldersAbove(path).filter((folder) => isBelow(folder, top));
    const verdicts = folders.map((folder) => patternsOf(folder)?.test(path.slice(folder.length + 1) + end));
    return verdicts.find((each) => each?.ignored || each?.unignored)?.ignored === true;
  };
  return { isTracked, isIgnored: (path) => matchesPattern(path) && !isTracked(path) };
}

function has(files: SourceFiles, folder: string, name: string): boolean {
  return files.names(folder || '/')?.includes(name) === true;
}

/** A linked worktree and a submodule have a file `.git` that names their folder. */
function gitFolders(files: SourceFiles, top: string): Readonly<Record<'own' | 'common', string>> {
  // On Windows, a path with two separators at its start would reach another computer.
  const resolved = (from: string, path: string): string =>
    /^(?:[a-z]:)?\/(?![/\\])/i.test(path) ? path : cleanPath(`${from}/${path}`);
  const linked = /^gitdir: (.+)/.exec(files.text(`${top}/.git`) ?? '')?.[1];
  if (linked === undefined) return { own: `${top}/.git`, common: `${top}/.git` };
  const own = resolved(top, linked);
  return { own, common: resolved(own, files.text(`${own}/commondir`)?.trim() ?? '.') };
}

/** What Flux and Argo CD see. They fetch the dependencies of a chart themselves. */
export function filesInGit(files: SourceFiles, isOutside: (path: string) => boolean): SourceFiles {
  const isFetched = (path: string): boolean => {
    const [, chart] = /^(.*)\/(?:charts(?:\/|$)|(?:Chart|requirements)\.lock$)/.exec(path) ?? [];
    return path.endsWith('.tgz') || (chart !== undefined && files.text(`${chart}/Chart.yaml`) !== undefined);
  };
  const isSeen = (path: string): boolean => !isOutside(path) || isFetched(path);
  return {
    text: (path) => (isSeen(path) ? files.text(path) : undefined),
    bytes: (path) => (isSeen(path) ? files.bytes(path) : undefined),
    names: (folder) =>
      isSeen(folder) ? files.names(folder)?.filter((name) => isSeen(`${folder}/${name}`)) : undefined,
    realPath: (path) => files.realPath?.(path),
  };
}
