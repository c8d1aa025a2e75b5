// Which variables and files of a container come from which entries of ConfigMaps and Secrets.
import type { Container, VolumeMount } from '../../api/core/pod/spec/container.ts';
import type { Volume } from '../../api/core/pod/spec/volume.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { SourceRead } from '../../components/node/pod-records.ts';
import {
  type ContainerVariable,
  type DataObjectReference,
  type ResolvedVariables,
  resolveVariables,
  variableEntriesOf,
} from '../../api/core/pod/variables/variables.ts';

export interface ConfigKeys extends Pick<SourceRead, 'kind' | 'name'> {
  readonly keys: readonly string[];
}

export interface ConfigUses {
  readonly variables: readonly string[];
  readonly files: readonly string[];
  /** The files that are mounted with `subPath`. */
  readonly frozen: readonly string[];
}

export interface ConfigSource {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly name: string;
  /** `plural/namespace/name` */
  readonly object: string;
  readonly isOptional: boolean;
  readonly items: readonly { readonly key: string; readonly path: string }[] | undefined;
}

export interface EntryUse {
  readonly source: ConfigSource;
  readonly key: string;
  /** The name of the variable, or the path of the file in its volume. */
  readonly name: string;
  readonly mount?: VolumeMount;
  /** The manifest names the key. */
  readonly isNamed: boolean;
}

type KeysOf = (source: ConfigSource) => readonly string[];
type Selector = {
  readonly name?: string | undefined;
  readonly optional?: boolean;
  readonly items?: ConfigSource['items'];
};

/** What the running containers of a pod have from some keys of one object. */
export function configUses(pod: Pod, { kind, name, keys }: ConfigKeys): ConfigUses {
  const { spec, status } = pod;
  const statuses = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const running = spec.containers
    .concat(spec.initContainers ?? [])
    .filter((container) => statuses.some((each) => each.name === container.name && each.state?.running));
  const keysOf: KeysOf = (source) => (source.kind.toLowerCase() === kind && source.name === name ? keys : []);
  const isAsked = ({ source, key }: EntryUse): boolean => keysOf(source).includes(key);
  const [variables, files, frozen] = [new Set<string>(), new Set<string>(), new Set<string>()];
  for (const container of running) {
    for (const variable of variablesWithKeys(pod, container, keysOf).variables.values()) {
      const use = entryUseOf(pod, variable);
      if (use !== undefined && isAsked(use)) variables.add(use.name);
    }
    for (const mount of container.volumeMounts ?? [])
      for (const use of mountedEntries(pod, mount, keysOf).filter(isAsked)) {
        if (mount.subPath || mount.subPathExpr) frozen.add(mount.mountPath);
        else files.add(`${mount.mountPath.replace(/\/$/, '')}/${use.name}`);
      }
  }
  return { variables: [...variables], files: [...files], frozen: [...frozen] };
}

/** The variables of a container without their values. `keysOf` gives the keys that `envFrom` imports. */
export function variablesWithKeys(pod: Pod, container: Container, keysOf: KeysOf): ResolvedVariables {
  const importedKeys = (object: DataObjectReference) => new Map(keysOf(sourceIn(pod, object)).map((key) => [key, '']));
  return resolveVariables(variableEntriesOf(container), {
    dataOf: ({ type, object }) => (type === 'all-keys' ? importedKeys(object) : undefined),
  });
}

export function entryUseOf(pod: Pod, { name, source, entry }: ContainerVariable): EntryUse | undefined {
  return source && { source: sourceIn(pod, source.object), key: source.key, name, isNamed: entry.type === 'key' };
}

/** With `subPathExpr`, any of these may be the mounted one. */
export function mountedEntries(pod: Pod, mount: VolumeMount, keysOf: KeysOf): readonly EntryUse[] {
  const volume = pod.spec.volumes?.find(({ name }) => name === mount.name);
  return (volume === undefined ? [] : configSourcesOf(pod, volume)).flatMap((source) =>
    (source.items ?? keysOf(source).map((key) => ({ key, path: key })))
      .filter(({ path }) => !mount.subPath || `${path}/`.startsWith(`${mount.subPath}/`))
      .map(({ key, path }) => ({ source, key, name: path, mount, isNamed: source.items !== undefined })),
  );
}

export function configSourcesOf(pod: Pod, { configMap, secret, projected }: Volume): readonly ConfigSource[] {
  const sources = projected?.sources ?? [{ configMap, secret: secret && { ...secret, name: secret.secretName } }];
  return sources.flatMap((source) => sourceOf(pod, source.configMap, source.secret) ?? []);
}

function sourceOf(pod: Pod, configMap: Selector | undefined, secret: Selector | undefined): ConfigSource | undefined {
  const selector = configMap ?? secret;
  if (selector === undefined) return undefined;
  const { name = '', optional: isOptional = false, items } = selector;
  const kind = configMap === undefined ? 'Secret' : 'ConfigMap';
  return { ...sourceIn(pod, { kind, name, isOptional }), items: items?.length ? items : undefined };
}

function sourceIn(pod: Pod, { kind, name, isOptional }: Omit<DataObjectReference, 'path'>): ConfigSource {
  return {
    kind,
    name,
    object: `${kind.toLowerCase()}s/${pod.metadata.namespace}/${name}`,
    isOptional,
    items: undefined,
  };
}
