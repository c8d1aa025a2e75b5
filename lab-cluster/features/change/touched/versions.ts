// Reads the two sides of a change, and says which of their files correspond.
import { cleanPath } from '../../../base/text/clean-path.ts';
import { commonFolderOf, folderOf } from '../../../manifests/validation/warnings/folders.ts';
import { entryOf, inputsOf } from '../../../manifests/project/applications/heads.ts';
import { cached } from '../../../manifests/project/files/listing.ts';
import { withToolsOfNewVersion } from '../../../manifests/project/gitops/outside-owners.ts';
import { loadProject } from '../../../manifests/project/load-project.ts';
import { CONFIG_FILE } from '../../../manifests/project/project-root.ts';
import type { Project, ProjectApplication, ProjectRequest } from '../../../manifests/project/project-types.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import { isPacked, relativePath } from '../../../manifests/sources/places.ts';
import { SharedRenderings } from '../../../manifests/sources/shared-renderings.ts';
import { nameOf } from '../../../manifests/sources/source-of.ts';
import type { ChangeSide } from '../change-types.ts';
import { withOldNames } from './moved-folders.ts';

export const SIDES = ['before', 'after'] as const;
export type SideName = (typeof SIDES)[number];
export type Both<T> = Readonly<Record<SideName, T>>;

export interface Version {
  readonly side: SideName;
  readonly request: ProjectRequest;
  /** It also has the applications outside the named paths, if Flux or Argo CD applies those paths. */
  readonly project: Project;
  /** The same file on the other side. */
  counterpartOf(path: string): string;
  /** Equal for a file and its counterpart. */
  nameOf(path: string): string;
  /** Whether the user has named the path, or a folder above it. */
  isNamed(path: string): boolean;
  /** Whether it is named, or a named application reads it. */
  isRead(path: string): boolean;
  hasChanged(path: string): boolean;
}

export function both<T>(make: (side: SideName) => T): Both<T> {
  return { before: make('before'), after: make('after') };
}

export function otherSide(side: SideName): SideName {
  return side === 'before' ? 'after' : 'before';
}

export function readVersions(named: Both<ChangeSide>): Both<Version> {
  const { renderings = new SharedRenderings() } = named.after.request;
  const asked = both((side) => ({ ...named[side], request: { ...named[side].request, renderings } }));
  const newer = readSide(readable(asked, 'after'), 'after');
  const given = { ...asked, before: { ...asked.before, request: { ...asked.before.request, newer } } };
  const sides = both((side) => readable(given, side));
  const own = { before: readSide(sides.before, 'before'), after: newer };
  // The new version is applied as the old one was, even if its own references no longer show that.
  if (own.before.isNamespaceFound && named.after.request.namespace === undefined && newer.namespace === 'default')
    return readVersions({
      ...asked,
      after: { ...asked.after, request: { ...asked.after.request, namespace: own.before.namespace } },
    });
  const projects = withRepositories(given, sides, own);
  // Flux and Argo CD objects say themselves where a folder has gone.
  const moved = projects === own ? withOldNames(given.before, given.after, own.after.root) : undefined;
  if (moved !== undefined) return readVersions({ ...given, before: moved });
  const counterparts = both((side) => pathMapper(given[side], given[otherSide(side)]));
  return both((side) => {
    const isNamed = (path: string): boolean => given[side].request.paths.some((named) => isBelow(path, named));
    const inputs = new Set(own[side].applications.flatMap(({ parts }) => parts.flatMap(inputsOf)));
    const counterpartOf = counterparts[side];
    return {
      side,
      request: sides[side].request,
      project: projects[side],
      counterpartOf,
      nameOf: (path) => relativePath(own.after.root, side === 'after' ? path : counterpartOf(path)),
      isNamed,
      isRead: (path) => isNamed(path) || inputs.has(path),
      hasChanged: cached(
        (path: string) =>
          contentOf(own[side].files, path) !== contentOf(own[otherSide(side)].files, counterpartOf(path)),
      ),
    };
  });
}

/** A folder changes when it gains or loses a name. */
function contentOf(files: SourceFiles, path: string): string | undefined {
  return isPacked({ path }) ? files.bytes(path)?.join() : (files.text(path) ?? files.names(path)?.toSorted().join());
}

function exists(files: SourceFiles, path: string): boolean {
  return (files.names(path) ?? files.text(path) ?? files.bytes(path)) !== undefined;
}

/** Leaves out what only the other side has, and the other side's folder if it lies inside this one. */
function readable(given: Both<ChangeSide>, side: SideName): ChangeSide {
  const { request, files } = given[side];
  const other = given[otherSide(side)];
  const paths = request.paths.filter(
    (path) =>
      exists(files, path) || (side === 'after' && !(other.request.paths.includes(path) && exists(other.files, path))),
  );
  const chart = request.chart && {
    ...request.chart,
    valueFiles: request.chart.valueFiles.filter((path) => side === 'after' || exists(files, path)),
  };
  const nested = other.request.paths.filter(
    (path) => !request.paths.includes(path) && paths.some((named) => isBelow(path, named)),
  );
  // Without a path, the search for the top of the repository begins in the working folder.
  const workingFolder = paths.length > 0 ? request.workingFolder : request.paths[0];
  // A link that leads nowhere in both versions is no part of the change.
  const isDeadLink = (path: string): boolean =>
    !paths.includes(path) &&
    [files, other.files].every(
      (each) => each.realPath?.(path) === undefined && each.names(folderOf(path))?.includes(nameOf(path)),
    );
  const commandLine = request.commandLine && {
    ...request.commandLine,
    whyUnreadable: (path: string) => (isDeadLink(path) ? undefined : request.commandLine?.whyUnreadable(path)),
  };
  return {
    request: { ...request, paths, chart, workingFolder, commandLine, findsTool: false },
    files: without(files, nested),
  };
}

function without(files: SourceFiles, hidden: readonly string[]): SourceFiles {
  if (hidden.length === 0) return files;
  return {
    text: (path) => (hidden.includes(path) ? undefined : files.text(path)),
    bytes: (path) => files.bytes(path),
    names: (folder) => files.names(folder)?.filter((name) => !hidden.includes(`${folder}/${name}`)),
    realPath: (path) => files.realPath?.(path),
  };
}

/** The change may repair the config, or turn plain files into the chart that the flags are for. */
function readSide({ request, files }: ChangeSide, side: SideName): Project {
  const { readProject } = loadProject();
  const isRefused = ({ errors, applications }: Project): boolean =>
    side === 'before' && errors.length > 0 && applications.length === 0;
  let project = readProject(request, files);
  if (isRefused(project)) project = readProject({ ...request, chart: undefined }, files);
  return isRefused(project) ? readProject(request, without(files, [`${project.root}/${CONFIG_FILE}`])) : project;
}

/**
 * A subfolder is rendered as its Flux or Argo CD objects say. If flags say how, or the old side is a plain copy, only
 * the tool is theirs.
 */
function withRepositories(given: Both<ChangeSide>, sides: Both<ChangeSide>, own: Both<Project>): Both<Project> {
  const { readProject, readRepository } = loadProject();
  const whole = both((side) => readRepository(given[side].request, own[side]));
  if (whole.before === undefined && whole.after === undefined) return own;
  const positions = both((side) => given[side].request.paths.map((path) => path.slice(own[side].root.length)).join());
  const { chart, namespace } = given.after.request;
  if (
    positions.before === positions.after &&
    (namespace ?? chart?.release ?? chart?.valueFiles[0] ?? chart?.set[0]) === undefined
  )
    return both((side) => joined(own[side], whole[side]));
  const { before, after } = both((side) => readProject({ ...sides[side].request, findsTool: true }, own[side].files));
  return { before: withToolsOfNewVersion(before, after), after };
}

function joined(own: Project, whole: Project | undefined): Project {
  if (whole === undefined) return own;
  const delivered = whole.applications.filter(
    ({ isDelivered, reason = 'version' }) => isDelivered && reason === 'version',
  );
  const covered = new Set(delivered.flatMap(({ parts }) => parts.flatMap(inputsOf)));
  const followed = new Set(whole.owners.map(({ object }) => object.file.path));
  const owners = own.owners.filter(({ object }) => !followed.has(object.file.path));
  const rest = own.applications.flatMap((each): readonly ProjectApplication[] => {
    if (each.owner !== undefined) return owners.includes(each.owner) ? [each] : [];
    return [{ ...each, parts: each.parts.filter((part) => !covered.has(entryOf(part))) }];
  });
  return { ...whole, applications: [...rest, ...delivered], owners: [...owners, ...whole.owners], errors: own.errors };
}

function pathMapper(from: ChangeSide, to: ChangeSide): (path: string) => string {
  const [mine, theirs] = [from.request.paths, to.request.paths];
  if (mine.join() === theirs.join()) return (path) => path;
  const baseOf = ({ request, files }: ChangeSide): string =>
    commonFolderOf(request.paths.map((path) => `${files.text(path) === undefined ? path : folderOf(path)}/`));
  const [start, end] = [baseOf(from), baseOf(to)];
  return (path) => {
    if (path === start) return end;
    return (
      (mine.length === theirs.length ? theirs[mine.indexOf(path)] : undefined) ??
      cleanPath(`${end}/${relativePath(start, path)}`)
    );
  };
}
