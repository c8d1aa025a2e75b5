// The static pods of a control plane, as the manifests that kubeadm writes to its node.
// Models cmd/kubeadm/app/phases/controlplane/manifests.go and etcd/local.go.
import type { Release } from '../../../api/shared/releases/release.ts';
import {
  type ClusterConfiguration,
  type ComponentSettings,
  DEFAULT_CONFIGURATION,
  type ExtraVolume,
} from './cluster-configuration.ts';
import { byName, manifestText, type StaticPod } from './manifest-text.ts';

/** A node of the control plane, with the address that it advertises. */
export interface Endpoint {
  readonly name: string;
  readonly address: string;
  /** Of its API server. Absent: 6443. */
  readonly port?: number;
}

/** The configuration, with the release of the kubeadm that reads it. */
type Setup = ClusterConfiguration & { readonly kubeadm: Release };

const LOCAL = '127.0.0.1';

export function controlPlaneImages(release: Release): readonly string[] {
  const cluster = { ...DEFAULT_CONFIGURATION, kubernetesVersion: release.version };
  return ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map((name) =>
    imageOf(name, cluster, release),
  );
}

/** `members`: the nodes with a member of etcd. An API server beside a member uses only that one. */
export function controlPlaneComponents(
  configuration: ClusterConfiguration,
  node: Endpoint,
  members: readonly Endpoint[],
  kubeadm: Release,
): readonly StaticPod[] {
  const cluster = { ...configuration, kubeadm };
  const member = cluster.etcd.local === undefined ? [] : [etcd(cluster, node, members)];
  return [...member, apiServer(cluster, node), controllerManager(cluster), scheduler(cluster)];
}

/**
 * etcd, CoreDNS and pause have the tags that are built into kubeadm. Simplified: it has no older etcd for an older
 * cluster.
 */
export function imageOf(
  name: string,
  { imageRepository, kubernetesVersion }: ClusterConfiguration,
  kubeadm: Release,
): string {
  const tags: Readonly<Record<string, string>> = kubeadm.table.images;
  const folder = name === 'coredns' && imageRepository === DEFAULT_CONFIGURATION.imageRepository ? 'coredns/' : '';
  return `${imageRepository}/${folder}${name}:${tags[name] ?? kubernetesVersion}`;
}

export function manifestOf(component: StaticPod): string {
  return manifestText(component);
}

function etcd(cluster: Setup, { name: nodeName, address }: Endpoint, etcdMembers: readonly Endpoint[]): StaticPod {
  const {
    certificatesDir: pki,
    etcd: { local },
  } = cluster;
  const etcdDataDir = local?.dataDir ?? '';
  const flags = {
    'advertise-client-urls': `https://${address}:2379`,
    'cert-file': `${pki}/etcd/server.crt`,
    'client-cert-auth': 'true',
    'data-dir': etcdDataDir,
    'feature-gates': 'InitialCorruptCheck=true',
    'initial-advertise-peer-urls': `https://${address}:2380`,
    'initial-cluster': etcdMembers.map((member) => `${member.name}=https://${member.address}:2380`).join(','),
    'key-file': `${pki}/etcd/server.key`,
    'listen-client-urls': `https://${LOCAL}:2379,https://${address}:2379`,
    'listen-metrics-urls': `http://${LOCAL}:2381`,
    'listen-peer-urls': `https://${address}:2380`,
    name: nodeName,
    'peer-cert-file': `${pki}/etcd/peer.crt`,
    'peer-client-cert-auth': 'true',
    'peer-key-file': `${pki}/etcd/peer.key`,
    'peer-trusted-ca-file': `${pki}/etcd/ca.crt`,
    'snapshot-count': '10000',
    'trusted-ca-file': `${pki}/etcd/ca.crt`,
    'watch-progress-notify-interval': '5s',
  };
  return {
    ...common('etcd', cluster, local, flags),
    annotation: { name: 'kubeadm.kubernetes.io/etcd.advertise-client-urls', value: flags['advertise-client-urls'] },
    cpu: '100m',
    memory: '100Mi',
    mounts: merged([folder('etcd-data', etcdDataDir), folder('etcd-certs', `${pki}/etcd`)], local?.extraVolumes),
    probes: { host: LOCAL, port: 2381, scheme: 'HTTP', liveness: '/livez', readiness: '/readyz', startup: '/readyz' },
  };
}

function apiServer(cluster: Setup, { address, port = 6443 }: Endpoint): StaticPod {
  const {
    certificatesDir: pki,
    networking: { dnsDomain, serviceSubnet },
    etcd: { external },
  } = cluster;
  const flags = {
    'advertise-address': address,
    'allow-privileged': 'true',
    'authorization-mode': 'Node,RBAC',
    'client-ca-file': `${pki}/ca.crt`,
    'enable-admission-plugins': 'NodeRestriction',
    'enable-bootstrap-token-auth': 'true',
    'etcd-cafile': external?.caFile ?? `${pki}/etcd/ca.crt`,
    'etcd-certfile': external?.certFile ?? `${pki}/apiserver-etcd-client.crt`,
    'etcd-keyfile': external?.keyFile ?? `${pki}/apiserver-etcd-client.key`,
    'etcd-servers': external?.endpoints.join(',') ?? `https://${LOCAL}:2379`,
    'kubelet-client-certificate': `${pki}/apiserver-kubelet-client.crt`,
    'kubelet-client-key': `${pki}/apiserver-kubelet-client.key`,
    'kubelet-preferred-address-types': 'InternalIP,ExternalIP,Hostname',
    'proxy-client-cert-file': `${pki}/front-proxy-client.crt`,
    'proxy-client-key-file': `${pki}/front-proxy-client.key`,
    'requestheader-allowed-names': 'front-proxy-client',
    'requestheader-client-ca-file': `${pki}/front-proxy-ca.crt`,
    'requestheader-extra-headers-prefix': 'X-Remote-Extra-',
    'requestheader-group-headers': 'X-Remote-Group',
    'requestheader-username-headers': 'X-Remote-User',
    'secure-port': String(port),
    'service-account-issuer': `https://kubernetes.default.svc.${dnsDomain}`,
    'service-account-key-file': `${pki}/sa.pub`,
    'service-account-signing-key-file': `${pki}/sa.key`,
    'service-cluster-ip-range': serviceSubnet,
    'tls-cert-file': `${pki}/apiserver.crt`,
    'tls-private-key-file': `${pki}/apiserver.key`,
  };
  return {
    ...common('kube-apiserver', cluster, cluster.apiServer, flags),
    annotation: {
      name: 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint',
      value: `${address}:${port}`,
    },
    cpu: '250m',
    mounts: merged(certificateMounts(pki), cluster.apiServer.extraVolumes).toSorted(byName),
    probes: { host: address, port, scheme: 'HTTPS', liveness: '/livez', readiness: '/readyz', startup: '/livez' },
  };
}

function controllerManager(cluster: Setup): StaticPod {
  const {
    certificatesDir: pki,
    networking: { podSubnet, serviceSubnet },
    clusterName,
  } = cluster;
  const kubeconfig = '/etc/kubernetes/controller-manager.conf';
  const flags = {
    ...clientFlags(kubeconfig),
    ...(podSubnet !== undefined && {
      'allocate-node-cidrs': 'true',
      'cluster-cidr': podSubnet,
      'service-cluster-ip-range': serviceSubnet,
    }),
    'client-ca-file': `${pki}/ca.crt`,
    'cluster-name': clusterName,
    'cluster-signing-cert-file': `${pki}/ca.crt`,
    'cluster-signing-key-file': `${pki}/ca.key`,
    controllers: '*,bootstrapsigner,tokencleaner',
    'requestheader-client-ca-file': `${pki}/front-proxy-ca.crt`,
    'root-ca-file': `${pki}/ca.crt`,
    'service-account-private-key-file': `${pki}/sa.key`,
    'use-service-account-credentials': 'true',
  };
  const plugins = folder('flexvolume-dir', '/usr/libexec/kubernetes/kubelet-plugins/volume/exec');
  const mounts = [
    ...certificateMounts(pki),
    ...(cluster.kubeadm.has('KubeadmWithoutFlexVolumes') ? [] : [plugins]),
    kubeconfigMount(kubeconfig),
  ];
  return {
    ...common('kube-controller-manager', cluster, cluster.controllerManager, flags),
    cpu: '200m',
    mounts: merged(mounts, cluster.controllerManager.extraVolumes).toSorted(byName),
    probes: { host: LOCAL, port: 10257, scheme: 'HTTPS', liveness: '/healthz', startup: '/healthz' },
  };
}

function scheduler(cluster: Setup): StaticPod {
  const kubeconfig = '/etc/kubernetes/scheduler.conf';
  return {
    ...common('kube-scheduler', cluster, cluster.scheduler, clientFlags(kubeconfig)),
    cpu: '100m',
    mounts: merged([kubeconfigMount(kubeconfig)], cluster.scheduler.extraVolumes).toSorted(byName),
    probes: { host: LOCAL, port: 10259, scheme: 'HTTPS', liveness: '/livez', readiness: '/readyz', startup: '/livez' },
  };
}

function common(
  name: string,
  cluster: Setup,
  extras: ComponentSettings | undefined,
  flags: Readonly<Record<string, string>>,
): Pick<StaticPod, 'name' | 'image' | 'flags'> {
  const own = Object.entries(flags).map(([flag, value]) => ({ name: flag, value }));
  const all = merged(own.toSorted(byName), extras?.extraArgs);
  const { kubeadm } = cluster;
  return {
    name,
    image: imageOf(name, cluster, kubeadm),
    flags: kubeadm.has('KubeadmUnsortedExtraArgs') ? all : all.toSorted(byName),
  };
}

/** An extra flag or volume replaces the usual one of its name. */
function merged<T extends { readonly name: string }>(own: readonly T[], extra: readonly T[] = []): readonly T[] {
  return [...own.filter(({ name }) => !extra.some((each) => each.name === name)), ...extra];
}

function clientFlags(kubeconfig: string): Readonly<Record<string, string>> {
  return {
    'authentication-kubeconfig': kubeconfig,
    'authorization-kubeconfig': kubeconfig,
    'bind-address': LOCAL,
    kubeconfig,
    'leader-elect': 'true',
  };
}

function certificateMounts(pki: string): readonly ExtraVolume[] {
  return Object.entries({
    'ca-certs': '/etc/ssl/certs',
    'etc-ca-certificates': '/etc/ca-certificates',
    'k8s-certs': pki,
    'usr-local-share-ca-certificates': '/usr/local/share/ca-certificates',
    'usr-share-ca-certificates': '/usr/share/ca-certificates',
  }).map(([name, path]) => ({ ...folder(name, path), readOnly: true }));
}

function kubeconfigMount(path: string): ExtraVolume {
  return { name: 'kubeconfig', hostPath: path, mountPath: path, readOnly: true, pathType: 'FileOrCreate' };
}

function folder(name: string, path: string): ExtraVolume {
  return { name, hostPath: path, mountPath: path, pathType: 'DirectoryOrCreate' };
}
