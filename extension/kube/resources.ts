// Finds the resources of this window's cluster: the built-in ones, and those of its CustomResourceDefinitions. The live
// store keeps the custom ones up to date. In an `ObjectRef`, their `plural` includes the group, because two groups may
// have the same plural.
import type { KubeObject } from '../../lab-cluster/index.ts';
import * as builtIn from '../../lab-cluster/clients/kubectl/resources.ts';
import type { ManifestNames, ObjectRef, Resource } from '../../lab-cluster/clients/kubectl/resources.ts';

export const definitionsPlural = 'customresourcedefinitions';

/** What `trim` keeps of a CustomResourceDefinition. */
export interface Definition extends KubeObject {
  readonly spec: {
    readonly group: string;
    readonly scope: string;
    readonly versions: readonly { readonly name: string; readonly served: boolean; readonly storage: boolean }[];
  };
  readonly status?: {
    readonly acceptedNames?: { readonly plural: string; readonly kind: string };
    readonly conditions?: readonly { readonly type: string; readonly status: string }[] | null;
  };
}

let custom: ReadonlyMap<string, Resource> = new Map();

/** Returns the plurals of the resources that are new, gone or different. */
export function setDefinitions(definitions: readonly Definition[]): readonly string[] {
  const before = custom;
  custom = new Map(
    definitions.flatMap(resourceOf).map((resource) => [builtIn.qualified(resource.plural, resource), resource]),
  );
  const isChanged = (plural: string): boolean =>
    JSON.stringify(before.get(plural)) !== JSON.stringify(custom.get(plural));
  return [...new Set([...before.keys(), ...custom.keys()])].filter(isChanged);
}

/** The stored version if it is served, because reading it calls no conversion webhook. */
function resourceOf({ spec, status }: Definition): readonly Resource[] {
  const served = spec.versions.filter((version) => version.served);
  const version = served.find(({ storage }) => storage) ?? served[0];
  const isEstablished = status?.conditions?.some(
    (condition) => condition.type === 'Established' && condition.status === 'True',
  );
  if (version === undefined || isEstablished !== true || status?.acceptedNames === undefined) return [];
  const { plural, kind } = status.acceptedNames;
  return [{ group: spec.group, version: version.name, kind, plural, namespaced: spec.scope === 'Namespaced' }];
}

/** Sorted. Without `namespaced`, those of both scopes. */
export function customPlurals(namespaced?: boolean): readonly string[] {
  return [...custom]
    .flatMap(([plural, resource]) => (resource.namespaced === (namespaced ?? resource.namespaced) ? [plural] : []))
    .sort();
}

/** A custom kind may have the name of a built-in one, such as Service, but not its fields. */
export function isCustomObject({ apiVersion = '', kind }: KubeObject): boolean {
  return apiVersion.includes('.') && builtIn.resourceByKind(apiVersion, kind) === undefined;
}

export function resourceByPlural(plural: string): Resource | undefined {
  return custom.get(plural) ?? builtIn.resourceByPlural(plural);
}

export function pluralOfKind(apiVersion: string, kind: string): string | undefined {
  const group = apiVersion.slice(0, apiVersion.indexOf('/'));
  return (
    builtIn.resourceByKind(apiVersion, kind)?.plural ??
    [...custom].find(([, resource]) => resource.kind === kind && resource.group === group)?.[0]
  );
}

/** Undefined for kinds that the cluster does not have, and for manifests without a name. */
export function refOfManifest(
  { apiVersion, kind, namespace, name }: ManifestNames,
  defaultNamespace: string,
): ObjectRef | undefined {
  const plural = pluralOfKind(apiVersion, kind);
  if (plural === undefined || name === '') return undefined;
  return resourceByPlural(plural)?.namespaced === true
    ? { plural, namespace: namespace || defaultNamespace, name }
    : { plural, name };
}
