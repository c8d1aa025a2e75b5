// Collects what a container is told: its variables, its command line and the files from ConfigMaps and Secrets, each
// with its origin.
import {
  type DataObjectReference,
  resolveVariables,
  type VariableEntry,
  variableEntriesOf,
} from '../../api/core/pod/variables/variables.ts';
import type { VolumeMount } from '../../api/core/pod/spec/container.ts';
import type { KeyToPath, Volume } from '../../api/core/pod/spec/volume.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import { dataOf } from './object-data.ts';
import { hasUnknownValues } from './sops.ts';
import type { Surroundings } from './surroundings.ts';
import type { PlacedContainer, Workload } from './workload.ts';

export interface Setting {
  /** With `$(NAME)` replaced. */
  readonly text: string;
  /** The field of the workload that has the text, or that names its source. */
  readonly path: Path;
  /** The ConfigMap or Secret that has the text. */
  readonly source?: { readonly object: KubeObject; readonly key: string };
  /** The Dockerfile that sets the text, or copies it. */
  readonly dockerfile?: string;
  /** The text, or a part of it, is from a Secret. It must not appear in a message. */
  readonly isSecret: boolean;
}

export interface ContainerSettings {
  /** Only those whose value is known. */
  readonly variables: ReadonlyMap<string, Setting>;
  /** `command` and then `args`. */
  readonly words: readonly Setting[];
  /** By their absolute path in the container. */
  readonly files: ReadonlyMap<string, Setting>;
  /** The mount paths whose content the objects do not show: disks, empty folders, and absent ConfigMaps. */
  readonly unknownMounts: readonly string[];
  /** False if a ConfigMap or Secret for variables is absent, or has several versions. */
  readonly hasAllVariables: boolean;
}

/** A ConfigMap or Secret whose keys become the files of a volume. */
export interface FileSource {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly name: string;
  /** Of the map with the name, from the volume on. */
  readonly path: Path;
  readonly nameField: string;
  readonly items: readonly KeyToPath[];
  readonly isOptional: boolean;
}

export function settingsOf(workload: Workload, placed: PlacedContainer, around: Surroundings): ContainerSettings {
  const known = around.index(knownSettings);
  const before = known.get(placed);
  if (before !== undefined) return before;
  const settings = { ...variablesAndWords(workload, placed, around), ...mountedFiles(workload, placed, around) };
  known.set(placed, settings);
  return settings;
}

export function fileSourcesOf({ configMap, secret, projected }: Volume): readonly FileSource[] {
  type Written = { readonly items?: readonly KeyToPath[]; readonly optional?: boolean } | undefined;
  const source = (
    kind: FileSource['kind'],
    name: string | undefined,
    written: Written,
    path: Path,
    nameField = 'name',
  ): FileSource[] =>
    name ? [{ kind, name, path, nameField, items: written?.items ?? [], isOptional: written?.optional === true }] : [];
  return [
    ...source('ConfigMap', configMap?.name, configMap, ['configMap']),
    ...source('Secret', secret?.secretName, secret, ['secret'], 'secretName'),
    ...(projected?.sources ?? []).flatMap((each, index) => [
      ...source('ConfigMap', each.configMap?.name, each.configMap, ['projected', 'sources', index, 'configMap']),
      ...source('Secret', each.secret?.name, each.secret, ['projected', 'sources', index, 'secret']),
    ]),
  ];
}

function knownSettings(): Map<PlacedContainer, ContainerSettings> {
  return new Map();
}

/**
 * Undefined also if it is encrypted, or if there are several versions, because any of them may be the one that counts.
 */
function onlyObject(
  kind: string,
  name: string | undefined,
  { object }: Workload,
  around: Surroundings,
): KubeObject | undefined {
  const found = around.named({ kind, namespace: object.metadata.namespace, name: name ?? '' });
  return found.length === 1 && !found.some(hasUnknownValues) ? found[0] : undefined;
}

function fromKey(object: KubeObject, key: string, path: Path): Setting | undefined {
  const text = dataOf(object).get(key);
  return text === undefined ? undefined : { text, path, source: { object, key }, isSecret: object.kind === 'Secret' };
}

function variablesAndWords(
  workload: Workload,
  { container, path }: PlacedContainer,
  around: Surroundings,
): Pick<ContainerSettings, 'variables' | 'words' | 'hasAllVariables'> {
  const entries = variableEntriesOf(container);
  const objectOf = ({ kind, name }: DataObjectReference): KubeObject | undefined =>
    onlyObject(kind, name, workload, around);
  const resolved = resolveVariables(entries, {
    dataOf(entry) {
      const object = objectOf(entry.object);
      return object && dataOf(object);
    },
    textOf: (entry) =>
      entry.type === 'field' && entry.fieldPath === 'metadata.namespace'
        ? workload.object.metadata.namespace
        : undefined,
  });
  const variables = new Map<string, Setting>();
  for (const { name, text, entry, source, isSecret } of resolved.variables.values()) {
    if (text === undefined) continue;
    const object = source && objectOf(source.object);
    variables.set(name, {
      text,
      path: [...path, ...valuePathOf(entry)],
      ...(object && { source: { object, key: source.key } }),
      isSecret,
    });
  }
  const words = (['command', 'args'] as const).flatMap((list) =>
    (container[list] ?? []).map((written, index) => {
      const { text, isSecret } = resolved.expand(written);
      return { text, path: [...path, list, index], isSecret };
    }),
  );
  const hasAllVariables = entries.every((entry) => !('object' in entry) || objectOf(entry.object) !== undefined);
  return { variables, words, hasAllVariables };
}

function valuePathOf({ type, path }: VariableEntry): Path {
  if (type === 'all-keys') return path;
  return [...path, type === 'text' ? 'value' : 'valueFrom'];
}

function mountedFiles(
  workload: Workload,
  placed: PlacedContainer,
  around: Surroundings,
): Pick<ContainerSettings, 'files' | 'unknownMounts'> {
  const files = new Map<string, Setting>();
  const unknownMounts: string[] = [];
  for (const [index, mount] of (placed.container.volumeMounts ?? []).entries()) {
    const volume = workload.spec.volumes?.find(({ name }) => name === mount.name);
    const sources = volume === undefined ? [] : fileSourcesOf(volume);
    const objects = sources.map(({ kind, name }) => onlyObject(kind, name, workload, around));
    if (sources.length === 0 || objects.includes(undefined) || mount.subPathExpr) unknownMounts.push(mount.mountPath);
    for (const [at, { items }] of sources.entries()) {
      const object = objects[at];
      if (object === undefined) continue;
      for (const { key, path } of items.length > 0
        ? items
        : [...dataOf(object).keys()].map((each) => ({ key: each, path: each }))) {
        const [place, setting] = [placeOf(mount, path), fromKey(object, key, [...placed.path, 'volumeMounts', index])];
        if (place !== undefined && setting !== undefined) files.set(place, setting);
      }
    }
  }
  return { files, unknownMounts };
}

/** Where the container sees a file of the volume. Undefined if `subPath` leaves it out. */
export function placeOf({ mountPath, subPath = '' }: VolumeMount, inVolume: string): string | undefined {
  const [part, file] = [subPath, inVolume].map((path) => path.replace(/^(?:\.(?:\/|$))+|\/$/g, '')) as [string, string];
  const folder = mountPath.replace(/\/$/, '');
  if (part === '') return `${folder}/${file}`;
  return file === part || file.startsWith(`${part}/`) ? `${folder}${file.slice(part.length)}` : undefined;
}
