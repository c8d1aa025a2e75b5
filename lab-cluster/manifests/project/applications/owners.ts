// Finds the charts or overlays that a named file belongs to, because a patch or a helper template is right or wrong
// only with them.
import { MAX_FOLDERS, resolved, roleOf } from '../../validation/file-role.ts';
import { folderOf, foldersAbove } from '../../validation/warnings/folders.ts';
import { isComponent, namedPaths, overlaysOf, sourceAt, sourceOf, wholeSources } from '../../sources/source-of.ts';
import type { OverlaySource, Source } from '../../sources/source-types.ts';
import { MANIFEST_NAME } from '../files/listing.ts';
import { isMeantForCluster } from '../files/other-tools.ts';
import type { Reading } from './reading.ts';
import { isExample } from './variants.ts';

/** Undefined if the file stands for itself. Empty for a changed file of a library chart that no chart uses. */
export function ownersOf(reading: Reading): readonly Source[] | undefined {
  const { named, files, request } = reading;
  const own = sourceAt(named, files);
  if (files.bytes(named) === undefined || (own !== undefined && !request.skipsOtherFiles)) return undefined;
  const above = foldersAbove(named).slice(0, MAX_FOLDERS);
  const listing =
    own?.type === 'overlay' ? [own.path] : above.filter((folder) => namedPaths(folder, files).includes(named));
  if (listing.length > 0) {
    const overlays = listing.flatMap((path) => applied(reading, { type: 'overlay', path }));
    return overlays.length > 0 ? overlays : undefined;
  }
  const folder = above.find((each) => sourceAt(`${each}/Chart.yaml`, files) !== undefined);
  if (folder !== undefined && isPlainManifest(reading)) return undefined;
  const isData = folder !== undefined && isChartData(reading, folder);
  const chart = sourceOf(named, files) ?? (isData ? sourceOf(`${folder}/Chart.yaml`, files) : undefined);
  return (
    chart && (request.skipsOtherFiles ? [...wholeSources([chart], files), ...dependents(reading, chart)] : [chart])
  );
}

/** A component cannot be built alone. A changed base can break each overlay that uses it. */
function applied({ files, request, root, knownUsers }: Reading, overlay: OverlaySource): readonly OverlaySource[] {
  const isPart = isComponent(overlay.path, files);
  if (!isPart && !request.skipsOtherFiles) return [overlay];
  const users = knownUsers.get(overlay.path) ?? overlaysOf(overlay, files);
  knownUsers.set(overlay.path, users);
  if (isPart) return users;
  // A base that only examples use is the application.
  return users.every(({ path }) => isExample(path.slice(root.length))) ? [overlay, ...users] : users;
}

/** The charts of the repository that name this one by its folder. */
function dependents(reading: Reading, chart: Source): readonly Source[] {
  const { files } = reading;
  const uses = (file: string): boolean =>
    [...(files.text(file) ?? '').matchAll(/\bfile:\/\/([^\s"',}]+?)\/?(?![^\s"',}])/g)].some(
      ([, folder]) => resolved(`${folderOf(file)}/${folder}`) === chart.path,
    );
  return reading
    .allPaths()
    .flatMap((file) => (file.endsWith('/Chart.yaml') && uses(file) ? (sourceOf(file, files) ?? []) : []));
}

/** Its chart may leave it out, or may not render at all. Then nothing would check it. */
function isPlainManifest({ named, files }: Reading): boolean {
  const text = files.text(named) ?? '';
  return (
    MANIFEST_NAME.test(named) &&
    !text.includes('{{') &&
    roleOf(named, files.text) !== 'configuration' &&
    isMeantForCluster(text)
  );
}

/** Templates can read it with `.Files`. Other YAML in a chart's folder is an example, or belongs to another tool. */
function isChartData({ named, files }: Reading, chart: string): boolean {
  return (
    named.startsWith(`${chart}/files/`) || !(MANIFEST_NAME.test(named) || isMeantForCluster(files.text(named) ?? ''))
  );
}
