// What kubeadm knows about a whole cluster and keeps in the ConfigMap kubeadm-config. Models kubeadm.k8s.io/v1beta4
// ClusterConfiguration.
import { gatesFlag } from '../../../api/shared/releases/gate-texts.ts';
import type { Release } from '../../../api/shared/releases/release.ts';

export interface ClusterConfiguration {
  readonly apiServer: ComponentSettings & { readonly certSANs?: readonly string[] };
  readonly apiVersion: string;
  readonly caCertificateValidityPeriod: string;
  readonly certificateValidityPeriod: string;
  readonly certificatesDir: string;
  readonly clusterName: string;
  /** `HOST:PORT` of the load balancer. Without it, the cluster cannot have a second control-plane node. */
  readonly controlPlaneEndpoint?: string;
  readonly controllerManager: ComponentSettings;
  readonly dns: { readonly disabled?: boolean };
  readonly encryptionAlgorithm: string;
  readonly etcd: {
    readonly local?: ComponentSettings & { readonly dataDir: string };
    readonly external?: { readonly endpoints: readonly string[] } & Readonly<
      Record<'caFile' | 'certFile' | 'keyFile', string>
    >;
  };
  readonly imageRepository: string;
  readonly kind: string;
  readonly kubernetesVersion: string;
  readonly networking: { readonly dnsDomain: string; readonly podSubnet?: string; readonly serviceSubnet: string };
  readonly proxy: { readonly disabled?: boolean };
  readonly scheduler: ComponentSettings;
}

export interface ComponentSettings {
  readonly extraArgs?: readonly { readonly name: string; readonly value: string }[];
  readonly extraVolumes?: readonly ExtraVolume[];
}

export interface ExtraVolume {
  readonly name: string;
  readonly hostPath: string;
  readonly mountPath: string;
  readonly readOnly?: boolean;
  readonly pathType?: string;
}

export const KUBEADM_API = 'kubeadm.k8s.io/v1beta4';
export const PKI = '/etc/kubernetes/pki';
export const API_PORT = 6443;

export const DEFAULT_CONFIGURATION: ClusterConfiguration = {
  apiServer: {},
  apiVersion: KUBEADM_API,
  caCertificateValidityPeriod: '87600h0m0s',
  certificateValidityPeriod: '8760h0m0s',
  certificatesDir: PKI,
  clusterName: 'kubernetes',
  controllerManager: {},
  dns: {},
  encryptionAlgorithm: 'ECDSA-P256',
  etcd: { local: { dataDir: '/var/lib/etcd' } },
  imageRepository: 'registry.k8s.io',
  kind: 'ClusterConfiguration',
  kubernetesVersion: 'stable-1',
  networking: { dnsDomain: 'cluster.local', serviceSubnet: '10.96.0.0/12' },
  proxy: {},
  scheduler: {},
};

export const PRESET_NETWORK = { dnsDomain: 'cluster.local', podSubnet: '10.244.0.0/16', serviceSubnet: '10.96.0.0/16' };

/** The defaults, with the gates that the user has chosen for the whole cluster. */
export function withInstalledGates({ switches }: Release): ClusterConfiguration {
  const value = gatesFlag(switches);
  const settings = value === '' ? {} : { extraArgs: [{ name: 'feature-gates', value }] };
  return { ...DEFAULT_CONFIGURATION, apiServer: settings, controllerManager: settings, scheduler: settings };
}

/**
 * The configuration with which a preset is installed. `externalEtcd`: the addresses of members on machines of their
 * own.
 */
export function presetConfiguration(
  release: Release,
  loadBalancer: string | undefined,
  externalEtcd: readonly string[],
): ClusterConfiguration {
  const external = {
    caFile: `${PKI}/etcd/ca.crt`,
    certFile: `${PKI}/apiserver-etcd-client.crt`,
    endpoints: externalEtcd.map((address) => `https://${address}:2379`),
    keyFile: `${PKI}/apiserver-etcd-client.key`,
  };
  return {
    ...withInstalledGates(release),
    kubernetesVersion: release.version,
    ...(loadBalancer !== undefined && { controlPlaneEndpoint: `${loadBalancer}:${API_PORT}` }),
    ...(externalEtcd.length > 0 && { etcd: { external } }),
    networking: PRESET_NETWORK,
  };
}
