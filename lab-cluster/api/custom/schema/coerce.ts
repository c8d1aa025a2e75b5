// Decodes a custom object: prunes it, and gives its metadata the types of ObjectMeta.
// Models unstructuredSchemaCoercer of apiextensions-apiserver/pkg/apiserver/customresource_handler.go.
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';
import { printFieldErrors } from '../../shared/errors/field-errors.ts';
import { nearestName } from '../../shared/names/nearest-name.ts';
import { printPath } from '../../shared/schema/field-path.ts';
import type { ShapeProblem } from '../../shared/schema/schema.ts';
import { malformedField, metadataProblems, type Resource, resourcesIn } from './embedded.ts';
import { prune } from './prune.ts';
import { nodeOf } from './schema-node.ts';

/**
 * Changes `object`, so callers must pass their own copy. Unknown fields are in upstream's order: metadata, schema,
 * embedded metadata.
 */
export function coerceObject(schema: JSONSchemaProps, object: object): readonly ShapeProblem[] {
  return coerce(schema, object, { prune: true });
}

/** The same problems without changes, and with suggestions for unknown fields. */
export function checkObject(schema: JSONSchemaProps, object: object): readonly ShapeProblem[] {
  return coerce(schema, object, { prune: false });
}

function coerce(
  schema: JSONSchemaProps,
  object: object,
  options: { readonly prune: boolean },
): readonly ShapeProblem[] {
  const node = nodeOf(schema);
  const ofMetadata = metadataProblems({ fields: object as Resource['fields'], path: [], at: '' }, options);
  const { unknown } = prune(node, object, { removes: options.prune, isResource: true });
  if (unknown.length === 0 && ofMetadata.length === 0 && !node.hasEmbedded) return ofMetadata;
  const pruned = unknown.map(({ path, unused }): ShapeProblem => {
    const field = printPath(path);
    const suggestion = options.prune ? undefined : nearestName(String(path.at(-1)), unused());
    return {
      what: 'unknown',
      path,
      field,
      message: `unknown field "${field}"`,
      ...(suggestion === undefined ? {} : { suggestion }),
    };
  });
  const embedded = resourcesIn(node, object, '').flatMap((resource): readonly ShapeProblem[] => {
    if (resource.fields === object) return [];
    const malformed = malformedField(resource);
    if (malformed === undefined) return metadataProblems(resource, options);
    return [
      {
        what: 'type',
        path: malformed.path,
        field: malformed.error.field,
        message: printFieldErrors([malformed.error]),
      },
    ];
  });
  return [ofMetadata, pruned, embedded].flatMap((problems) =>
    problems.toSorted((left, right) => (left.field < right.field ? -1 : 1)),
  );
}
