// Finds charts and kustomizations on the disk. It runs for every open YAML file, so it renders nothing and loads
// nothing.
import { stringAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import { readDocument } from '../../../lab-cluster/clients/kubectl/yaml-documents.ts';
import { KUSTOMIZATIONS, roleOf } from '../../../lab-cluster/manifests/validation/file-role.ts';
import { foldersAbove } from '../../../lab-cluster/manifests/validation/warnings/folders.ts';
import { isBelow } from '../../../lab-cluster/clients/rendering/is-below.ts';
import type { SourceFiles } from '../../../lab-cluster/clients/rendering/rendering.ts';
import {
  isComponent,
  kustomizationIn,
  overlaysOf,
  releaseNameOf,
  sourceAt,
  sourceOf,
  valueFilesOf,
} from '../../../lab-cluster/manifests/sources/source-of.ts';
import type { Source } from '../../../lab-cluster/manifests/sources/source-types.ts';
import type { Membership } from '../source-protocol.ts';

/** A search ends after this many names, so that a huge workspace does not block the worker. */
const MAX_VISITED = 20_000;

/** A definition in `crds/`, and a complete manifest that no kustomization changes, are applied as they are. */
export function membershipOf(path: string, all: SourceFiles, project = ''): Membership | null {
  // The folders beside a workspace are private, and may be on a slow network drive.
  const files: SourceFiles = {
    ...all,
    names: (folder) => (project === '' || isBelow(folder, project) ? all.names(folder) : undefined),
  };
  const source = sourceOf(path, files);
  if (source === undefined) return null;
  const isWhole = sourceAt(path, files) !== undefined || files.names(path) !== undefined;
  const mayBePlain = !isWhole && (source.type === 'overlay' || path.includes('/crds/'));
  const isManifest = mayBePlain && roleOf(path, (file) => files.text(file)) === 'manifest';
  if (source.type === 'chart') {
    if (isManifest) return null;
    const read = readDocument(files.text(`${source.path}/Chart.yaml`) ?? '');
    const releaseName = releaseNameOf(source);
    const chartName = (read.ok ? stringAt(read.value, 'name') : undefined) ?? releaseName;
    return { source, home: source.path, options: valueFilesOf(source.path, files), chartName, releaseName };
  }
  const nearest =
    [path, ...foldersAbove(path)].find((folder) => kustomizationIn(folder, files) !== undefined) ?? source.path;
  const home = isComponent(nearest, files) ? nearest : source.path;
  const overlays = overlaysOf({ type: 'overlay', path: home }, files).map((overlay) => overlay.path);
  if (isManifest && overlays.length === 0 && onlyListsResources(source.path, files)) return null;
  const isFile = files.names(path) === undefined;
  return {
    source,
    home,
    options: [...new Set([source.path, ...overlays])],
    isFile,
    ...(isManifest && { isManifest }),
    chartName: '',
    releaseName: '',
  };
}

function onlyListsResources(folder: string, files: SourceFiles): boolean {
  const read = readDocument(files.text(kustomizationIn(folder, files) ?? '') ?? '');
  return (
    read.ok &&
    Object.keys(read.value ?? {}).every((key) => ['apiVersion', 'kind', 'metadata', 'resources'].includes(key))
  );
}

/** The nearest first. Subcharts and components are left out, because they are not applied alone. */
export function sourcesIn(folders: readonly string[], files: SourceFiles): readonly Source[] {
  const found: Source[] = [];
  const queue = new Set(folders);
  for (const path of queue) {
    const names = files.names(path) ?? [];
    if (names.includes('Chart.yaml')) found.push({ type: 'chart', path, valueFiles: [] });
    else if (KUSTOMIZATIONS.some((name) => names.includes(name)) && !isComponent(path, files))
      found.push({ type: 'overlay', path });
    if (names.includes('Chart.yaml') || queue.size > MAX_VISITED) continue;
    for (const name of names) if (!/^\.|^node_modules$|\.[a-z]{1,4}$/.test(name)) queue.add(`${path}/${name}`);
  }
  return found;
}
