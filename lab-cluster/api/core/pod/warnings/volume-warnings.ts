// Warns about volumes with removed drivers, and about files that would hide each other.
// Models pkg/api/pod/warnings.go warningsForOverlappingVirtualPaths and the checks before it.
import { append } from '../../../shared/append.ts';
import { goQuote } from '../../../shared/errors/field-errors.ts';
import { warningsOfClaimSpec } from '../../persistent-volume-claim/size-warnings.ts';
import type { PersistentVolumeClaimSpec } from '../../persistent-volume-claim/types.ts';
import type { Volume, VolumeProjection } from '../spec/volume.ts';

/** The warning for each deprecated driver, by the field of its volume source, in upstream's order. */
const OLD_DRIVERS: readonly (readonly [string, string])[] = [
  ['photonPersistentDisk', 'deprecated in v1.11, non-functional in v1.16+'],
  ['gitRepo', 'deprecated in v1.11'],
  ['scaleIO', 'deprecated in v1.16, non-functional in v1.22+'],
  ['flocker', 'deprecated in v1.22, non-functional in v1.25+'],
  ['storageos', 'deprecated in v1.22, non-functional in v1.25+'],
  ['quobyte', 'deprecated in v1.22, non-functional in v1.25+'],
  ['glusterfs', 'deprecated in v1.25, non-functional in v1.26+'],
  ['cephfs', 'deprecated in v1.28, non-functional in v1.31+'],
  ['rbd', 'deprecated in v1.28, non-functional in v1.31+'],
];

interface PlacedFile {
  readonly path: string;
  /** The source of the file, if the volume has several. */
  readonly source: string;
}

/** Simplified: compares each file only with the first ones of a volume, and stops at this number of warnings. */
const MAX_COMPARED_FILES = 500;
const MAX_WARNINGS = 500;

/** `at` is the path of the list, for example `spec.volumes`. */
export function warningsOfVolumes(at: string, volumes: readonly Volume[]): readonly string[] {
  const warnings: string[] = [];
  for (const [index, volume] of volumes.entries()) {
    for (const [field, warning] of OLD_DRIVERS) {
      // Upstream spells this field differently in its warning.
      if (volume[field] !== undefined)
        warnings.push(`${at}[${index}].${field === 'storageos' ? 'storageOS' : field}: ${warning}`);
    }
    const claim = (
      volume['ephemeral'] as
        | { readonly volumeClaimTemplate?: { readonly spec?: PersistentVolumeClaimSpec } }
        | undefined
    )?.volumeClaimTemplate?.spec;
    if (claim !== undefined)
      warnings.push(...warningsOfClaimSpec(`${at}[${index}].ephemeral.volumeClaimTemplate.spec`, claim));
  }
  for (const volume of volumes) append(warnings, overlapsIn(volume));
  return warnings;
}

function overlapsIn({ name = '', configMap, secret, downwardAPI, projected }: Volume): readonly string[] {
  const describe = (what: string, overlaps: readonly string[]): readonly string[] =>
    overlaps.map((overlap) => `volume ${goQuote(name)} (${what}): overlapping paths: ${overlap}`);
  const warnings: string[] = [];
  if (configMap?.items !== undefined) {
    append(
      warnings,
      describe(`ConfigMap ${goQuote(configMap.name ?? '')}`, overlapsOf([], filesOf(configMap.items, ''))),
    );
  }
  if (secret?.items !== undefined) {
    append(warnings, describe(`Secret ${goQuote(secret.secretName ?? '')}`, overlapsOf([], filesOf(secret.items, ''))));
  }
  if (downwardAPI?.items !== undefined)
    append(warnings, describe('DownwardAPI', overlapsOf([], filesOf(downwardAPI.items, ''))));
  if (projected === undefined) return warnings;
  const all: PlacedFile[] = [];
  // Upstream bug: a source that lists no files is checked with the files of the source before it.
  let files: readonly PlacedFile[] = [];
  for (const source of projected.sources ?? []) {
    if (Object.keys(source).length === 0) {
      warnings.push(`volume ${goQuote(name)} (Projected) has no sources provided`);
      continue;
    }
    files = filesOfSource(source) ?? files;
    append(warnings, describe('Projected', overlapsOf(all, files)));
  }
  return warnings;
}

function filesOfSource(source: VolumeProjection): readonly PlacedFile[] | undefined {
  const { configMap, secret, downwardAPI, serviceAccountToken, clusterTrustBundle: bundle, podCertificate } = source;
  if (configMap?.items !== undefined) return filesOf(configMap.items, `ConfigMap ${goQuote(configMap.name ?? '')}`);
  if (secret?.items !== undefined) return filesOf(secret.items, `Secret ${goQuote(secret.name ?? '')}`);
  if (downwardAPI?.items !== undefined) return filesOf(downwardAPI.items, 'DownwardAPI');
  if (bundle !== undefined)
    return filesOf([bundle], `ClusterTrustBundle ${goQuote(bundle.name ?? bundle.signerName ?? '')}`);
  if (podCertificate !== undefined) {
    const { certificateChainPath: chain, keyPath: key, credentialBundlePath } = podCertificate;
    const paths = Object.entries({ chain, key, 'credential bundle': credentialBundlePath });
    return paths.flatMap(([what, path = '']) => filesOf([{ path }], `PodCertificate ${what}`));
  }
  return serviceAccountToken === undefined ? undefined : filesOf([serviceAccountToken], 'ServiceAccountToken');
}

function filesOf(items: readonly { readonly path?: string }[], source: string): readonly PlacedFile[] {
  return items.map(({ path = '' }) => ({ path: withoutSlashes(path), source }));
}

/** Compares `files` with `placed`, the files before them, and adds them to it. */
function overlapsOf(placed: PlacedFile[], files: readonly PlacedFile[]): readonly string[] {
  const overlaps: string[] = [];
  for (const file of files) {
    if (overlaps.length >= MAX_WARNINGS) break;
    for (const other of placed) {
      if (file.path === '' || other.path === '') continue;
      if (isWithin(file.path, other.path) || isWithin(other.path, file.path))
        overlaps.push(`${printed(file)} with ${printed(other)}`);
    }
    if (placed.length < MAX_COMPARED_FILES) placed.push(file);
  }
  return overlaps;
}

function withoutSlashes(path: string): string {
  let end = path.length;
  while (path[end - 1] === '/') end--;
  return path.slice(0, end);
}

function isWithin(path: string, folder: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}

function printed({ path, source }: PlacedFile): string {
  return source === '' ? goQuote(path) : `${goQuote(path)} (${source})`;
}
