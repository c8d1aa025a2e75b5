// Gets the files of a public GitHub repository from its source code archive, for `git clone` and kustomize.
// Simplified: an archive has no history, no submodules, and no files that are marked `export-ignore`.
import type { Task } from '../../base/sim/sim.ts';
import { download } from '../download.ts';
import type { Process } from '../program.ts';
import { type FolderArchive, readFolderArchive } from './folder-archive.ts';

export interface GitHubAddress {
  /** `owner/name` */
  readonly repository: string;
  /** What follows the name, without slashes at its ends. */
  readonly path: string;
  /** A branch, a tag or a commit. Empty for the default branch. */
  readonly ref: string;
}

const ADDRESS =
  /^(?:git::)?(?:(?:https?|ssh|git):\/\/)?(?:[^/@]*@)?(?:www\.)?github\.com[:/]+(\w[\w-]*\/(?!\.+(?:git)?(?:[/?]|$))[\w.-]+?)(?:\.git)?(\/[^?]*)?(?:\?(.*))?$/i;

/** Reads the forms of git and kustomize. It drops a user and a password. */
export function parseGitHubAddress(text: string): GitHubAddress | undefined {
  const [, repository, path = '', query = ''] = ADDRESS.exec(text) ?? [];
  if (repository === undefined) return undefined;
  const [, ref = ''] = /(?:^|&)ref=([^&]*)/.exec(query) ?? /(?:^|&)version=([^&]*)/.exec(query) ?? [];
  return {
    repository,
    path: path.split('/').filter(Boolean).join('/'),
    ref: ref.replace(/%2f/gi, '/').replace(/%2b/gi, '+'),
  };
}

export function* downloadRepository(
  process: Process,
  { repository, ref }: GitHubAddress,
): Task<FolderArchive | { readonly ok: false; readonly sentence: string }> {
  if (/\.\.|[^!-~]|[~^:?*[\\]/.test(ref))
    return { ok: false, sentence: `'${ref}' is not a valid name of a branch or tag in ASCII.` };
  for (const name of archiveNames(ref)) {
    const url = `https://github.com/${repository}/archive/${name.split('/').map(encodeURIComponent).join('/')}.tar.gz`;
    const response = yield* download(process, { url });
    if (!response.ok) return response;
    if (response.status === 404) continue;
    if (response.status !== 200)
      return { ok: false, sentence: `GitHub answered with status ${response.status} for ${url}.` };
    const archive = yield* readFolderArchive(process, response.body);
    return archive.ok ? archive : { ok: false, sentence: `The archive ${url} ${archive.problem}.` };
  }
  return {
    ok: false,
    sentence: `GitHub has no public repository ${repository}${ref && ` with a branch, tag or commit '${ref}'`}.`,
  };
}

/** GitHub has separate addresses for branches, tags and commits. The most likely one comes first. */
function archiveNames(ref: string): readonly string[] {
  if (ref === '' || ref === 'HEAD' || ref.startsWith('refs/')) return [ref || 'HEAD'];
  const named = [`refs/heads/${ref}`, `refs/tags/${ref}`];
  if (/^[0-9a-f]{7,40}$/.test(ref)) return [ref, ...named];
  return /\d\.\d+\.\d/.test(ref) ? named.toReversed() : named;
}
