// Converts a CustomResourceDefinition from `apiextensions.k8s.io/v1beta1`, where versions shared their settings and
// schemas were optional.
import { isMap } from '../../../clients/kubectl/values.ts';
import { entriesAt, itemPaths } from '../assist/known-objects.ts';
import { EditedObject } from './edited-object.ts';

const PRESERVE = 'x-kubernetes-preserve-unknown-fields';
const IN_EACH_VERSION = {
  validation: 'schema',
  subresources: 'subresources',
  additionalPrinterColumns: 'additionalPrinterColumns',
};

export function convertDefinition(edited: EditedObject, from: string): void {
  // One old field in a current definition must not switch pruning off.
  const isOld = from.endsWith('/v1beta1') || edited.get(['spec', 'versions', 0, 'schema']) === undefined;
  const first = ['spec', 'versions', 0];
  if (edited.move(['spec', 'version'], [...first, 'name']))
    for (const name of ['served', 'storage']) edited.add([...first, name], true);
  const versions = itemPaths(edited.object, ['spec', 'versions']);
  if (versions.some((version) => edited.get([...version, 'name']) === edited.get(['spec', 'version'])))
    edited.set(['spec', 'version'], undefined);
  for (const [old, name] of Object.entries(IN_EACH_VERSION))
    edited.move(['spec', old], ...versions.map((version) => [...version, name]));
  const keepsUnknown = (edited.get(['spec', 'preserveUnknownFields']) ?? isOld) !== false;
  if (keepsUnknown) edited.set(['spec', 'preserveUnknownFields'], undefined);
  for (const version of versions) {
    for (const column of itemPaths(edited.object, [...version, 'additionalPrinterColumns']))
      edited.move([...column, 'JSONPath'], [...column, 'jsonPath']);
    const root = [...version, 'schema', 'openAPIV3Schema'];
    edited.add([...root, 'type'], 'object');
    if (keepsUnknown) edited.set(root, structural(edited.get(root), true));
  }
  edited.add(['spec', 'scope'], 'Namespaced');
  const conversion = ['spec', 'conversion'];
  const reviewVersions = [...conversion, 'webhook', 'conversionReviewVersions'];
  edited.move([...conversion, 'conversionReviewVersions'], reviewVersions);
  if (edited.move([...conversion, 'webhookClientConfig'], [...conversion, 'webhook', 'clientConfig']))
    edited.add(reviewVersions, ['v1beta1']);
}

/** Each part now needs a type, and the server drops the fields that a part does not list. The old version kept them. */
function structural(schema: unknown, isRoot = false): unknown {
  if (!isMap(schema) || schema['x-kubernetes-int-or-string'] === true) return schema;
  // Each part is edited alone, because every edit copies all maps above it.
  const part = new EditedObject(schema);
  if ('properties' in schema || 'additionalProperties' in schema) part.add(['type'], 'object');
  if ('items' in schema) part.add(['type'], 'array');
  const type = part.get(['type']) ?? 'object';
  if (type === 'array') part.add(['items'], {});
  if (type === 'object' && !('additionalProperties' in schema)) part.add([PRESERVE], true);
  const fields = entriesAt(schema, ['properties']).map(
    ([name, field]) => [name, isRoot && name === 'metadata' ? field : structural(field)] as const,
  );
  if (fields.some(([name, field]) => field !== part.get(['properties', name])))
    part.set(['properties'], Object.fromEntries(fields));
  for (const name of ['items', 'additionalProperties']) part.set([name], structural(part.get([name])));
  return part.object;
}
