// Assigns each kind to a group of the explorer, by its API group. Pure.
import { type Resource, storedResources } from '../../lab-cluster/clients/kubectl/resources.ts';
import { withEndpoints } from '../kube/endpoints.ts';
import { customPlurals } from '../kube/resources.ts';

/** The objects of these groups are directly below their namespace, in this order. */
export const mainGroups = ['workloads', 'services', 'custom'] as const;
/** These groups follow, each with a row of its own. */
export const folders = ['configuration', 'storage', 'access', 'events'] as const;
const groups = [...mainGroups, ...folders];
export type Folder = (typeof folders)[number];
export type Group = (typeof groups)[number];

/**
 * Not shown: the cluster writes these often for its own use, and the user sees their content at a Service or a
 * workload.
 */
const internal: ReadonlySet<string> = new Set(['leases', 'endpoints', 'endpointslices', 'controllerrevisions']);

const byApiGroup: Readonly<Record<string, Group>> = {
  apps: 'workloads',
  batch: 'workloads',
  autoscaling: 'workloads',
  policy: 'workloads',
  'networking.k8s.io': 'services',
  'storage.k8s.io': 'storage',
  'rbac.authorization.k8s.io': 'access',
};

/** The core API group contains kinds for different groups, so these are assigned by kind. */
const byCoreKind: Readonly<Record<string, Group>> = {
  Pod: 'workloads',
  PodTemplate: 'workloads',
  ReplicationController: 'workloads',
  Service: 'services',
  PersistentVolumeClaim: 'storage',
  ServiceAccount: 'access',
  Event: 'events',
};

const shown = storedResources.filter(({ plural }) => !internal.has(plural));
const clusterWide = shown.filter(({ namespaced, kind }) => !namespaced && kind !== 'Node' && kind !== 'Namespace');

/** The built-in resources that the explorer watches. It also watches all custom ones. */
export const watchedByTree: readonly string[] = shown.flatMap(({ plural }) => withEndpoints(plural));

const plurals = new Map(groups.map((group) => [group, pluralsOf(group)]));
const places = new Map(groups.flatMap((group) => pluralsOf(group).map((plural) => [plural, group] as const)));

export function clusterWidePlurals(): readonly string[] {
  return [...clusterWide.map(({ plural }) => plural), ...customPlurals(false)];
}

export function isFolderGroup(group: Group): group is Folder {
  return folders.some((folder) => folder === group);
}

export function pluralsIn(group: Group): readonly string[] {
  return group === 'custom' ? customPlurals(true) : (plurals.get(group) ?? []);
}

/** Undefined for an object without a namespace. */
export function groupOf(plural: string, namespace: string): Group | undefined {
  return namespace === '' ? undefined : (places.get(plural) ?? 'custom');
}

/** Pods come last, because most of them are below their owner and not directly in the group. */
function pluralsOf(group: Group): readonly string[] {
  const inGroup = shown
    .filter((resource) => resource.namespaced && placeOf(resource) === group)
    .map(({ plural }) => plural);
  return [...inGroup.filter((plural) => plural !== 'pods'), ...inGroup.filter((plural) => plural === 'pods')];
}

function placeOf({ group, kind }: Resource): Group {
  return (group === '' ? byCoreKind[kind] : byApiGroup[group]) ?? 'configuration';
}
