// Tells a strategic merge patch which lists are merged item by item, and by which keys. All other lists are replaced.
import { structOfKind, type ValueSchema } from '../../../../api/shared/schema/schema-types.ts';
import { type Id, isClusterWide, typeOf, typeText } from '../resources.ts';
import { entriesAt, itemsAt, type Node, nodeAt, textAt } from '../tree/nodes.ts';

export interface MergeSchema {
  /** The schema of a field, or of the items of a list. */
  inner(key?: string): MergeSchema | undefined;
  /** Undefined for a list that is replaced, and empty for a merged list of scalars. */
  readonly keys: readonly string[] | undefined;
}

export type MergeSchemas = (id: Id) => MergeSchema | undefined;

/**
 * kustomize has the schemas of Kubernetes 1.21. So it replaces the lists of an `autoscaling/v2`
 * HorizontalPodAutoscaler, for example.
 */
const KNOWN_GROUPS =
  /^(?:|apps|batch|autoscaling|policy|extensions|(?:coordination|discovery|events|rbac\.authorization)\.k8s\.io)$/;
const NEWER_FIELDS = new Set(['resourceClaims', 'schedulingGates']);

export const builtInSchemas: MergeSchemas = (id) => {
  const { group, version, kind } = id;
  const isKnown =
    KNOWN_GROUPS.test(group) ||
    isClusterWide(id) ||
    /^networking\.k8s\.io (?:Ingress|NetworkPolicy)$/.test(`${group} ${kind}`);
  if (!isKnown || (version !== 'v1' && version !== 'v1beta1')) return undefined;
  const struct = structOfKind({ apiVersion: group === '' ? version : `${group}/v1`, kind });
  return struct && ofValue({ form: 'struct', struct, goType: '' }, undefined);
};

function ofValue(value: ValueSchema, keys: MergeSchema['keys']): MergeSchema {
  const inner = (key = ''): MergeSchema | undefined => {
    if (value.form !== 'struct') return value.form === 'scalar' ? undefined : ofValue(value.item, undefined);
    const field =
      Object.hasOwn(value.struct.fields, key) && !NEWER_FIELDS.has(key) ? value.struct.fields[key] : undefined;
    if (field === undefined) return undefined;
    const { merge, keys: listed = '' } = field.go.marks;
    return ofValue(field.value, listed.includes(',') && merge ? listed.split(',') : merge?.split(',').filter(Boolean));
  };
  return { inner, keys };
}

/** The schemas of an `openapi` file take the place of the built-in ones. */
export function schemasIn(document: Node | undefined): MergeSchemas {
  const ofNode = (node: Node | undefined): MergeSchema | undefined => {
    if (node === undefined) return undefined;
    const own = nodeAt(document, 'definitions', textAt(node, '$ref').replace('#/definitions/', '')) ?? node;
    const listed = itemsAt(node, 'x-kubernetes-list-map-keys').map((key) => textAt(key));
    const keys = listed.length > 0 ? listed : [textAt(node, 'x-kubernetes-patch-merge-key')].filter(Boolean);
    return {
      inner: (key) =>
        ofNode(
          key === undefined
            ? nodeAt(own, 'items')
            : (nodeAt(own, 'properties', key) ?? nodeAt(own, 'additionalProperties')),
        ),
      keys: textAt(node, 'x-kubernetes-patch-strategy').includes('merge') ? keys : undefined,
    };
  };
  const byType = new Map<string, Node>();
  for (const [, definition] of entriesAt(document, 'definitions'))
    for (const type of itemsAt(definition, 'x-kubernetes-group-version-kind'))
      byType.set(
        typeText(typeOf(`${textAt(type, 'group')}/${textAt(type, 'version')}`, textAt(type, 'kind'))),
        definition,
      );
  return (id) => ofNode(byType.get(typeText(id)));
}
