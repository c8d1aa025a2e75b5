// Reads the mounts of a container together with their volumes, and the files of ConfigMaps and Secrets.
import type { ConfigMap } from '../../../../api/core/config-map/kind.ts';
import type { VolumeMount } from '../../../../api/core/pod/spec/container.ts';
import type { Volume } from '../../../../api/core/pod/spec/volume.ts';
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import { isWithin } from '../../../../components/node/images/configured-by.ts';
import { isUnreadable } from '../../look-up.ts';
import type { Surroundings } from '../../surroundings.ts';
import type { PlacedContainer, Workload } from '../../workload.ts';

export interface Mount {
  readonly mount: VolumeMount;
  readonly path: Path;
  /** The mount path, with one slash at its start and none at its end. */
  readonly at: string;
  /** Undefined for the claim template of a StatefulSet. */
  readonly volume: Volume | undefined;
  readonly volumePath: Path;
  /** A ConfigMap, a Secret or the like: Kubernetes writes its files, and always mounts it read-only. */
  readonly isProjected: boolean;
  readonly hasSubPath: boolean;
}

interface ImageVolume {
  readonly name: string;
  readonly source: NonNullable<Volume['image']>;
  readonly path: Path;
}

export interface ProjectedFile {
  readonly mode: number;
  /** Undefined for a Secret and for binary data. */
  readonly text: string | undefined;
}

const DEFAULT_MODE = 0o644;
const known = new WeakMap<PlacedContainer, readonly Mount[]>();

export function mountsOf(placed: PlacedContainer, workload: Workload): readonly Mount[] {
  const before = known.get(placed);
  if (before !== undefined) return before;
  const volumes = workload.spec.volumes ?? [];
  const indexes = new Map(volumes.map(({ name }, index) => [name, index]));
  const templates = (valueAt(workload.object, ['spec', 'volumeClaimTemplates']) ?? []) as readonly unknown[];
  // A claim template replaces a volume with its name.
  for (const template of templates) indexes.delete(String(valueAt(template, ['metadata', 'name'])));
  const mounts = (placed.container.volumeMounts ?? []).map((mount, index): Mount => {
    const place = indexes.get(mount.name) ?? -1;
    const volume = volumes[place];
    return {
      mount,
      path: [...placed.path, 'volumeMounts', index],
      at: absolutePath(mount.mountPath),
      volume,
      volumePath: [...workload.path, 'spec', 'volumes', place],
      isProjected: (volume?.configMap ?? volume?.secret ?? volume?.projected ?? volume?.downwardAPI) !== undefined,
      hasSubPath: Boolean(mount.subPath || mount.subPathExpr),
    };
  });
  known.set(placed, mounts);
  return mounts;
}

/** The image volumes that a container mounts. `path` leads to the field `image`. */
export function imageVolumesOf({ spec, path, containers }: Workload): readonly ImageVolume[] {
  return (spec.volumes ?? []).flatMap(({ name, image: source }, index) =>
    source !== undefined &&
    containers.some(({ container }) => container.volumeMounts?.some((mount) => mount.name === name))
      ? [{ name, source, path: [...path, 'spec', 'volumes', index, 'image'] }]
      : [],
  );
}

/** The innermost mount that contains the file. */
export function mountAt<T extends Pick<Mount, 'at'>>(file: string, mounts: readonly T[]): T | undefined {
  let best: T | undefined;
  for (const mount of mounts) if (isWithin(file, mount.at) && mount.at.length >= (best?.at.length ?? 0)) best = mount;
  return best;
}

export function absolutePath(path: string, from = ''): string {
  const steps = (path.startsWith('/') ? path : `${from}/${path}`).split('/');
  return `/${steps.filter((step) => step !== '' && step !== '.').join('/')}`;
}

/** The volume outlives the pod. */
export function isPersistent({ volume }: Mount): boolean {
  return volume === undefined || volume.persistentVolumeClaim !== undefined;
}

/** `ConfigMap settings`, `Secret keys` or `volume data`. */
export function sourceName({ volume, mount }: Mount): string {
  if (volume?.configMap !== undefined) return `ConfigMap ${volume.configMap.name}`;
  return volume?.secret === undefined ? `volume ${mount.name}` : `Secret ${volume.secret.secretName}`;
}

/**
 * The files of a ConfigMap or Secret volume by their paths in it, from all versions of the object. Undefined if they
 * are unknown.
 */
export function filesOf(
  { volume }: Mount,
  { object }: Workload,
  around: Surroundings,
): ReadonlyMap<string, ProjectedFile> | undefined {
  const source = volume?.configMap ?? volume?.secret;
  if (source === undefined) return undefined;
  const kind = volume?.configMap === undefined ? 'Secret' : 'ConfigMap';
  const name = volume?.configMap?.name ?? volume?.secret?.secretName ?? '';
  const versions = around.named<ConfigMap>({ kind, namespace: object.metadata.namespace, name });
  const fileOf = (key: string, mode = source.defaultMode ?? DEFAULT_MODE): ProjectedFile => ({
    mode,
    text: kind === 'ConfigMap' && versions.length === 1 ? versions[0]?.data?.[key] : undefined,
  });
  if (source.items?.length)
    return new Map(source.items.map(({ key, path, mode }) => [absolutePath(path).slice(1), fileOf(key, mode)]));
  if (versions.length === 0 || isUnreadable({ kind, name }, around)) return undefined;
  return new Map(
    versions
      .flatMap(({ data, binaryData }) => Object.keys({ ...data, ...binaryData }))
      .map((key) => [key, fileOf(key)]),
  );
}
