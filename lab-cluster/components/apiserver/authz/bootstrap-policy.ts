// The roles and bindings that every cluster has, as objects. They are created once from the tables in this folder, and
// shared.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type PolicyRule, type Subject, RBAC_GROUP } from '../../../api/rbac/rules-and-subjects.ts';
import { clusterRoleBindings } from '../../../api/rbac/cluster-role-binding/kind.ts';
import { type ClusterRole, clusterRoles } from '../../../api/rbac/cluster-role/kind.ts';
import { roleBindings } from '../../../api/rbac/role-binding/kind.ts';
import { roles } from '../../../api/rbac/role/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import { CONTROLLER_ROLES } from './bootstrap-controller-roles.ts';
import {
  AGGREGATION,
  BOOTSTRAP_BINDINGS,
  BOOTSTRAP_ROLES,
  NAMESPACED_BINDINGS,
  NAMESPACED_ROLES,
} from './bootstrap-roles.ts';
import type { Feature, Release } from '../../../api/shared/releases/release.ts';
import { ROLE_CHANGES, TRUST_BUNDLE_READER } from './bootstrap-changes.ts';

/** An object to create, without the fields that the server adds. */
interface PolicyObject {
  readonly kind: Kind;
  readonly object: Omit<KubeObject, 'metadata'> & { readonly metadata: PolicyMeta };
}

interface PolicyMeta {
  readonly name: string;
  readonly namespace?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

const LABELS = { 'kubernetes.io/bootstrapping': 'rbac-defaults' };
const ANNOTATIONS = { 'rbac.authorization.kubernetes.io/autoupdate': 'true' };
const AGGREGATE_TO = 'rbac.authorization.k8s.io/aggregate-to-';
const CONTROLLER_PREFIX = 'system:controller:';

const VERBS: Readonly<Record<string, readonly string[]>> = {
  read: ['get', 'list', 'watch'],
  write: ['create', 'delete', 'deletecollection', 'patch', 'update'],
};
const REPORT_EVENTS: PolicyRule = {
  verbs: ['create', 'patch', 'update'],
  apiGroups: ['', 'events.k8s.io'],
  resources: ['events'],
};

/** The role of kubelets, for objects that are not bound to nodes. The Node authoriser uses its rules too. */
export const NODE_ROLE = 'system:node';

/** The rules of roles by their names, as text. */
type Table = Map<string, string>;

const made = new WeakMap<Release, readonly PolicyObject[]>();

/** In the order in which upstream creates them: cluster roles, their bindings, roles, their bindings. */
export function bootstrapPolicy(release: Release): readonly PolicyObject[] {
  let all = made.get(release);
  if (all === undefined) {
    const table = rolesOf(release);
    all = [
      ...makeClusterRoles(table),
      ...makeClusterRoleBindings(table),
      ...makeRoles(table),
      ...makeRoleBindings(),
      ...makeAddons(),
    ];
    made.set(release, all);
  }
  return all;
}

function rolesOf(release: Release): Table {
  const table = new Map([
    ...readTable(BOOTSTRAP_ROLES),
    ...readTable(CONTROLLER_ROLES, CONTROLLER_PREFIX),
    ...readTable(NAMESPACED_ROLES),
  ]);
  for (const [feature, changes] of Object.entries(ROLE_CHANGES)) {
    for (const [role, rules, replaced] of release.has(feature as Feature) ? changes : []) {
      const before = table.get(role) ?? '';
      table.set(role, replaced === undefined ? `${before}; ${rules}` : before.replace(replaced, rules));
    }
  }
  return table;
}

/** The rules of one of the default cluster roles. */
export function bootstrapRules(role: string, release: Release): readonly PolicyRule[] {
  const found = bootstrapPolicy(release).find(
    ({ kind, object }) => kind === clusterRoles && object.metadata.name === role,
  );
  return (found?.object as ClusterRole | undefined)?.rules ?? [];
}

function makeClusterRoles(table: Table): PolicyObject[] {
  return [...table].flatMap(([name, rules]) => {
    if (name.includes('/')) return [];
    const { sumOf, partOf } = AGGREGATION[name] ?? {};
    const labels = partOf === undefined ? LABELS : { ...LABELS, [`${AGGREGATE_TO}${partOf}`]: 'true' };
    const sum = {
      aggregationRule: { clusterRoleSelectors: [{ matchLabels: { [`${AGGREGATE_TO}${sumOf}`]: 'true' } }] },
      rules: null,
    };
    return policy(
      clusterRoles,
      { name, labels, annotations: ANNOTATIONS },
      sumOf === undefined ? { rules: readRules(rules) } : sum,
    );
  });
}

function makeClusterRoleBindings(table: Table): PolicyObject[] {
  const controllers = [...table.keys()]
    .filter((name) => name.startsWith(CONTROLLER_PREFIX))
    .map((name) => [name, [`ServiceAccount kube-system/${name.slice(CONTROLLER_PREFIX.length)}`]] as const);
  const readers = table.has(TRUST_BUNDLE_READER)
    ? [[TRUST_BUNDLE_READER, ['Group system:serviceaccounts']] as const]
    : [];
  return [...Object.entries(BOOTSTRAP_BINDINGS), ...readers, ...controllers].map(([name, subjects]) =>
    policy(
      clusterRoleBindings,
      { name, labels: LABELS, annotations: ANNOTATIONS },
      bindingParts('ClusterRole', name, subjects),
    ),
  );
}

function makeRoles(table: Table): PolicyObject[] {
  return [...table]
    .filter(([path]) => path.includes('/'))
    .map(([path, rules]) => policy(roles, namespacedMeta(path), { rules: readRules(rules) }));
}

function makeRoleBindings(): PolicyObject[] {
  return NAMESPACED_BINDINGS.map(([path, role, subjects]) =>
    policy(roleBindings, namespacedMeta(path), bindingParts('Role', role, subjects)),
  );
}

/** What the sidecars of a storage driver and the agents of a network plugin need. */
const PLUGINS = `
csi-disk-controller
  read,create,delete,patch,update core: persistentvolumes
  read,patch,update core: persistentvolumeclaims
  patch,update core: persistentvolumeclaims/status
  read core: nodes pods
  read storage.k8s.io: storageclasses csinodes volumeattributesclasses
  read,patch,update storage.k8s.io: volumeattachments
  patch,update storage.k8s.io: volumeattachments/status
  report events
cluster-autoscaler
  read core: nodes pods persistentvolumes persistentvolumeclaims
  read storage.k8s.io: storageclasses csinodes
  read policy: poddisruptionbudgets
  patch core: nodes
  create core: pods/eviction
  create,patch core: configmaps
  report events
network-agent
  read core: namespaces pods
  read networking.k8s.io: networkpolicies
`;

/**
 * The objects that kubeadm and the provider add: the binding of administrators, and the roles of CoreDNS and of
 * plugins.
 */
function makeAddons(): PolicyObject[] {
  const dns: readonly PolicyRule[] = [
    { verbs: ['list', 'watch'], apiGroups: [''], resources: ['endpoints', 'services', 'pods', 'namespaces'] },
    { verbs: ['list', 'watch'], apiGroups: ['discovery.k8s.io'], resources: ['endpointslices'] },
  ];
  const plugins = [...readTable(PLUGINS)].flatMap(([name, rules]) => [
    policy(clusterRoles, { name }, { rules: readRules(rules) }),
    policy(clusterRoleBindings, { name }, bindingParts('ClusterRole', name, [`ServiceAccount kube-system/${name}`])),
  ]);
  const ownConfiguration = {
    verbs: ['get'],
    apiGroups: [''],
    resources: ['configmaps'],
    resourceNames: ['kube-proxy'],
  };
  const proxy = { name: 'kube-proxy', namespace: 'kube-system' };
  return [
    ...plugins,
    policy(roles, proxy, { rules: [ownConfiguration] }),
    policy(roleBindings, proxy, bindingParts('Role', 'kube-proxy', ['User system:kube-proxy'])),
    // Simplified: kubeadm creates this binding, in the first phase that calls the API server.
    policy(
      clusterRoleBindings,
      { name: 'kubeadm:cluster-admins' },
      bindingParts('ClusterRole', 'cluster-admin', ['Group kubeadm:cluster-admins']),
    ),
    policy(clusterRoles, { name: 'system:coredns' }, { rules: dns }),
    policy(
      clusterRoleBindings,
      { name: 'system:coredns' },
      bindingParts('ClusterRole', 'system:coredns', ['ServiceAccount kube-system/coredns']),
    ),
  ];
}

function namespacedMeta(path: string): PolicyMeta {
  const slash = path.indexOf('/');
  return { name: path.slice(slash + 1), namespace: path.slice(0, slash), labels: LABELS, annotations: ANNOTATIONS };
}

function policy(kind: Kind, metadata: PolicyMeta, parts: object): PolicyObject {
  return { kind, object: { kind: kind.kind, apiVersion: kind.apiVersion, metadata, ...parts } };
}

function bindingParts(roleKind: string, role: string, subjects: readonly string[]): object {
  const roleRef = { apiGroup: RBAC_GROUP, kind: roleKind, name: role };
  return subjects.length === 0 ? { roleRef } : { roleRef, subjects: subjects.map(readSubject) };
}

function readSubject(text: string): Subject {
  const [kind = '', path = ''] = text.split(' ');
  if (kind !== 'ServiceAccount') return { kind, apiGroup: RBAC_GROUP, name: path };
  const [namespace = '', name = ''] = path.split('/');
  return { kind, name, namespace };
}

function readTable(table: string, prefix = ''): Table {
  const roleLines = table
    .trim()
    .split(/\n(?! )/)
    .map((role) => role.split('\n'));
  return new Map(roleLines.map(([name, ...rules]) => [prefix + name, rules.join(';')]));
}

function readRules(text: string): readonly PolicyRule[] {
  return (text.match(/[^;\s][^;]*/g) ?? []).map(readRule);
}

/** Reads a line like `get,list core,apps: pods deployments/scale named web`, `get on /healthz` or `report events`. */
function readRule(line: string): PolicyRule {
  if (line === 'report events') return REPORT_EVENTS;
  const space = line.indexOf(' ');
  const verbs = line
    .slice(0, space)
    .split(',')
    .flatMap((word) => VERBS[word] ?? [word])
    .sort();
  const rest = line.slice(space + 1);
  if (rest.startsWith('on ')) return { nonResourceURLs: rest.slice(3).split(' '), verbs };
  const colon = rest.indexOf(': ');
  const apiGroups = rest
    .slice(0, colon)
    .split(',')
    .map((group) => (group === 'core' ? '' : group));
  const [resources = '', names] = rest.slice(colon + 2).split(' named ');
  const rule = { apiGroups, resources: resources.split(' '), verbs };
  return names === undefined ? rule : { apiGroups, resourceNames: names.split(' '), resources: rule.resources, verbs };
}
