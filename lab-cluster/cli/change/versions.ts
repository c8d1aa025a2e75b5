// Turns `--from` into the two versions that `kubelab try` and `kubelab test` compare.
import { existsSync } from 'node:fs';
import { listed } from '../../base/text/phrases.ts';
import { isBelow } from '../../clients/rendering/is-below.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import type { ChangeSide, Side } from '../../features/change/change-types.ts';
import type { Baseline } from '../../features/change/report/baseline.ts';
import type { SourceArguments } from '../../features/cluster-commands/chart-arguments.ts';
import { requestOfCopy } from '../../manifests/project/copy-request.ts';
import { rootOf } from '../../manifests/project/project-root.ts';
import type { ProjectRequest } from '../../manifests/project/project-types.ts';
import { findRevision } from '../../manifests/sources/git/find-revision.node.ts';
import { revisionFiles } from '../../manifests/sources/git/revision-files.node.ts';
import type { UnreadFile } from '../../manifests/sources/git/revision-types.ts';
import { gitLines } from '../../manifests/sources/git/run-git.node.ts';
import { unreadText } from '../../manifests/sources/git/unread-text.ts';
import { notedFiles } from '../../manifests/sources/noted-files.ts';
import { looksLikeManifest } from '../../manifests/validation/is-manifest.ts';
import { keyOf, type NamedRequest, requestOf } from '../project-request.ts';

export interface Versions extends Readonly<Record<Side, ChangeSide>>, Pick<NamedRequest, 'shown'> {
  readonly from: Baseline;
  isCurrentCommit?(): boolean;
  /**
   * Sentences about the files that were read so far. `missing`: the clone lacks their old content. `unknown`: it cannot
   * be read.
   */
  remarks(): Readonly<Record<'missing' | 'unknown' | 'notes', readonly string[]>>;
}

interface VersionArguments extends SourceArguments {
  readonly command: 'try' | 'test';
  readonly from: readonly string[];
}

const LIKE_A_PATH = /^(?:-$|[./]|[a-z]:)|\\|(?:\/|\.ya?ml|\.json)$/i;

/** Throws an error with a sentence for the user. */
export function versionsOf(args: VersionArguments): Versions {
  const [name = '', another] = args.from;
  if (another === undefined && !LIKE_A_PATH.test(name)) {
    if (!existsSync(name)) return besideRevision(requestOf(args), name);
    // `test` has always taken such a name for the folder.
    if (args.command === 'try' && typeof findRevision(keyOf('.'), `refs/heads/${name}`) === 'object')
      throw new Error(`"${name}" is both a path and a branch: use --from ./${name} or --from heads/${name}`);
  }
  const missing = args.from.find((word) => word !== '-' && !existsSync(word));
  if (missing !== undefined) throw new Error(`the path "${missing}" does not exist`);
  return besideFolder(requestOf(args, args.from), args);
}

function besideRevision({ request, files, shown }: NamedRequest, name: string): Versions {
  if (request.paths.includes('-'))
    throw new Error(`Git has no old version of standard input: give --from a file instead of "${name}"`);
  const revision = findRevision(request.paths[0] ?? '', name);
  if (typeof revision === 'string') throw new Error(revision);
  const { top, ...from } = revision;
  const stored = revisionFiles(revision);
  for (const path of request.paths) {
    if ((files.realPath?.(path) ?? stored.realPath?.(path)) === undefined)
      throw new Error(`the path "${shown(path)}" does not exist`);
    const status = stored.statusOf(path);
    const cause = status === 'ignored' ? `Git ignores "${shown(path)}"` : `"${shown(path)}" is outside the repository`;
    if (status === 'ignored' || status === 'outside')
      throw new Error(`${cause}, so ${name} does not have it: give --from a copy of its old version`);
  }
  const local = request.chart?.valueFiles.filter((file) => stored.statusOf(file) !== 'tracked') ?? [];
  const ownerOf = (path: string): SourceFiles => (local.includes(path) ? files : stored);
  const old: SourceFiles = {
    ...stored,
    text: (path) => ownerOf(path).text(path),
    bytes: (path) => ownerOf(path).bytes(path),
  };
  const commandLine = {
    nameOf: shown,
    whyUnreadable: (path: string) => (old.realPath?.(path) ? undefined : `does not exist in ${name}`),
  };
  const { isTracked } = stored;
  const [ignored, noted] = [stored.ignored(), notedFiles(files)];
  return {
    previous: {
      request: withValues({ ...request, commandLine, isTracked, ignoredPaths: ignored.old }, (file) =>
        old.text(file) === undefined ? [] : [file],
      ),
      files: old,
    },
    next: { request: { ...request, isTracked, ignoredPaths: ignored.today }, files: noted },
    from: { type: 'revision', ...from },
    isCurrentCommit: () => gitLines(top, ['rev-parse', 'HEAD'])?.[0] === from.commit,
    shown,
    remarks() {
      const shared = [...local, ...stored.borrowed()];
      const isLacking = (path: string): boolean =>
        !shared.includes(path) && ['untracked', 'ignored'].includes(stored.statusOf(path));
      // The search also reads reports and other output.
      const isInput = (path: string): boolean =>
        path.endsWith('.json') ? looksLikeManifest(files.text(path) ?? '') : Boolean(files.text(path));
      const lacking = [...noted.paths].filter((path) => existsSync(path) && isLacking(path) && isInput(path));
      const unread = stored.unread(request.paths);
      const textsOf = (...reasons: readonly UnreadFile['reason'][]): readonly string[] =>
        unread.flatMap(({ path, reason }) =>
          reasons.includes(reason) ? unreadText(shown(path), reason, revision) : [],
        );
      return {
        missing: textsOf('partial clone', 'submodule'),
        unknown: textsOf('filter', 'dependency', 'sparse'),
        notes: [
          ...(lacking.length === 0
            ? []
            : [`Git does not track ${listed(lacking.map(shown))}. A merge has only what you add with git add.`]),
          ...(shared.length === 0
            ? []
            : [`Git does not track ${listed(shared.map(shown))}, so both versions get today's content.`]),
        ],
      };
    },
  };
}

function besideFolder({ request, files, shown }: NamedRequest, { command, from }: VersionArguments): Versions {
  const named = from.map(keyOf);
  const paths = (command === 'try' ? insideCopy(request, named, files) : undefined) ?? named;
  return {
    previous: { request: requestOfCopy(request, paths, files), files: without(files, request.paths, paths) },
    next: { request, files: without(files, named, request.paths) },
    from: { type: 'folder', name: listed(paths.map(shown)) },
    shown,
    remarks: () => ({ missing: [], unknown: [], notes: [] }),
  };
}

/** `try deploy/prod --from ../old` means `../old/deploy/prod`, if that exists. */
function insideCopy(
  request: ProjectRequest,
  [copy, another]: readonly string[],
  files: SourceFiles,
): readonly string[] | undefined {
  return (another === undefined ? [rootOf(request, files), keyOf('.')] : [])
    .filter((top) => top !== copy && request.paths.every((path) => path !== top && isBelow(path, top)))
    .map((top) => request.paths.map((path) => `${copy}${path.slice(top.length)}`))
    .find((paths) => paths.some((path) => existsSync(path)));
}

/** One version may lie inside the folder of the other, as a second checkout in CI does. */
function without(files: SourceFiles, others: readonly string[], own: readonly string[]): SourceFiles {
  const isInside = (other: string): boolean => own.some((path) => isBelow(other, path)) && !own.includes(other);
  const hidden = others.filter((other) => isInside(other) && files.names(other) !== undefined);
  return { ...files, names: (folder) => files.names(folder)?.filter((name) => !hidden.includes(`${folder}/${name}`)) };
}

function withValues(request: ProjectRequest, replace: (file: string) => readonly string[]): ProjectRequest {
  return {
    ...request,
    chart: request.chart && { ...request.chart, valueFiles: request.chart.valueFiles.flatMap(replace) },
  };
}
