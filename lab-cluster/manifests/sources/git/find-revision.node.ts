// Finds the commit that a user means by a name.
import { foldersAbove } from '../../validation/warnings/folders.ts';
import { diskFiles } from '../disk-files.node.ts';
import type { Revision } from './revision-types.ts';
import { gitLines, gitProgram, runGit } from './run-git.node.ts';

interface Repository {
  readonly top: string;
  readonly isShallow: boolean;
}

const MAIN_BRANCHES = ['main', 'master', 'trunk'];
const FULL_HISTORY = 'in CI, set "fetch-depth: 0" (GitHub) or "GIT_DEPTH: 0" (GitLab)';

/**
 * For a branch, the merge base. `near` is a file or folder of the repository. A string is an error: one sentence with
 * the remedy.
 */
export function findRevision(near: string, name: string): Revision | string {
  const repository = repositoryAround(near, name);
  return typeof repository === 'string' ? repository : revisionIn(repository, name);
}

/** What an editor can offer. Both are absent without git or a repository, and they may be the same commit. */
export function usualRevisions(near: string): {
  readonly lastCommit?: Revision | undefined;
  readonly mainBranch?: Revision | undefined;
} {
  const repository = repositoryAround(near, 'HEAD');
  if (typeof repository === 'string') return {};
  const found = (name: string | undefined): Revision | undefined => {
    const revision = name === undefined ? undefined : revisionIn(repository, name);
    return typeof revision === 'object' ? revision : undefined;
  };
  const main = mainBranchAmong(branchesOf(repository));
  return { lastCommit: found('HEAD'), mainBranch: found(main && (forkedFrom(repository.top, main) ?? main)) };
}

function repositoryAround(near: string, name: string): Repository | string {
  const lead = `"${name}" is not a file or folder, and`;
  if (gitProgram() === undefined)
    return `${lead} git is not on the PATH: install Git, or name a folder with the old version`;
  const disk = diskFiles();
  const folder = [near, ...foldersAbove(near)].find((each) => disk.names(each) !== undefined) ?? '';
  const { isOk, output, error } = runGit(folder, ['rev-parse', '--is-shallow-repository', '--show-toplevel']);
  const [, shallow, top] = /^(.*)\n([^]+)\n$/.exec(output.toString()) ?? [];
  if (isOk && top !== undefined)
    return { top: (disk.realPath?.(top) ?? top).replace(/\/$/, ''), isShallow: shallow === 'true' };
  if (error.startsWith('not a git repository'))
    return `${lead} ${folder} is not in a Git repository: name a folder with the old version`;
  const foreign = /dubious ownership in repository at ('.*')/.exec(error)?.[1];
  if (foreign !== undefined)
    return `another user owns this repository: if you trust it, run "git config --global --add safe.directory ${foreign}"`;
  return `${lead} git cannot read ${folder} (${error}): name a folder with the old version`;
}

function revisionIn(repository: Repository, name: string): Revision | string {
  const { top, isShallow } = repository;
  // Git would read these as a flag, a negation or a range.
  if (/^[-^]|\.\.|\p{Cc}|^$/u.test(name))
    return `"${name}" is not a folder or a single Git revision: name a branch, a tag or a commit`;
  const [tip] = gitLines(top, ['rev-parse', '--verify', '--quiet', `${name}^{commit}`]) ?? [];
  if (tip === undefined) return whyUnknown(repository, name);
  const [reference = ''] =
    name === 'HEAD' ? [] : (gitLines(top, ['rev-parse', '--verify', '--quiet', '--symbolic-full-name', name]) ?? []);
  if (!/^refs\/(?:heads|remotes)\//.test(reference)) return { top, name, commit: tip, isMergeBase: false };
  const followed = newerUpstream(top, reference);
  const upstream = reference.startsWith('refs/heads/')
    ? (forkedFrom(top, followed ?? reference) ?? followed)
    : undefined;
  const newer = upstream === undefined ? undefined : revisionIn(repository, upstream);
  if (typeof newer === 'object') return { ...newer, insteadOf: name };
  // During a merge, the working tree already has the other side's changes.
  const merging = gitLines(top, ['rev-parse', '--verify', '--quiet', 'MERGE_HEAD']) ?? [];
  const [commit] = gitLines(top, ['merge-base', tip, 'HEAD', ...merging]) ?? [];
  if (commit !== undefined) return { top, name, commit, isMergeBase: commit !== tip };
  return isShallow
    ? `this shallow clone lacks the merge base with "${name}": run "git fetch --unshallow", or ${FULL_HISTORY}`
    : `"${name}" shares no history with the current branch: to compare with its last commit, use --from ${tip.slice(0, 12)}`;
}

/** The remote branch that a local one follows, if it has commits that the local one lacks. */
function newerUpstream(top: string, reference: string): string | undefined {
  const [line = ''] = gitLines(top, ['for-each-ref', '--format=%(upstream) %(upstream:trackshort)', reference]) ?? [];
  const [, upstream, branch] = /^refs\/remotes\/([^/]+\/(\S+)) </.exec(line) ?? [];
  // A branch that was started from origin/main follows it, but is not its copy.
  return reference === `refs/heads/${branch}` ? upstream : undefined;
}

/**
 * In a fork: the original repository's copy of `branch`, if the current branch began at one of its commits that
 * `branch` still lacks. That remote is `upstream`, or the one that the current branch follows. Any other may already
 * have the commits that are to be judged.
 */
function forkedFrom(top: string, branch: string): string | undefined {
  const first = (...words: Parameters<typeof gitLines>[1]): string | undefined => gitLines(top, words)?.[0];
  const name = first('rev-parse', '--symbolic-full-name', branch)?.replace(/^refs\/(?:heads|remotes\/[^/]+)\//, '');
  const followed = /^refs\/remotes\/([^/]+)\/(.+)/.exec(
    first('rev-parse', '--symbolic-full-name', '@{upstream}') ?? '',
  );
  const remotes = new Set(['upstream', ...(followed !== null && followed[2] === name ? [followed[1]] : [])]);
  const isAhead = (copy: string): boolean =>
    runGit(top, ['merge-base', '--is-ancestor', branch, `refs/remotes/${copy}`]).isOk &&
    first('merge-base', `refs/remotes/${copy}`, 'HEAD') !== first('merge-base', branch, 'HEAD');
  return [...remotes].map((remote) => `${remote}/${name}`).find(isAhead);
}

function whyUnknown(repository: Repository, name: string): string {
  const branches = branchesOf(repository);
  const remote = [`origin/${name}`, `upstream/${name}`].find((each) => branches.has(each));
  if (remote !== undefined) return `this clone has no local branch "${name}": use --from ${remote}`;
  // A shallow clone follows only one branch, so more history does not bring the others.
  const others = name.startsWith('HEAD') ? '' : " origin '+refs/heads/*:refs/remotes/origin/*'";
  if (repository.isShallow)
    return `this shallow clone does not have "${name}": run "git fetch --unshallow${others}", or ${FULL_HISTORY}`;
  if (branches.size === 0 && name.startsWith('HEAD'))
    return `this repository has no commit "${name}": commit the old version first`;
  const main = mainBranchAmong(branches);
  const remedy =
    main === undefined ? 'check the name, or fetch it' : `fetch it, or use another name, such as --from ${main}`;
  return `"${name}" is not a folder, a branch, a tag or a commit here: ${remedy}`;
}

/** Local and remote ones. The value is the branch that a name such as `origin/HEAD` stands for. */
function branchesOf({ top }: Repository): ReadonlyMap<string, string | undefined> {
  const lines =
    gitLines(top, ['for-each-ref', '--format=%(refname:lstrip=2) %(symref:lstrip=2)', 'refs/heads', 'refs/remotes']) ??
    [];
  return new Map(lines.map((line) => line.split(' ')).map(([name = '', target]) => [name, target || undefined]));
}

/** The remote branch comes first, because the local one may be stale, or have commits that are not pushed. */
function mainBranchAmong(branches: ReadonlyMap<string, string | undefined>): string | undefined {
  return (
    branches.get('origin/HEAD') ??
    MAIN_BRANCHES.flatMap((name) => [`origin/${name}`, name]).find((name) => branches.has(name))
  );
}
