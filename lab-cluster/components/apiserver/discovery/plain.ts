// Discovery one document at a time: versions, groups, and the resources of one group version.
// Models apiserver/pkg/endpoints/discovery.
import { builtInCatalog, type Catalog } from '../../../api/catalog.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { type Group, type GroupVersion, groupNamed, groups } from './groups.ts';
import { type ResourceFacts, resourceFacts } from './resources.ts';
import { storageVersionHash } from './storage-version.ts';

/** The address of the server for clients outside the cluster. */
const SERVER_ADDRESS = 'kube-apiserver:6443';

/** `path` has no slashes at its ends. Undefined if there is no such document. */
export function plainDocument(path: string, catalog: Catalog = builtInCatalog): object | undefined {
  const [root, first, second, ...more] = path.split('/');
  if (more.length > 0) return undefined;
  if (root === 'api')
    return first === undefined ? coreVersions() : second === undefined ? resourceList(catalog, '', first) : undefined;
  if (root !== 'apis') return undefined;
  if (first === undefined) return groupList(catalog);
  if (first === '') return undefined;
  if (second !== undefined) return resourceList(catalog, first, second);
  const group = groupNamed(first, catalog);
  return group === undefined ? undefined : { kind: 'APIGroup', apiVersion: 'v1', ...describeGroup(group) };
}

function coreVersions(): object {
  const versions = groupNamed('')?.versions.map(({ version }) => version);
  return {
    kind: 'APIVersions',
    versions,
    serverAddressByClientCIDRs: [{ clientCIDR: '0.0.0.0/0', serverAddress: SERVER_ADDRESS }],
  };
}

function groupList(catalog: Catalog): object {
  const named = groups(catalog).filter(({ name }) => name !== '');
  return { kind: 'APIGroupList', apiVersion: 'v1', groups: named.map(describeGroup) };
}

function describeGroup({ name, versions }: Group): object {
  const described = versions.map(({ apiVersion, version }) => ({ groupVersion: apiVersion, version }));
  return { name, versions: described, preferredVersion: described[0] };
}

function resourceList(catalog: Catalog, group: string, version: string): object | undefined {
  const served = groupNamed(group, catalog)?.versions.find((one) => one.version === version);
  return served === undefined ? undefined : describeResources(served, catalog);
}

function describeResources({ group, apiVersion, kinds }: GroupVersion, catalog: Catalog): object {
  const resources = kinds
    .map((kind) => resourceFacts(kind, catalog))
    .flatMap((facts) => describeResource(facts, catalog.release));
  return {
    kind: 'APIResourceList',
    ...(group === '' ? {} : { apiVersion: 'v1' }),
    groupVersion: apiVersion,
    resources,
  };
}

function describeResource({ kind, verbs, subresources }: ResourceFacts, release: Release): readonly object[] {
  const { plural, singular, namespaced, shortNames, categories } = kind;
  const hash = storageVersionHash(kind, release);
  const main = {
    name: plural,
    singularName: singular,
    namespaced,
    kind: kind.kind,
    verbs,
    ...(shortNames.length === 0 ? {} : { shortNames }),
    ...(categories.length === 0 ? {} : { categories }),
    ...(hash === undefined ? {} : { storageVersionHash: hash }),
  };
  const below = subresources.map(({ name, bodyKind, verbs: allowed }) => ({
    name: `${plural}/${name}`,
    singularName: '',
    namespaced,
    ...bodyKind,
    verbs: allowed,
  }));
  return [main, ...below];
}
