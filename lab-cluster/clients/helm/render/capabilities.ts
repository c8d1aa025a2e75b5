// What a template learns about the cluster and about Helm: `.Capabilities`. Models pkg/chart/common/capabilities.go.
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import { defineFunction } from '../../go-template/template-function.ts';
import { GoObject, type GoValue, typed } from '../../go-template/values.ts';
import type { Capabilities } from './render-types.ts';

/** The release of Helm that is simulated, with the names of `helm version`. */
export const HELM_BUILD = {
  Version: 'v4.2.0',
  GitCommit: '',
  GitTreeState: 'clean',
  GoVersion: 'go1.26.3',
  KubeClientVersion: 'v1.36',
} as const;

/** Helm's client library knows these, whether or not a cluster serves them. */
const KNOWN_VERSIONS: Readonly<Record<string, string>> = {
  'admissionregistration.k8s.io': 'v1 v1alpha1 v1beta1',
  'internal.apiserver.k8s.io': 'v1alpha1',
  apps: 'v1 v1beta1 v1beta2',
  'authentication.k8s.io': 'v1 v1alpha1 v1beta1',
  'authorization.k8s.io': 'v1 v1beta1',
  autoscaling: 'v1 v2',
  batch: 'v1 v1beta1',
  'certificates.k8s.io': 'v1 v1beta1 v1alpha1',
  'coordination.k8s.io': 'v1alpha2 v1beta1 v1',
  'discovery.k8s.io': 'v1 v1beta1',
  'events.k8s.io': 'v1 v1beta1',
  extensions: 'v1beta1',
  'flowcontrol.apiserver.k8s.io': 'v1 v1beta1 v1beta2 v1beta3',
  'networking.k8s.io': 'v1 v1beta1',
  'node.k8s.io': 'v1 v1alpha1 v1beta1',
  policy: 'v1 v1beta1',
  'rbac.authorization.k8s.io': 'v1 v1beta1 v1alpha1',
  'resource.k8s.io': 'v1 v1beta2 v1beta1 v1alpha3',
  'scheduling.k8s.io': 'v1alpha2 v1beta1 v1',
  'storage.k8s.io': 'v1beta1 v1 v1alpha1',
  'storagemigration.k8s.io': 'v1beta1',
  'apiextensions.k8s.io': 'v1beta1 v1',
};

/**
 * Simplified: without a cluster, Helm assumes the Kubernetes of its client library. This one assumes the chosen or
 * default release.
 */
export const DEFAULT_CAPABILITIES: Capabilities = {
  kubeVersion: `v${BASE_RELEASE.minor}.0`,
  apiVersions: [
    'v1',
    ...Object.entries(KNOWN_VERSIONS).flatMap(([group, versions]) =>
      versions.split(' ').map((version) => `${group}/${version}`),
    ),
  ],
};

/** The version without a vendor's suffix. `kubeVersion` of Chart.yaml is compared with it. */
export function plainKubeVersion({ kubeVersion }: Capabilities): string {
  return `v${/\d+(\.\d+)*/.exec(kubeVersion)?.[0] ?? ''}`;
}

export function capabilitiesValue(capabilities: Capabilities): GoObject {
  const { kubeVersion, apiVersions } = capabilities;
  const plain = plainKubeVersion(capabilities);
  const [major = '', minor = ''] = plain.slice(1).split('.');
  const version = new GoObject({
    type: 'common.KubeVersion',
    fields: fieldsOf({ Version: kubeVersion, Major: major, Minor: minor }),
    methods: { GitVersion: defineFunction([], () => kubeVersion), String: defineFunction([], () => plain) },
    text: () => plain,
  });
  const versions = new GoObject({
    type: 'common.VersionSet',
    underlying: typed('[]string', [...apiVersions]),
    methods: { Has: defineFunction(['string'], (wanted) => apiVersions.includes(wanted)) },
    json: () => [...apiVersions],
  });
  const written = Object.entries(HELM_BUILD).filter(([, text]) => text !== '');
  const helm = new GoObject({
    type: 'version.BuildInfo',
    fields: fieldsOf(HELM_BUILD),
    json: () => new Map(written.map(([name, text]) => [name.replace(/\B[A-Z]/g, '_$&').toLowerCase(), text])),
  });
  return new GoObject({
    type: '*common.Capabilities',
    fields: fieldsOf({ KubeVersion: version, APIVersions: versions, HelmVersion: helm }),
  });
}

function fieldsOf(fields: Readonly<Record<string, GoValue>>): ReadonlyMap<string, GoValue> {
  return new Map(Object.entries(fields));
}
