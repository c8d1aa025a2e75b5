// The definitions of common custom kinds, unpacked from the table that scripts/generate/known-kinds.mjs writes. Load it
// with its loader.
import type { CustomResourceDefinition, JSONSchemaProps } from '../apiextensions/custom-resource-definition/types.ts';
import { knownKindsJson } from '../generated/known-kinds.ts';
import { definitionOfKind } from './projects.ts';

/** A number is the index of a schema. */
interface Table {
  /** By group, kind and version. */
  readonly groups: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, number>>>>>>;
  readonly schemas: readonly PackedSchema[];
}

interface PackedSchema extends Omit<JSONSchemaProps, 'properties' | 'items' | 'additionalProperties'> {
  readonly properties?: Readonly<Record<string, number | readonly [schema: number, description: string]>>;
  readonly items?: number;
  readonly additionalProperties?: number;
}

let parsed: Table | undefined;
const schemas: JSONSchemaProps[] = [];
const definitions = new Map<string, readonly CustomResourceDefinition[]>();

/** Those of one group, or all. Each call returns the same objects, so that what was compiled for them stays valid. */
export function knownDefinitions(group?: string): readonly CustomResourceDefinition[] {
  const table = (parsed ??= JSON.parse(knownKindsJson) as Table);
  if (group === undefined) return Object.keys(table.groups).flatMap((each) => knownDefinitions(each));
  const found =
    definitions.get(group) ??
    Object.entries(table.groups[group] ?? {}).map(([kind, versions]) => {
      const definition = definitionOfKind(group, kind, Object.keys(versions), (version) =>
        schemaAt(versions[version] as number, table),
      );
      return { ...definition, spec: { ...definition.spec, isBundled: true } };
    });
  definitions.set(group, found);
  return found;
}

function schemaAt(index: number, table: Table): JSONSchemaProps {
  return (schemas[index] ??= unpacked(table.schemas[index] as PackedSchema, table));
}

function unpacked({ properties, items, additionalProperties, ...rest }: PackedSchema, table: Table): JSONSchemaProps {
  const fields = Object.entries(properties ?? {}).map(([name, field]): [string, JSONSchemaProps] => [
    name,
    typeof field === 'number' ? schemaAt(field, table) : { ...schemaAt(field[0], table), description: field[1] },
  ]);
  return {
    ...rest,
    ...(properties !== undefined && { properties: Object.fromEntries(fields) }),
    ...(items !== undefined && { items: schemaAt(items, table) }),
    ...(additionalProperties !== undefined && { additionalProperties: schemaAt(additionalProperties, table) }),
  };
}
