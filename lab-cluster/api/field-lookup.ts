// Finds the facts about a position in a document of any kind: built-in kinds have them in their Go types, custom ones
// in their schema.
import { type CatalogFor, kindOfType, type TypeName } from './custom/catalog-for.ts';
import { type CustomPlace, innermostNode, limitsOf, placeInSchema, typeName } from './custom/schema/lookup.ts';
import type { Kind } from './kind.ts';
import { perRelease } from './shared/releases/per-release.ts';
import { BASE_RELEASE } from './shared/releases/release.ts';
import type { Path } from './shared/schema/field-path.ts';
import * as builtIn from './shared/schema/schema-lookup.ts';
import type { FieldFacts, KindInRelease } from './shared/schema/schema-lookup.ts';
import type { ValueSchema } from './shared/schema/schema-types.ts';

/** A kind, or only its names if it is built in. */
export type Typed = KindInRelease & Pick<Kind, 'custom' | 'setDefaults'>;

/** Has the fields that all resources share. */
const ANY_RESOURCE = { apiVersion: 'v1', kind: 'ConfigMap' };

const inRelease = perRelease(() => new WeakMap<TypeName, Typed>());

/** The kind with the fields that it has in the release of the catalogs. */
export function typedOf(names: TypeName, catalogFor: CatalogFor): Typed {
  const { release = BASE_RELEASE } = catalogFor;
  const kind = kindOfType(names, catalogFor) ?? names;
  const typed = inRelease(release).get(kind) ?? { ...kind, release };
  inRelease(release).set(kind, typed);
  return typed;
}

/** The field at `path`. For an index or a key of a map, it is the field that holds the list or map. */
export function fieldAt(kind: Typed, path: Path): FieldFacts | undefined {
  if (kind.custom === undefined) return builtIn.fieldAt(kind, path);
  const place = placeInSchema(kind.custom.schema, path);
  return (
    place &&
    ('shared' in place ? builtIn.fieldAt(ANY_RESOURCE, place.shared) : place.field && customFacts(kind, place.field))
  );
}

/** The form of the value at `path` itself. */
export function formAt(kind: Typed, path: Path): ValueSchema['form'] | undefined {
  if (kind.custom === undefined) return builtIn.formAt(kind, path);
  const place = placeInSchema(kind.custom.schema, path);
  if (place === undefined || 'shared' in place) return place && builtIn.formAt(ANY_RESOURCE, place.shared);
  const { type, additional } = place.node;
  return type === 'array' ? 'list' : additional !== undefined ? 'map' : type === 'object' ? 'struct' : 'scalar';
}

/** The fields that an object at `path` can have: required ones first, then by name. */
export function fieldsAt(kind: Typed, path: Path): readonly FieldFacts[] {
  if (kind.custom === undefined) return builtIn.fieldsAt(kind, path);
  const place = placeInSchema(kind.custom.schema, path);
  if (place === undefined || 'shared' in place)
    return place === undefined ? [] : builtIn.fieldsAt(ANY_RESOURCE, place.shared);
  const names = new Set([
    ...(place.isResource ? ['apiVersion', 'kind', 'metadata'] : []),
    ...(place.node.properties?.keys() ?? []),
  ]);
  return [...names].flatMap((name) => fieldAt(kind, [...path, name]) ?? []).sort(builtIn.requiredFirst);
}

function customFacts({ kind }: Typed, { name, node, isRequired }: NonNullable<CustomPlace['field']>): FieldFacts {
  const inner = innermostNode(node);
  return {
    name,
    owner: kind,
    type: typeName(node),
    required: isRequired,
    values: (inner.source.enum ?? []).flatMap((value) => (typeof value === 'object' ? [] : [String(value as string)])),
    isList: node.type === 'array',
    hasFields: inner.type === 'object',
    description: node.source.description ?? inner.source.description ?? '',
    limits:
      inner === node
        ? limitsOf(node)
        : [...limitsOf(node), ...limitsOf(inner).map(([word, text]) => [`${word} of each`, text] as const)],
  };
}
