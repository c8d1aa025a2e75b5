// Finds the chart or the overlay that a file or folder belongs to. It renders nothing, so it runs for every file
// without loading Helm.
import { isMap, valueAt } from '../../clients/kubectl/values.ts';
import { readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { KUSTOMIZATIONS, MAX_FOLDERS, resolved, roleInChart } from '../validation/file-role.ts';
import { folderOf, foldersAbove } from '../validation/warnings/folders.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import type { ChartSource, OverlaySource, Source } from './source-types.ts';

/** The search for the overlays of a base visits at most this many folders, at most this far above the base. */
const MAX_VISITED = 400;
const MAX_LEVELS_ABOVE = 3;

/**
 * The chart or overlay that has `path` as a part, or is that folder or packed chart. A file of a subchart belongs to
 * the outermost chart. A file of a base belongs to the base, and a file of a component to the first overlay that uses
 * it.
 */
export function sourceOf(path: string, files: SourceFiles): Source | undefined {
  const own = sourceAt(path, files);
  if (own?.type === 'overlay') return applicable(own, files);
  if (own !== undefined) return outermost(own.path, [], files);
  for (const folder of foldersAbove(path).slice(0, MAX_FOLDERS)) {
    if (namedPaths(folder, files).includes(path)) return applicable({ type: 'overlay', path: folder }, files);
    if (isChart(folder, files)) return chartWith(path, folder, files);
  }
  const isInFolder = files.names(path) === undefined && /\.ya?ml$/.test(path);
  return isInFolder ? chartBeside(path, files) : undefined;
}

/** The chart or overlay that this very path is: its folder, its Chart.yaml or kustomization, or a packed chart. */
export function sourceAt(path: string, files: SourceFiles): Source | undefined {
  const name = nameOf(path);
  if (KUSTOMIZATIONS.includes(name) && files.text(path) !== undefined) return { type: 'overlay', path: folderOf(path) };
  if (name === 'Chart.yaml' && isChart(folderOf(path), files))
    return { type: 'chart', path: folderOf(path), valueFiles: [] };
  if (/\.(?:tgz|tar\.gz)$/.test(name) || isChart(path, files)) return { type: 'chart', path, valueFiles: [] };
  return kustomizationIn(path, files) === undefined ? undefined : { type: 'overlay', path };
}

/** The kustomizations nearby that use this base or component, directly or not, and that no other one uses. */
export function overlaysOf(base: OverlaySource, files: SourceFiles): readonly OverlaySource[] {
  const users = new Map<string, string[]>();
  for (const folder of foldersNear(base.path, files))
    for (const part of namedPaths(folder, files)) users.set(part, [...(users.get(part) ?? []), folder]);
  const reached = new Set(users.get(base.path));
  for (const folder of reached) for (const user of users.get(folder) ?? []) reached.add(user);
  const tops = [...reached].filter((folder) => !users.has(folder) && !isComponent(folder, files));
  return tops.sort().map((path) => ({ type: 'overlay', path }));
}

/** The files of a chart that can go on top of its values.yaml, such as values-prod.yaml and ci/small.yaml. */
export function valueFilesOf(chart: string, files: SourceFiles): readonly string[] {
  const paths = [chart, ...VALUE_FOLDERS.map((name) => `${chart}/${name}`)].flatMap((folder) =>
    [...(files.names(folder) ?? [])].sort().map((name) => `${folder}/${name}`),
  );
  return paths.filter((path) => isValueFile(path, chart, files));
}

/** The name of the chart's folder or archive, as far as Helm allows it for a release. */
export function releaseNameOf({ path }: Source): string {
  const name = nameOf(path).replace(/(?:-v?\d+\.\d+\.\d+.*)?\.(?:tgz|tar\.gz)$/, '');
  const allowed = name.toLowerCase().replace(/[^a-z\d]+/g, '-');
  return allowed.slice(0, 53).replace(/^[-\d]+|-+$/g, '') || 'release';
}

/** The path of the kustomization in a folder. */
export function kustomizationIn(folder: string, files: SourceFiles): string | undefined {
  return KUSTOMIZATIONS.map((name) => `${folder}/${name}`).find((path) => files.text(path) !== undefined);
}

/** The Chart.yaml or the kustomization, even if it is missing. */
export function entryFileOf({ type, path }: Source, files: SourceFiles): string {
  return type === 'chart' ? `${path}/Chart.yaml` : (kustomizationIn(path, files) ?? `${path}/kustomization.yaml`);
}

export function isComponent(folder: string, files: SourceFiles): boolean {
  return /^kind:[ \t]*["']?Component\b/m.test(files.text(kustomizationIn(folder, files) ?? '') ?? '');
}

/** The folders of the kustomizations that this one uses, directly or not. */
export function basesOf({ path }: OverlaySource, files: SourceFiles): readonly string[] {
  // Links can give one folder any number of names.
  const keyOf = (folder: string): string => files.realPath?.(folder) ?? folder;
  const folders = new Map([[keyOf(path), path]]);
  for (const folder of folders.values())
    for (const part of namedPaths(folder, files))
      if (kustomizationIn(part, files) !== undefined && !folders.has(keyOf(part))) folders.set(keyOf(part), part);
  return [...folders.values()].slice(1);
}

/** Leaves out the bases, components, subcharts and libraries among the sources of a folder. */
export function wholeSources(below: readonly Source[], files: SourceFiles): readonly Source[] {
  const charts = new Set(below.flatMap((source) => (source.type === 'chart' ? [source.path] : [])));
  const bases = new Set(below.flatMap((source) => (source.type === 'overlay' ? basesOf(source, files) : [])));
  const isOnlyPart = ({ type, path: folder }: Source): boolean =>
    type === 'overlay'
      ? bases.has(folder) || isComponent(folder, files)
      : /^type: *["']?library/m.test(files.text(`${folder}/Chart.yaml`) ?? '');
  return below.filter(
    (source) => !foldersAbove(source.path).some((folder) => charts.has(folder)) && !isOnlyPart(source),
  );
}

/** The overlays of one base are versions of one application, so a folder does not say which of them to apply. */
export function rivalOverlays(sources: readonly Source[], files: SourceFiles): readonly Source[] {
  const bases = sources.map((source) => (source.type === 'overlay' ? basesOf(source, files) : []));
  const users = new Map<string, number>();
  for (const base of bases.flat()) users.set(base, (users.get(base) ?? 0) + 1);
  return sources.filter((_, index) => bases[index]?.some((base) => users.get(base) !== 1));
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

const VALUE_FOLDERS = ['ci', 'values', 'env', 'envs', 'environments'];

function isChart(folder: string, files: SourceFiles): boolean {
  return files.text(`${folder}/Chart.yaml`) !== undefined;
}

function isValueFile(path: string, chart: string, files: SourceFiles): boolean {
  const inside = path.slice(chart.length + 1).split('/');
  const [first = ''] = inside;
  if (!/\.ya?ml$/.test(path) || /^(?:\.|(?:Chart|requirements|values|kustomization)\.ya?ml$)/.test(first)) return false;
  const text = files.text(path);
  if (text === undefined || (inside.length > 1 && !VALUE_FOLDERS.includes(first))) return false;
  if (roleInChart(inside.slice(-1), () => text) !== 'configuration') return false;
  if (inside.length > 1 || /values/i.test(first)) return true;
  // Other tools keep their settings beside a chart, too.
  const known = new Set(topKeys(files.text(`${chart}/values.yaml`) ?? ''));
  const keys = topKeys(text);
  return keys.length > 0 && keys.filter((key) => known.has(key)).length * 2 >= keys.length;
}

function topKeys(text: string): readonly string[] {
  return text.match(/^[\w.-]+(?=:)/gm) ?? [];
}

function chartWith(path: string, chart: string, files: SourceFiles): ChartSource | undefined {
  if (isValueFile(path, chart, files)) return { type: 'chart', path: chart, valueFiles: [path] };
  const inside = path.slice(chart.length + 1);
  const isPart =
    /^(?:(?:templates|charts|crds)(?:\/|$)|(?:values\.yaml|values\.schema\.json|requirements\.yaml|\.helmignore)$)/.test(
      inside,
    );
  return isPart ? outermost(chart, [], files) : undefined;
}

/** Many projects keep `values-prod.yaml` beside the folder of their only chart. */
function chartBeside(path: string, files: SourceFiles): ChartSource | undefined {
  if (!/values/i.test(nameOf(path))) return undefined;
  const folder = folderOf(path);
  const charts = (files.names(folder || '/') ?? [])
    .slice(0, MAX_VISITED)
    .filter((name) => isChart(`${folder}/${name}`, files));
  return charts.length === 1 ? { type: 'chart', path: `${folder}/${charts[0]}`, valueFiles: [path] } : undefined;
}

function outermost(chart: string, valueFiles: readonly string[], files: SourceFiles): ChartSource {
  const parent = folderOf(folderOf(chart));
  const isSubchart = nameOf(folderOf(chart)) === 'charts' && isChart(parent, files);
  return isSubchart ? outermost(parent, valueFiles, files) : { type: 'chart', path: chart, valueFiles };
}

function applicable(source: OverlaySource, files: SourceFiles): OverlaySource {
  return (isComponent(source.path, files) ? overlaysOf(source, files)[0] : undefined) ?? source;
}

/** The nearest first. */
function foldersNear(start: string, files: SourceFiles): ReadonlySet<string> {
  const visited = new Set<string>();
  for (const top of [start, ...foldersAbove(start).slice(0, MAX_LEVELS_ABOVE)]) {
    const queue = [top];
    for (const folder of queue) {
      if (visited.size >= MAX_VISITED) return visited;
      const names = visited.has(folder) ? undefined : files.names(folder);
      if (names === undefined) continue;
      visited.add(folder);
      for (const name of names)
        if (!/^\.|^node_modules$|\.(?:ya?ml|json|md)$/.test(name)) queue.push(`${folder}/${name}`);
    }
    if (files.names(top)?.includes('.git') === true) break;
  }
  return visited;
}

/** The fields whose items are paths, or maps with a `path`. */
const PATH_FIELDS =
  `resources bases components crds patches patchesStrategicMerge patchesJson6902 replacements configurations generators
transformers validators`.split(/\s/);

/** The files and folders that the kustomization in a folder names. */
export function namedPaths(folder: string, files: SourceFiles): readonly string[] {
  const file = kustomizationIn(folder, files);
  const read = file === undefined ? undefined : readDocument(files.text(file) ?? '');
  if (read?.ok !== true) return [];
  const itemsOf = (value: unknown, field: string): readonly unknown[] => [valueAt(value, [field]) ?? []].flat();
  const generators = ['configMapGenerator', 'secretGenerator'].flatMap((field) => itemsOf(read.value, field));
  const entries = [
    ...PATH_FIELDS.flatMap((field) => itemsOf(read.value, field)).map((item) => (isMap(item) ? item['path'] : item)),
    ...generators.flatMap((generator) => ['files', 'envs', 'env'].flatMap((field) => itemsOf(generator, field))),
  ];
  return entries.flatMap((entry) =>
    typeof entry === 'string' && !entry.includes('\n')
      ? [resolved(`${folder}/${entry.replace(/^[^=]*=|\/+$/g, '')}`)]
      : [],
  );
}
