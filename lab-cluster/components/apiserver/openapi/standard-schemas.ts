// Schemas of types that every group version uses and that are no Kubernetes objects: times, quantities, Status,
// options.
import type { Describe, Dialect, Schema } from './schema-description.ts';

const META = 'io.k8s.apimachinery.pkg.apis.meta.v1';
const TEXT: Schema = { type: 'string' };
const count = (format: string): Schema => ({ type: 'integer', format });

function referring(dialect: Dialect, $ref: string): Schema {
  return dialect === 'v2' ? { $ref } : { allOf: [{ $ref }] };
}

/** By full name. */
export const STANDARD_SCHEMAS: Readonly<Record<string, Describe>> = {
  'io.k8s.apimachinery.pkg.api.resource.Quantity': (dialect) => ({
    ...(dialect === 'v2' ? { type: 'string' } : { oneOf: [{ type: 'string' }, { type: 'number' }] }),
  }),
  'io.k8s.apimachinery.pkg.util.intstr.IntOrString': (dialect) => ({
    format: 'int-or-string',
    ...(dialect === 'v2' ? { type: 'string' } : { oneOf: [{ type: 'integer' }, { type: 'string' }] }),
  }),
  [`${META}.Time`]: () => ({ type: 'string', format: 'date-time' }),
  [`${META}.MicroTime`]: () => ({ type: 'string', format: 'date-time' }),
  [`${META}.FieldsV1`]: () => ({ type: 'object' }),
  'io.k8s.apimachinery.pkg.runtime.RawExtension': () => ({ type: 'object' }),
  [`${META}.Patch`]: () => ({ type: 'object' }),
  [`${META}.Status`]: (dialect, ref) => ({
    type: 'object',
    properties: {
      apiVersion: TEXT,
      code: count('int32'),
      details: { ...referring(dialect, ref(`${META}.StatusDetails`)), 'x-kubernetes-list-type': 'atomic' },
      kind: TEXT,
      message: TEXT,
      metadata:
        dialect === 'v2'
          ? referring(dialect, ref(`${META}.ListMeta`))
          : { ...referring(dialect, ref(`${META}.ListMeta`)), default: {} },
      reason: TEXT,
      status: TEXT,
    },
    'x-kubernetes-group-version-kind': [{ group: '', kind: 'Status', version: 'v1' }],
  }),
  [`${META}.StatusDetails`]: (dialect, ref) => ({
    type: 'object',
    properties: {
      causes: {
        type: 'array',
        items:
          dialect === 'v2'
            ? { $ref: ref(`${META}.StatusCause`) }
            : { default: {}, allOf: [{ $ref: ref(`${META}.StatusCause`) }] },
        'x-kubernetes-list-type': 'atomic',
      },
      group: TEXT,
      kind: TEXT,
      name: TEXT,
      retryAfterSeconds: count('int32'),
      uid: TEXT,
    },
  }),
  [`${META}.StatusCause`]: () => ({
    type: 'object',
    properties: {
      field: TEXT,
      message: TEXT,
      reason: TEXT,
    },
  }),
};
