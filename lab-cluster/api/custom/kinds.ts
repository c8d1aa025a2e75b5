// Makes the kinds of a CustomResourceDefinition, one for each served version.
// Models getOrCreateServingInfoFor of apiextensions-apiserver/pkg/apiserver.
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
  CustomResourceDefinitionSpec,
  CustomResourceDefinitionVersion,
  JSONSchemaProps,
} from '../apiextensions/custom-resource-definition/types.ts';
import { type CustomKind, defineKind, type Kind } from '../kind.ts';
import { ageColumn, nameColumn } from '../shared/columns.ts';
import { byVersion } from '../shared/names/version-order.ts';
import { deepEqual } from '../shared/object/equal-and-clone.ts';

/** Versions of a definition share their spec until it changes. So its kinds stay the same values, and what is cached for them stays. */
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
  const served = spec.versions.filter((version) => version.served).sort((left, right) => byVersion(left.name, right.name));
  const listKind = names.listKind ?? `${names.kind}List`;
  const kinds = served.map((version, at) =>
    kindOfVersion(names, { spec, version, schema: schemaOf(version), listKind, isPreferred: at === 0 }),
  );
  made.set(spec, { names, kinds });
  return kinds;
}

/** A definition that no server has seen has no accepted names. */
function namesOf({
  spec,
  status,
}: Pick<CustomResourceDefinition, 'spec'> & Partial<CustomResourceDefinition>): CustomResourceDefinitionNames {
  const accepted = status?.acceptedNames;
  return accepted?.plural && accepted.kind ? accepted : spec.names;
}

const ANYTHING: JSONSchemaProps = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };

export function schemaOf(version: CustomResourceDefinitionVersion | undefined): JSONSchemaProps {
  return version?.schema?.openAPIV3Schema ?? ANYTHING;
}

function kindOfVersion(names: CustomResourceDefinitionNames, custom: CustomKind): Kind {
  const { spec, version } = custom;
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
    columns: [nameColumn, ageColumn],
  });
}
