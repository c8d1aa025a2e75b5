// Makes the kinds of a CustomResourceDefinition, one for each served version.
// Models getOrCreateServingInfoFor of apiextensions-apiserver/pkg/apiserver.
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
  CustomResourceDefinitionSpec,
  CustomResourceDefinitionVersion,
} from '../apiextensions/custom-resource-definition/types.ts';
import { defineKind, type Kind } from '../kind.ts';
import { byVersion } from '../shared/names/version-order.ts';
import { deepEqual } from '../shared/object/equal-and-clone.ts';
import { isPlainObject } from '../shared/object/plain-object.ts';
import { columnsOf, selectableFieldsOf } from './columns.ts';
import { strategyOf } from './strategy.ts';
import { schemaOf } from './versions.ts';

/**
 * Versions of a definition share their spec until it changes. So its kinds stay the same values, and what is cached for
 * them stays.
 */
const made = new WeakMap<
  CustomResourceDefinitionSpec,
  { readonly names: CustomResourceDefinitionNames; readonly kinds: readonly Kind[] }
>();

/** The preferred version comes first. */
export function kindsOfDefinition(definition: CustomResourceDefinition): readonly Kind[] {
  const { spec } = definition;
  const names = namesOf(definition);
  const known = made.get(spec);
  if (known !== undefined && deepEqual(known.names, names)) return known.kinds;
  const kinds = servedVersions(spec).map((version) => kindOfVersion(spec, names, version));
  made.set(spec, { names, kinds });
  return kinds;
}

/** The kind of the storage version, even if that is not served. */
export function storageKindOf(definition: CustomResourceDefinition): Kind | undefined {
  const version = definition.spec.versions.find(({ storage }) => storage);
  return version && kindOfVersion(definition.spec, namesOf(definition), version);
}

/**
 * A kind that accepts any content, for an object whose definition is not at hand. Undefined if the object is of another
 * group.
 */
export function schemalessKind(
  resource: string,
  { apiVersion, kind, metadata }: Readonly<Record<string, unknown>>,
): Kind | undefined {
  const [group = '', name = ''] = String(apiVersion).split('/');
  const [plural = ''] = resource.split('.');
  if (
    typeof kind !== 'string' ||
    kind === '' ||
    name === '' ||
    resource !== `${plural}.${group}` ||
    !isPlainObject(metadata)
  )
    return undefined;
  const names = { plural, kind };
  const version = { name, served: true, storage: true };
  return kindOfVersion(
    { group, names, scope: metadata['namespace'] ? 'Namespaced' : 'Cluster', versions: [version] },
    names,
    version,
  );
}

function servedVersions({ versions }: CustomResourceDefinitionSpec): readonly CustomResourceDefinitionVersion[] {
  return versions.filter(({ served }) => served).sort((left, right) => byVersion(left.name, right.name));
}

/** A definition that no server has seen has no accepted names. */
function namesOf({
  spec,
  status,
}: Pick<CustomResourceDefinition, 'spec'> & Partial<CustomResourceDefinition>): CustomResourceDefinitionNames {
  const accepted = status?.acceptedNames;
  return accepted?.plural && accepted.kind ? accepted : spec.names;
}

function kindOfVersion(
  spec: CustomResourceDefinitionSpec,
  names: CustomResourceDefinitionNames,
  version: CustomResourceDefinitionVersion,
): Kind {
  const served = servedVersions(spec);
  const custom = {
    spec,
    version,
    schema: schemaOf(version),
    listKind: names.listKind ?? `${names.kind}List`,
    isPreferred: served[0] === version,
  };
  const successor = served.find(({ name, deprecated }) => deprecated !== true && byVersion(name, version.name) < 0);
  const advice = successor === undefined ? '' : `; use ${spec.group}/${successor.name} ${names.kind}`;
  return defineKind({
    group: spec.group,
    version: version.name,
    kind: names.kind,
    plural: names.plural,
    singular: names.singular ?? names.kind.toLowerCase(),
    shortNames: names.shortNames ?? [],
    categories: names.categories ?? [],
    namespaced: spec.scope === 'Namespaced',
    custom,
    subresources: (['status', 'scale'] as const).filter((name) => version.subresources?.[name] !== undefined),
    unconditionalUpdate: false,
    ...(version.deprecated === true ? { deprecated: `deprecated${advice}` } : {}),
    ...strategyOf(names.kind, custom),
    columns: columnsOf(version),
    selectableFields: selectableFieldsOf(version),
  });
}
