// The projects whose custom kinds kubelab knows, with the names and scopes that their schemas do not state. It loads no
// schema.
import type { CustomResourceDefinition, JSONSchemaProps } from '../apiextensions/custom-resource-definition/types.ts';

const PROJECTS: readonly (readonly [group: RegExp, name: string])[] = [
  [/^gateway\.networking\.(?:x-)?k8s\.io$/, 'the Gateway API'],
  [/^(?:acme\.)?cert-manager\.io$/, 'cert-manager'],
  [/^trust\.cert-manager\.io$/, 'trust-manager'],
  [/^monitoring\.coreos\.com$/, 'the Prometheus Operator'],
  [/^argoproj\.io$/, 'Argo'],
  [/^(?:helm|image|kustomize|notification|source)\.toolkit\.fluxcd\.io$/, 'Flux'],
  [/^(?:generators\.)?external-secrets\.io$/, 'External Secrets'],
  [/^bitnami\.com$/, 'Sealed Secrets'],
  [/^(?:extensions|install|networking|security|telemetry)\.istio\.io$/, 'Istio'],
  [/^traefik\.(?:io|containo\.us)$/, 'Traefik'],
  [/^(?:eventing\.)?keda\.sh$/, 'KEDA'],
];

/** Several products share one group. */
const ARGO: readonly (readonly [kind: RegExp, name: string])[] = [
  [/^App/, 'Argo CD'],
  [/Workflow/, 'Argo Workflows'],
  [/Rollout|Analysis|Experiment/, 'Argo Rollouts'],
];

/**
 * What a cluster must have installed, as a sentence names it: `cert-manager`, `the Gateway API`. Undefined for other
 * groups.
 */
export function projectOf(group: string, kind: string): string | undefined {
  const name = PROJECTS.find(([groups]) => groups.test(group))?.[1];
  return (name === 'Argo' && ARGO.find(([kinds]) => kinds.test(kind))?.[1]) || name;
}

/** Exact for the kinds of these projects, and a guess for others. */
export function isClusterScoped(group: string, kind: string): boolean {
  return (
    /^Cluster[A-Z]/.test(kind) || (projectOf(group, kind) !== undefined && /^(?:GatewayClass|XMesh|Bundle)$/.test(kind))
  );
}

const ANY_OBJECT: JSONSchemaProps = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };

/**
 * A definition that a cluster accepts, for any custom kind. The first version is stored. Without `schemaOf`, it allows
 * all fields.
 */
export function definitionOfKind(
  group: string,
  kind: string,
  versions: readonly string[],
  schemaOf: (version: string) => JSONSchemaProps = () => ANY_OBJECT,
): CustomResourceDefinition {
  const singular = kind.toLowerCase();
  const plural = `${singular.replace(/(?<=[^aeiou])y$/, 'ie').replace(/(?:s|x|[cs]h)$/, '$&e')}s`;
  // The API server protects the groups of the Kubernetes project.
  const annotations = /(?:^|\.)(?:k8s|kubernetes)\.io$/.test(group) && {
    annotations: { 'api-approved.kubernetes.io': 'unapproved' },
  };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { ...({ name: `${plural}.${group}` } as CustomResourceDefinition['metadata']), ...annotations },
    spec: {
      group,
      names: { plural, singular, kind, listKind: `${kind}List` },
      scope: isClusterScoped(group, kind) ? 'Cluster' : 'Namespaced',
      versions: versions.map((name, index) => ({
        name,
        served: true,
        storage: index === 0,
        subresources: { status: {} },
        schema: { openAPIV3Schema: schemaOf(name) },
      })),
    },
    status: { acceptedNames: { plural: '', kind: '' }, storedVersions: [] },
  };
}
