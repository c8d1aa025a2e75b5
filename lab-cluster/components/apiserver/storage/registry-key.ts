// The keys of objects in etcd, for example `/registry/pods/default/web`. Some resources have keys with older names.
// Keys contain the group, except for Kubernetes' own groups.
// Models pkg/kubeapiserver/default_storage_factory_builder.go and the RESTOptions of the aggregator and of
// apiextensions-apiserver.
import type { Kind } from '../../../api/kind.ts';

export const REGISTRY = '/registry/';

const HISTORICAL_PREFIX: Readonly<Record<string, string>> = {
  nodes: 'minions',
  services: 'services/specs',
  endpoints: 'services/endpoints',
  replicationcontrollers: 'controllers',
  ingresses: 'ingress',
};

/** The keys of resources in these groups do not contain the group. */
const OWN_GROUPS: ReadonlySet<string> = new Set([
  '',
  'admissionregistration.k8s.io',
  'apps',
  'authentication.k8s.io',
  'authorization.k8s.io',
  'autoscaling',
  'batch',
  'certificates.k8s.io',
  'coordination.k8s.io',
  'discovery.k8s.io',
  'events.k8s.io',
  'flowcontrol.apiserver.k8s.io',
  'internal.apiserver.k8s.io',
  'networking.k8s.io',
  'node.k8s.io',
  'policy',
  'rbac.authorization.k8s.io',
  'resource.k8s.io',
  'scheduling.k8s.io',
  'storage.k8s.io',
  'storagemigration.k8s.io',
]);

/**
 * The prefix of a kind, and its last key. A request needs its key several times, and maps find a string faster if they
 * have seen it.
 */
interface KindKeys {
  readonly prefix: string;
  namespace: string | undefined;
  name: string | undefined;
  key: string;
}

type Keyed = Pick<Kind, 'group' | 'plural' | 'custom' | 'isCustom'>;

const keysOfKinds = new WeakMap<Keyed, KindKeys>();

function keysOf(kind: Keyed): KindKeys {
  let keys = keysOfKinds.get(kind);
  if (keys === undefined) {
    const isOwn = kind.custom === undefined && kind.isCustom !== true && OWN_GROUPS.has(kind.group);
    const resource = isOwn ? (HISTORICAL_PREFIX[kind.plural] ?? kind.plural) : `${kind.group}/${kind.plural}`;
    keysOfKinds.set(
      kind,
      (keys = { prefix: `${REGISTRY}${resource}/`, namespace: undefined, name: undefined, key: '' }),
    );
  }
  return keys;
}

/** The prefix of all objects of a kind, with the slash at its end. */
export function registryPrefix(kind: Keyed, namespace?: string): string {
  const { prefix } = keysOf(kind);
  return namespace === undefined ? prefix : `${prefix}${namespace}/`;
}

/** The prefix of a custom resource, by its name: `boats.harbor.example`. Undefined for a name without a group. */
export function customPrefix(resource: string): string | undefined {
  const dot = resource.indexOf('.');
  return dot === -1 ? undefined : `${REGISTRY}${resource.slice(dot + 1)}/${resource.slice(0, dot)}/`;
}

/** The name of the custom resource that a key would belong to. The group of a custom resource always has a dot. */
export function customResourceOfKey(key: string): string | undefined {
  const [, group, plural] = /^\/registry\/([^/.]+\.[^/]+)\/([^/.]+)\//.exec(key) ?? [];
  return group === undefined ? undefined : `${plural}.${group}`;
}

/** The key of one object. */
export function registryKey(
  kind: Keyed & Pick<Kind, 'namespaced'>,
  namespace: string | undefined,
  name: string,
): string {
  const keys = keysOf(kind);
  if (keys.key === '' || keys.name !== name || keys.namespace !== namespace) {
    keys.namespace = namespace;
    keys.name = name;
    keys.key = kind.namespaced ? `${keys.prefix}${namespace ?? ''}/${name}` : `${keys.prefix}${name}`;
  }
  return keys.key;
}
