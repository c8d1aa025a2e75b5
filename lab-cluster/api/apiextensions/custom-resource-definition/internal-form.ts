// Upstream validates an internal type, and its errors print values of that type. This file makes such values.
// Models apiextensions-apiserver/pkg/apis/apiextensions/types.go and types_jsonschema.go.
import { isPlainObject } from '../../shared/object/plain-object.ts';
import { sortedValue } from '../../shared/object/sorted-value.ts';
import type { CustomResourceDefinitionVersion, JSONSchemaProps } from './types.ts';

export function internalVersion(version: Partial<CustomResourceDefinitionVersion>): object {
  const { schema, subresources, additionalPrinterColumns, selectableFields } = version;
  const scale = subresources?.scale;
  return {
    Name: version.name,
    Served: version.served,
    Storage: version.storage,
    Deprecated: version.deprecated ?? false,
    DeprecationWarning: version.deprecationWarning ?? null,
    Schema: schema === undefined ? null : { OpenAPIV3Schema: internalSchema(schema.openAPIV3Schema) },
    Subresources: orNull(subresources, ({ status }) => ({
      Status: status ?? null,
      Scale: orNull(scale, ({ specReplicasPath = '', statusReplicasPath = '', labelSelectorPath }) => ({
        SpecReplicasPath: specReplicasPath,
        StatusReplicasPath: statusReplicasPath,
        LabelSelectorPath: labelSelectorPath ?? null,
      })),
    })),
    AdditionalPrinterColumns:
      additionalPrinterColumns?.map(
        ({ name = '', type, format = '', description = '', priority = 0, jsonPath = '' }) => {
          return {
            Name: name,
            Type: type ?? '',
            Format: format,
            Description: description,
            Priority: priority,
            JSONPath: jsonPath,
          };
        },
      ) ?? null,
    SelectableFields: selectableFields?.map(({ jsonPath = '' }) => ({ JSONPath: jsonPath })) ?? null,
  };
}

/** The fields in their order: the name in Go, and the name in JSON if it differs by more than its first letter. */
const FIELDS = `ID=id Schema=$schema Ref=$ref Description Type Nullable Format Title Default Maximum ExclusiveMaximum Minimum ExclusiveMinimum
  MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Enum MaxProperties MinProperties Required Items AllOf OneOf AnyOf Not
  Properties AdditionalProperties PatternProperties Dependencies AdditionalItems Definitions ExternalDocs Example
  XPreserveUnknownFields=x-kubernetes-preserve-unknown-fields XEmbeddedResource=x-kubernetes-embedded-resource
  XIntOrString=x-kubernetes-int-or-string XListMapKeys=x-kubernetes-list-map-keys XListType=x-kubernetes-list-type
  XMapType=x-kubernetes-map-type XValidations=x-kubernetes-validations`;

export function schemaFields(): readonly (readonly [go: string, json: keyof JSONSchemaProps])[] {
  return FIELDS.split(/\s+/).map((word) => {
    const [go = '', json = go.charAt(0).toLowerCase() + go.slice(1)] = word.split('=');
    return [go, json as keyof JSONSchemaProps];
  });
}

export function internalSchema(root: JSONSchemaProps | undefined): object | null {
  const fields = schemaFields();
  const convert: Convert = (schema) =>
    schema === undefined
      ? null
      : Object.fromEntries(fields.map(([go, json]) => [go, internalField(go, schema, schema[json], convert)]));
  return convert(root);
}

type Convert = (schema: JSONSchemaProps | undefined) => object | null;

export function internalItems(items: unknown, convert: Convert = internalSchema): object {
  return Array.isArray(items)
    ? { Schema: null, JSONSchemas: items.map(convert) }
    : { Schema: convert(items as JSONSchemaProps), JSONSchemas: null };
}

function internalField(go: string, schema: JSONSchemaProps, value: unknown, convert: Convert): unknown {
  if (value === undefined) {
    if (/^(ID|Schema|Description|Type|Format|Title|Pattern)$/.test(go)) return '';
    return /^(Nullable|Exclusive.*|UniqueItems|XEmbeddedResource|XIntOrString)$/.test(go) ? false : null;
  }
  const inner = isPlainObject(value) ? value : undefined;
  const mapped = (each: (part: JSONSchemaProps) => unknown): object =>
    Object.fromEntries(
      Object.keys(inner ?? {})
        .sort()
        .map((key) => [key, each(inner?.[key] as JSONSchemaProps)]),
    );
  if (go.endsWith('Of') && Array.isArray(value)) return value.map(convert);
  if (/^(Properties|PatternProperties|Definitions)$/.test(go)) return mapped(convert);
  if (go.startsWith('Additional')) return { Allows: value !== false, Schema: convert(inner) };
  if (go === 'Dependencies')
    return mapped((part) =>
      isPlainObject(part) ? { Schema: convert(part), Property: null } : { Schema: null, Property: part ?? null },
    );
  if (go === 'Not') return convert(inner);
  if (go === 'Items') return internalItems(value, convert);
  if (go === 'ExternalDocs')
    return { Description: schema.externalDocs?.description ?? '', URL: schema.externalDocs?.url ?? '' };
  if (go !== 'XValidations') return sortedValue(value);
  return schema['x-kubernetes-validations']?.map(
    ({ rule = '', message = '', messageExpression = '', reason, fieldPath = '', optionalOldSelf }) => ({
      ...{ Rule: rule, Message: message, MessageExpression: messageExpression },
      ...{ Reason: reason ?? null, FieldPath: fieldPath, OptionalOldSelf: optionalOldSelf ?? null },
    }),
  );
}

function orNull<T>(value: T | undefined, convert: (value: T) => object): object | null {
  return value === undefined ? null : convert(value);
}
