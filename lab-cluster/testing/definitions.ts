// Manifests of CustomResourceDefinitions for tests and benchmarks.

export const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

interface Options {
  /** The default is `harbor.example`. */
  readonly group?: string;
  /** The default accepts everything. */
  readonly schema?: object;
  /** Fields that replace those of a version `v1` that is served and stored. */
  readonly versions?: readonly object[];
  readonly spec?: object;
}

/** The plural is the kind in lower case with an s. */
export function definitionManifest(kind: string, { group = 'harbor.example', schema, versions = [{}], spec }: Options = {}): object {
  const plural = `${kind.toLowerCase()}s`;
  const openAPIV3Schema = schema ?? { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      ...{ group, scope: 'Namespaced', names: { kind, plural } },
      versions: versions.map((version) => ({ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema }, ...version })),
      ...spec,
    },
  };
}
