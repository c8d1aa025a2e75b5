// Checks the types of those fields of custom resources that rules read. Their definitions are often in none of the
// files.
import { groupOf } from '../../api/custom/catalog-for.ts';
import { GATEWAY_GROUP } from '../../api/gateway/types.ts';
import { isMap, stringAt } from '../../clients/kubectl/values.ts';

/** A list has the shape of its items. `pairs` is a map of texts. A field that ends in `!` is required. */
type Shape = 'string' | 'number' | 'pairs' | readonly [Shape] | Fields;
interface Fields {
  readonly [field: string]: Shape;
}

const METADATA: Shape = {
  name: 'string',
  namespace: 'string',
  labels: 'pairs',
  annotations: 'pairs',
  ownerReferences: [{ 'kind!': 'string', 'name!': 'string' }],
};
const TYPE: Fields = { group: 'string', kind: 'string' };
const REFERENCE: Fields = { ...TYPE, namespace: 'string', 'name!': 'string' };
const SELECTOR: Shape = {
  matchLabels: 'pairs',
  matchExpressions: [{ 'key!': 'string', 'operator!': 'string', values: ['string'] }],
};
const ROUTE: Shape = {
  parentRefs: [{ ...REFERENCE, sectionName: 'string', port: 'number' }],
  hostnames: ['string'],
  rules: [{ backendRefs: [{ ...REFERENCE, port: 'number', weight: 'number' }], matches: [{}], filters: [{}] }],
};
const LISTENER: Shape = {
  'name!': 'string',
  'port!': 'number',
  'protocol!': 'string',
  hostname: 'string',
  tls: { certificateRefs: [REFERENCE] },
  allowedRoutes: { namespaces: { from: 'string', selector: SELECTOR }, kinds: [TYPE] },
};
const GATEWAY_SPECS: ReadonlyMap<string, Shape> = new Map<string, Shape>([
  ['GatewayClass', { 'controllerName!': 'string' }],
  ['Gateway', { 'gatewayClassName!': 'string', 'listeners!': [LISTENER] }],
  ['ReferenceGrant', { 'from!': [{ ...TYPE, 'namespace!': 'string' }], 'to!': [{ ...TYPE, name: 'string' }] }],
  ...['HTTP', 'GRPC', 'TLS', 'TCP', 'UDP'].map((protocol) => [`${protocol}Route`, ROUTE] as const),
]);

/**
 * False if a field has the wrong type, or a required one is missing. Removes the known fields that are null from
 * `manifest`.
 */
export function conformCustom(manifest: Record<string, unknown>): boolean {
  if (groupOf(stringAt(manifest, 'apiVersion') ?? '') !== GATEWAY_GROUP)
    return conforms(manifest, { metadata: METADATA });
  const kind = stringAt(manifest, 'kind') ?? '';
  // The server ignores the status of a new object.
  delete manifest['status'];
  // The model takes the kinds of this group by their plain names, so `Service` would pass for the built-in kind.
  const spec =
    GATEWAY_SPECS.get(kind) ?? (/(?:Policy|Set)$/.test(kind) && /^(?:Backend|Listener)/.test(kind) ? {} : undefined);
  return spec !== undefined && conforms(manifest, { metadata: METADATA, 'spec!': spec });
}

function conforms(value: unknown, shape: Shape): boolean {
  if (shape === 'pairs') return isMap(value) && Object.values(value).every((text) => typeof text === 'string');
  if (typeof shape === 'string') return typeof value === shape;
  if (Array.isArray(shape)) return Array.isArray(value) && value.every((item) => conforms(item, shape[0] as Shape));
  if (!isMap(value)) return false;
  const fields: Record<string, unknown> = value;
  return Object.entries(shape).every(([written, inner]: [string, Shape]) => {
    const field = written.replace(/!$/, '');
    if (fields[field] === null) delete fields[field];
    return fields[field] === undefined ? field === written : conforms(fields[field], inner);
  });
}
