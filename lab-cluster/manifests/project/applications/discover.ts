// Finds the charts, overlays and plain manifests that a file is, or a folder contains. It renders nothing.
import { shownText } from '../../../base/text/file-text.ts';
import { type FileRole, KUSTOMIZATIONS, roleOf } from '../../validation/file-role.ts';
import { folderOf, foldersAbove } from '../../validation/warnings/folders.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import { isComponent, nameOf, namedPaths, sourceAt, sourceOf, wholeSources } from '../../sources/source-of.ts';
import type { Source } from '../../sources/source-types.ts';
import { MANIFEST_NAME } from '../files/listing.ts';
import { isMeantForCluster, isOnlyManifest, isWorkloadTemplate } from '../files/other-tools.ts';
import { ownersOf } from './owners.ts';
import type { Reading, Seed } from './reading.ts';
import { isExample } from './variants.ts';

export interface Discovery {
  readonly seeds: readonly Seed[];
  /** All files with manifests or patches, also those of overlays. */
  readonly roles: ReadonlyMap<string, FileRole>;
  readonly otherFiles: readonly string[];
  readonly unreadable: readonly string[];
  /** Workloads that another tool renders. */
  readonly templates?: readonly string[];
}

/** Of a file that is too large, this much tells whether it is a manifest. */
const START_BYTES = 65_536;
const PATCH_NAME = /(?:^|[/._-])patch(?:es)?(?:[/._-][^/]*)$/i;

export function discover(reading: Reading): Discovery {
  const { named, files } = reading;
  const found = files.names(named || '/') === undefined ? discoverFile(reading) : discoverFolder(reading);
  return { ...found, seeds: withSettings(reading, found.seeds) };
}

function discoverFile(reading: Reading): Discovery {
  const { named: path, files, request } = reading;
  const nothing = { seeds: [], roles: new Map<string, FileRole>(), otherFiles: [], unreadable: [] };
  const owners = request.readsOwners ? ownersOf(reading) : undefined;
  if (owners?.length === 0) return { ...nothing, otherFiles: [path] };
  if (owners !== undefined)
    return {
      ...nothing,
      seeds: owners.map((source) => ({ path: source.path, source })),
      roles: ownRole(reading, owners),
    };
  const own = sourceAt(path, files);
  if (own !== undefined && files.bytes(path) !== undefined)
    return { ...nothing, seeds: [{ path: own.path, source: own }] };
  const text = files.text(path);
  if (request.skipsOtherFiles && isOtherText(reading)) return { ...nothing, otherFiles: [path] };
  if (text === undefined) return { ...nothing, unreadable: [path] };
  const role = roleOf(path, files.text);
  const whole = role === 'manifest' ? undefined : sourceOf(path, files);
  // An editor passes on whatever file is open. A command takes a patch, or a template without actions, as it is.
  const isPart =
    request.commandLine === undefined || (whole?.type === 'chart' && (role === 'configuration' || text.includes('{{')));
  if (whole !== undefined && isPart) return { ...nothing, seeds: [{ path: whole.path, source: whole }] };
  if (request.skipsOtherFiles && !isMeantForCluster(text)) return { ...nothing, otherFiles: [path] };
  return { ...nothing, seeds: [{ path }], roles: new Map([[path, role]]) };
}

/** A commit also has source code, pages, and data that is too large to read. */
function isOtherText({ named, files }: Reading): boolean {
  if (files.realPath?.(named) === undefined) return false;
  const text = files.text(named);
  // A pipe has a text, but no bytes.
  if (text !== undefined)
    return !MANIFEST_NAME.test(named) && !isOnlyManifest(text) && files.bytes(named) !== undefined;
  if (!MANIFEST_NAME.test(named)) return true;
  const start = files.bytes(named)?.subarray(0, START_BYTES);
  return start === undefined ? /\.json$/i.test(named) : !shownText(start).includes('apiVersion');
}

/** With a role, the named file is still checked if its overlay cannot be built. */
function ownRole({ named, files }: Reading, owners: readonly Source[]): Discovery['roles'] {
  const role = roleOf(named, files.text);
  const hasObjects =
    role !== 'configuration' && sourceAt(named, files) === undefined && isMeantForCluster(files.text(named) ?? '');
  return new Map(hasObjects && owners.every(({ type }) => type === 'overlay') ? [[named, role]] : []);
}

function discoverFolder({ named, files, yamlBelow, pathsBelow }: Reading): Discovery {
  const scaffolds = new Set(
    yamlBelow(named)
      .filter((path) => isScaffold(path.slice(named.length), files.text(path)))
      .map(folderOf),
  );
  const isInScaffold = (path: string): boolean => foldersAbove(path).some((folder) => scaffolds.has(folder));
  const paths = yamlBelow(named).filter((path) => !isInScaffold(path));
  const isEntry = (path: string): boolean => nameOf(path) === 'Chart.yaml' || KUSTOMIZATIONS.includes(nameOf(path));
  const all = paths
    .filter(isEntry)
    .flatMap((path) => (isFluxFile(files.text(path)) ? [] : (sourceAt(path, files) ?? [])));
  const sources = [...new Map(all.map((source) => [`${source.type} ${source.path}`, source])).values()];
  const foldersOf = (wanted: Source['type']): ReadonlySet<string> =>
    new Set(sources.flatMap(({ type, path }) => (type === wanted ? [path] : [])));
  const [charts, overlays] = [foldersOf('chart'), foldersOf('overlay')];
  const listed = new Set([...overlays].flatMap((folder) => namedPaths(folder, files)));
  const isUnused = (path: string): boolean =>
    foldersAbove(path).some((folder) => charts.has(folder) || overlays.has(folder));
  const roles = new Map<string, FileRole>();
  const [seeds, otherFiles, unreadable]: [Seed[], string[], string[]] = [[], yamlBelow(named).filter(isInScaffold), []];
  for (const path of paths) {
    const text = files.text(path);
    const chart = foldersAbove(path).find((folder) => charts.has(folder));
    if (text === undefined) unreadable.push(path);
    if (text === undefined || (isEntry(path) && !isFluxFile(text))) continue;
    if (
      chart !== undefined &&
      /^\/(?:templates\/|crds\/|files\/|ci\/|[^/]*values[^/]*$)/i.test(path.slice(chart.length))
    )
      continue;
    if (!isMeantForCluster(text)) {
      if (!listed.has(path) && /^\s*[^\s#-]|^- /m.test(text)) otherFiles.push(path);
      continue;
    }
    // Two of these signs make a patch that is for `kubectl patch`, or that its kustomization has stopped using.
    const role =
      !listed.has(path) &&
      [PATCH_NAME.test(path.slice(named.length)), isUnused(path), isPartial(text)].filter(Boolean).length > 1
        ? 'patch'
        : roleOf(path, files.text);
    if (role !== 'configuration') roles.set(path, role);
    if (role === 'manifest' && !listed.has(path)) seeds.push({ path, isUnused: isUnused(path) });
  }
  // A base that only examples use is the application.
  const own = sources.filter(({ path }) => !isExample(path.slice(named.length)));
  const whole = new Set(
    [sources, ...(own.length < sources.length ? [own] : [])].flatMap((list) => wholeSources(list, files)),
  );
  // A kustomization in the named folder says what belongs to it. One further down may only be the base of those below
  // it.
  const isBelowOverlay = ({ path }: Source): boolean =>
    path !== named && (overlays.has(named) || overlays.has(folderOf(path)));
  const tops = sources.filter((source) => whole.has(source) || (source.path === named && !isComponent(named, files)));
  return {
    seeds: [...seeds, ...tops.map((source) => ({ path: source.path, source, isUnused: isBelowOverlay(source) }))],
    roles,
    otherFiles,
    unreadable,
    templates: pathsBelow(named).filter(
      (path) =>
        isWorkloadTemplate(path, files) &&
        !isUnused(path) &&
        !isInScaffold(path) &&
        !isExample(path.slice(named.length)),
    ),
  };
}

/** Flux's kind has the same name, and so its files often have. */
function isFluxFile(text = ''): boolean {
  return /^apiVersion: kustomize\.toolkit/m.test(text);
}

/** A starter of `helm create`, or a template of Cookiecutter or Backstage, from which a chart or an overlay is made. */
function isScaffold(path: string, text = ''): boolean {
  return path.includes('{{') || (path.endsWith('/Chart.yaml') && /^name: ["']?(?:<|\$?\{)/m.test(text));
}

function isPartial(text: string): boolean {
  return /^kind: (?:Deployment|StatefulSet|DaemonSet|Service)\s/m.test(text) && !text.includes('selector:');
}

/** Where the config lists applications, the others are not used. */
function withSettings({ config, named, files }: Reading, seeds: readonly Seed[]): readonly Seed[] {
  const inside = config.applications.filter(({ path }) => isBelow(path, named));
  const own = inside.flatMap((setting) => {
    const source = sourceAt(setting.path, files);
    return source === undefined ? [] : [{ path: source.path, source, setting }];
  });
  const others = seeds.flatMap((seed) => {
    if (own.some(({ path }) => path === seed.path)) return [];
    const setting = config.applications.findLast(({ path }) => isBelow(seed.path, path));
    return [
      {
        ...seed,
        setting,
        isUnused:
          setting?.path !== seed.path && (seed.isUnused === true || (inside.length > 0 && setting === undefined)),
      },
    ];
  });
  return [...others, ...own];
}
