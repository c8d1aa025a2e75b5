// Converts a CustomResourceDefinition from `apiextensions.k8s.io/v1beta1`, where versions shared their settings and schemas were optional.
import { isMap } from '../../kubectl/values.ts';
import { entriesAt, itemPaths } from '../assist/known-objects.ts';
import type { FieldPath } from '../field-ranges.ts';
import type { EditedObject } from './edited-object.ts';

const PRESERVE = 'x-kubernetes-preserve-unknown-fields';
const IN_EACH_VERSION = { validation: 'schema', subresources: 'subresources', additionalPrinterColumns: 'additionalPrinterColumns' };

export function convertDefinition(edited: EditedObject): void {
  const first = ['spec', 'versions', 0];
  if (edited.move(['spec', 'version'], [...first, 'name'])) for (const name of ['served', 'storage']) edited.add([...first, name], true);
  const versions = itemPaths(edited.object, ['spec', 'versions']);
  if (versions.some((version) => edited.get([...version, 'name']) === edited.get(['spec', 'version'])))
    edited.set(['spec', 'version'], undefined);
  for (const [old, name] of Object.entries(IN_EACH_VERSION)) edited.move(['spec', old], ...versions.map((version) => [...version, name]));
  const keepsUnknown = edited.get(['spec', 'preserveUnknownFields']) !== false;
  if (keepsUnknown) edited.set(['spec', 'preserveUnknownFields'], undefined);
  for (const version of versions) {
    for (const column of itemPaths(edited.object, [...version, 'additionalPrinterColumns']))
      edited.move([...column, 'JSONPath'], [...column, 'jsonPath']);
    const root = [...version, 'schema', 'openAPIV3Schema'];
    edited.add([...root, 'type'], 'object');
    if (keepsUnknown) makeStructural(edited, root);
  }
  edited.add(['spec', 'scope'], 'Namespaced');
  const conversion = ['spec', 'conversion'];
  const reviewVersions = [...conversion, 'webhook', 'conversionReviewVersions'];
  edited.move([...conversion, 'conversionReviewVersions'], reviewVersions);
  if (edited.move([...conversion, 'webhookClientConfig'], [...conversion, 'webhook', 'clientConfig']))
    edited.add(reviewVersions, ['v1beta1']);
}

/** Each part now needs a type, and the server drops the fields that a part does not list. The old version kept them. */
function makeStructural(edited: EditedObject, path: FieldPath): void {
  const schema = edited.get(path);
  if (!isMap(schema) || schema['x-kubernetes-int-or-string'] === true) return;
  if ('properties' in schema || 'additionalProperties' in schema) edited.add([...path, 'type'], 'object');
  if ('items' in schema) edited.add([...path, 'type'], 'array');
  const type = edited.get([...path, 'type']) ?? 'object';
  if (type === 'array') edited.add([...path, 'items'], {});
  if (type === 'object' && !('additionalProperties' in schema)) edited.add([...path, PRESERVE], true);
  for (const [name] of entriesAt(schema, ['properties']))
    if (name !== 'metadata' || path.at(-1) !== 'openAPIV3Schema') makeStructural(edited, [...path, 'properties', name]);
  for (const name of ['items', 'additionalProperties']) makeStructural(edited, [...path, name]);
}
