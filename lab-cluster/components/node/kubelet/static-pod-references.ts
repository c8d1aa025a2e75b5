// Finds the API objects that a pod needs. A static pod must run without the API server, so it may need none.
// Models HasAPIObjectReference of pkg/api/pod/util.go.
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import { allContainers } from '../../../api/core/pod/spec/used-features.ts';

/** The fields that refer to each resource, in upstream's order. */
const REFERENCES: Readonly<Record<string, readonly string[]>> = {
  serviceaccounts: ['serviceAccountName', 'serviceAccount'],
  secrets: ['imagePullSecrets', 'secretRef', 'secretKeyRef', 'secret', 'azureFile'],
  configmaps: ['configMapRef', 'configMapKeyRef', 'configMap'],
  resourceclaims: ['resourceClaims'],
  'csidrivers (via CSI volumes)': ['csi'],
  'endpoints (via glusterFS volumes)': ['glusterfs'],
  persistentvolumeclaims: ['persistentVolumeClaim'],
  'persistentvolumeclaims (via ephemeral volumes)': ['ephemeral'],
  'serviceaccounts (via projected volumes)': ['serviceAccountToken'],
  clustertrustbundles: ['clusterTrustBundle'],
  podcertificates: ['podCertificate'],
};

export function referencedResource(spec: PodSpec): string | undefined {
  const { volumes = [], containers = [] } = spec;
  const parts: readonly object[] = [
    spec,
    ...volumes,
    ...volumes.flatMap(({ projected }) => projected?.sources ?? []),
    ...allContainers({ ...spec, containers }).flatMap(({ env = [], envFrom = [] }) => [
      ...envFrom,
      ...env.map(({ valueFrom = {} }) => valueFrom),
    ]),
  ];
  const fields = new Set(parts.flatMap((part) => Object.keys(part)));
  return Object.keys(REFERENCES).find((resource) => REFERENCES[resource]?.some((field) => fields.has(field)));
}
