// Compiles a structural schema into nodes of one shape, so that the walks over objects are fast and skip parts without
// work.
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';
import { type Format, formatOf } from './formats.ts';

export class SchemaNode {
  readonly source: JSONSchemaProps;
  /** Empty if any type is allowed. */
  readonly type: string;
  readonly isIntOrString: boolean;
  readonly isNullable: boolean;
  readonly keepsUnknown: boolean;
  readonly isEmbedded: boolean;
  readonly properties: ReadonlyMap<string, SchemaNode> | undefined;
  readonly additional: SchemaNode | undefined;
  /** `additionalProperties` is set, to a schema or a boolean. */
  readonly isMap: boolean;
  readonly items: SchemaNode | undefined;
  readonly listType: string | undefined;
  readonly listKeys: readonly string[];
  readonly required: readonly string[];
  readonly format: Format | undefined;
  /**
   * The schema, if it limits a length, a size or a number, has a pattern or an enumeration, or forbids additional
   * properties.
   */
  readonly limits: JSONSchemaProps | undefined;
  readonly alternatives: Alternatives | undefined;
  readonly defaultValue: unknown;
  readonly defaultLength: number;
  /** The properties that have a default. */
  readonly defaulted: readonly (readonly [name: string, node: SchemaNode])[];
  readonly hasDefaultsBelow: boolean;
  /** Here or below. */
  readonly hasEmbedded: boolean;
  /** Whether there is a list of the type `set` or `map`, here or below. */
  readonly hasUniqueLists: boolean;

  constructor(source: JSONSchemaProps) {
    const { properties, additionalProperties, items, allOf, anyOf, oneOf, not } = source;
    const named = Object.entries(properties ?? {}).map(([name, schema]) => [name, new SchemaNode(schema)] as const);
    this.source = source;
    this.type = source.type ?? '';
    this.isIntOrString = source['x-kubernetes-int-or-string'] === true;
    this.isNullable = source.nullable === true;
    this.keepsUnknown = source['x-kubernetes-preserve-unknown-fields'] === true;
    this.isEmbedded = source['x-kubernetes-embedded-resource'] === true;
    this.properties = named.length === 0 ? undefined : new Map(named);
    this.additional = typeof additionalProperties === 'object' ? new SchemaNode(additionalProperties) : undefined;
    this.isMap = additionalProperties !== undefined;
    this.items = items === undefined ? undefined : new SchemaNode(items);
    this.listType = source['x-kubernetes-list-type'];
    this.listKeys = source['x-kubernetes-list-map-keys'] ?? NONE;
    this.required = source.required ?? NONE;
    this.format = source.format === undefined ? undefined : formatOf(source.format);
    this.limits =
      additionalProperties === false || LIMITS.some((name) => source[name] !== undefined) ? source : undefined;
    this.alternatives =
      (allOf ?? anyOf ?? oneOf ?? not) === undefined
        ? undefined
        : {
            allOf: nodesOf(allOf),
            anyOf: nodesOf(anyOf),
            oneOf: nodesOf(oneOf),
            not: not === undefined ? undefined : new SchemaNode(not),
          };
    this.defaultValue = source.default ?? undefined;
    this.defaultLength = this.defaultValue === undefined ? 0 : JSON.stringify(this.defaultValue).length;
    const defaulted = named.filter(([, node]) => node.defaultValue !== undefined);
    this.defaulted = defaulted.length === 0 ? NONE : defaulted;
    const children = [...named.map(([, node]) => node), this.additional, this.items].filter(
      (node) => node !== undefined,
    );
    this.hasDefaultsBelow = children.some((node) => node.hasDefaultsBelow || node.defaultValue !== undefined);
    this.hasEmbedded = this.isEmbedded || children.some((node) => node.hasEmbedded);
    this.hasUniqueLists =
      this.listType === 'set' || this.listType === 'map' || children.some((node) => node.hasUniqueLists);
  }

  /** The schema of an object's field, or of a map's value. */
  field(name: string): SchemaNode | undefined {
    return this.properties?.get(name) ?? this.additional;
  }
}

export interface Alternatives {
  readonly allOf: readonly SchemaNode[];
  readonly anyOf: readonly SchemaNode[];
  readonly oneOf: readonly SchemaNode[];
  readonly not: SchemaNode | undefined;
}

const NONE: readonly never[] = [];
const LIMITS = [
  ...['maximum', 'minimum', 'multipleOf', 'maxLength', 'minLength', 'pattern'],
  ...['maxItems', 'minItems', 'maxProperties', 'minProperties', 'enum'],
] as readonly (keyof JSONSchemaProps)[];

const compiled = new WeakMap<JSONSchemaProps, SchemaNode>();

/** `schema` must not change afterwards. */
export function nodeOf(schema: JSONSchemaProps): SchemaNode {
  let node = compiled.get(schema);
  if (node === undefined) compiled.set(schema, (node = new SchemaNode(schema)));
  return node;
}

function nodesOf(schemas: readonly JSONSchemaProps[] | undefined): readonly SchemaNode[] {
  return schemas?.map((schema) => new SchemaNode(schema)) ?? NONE;
}

/** The fields that every object with a kind has, whatever its schema says. */
export function isResourceField(name: string): boolean {
  return name === 'metadata' || name === 'kind' || name === 'apiVersion';
}
