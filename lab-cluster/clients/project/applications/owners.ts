// Finds the charts or overlays that a named file belongs to, because a patch or a helper template is right or wrong only with them.
import { MAX_FOLDERS } from '../../manifests/file-role.ts';
import { foldersAbove } from '../../manifests/warnings/folders.ts';
import { isComponent, namedPaths, overlaysOf, sourceAt, sourceOf } from '../../sources/source-of.ts';
import type { OverlaySource, Source } from '../../sources/source-types.ts';
import { MANIFEST_NAME } from '../files/listing.ts';
import { isMeantForCluster } from '../files/other-tools.ts';
import type { Reading } from './reading.ts';
import { isExample } from './variants.ts';

/** Empty if the file stands for itself. */
export function ownersOf(reading: Reading): readonly Source[] {
  const { named, files, request } = reading;
  if (files.bytes(named) === undefined) return [];
  const own = sourceAt(named, files);
  if (own !== undefined && !request.skipsOtherFiles) return [];
  if (own !== undefined) return own.type === 'overlay' ? applied(reading, own) : [sourceOf(named, files) ?? own];
  const above = foldersAbove(named).slice(0, MAX_FOLDERS);
  const listing = above.filter((folder) => namedPaths(folder, files).includes(named));
  if (listing.length > 0) return listing.flatMap((path) => applied(reading, { type: 'overlay', path }));
  const chart = above.find((folder) => sourceAt(`${folder}/Chart.yaml`, files) !== undefined);
  const source =
    sourceOf(named, files) ?? (chart !== undefined && isChartData(reading, chart) ? sourceOf(`${chart}/Chart.yaml`, files) : undefined);
  return source === undefined ? [] : [source];
}

/** A component cannot be built alone. A changed base can break each overlay that uses it. */
function applied({ files, request, root }: Reading, overlay: OverlaySource): readonly OverlaySource[] {
  if (isComponent(overlay.path, files)) return overlaysOf(overlay, files);
  const users = request.skipsOtherFiles ? overlaysOf(overlay, files) : [];
  // A base that only examples use is the application.
  return users.every(({ path }) => isExample(path.slice(root.length))) ? [overlay, ...users] : users;
}

/** Templates can read it with `.Files`. Other YAML in a chart's folder is an example, or belongs to another tool. */
function isChartData({ named, files }: Reading, chart: string): boolean {
  return named.startsWith(`${chart}/files/`) || !(MANIFEST_NAME.test(named) || isMeantForCluster(files.text(named) ?? ''));
}
