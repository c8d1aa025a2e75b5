// Checks that the defaults in a structural schema are valid values. Models
// apiextensions-apiserver/pkg/apiserver/schema/defaulting. As upstream, it does not look at the defaults in
// `additionalProperties`.
import { defaultRuleErrors } from '../../custom/rules/run-rules.ts';
import { malformedField, type Resource, resourcesIn, validateResource } from '../../custom/schema/embedded.ts';
import { prune } from '../../custom/schema/prune.ts';
import { isResourceField, nodeOf, type SchemaNode } from '../../custom/schema/schema-node.ts';
import { validateValue } from '../../custom/schema/validate-values.ts';
import { append } from '../../shared/append.ts';
import { type FieldError, invalid, printFieldErrors } from '../../shared/errors/field-errors.ts';
import { isPlainObject } from '../../shared/object/plain-object.ts';
import { sortedValue } from '../../shared/object/sorted-value.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { Errors } from '../../shared/validation/common-rules.ts';
import type { JSONSchemaProps } from './types.ts';

/** Puts a value from inside `apiVersion`, `kind` or `metadata` into an object of a resource. */
type Surround = (value: unknown) => Resource['fields'];

export function defaultErrors(root: JSONSchemaProps, rootAt: string, release: Release): readonly FieldError[] {
  const errors: Errors = [];
  const rootNode = nodeOf(root);
  const visit = (node: SchemaNode, at: string, outer: Surround | undefined): void => {
    const isResource = node === rootNode || node.isEmbedded;
    const surround = isResource ? undefined : outer;
    if (node.defaultValue !== undefined)
      checkDefault(errors, node, `${at}.default`, surround ?? (isResource ? 'resource' : 'part'), release);
    if (!node.hasDefaultsBelow) return;
    if (node.items !== undefined) visit(node.items, `${at}.items`, surround && ((value) => surround([value])));
    for (const [name, child] of node.properties ?? []) {
      const around = isResource && isResourceField(name) ? asResource : surround;
      visit(child, `${at}.properties[${name}]`, around && ((value) => around({ [name]: value })));
    }
  };
  visit(rootNode, rootAt, undefined);
  return errors;
}

const asResource: Surround = (fields) => ({ apiVersion: 'validation/v1', kind: 'Validation', ...(fields as object) });

function checkDefault(
  errors: Errors,
  node: SchemaNode,
  at: string,
  place: Surround | 'resource' | 'part',
  release: Release,
): void {
  const value = node.defaultValue;
  const isResource = place === 'resource';
  let found: readonly FieldError[];
  if (typeof place === 'function') {
    const ofMetadata = resourceErrors([{ fields: place(value), path: [], at: '' }]);
    found =
      ofMetadata.length === 0
        ? []
        : [invalid(at, sortedValue(value), `must result in valid metadata: ${printFieldErrors(ofMetadata)}`)];
  } else {
    if (prune(node, value, { removes: false, isResource }).unknown.length > 0)
      errors.push(invalid(at, sortedValue(value), 'must not have unknown fields'));
    const root = isResource && !node.isEmbedded && isPlainObject(value) ? [{ fields: value, path: [], at }] : [];
    found = resourceErrors([...root, ...resourcesIn(node, value, at)]);
  }
  if (found.length === 0) found = validateValue(node, value, { at, isDefault: true, release });
  append(errors, found.length === 0 ? defaultRuleErrors(node.source, at, isResource, release) : found);
}

function resourceErrors(resources: readonly Resource[]): readonly FieldError[] {
  const errors: Errors = [];
  for (const resource of resources) {
    const malformed = malformedField(resource);
    if (malformed !== undefined) return [malformed.error];
    validateResource(errors, resource);
  }
  return errors;
}
