// Validates a custom object against its schema, except for its own metadata and its CEL rules.
// Models Validate and ValidateUpdate of apiextensions-apiserver/pkg/registry/customresource.
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';
import { append } from '../../shared/append.ts';
import type { FieldError } from '../../shared/errors/field-errors.ts';
import type { Release } from '../../shared/releases/release.ts';
import { correlate, type Correlation } from './correlation.ts';
import { resourcesIn, validateResource } from './embedded.ts';
import { nodeOf, type SchemaNode } from './schema-node.ts';
import { duplicatesIn } from './unique-lists.ts';
import { validateValue } from './validate-values.ts';

interface Options {
  readonly release?: Release;
  /** For an update of the status subresource. */
  readonly ofStatus?: boolean;
  /** Errors that upstream lists after those of the values. */
  readonly between?: readonly FieldError[];
}

/** `object` must be pruned and have its defaults. */
export function validateCustomObject(
  schema: JSONSchemaProps,
  object: object,
  previous?: object,
  options: Options = {},
): readonly FieldError[] {
  const node = nodeOf(schema);
  const correlation = (): Correlation | undefined => previous && correlate(schema, object, previous);
  const ofValues =
    options.ofStatus === true
      ? statusErrors(node, object, () => correlation()?.key('status'), options.release)
      : validateValue(node, object, { at: '', correlation, release: options.release });
  const errors = [...ofValues, ...(options.between ?? [])];
  if (node.hasEmbedded && options.ofStatus !== true)
    for (const resource of resourcesIn(node, object, '')) validateResource(errors, resource);
  const duplicates = duplicatesIn(node, object);
  // One duplicate in the stored object excuses all.
  if (duplicates.length > 0 && duplicatesIn(node, previous).length === 0) append(errors, duplicates);
  return errors;
}

function statusErrors(
  root: SchemaNode,
  { status }: { status?: unknown },
  correlation: () => Correlation | undefined,
  release: Release | undefined,
): readonly FieldError[] {
  const node = root.properties?.get('status');
  return node === undefined || status === undefined
    ? []
    : validateValue(node, status, { at: 'status', correlation, release });
}
