// Schemas of the documents that discovery returns: versions, groups, resources, and the server's version.
import type { Describe, Dialect, Schema } from './schema-description.ts';

const META = 'io.k8s.apimachinery.pkg.apis.meta.v1';
const VERSION_INFO = 'io.k8s.apimachinery.pkg.version.Info';

const TEXT: Schema = { type: 'string' };
/** A required field. Version 3 also states its default. */
const needed = (dialect: Dialect, type: 'string' | 'boolean' = 'string'): Schema => ({
  type,
  ...(dialect === 'v3' ? { default: type === 'string' ? '' : false } : {}),
});
const texts = (dialect: Dialect): Schema => ({
  type: 'array',
  items: dialect === 'v3' ? { type: 'string', default: '' } : { type: 'string' },
});
const atomic = (schema: Schema): Schema => ({ ...schema, 'x-kubernetes-list-type': 'atomic' });
const listOf = (dialect: Dialect, $ref: string): Schema =>
  atomic({ type: 'array', items: dialect === 'v3' ? { default: {}, allOf: [{ $ref }] } : { $ref } });
const kindMark = (kind: string): Schema => ({
  'x-kubernetes-group-version-kind': [{ group: '', kind, version: 'v1' }],
});

const FORM = { apiVersion: TEXT, kind: TEXT };

/** By full name. */
export const DISCOVERY_SCHEMAS: Readonly<Record<string, Describe>> = {
  [`${META}.APIVersions`]: (dialect, ref) => ({
    type: 'object',
    required: ['versions', 'serverAddressByClientCIDRs'],
    properties: {
      ...FORM,
      serverAddressByClientCIDRs: listOf(dialect, ref(`${META}.ServerAddressByClientCIDR`)),
      versions: atomic(texts(dialect)),
    },
    ...kindMark('APIVersions'),
  }),
  [`${META}.APIGroupList`]: (dialect, ref) => ({
    type: 'object',
    required: ['groups'],
    properties: { ...FORM, groups: listOf(dialect, ref(`${META}.APIGroup`)) },
    ...kindMark('APIGroupList'),
  }),
  [`${META}.APIGroup`]: (dialect, ref) => {
    const version = ref(`${META}.GroupVersionForDiscovery`);
    return {
      type: 'object',
      required: ['name', 'versions'],
      properties: {
        ...FORM,
        name: needed(dialect),
        preferredVersion: dialect === 'v3' ? { default: {}, allOf: [{ $ref: version }] } : { $ref: version },
        serverAddressByClientCIDRs: listOf(dialect, ref(`${META}.ServerAddressByClientCIDR`)),
        versions: listOf(dialect, version),
      },
      ...kindMark('APIGroup'),
    };
  },
  [`${META}.GroupVersionForDiscovery`]: (dialect) => ({
    type: 'object',
    required: ['groupVersion', 'version'],
    properties: { groupVersion: needed(dialect), version: needed(dialect) },
  }),
  [`${META}.ServerAddressByClientCIDR`]: (dialect) => ({
    type: 'object',
    required: ['clientCIDR', 'serverAddress'],
    properties: { clientCIDR: needed(dialect), serverAddress: needed(dialect) },
  }),
  [`${META}.APIResourceList`]: (dialect, ref) => ({
    type: 'object',
    required: ['groupVersion', 'resources'],
    properties: {
      ...FORM,
      groupVersion: needed(dialect),
      resources: listOf(dialect, ref(`${META}.APIResource`)),
    },
    ...kindMark('APIResourceList'),
  }),
  [`${META}.APIResource`]: (dialect) => ({
    type: 'object',
    required: ['name', 'singularName', 'namespaced', 'kind', 'verbs'],
    properties: {
      categories: atomic(texts(dialect)),
      group: TEXT,
      kind: needed(dialect),
      name: needed(dialect),
      namespaced: needed(dialect, 'boolean'),
      shortNames: atomic(texts(dialect)),
      singularName: needed(dialect),
      storageVersionHash: TEXT,
      verbs: texts(dialect),
      version: TEXT,
    },
  }),
  [VERSION_INFO]: (dialect) => ({
    type: 'object',
    required: [
      'major',
      'minor',
      'gitVersion',
      'gitCommit',
      'gitTreeState',
      'buildDate',
      'goVersion',
      'compiler',
      'platform',
    ],
    properties: {
      ...requiredTexts(dialect, ['buildDate', 'compiler']),
      emulationMajor: TEXT,
      emulationMinor: TEXT,
      ...requiredTexts(dialect, ['gitCommit', 'gitTreeState', 'gitVersion', 'goVersion', 'major']),
      minCompatibilityMajor: TEXT,
      minCompatibilityMinor: TEXT,
      ...requiredTexts(dialect, ['minor', 'platform']),
    },
  }),
};

function requiredTexts(dialect: Dialect, names: readonly string[]): Schema {
  return Object.fromEntries(
    names.map((name) => [name, { type: 'string', ...(dialect === 'v3' ? { default: '' } : {}) }]),
  );
}
