// The API groups and versions, in the order in which discovery lists them. They come from the catalog of kinds.
// Models kube-aggregator's priorities of API services and apimachinery/pkg/version.
import { builtInCatalog, type Catalog } from '../../../api/catalog.ts';
import type { Kind } from '../../../api/kind.ts';
import { byVersion } from '../../../api/shared/names/version-order.ts';

/**
 * By falling priority. Clients that find a name in several groups use the first group. Custom groups follow by name,
 * then all others.
 */
const GROUP_ORDER = [
  'apiregistration.k8s.io',
  'apps',
  'events.k8s.io',
  'authentication.k8s.io',
  'authorization.k8s.io',
  'autoscaling',
  'batch',
  'certificates.k8s.io',
  'networking.k8s.io',
  'policy',
  'rbac.authorization.k8s.io',
  'storage.k8s.io',
  'admissionregistration.k8s.io',
  'apiextensions.k8s.io',
  'scheduling.k8s.io',
  'coordination.k8s.io',
  'node.k8s.io',
  'discovery.k8s.io',
  'resource.k8s.io',
  'flowcontrol.apiserver.k8s.io',
  'storagemigration.k8s.io',
];

export interface Group {
  /** Empty for core. */
  readonly name: string;
  /** The preferred one first. */
  readonly versions: readonly GroupVersion[];
}

export interface GroupVersion {
  readonly group: string;
  readonly version: string;
  /** `v1`, `apps/v1`. */
  readonly apiVersion: string;
  /** Sorted by plural. */
  readonly kinds: readonly Kind[];
}

const known = new WeakMap<Catalog, readonly Group[]>();

/** Core first, then by priority. */
export function groups(catalog: Catalog = builtInCatalog): readonly Group[] {
  let found = known.get(catalog);
  if (found === undefined) known.set(catalog, (found = readGroups(catalog.kinds)));
  return found;
}

export function servedVersions(catalog: Catalog = builtInCatalog): readonly GroupVersion[] {
  return groups(catalog).flatMap(({ versions }) => versions);
}

export function groupNamed(name: string, catalog: Catalog = builtInCatalog): Group | undefined {
  return groups(catalog).find((group) => group.name === name);
}

function readGroups(kinds: readonly Kind[]): readonly Group[] {
  const members = new Map<string, Kind[]>();
  for (const kind of kinds) {
    if (!members.has(kind.group)) members.set(kind.group, []);
    members.get(kind.group)?.push(kind);
  }
  const sorted = [...members].sort(
    ([left, [one]], [right, [other]]) => rank(left, one) - rank(right, other) || (left < right ? -1 : 1),
  );
  return sorted.map(([name, ofGroup]) => readGroup(name, ofGroup));
}

function rank(group: string, member: Kind | undefined): number {
  const at = GROUP_ORDER.indexOf(group);
  return group === '' ? -1 : at !== -1 ? at : GROUP_ORDER.length + (member?.custom === undefined ? 1 : 0);
}

function readGroup(name: string, members: readonly Kind[]): Group {
  const versions = [...new Set(members.map((kind) => kind.version))].sort(byVersion);
  return { name, versions: versions.map((version) => readVersion(name, version, members)) };
}

function readVersion(group: string, version: string, members: readonly Kind[]): GroupVersion {
  const served = members
    .filter((kind) => kind.version === version)
    .sort((left, right) => (left.plural < right.plural ? -1 : 1));
  return { group, version, apiVersion: group === '' ? version : `${group}/${version}`, kinds: served };
}
