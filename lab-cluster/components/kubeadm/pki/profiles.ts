// The certificates and kubeconfigs that kubeadm makes, with their subjects, uses and names.
// Models cmd/kubeadm/app/phases/certs/certlist.go and phases/kubeconfig/kubeconfig.go.
import { masked, parseCidr, printIp } from '../../../base/text/ip.ts';

/** What the certificates of one node depend on. */
export interface NodeNames {
  readonly nodeName: string;
  readonly advertiseAddress: string;
  /** `HOST:PORT` of the load balancer. */
  readonly endpoint?: string | undefined;
  /** Default: 6443. */
  readonly bindPort?: number;
  readonly serviceSubnet: string;
  readonly dnsDomain?: string;
  readonly extraNames?: readonly string[];
}

/** The paths below the folder of certificates, without `.crt`. */
export const AUTHORITIES = ['ca', 'front-proxy-ca', 'etcd/ca'] as const;
export type AuthorityName = (typeof AUTHORITIES)[number];

export interface Profile {
  readonly authority: AuthorityName;
  readonly commonName: string;
  readonly organizations?: readonly string[];
  readonly uses: readonly ('server' | 'client')[];
  /** DNS names and addresses. */
  readonly names?: readonly string[];
}

export const KUBERNETES_FOLDER = '/etc/kubernetes';
const ADMINS = 'kubeadm:cluster-admins';

export function clientProfile(
  commonName: string,
  organizations: readonly string[] = [],
  authority: AuthorityName = 'ca',
): Profile {
  return { authority, commonName, organizations, uses: ['client'] };
}

/** The paths below the folder of certificates, without `.crt`. */
export type CertificateName =
  | `apiserver${'' | '-kubelet-client' | '-etcd-client'}`
  | 'front-proxy-client'
  | `etcd/${'server' | 'peer' | 'healthcheck-client'}`;

export function certificateProfiles(node: NodeNames): Readonly<Record<CertificateName, Profile>> {
  const { nodeName, advertiseAddress } = node;
  const names = [nodeName, 'localhost', advertiseAddress, '127.0.0.1', '::1'];
  const member: Profile = { authority: 'etcd/ca', commonName: nodeName, uses: ['server', 'client'], names };
  return {
    apiserver: { authority: 'ca', commonName: 'kube-apiserver', uses: ['server'], names: apiServerNames(node) },
    'apiserver-kubelet-client': clientProfile('kube-apiserver-kubelet-client', [ADMINS]),
    'front-proxy-client': clientProfile('front-proxy-client', [], 'front-proxy-ca'),
    'etcd/server': member,
    'etcd/peer': member,
    'etcd/healthcheck-client': clientProfile('kube-etcd-healthcheck-client', [], 'etcd/ca'),
    'apiserver-etcd-client': clientProfile('kube-apiserver-etcd-client', [], 'etcd/ca'),
  };
}

/** The names of the files, without `.conf`. */
export type KubeconfigName = 'admin' | 'super-admin' | 'kubelet' | 'controller-manager' | 'scheduler';

export function kubeconfigProfiles(
  node: NodeNames,
): Readonly<Record<KubeconfigName, Profile & { readonly server: string }>> {
  const local = `https://${node.advertiseAddress}:${node.bindPort ?? 6443}`;
  const server = node.endpoint === undefined ? local : `https://${node.endpoint}`;
  return {
    admin: { server, ...clientProfile('kubernetes-admin', [ADMINS]) },
    'super-admin': { server, ...clientProfile('kubernetes-super-admin', ['system:masters']) },
    kubelet: { server, ...clientProfile(`system:node:${node.nodeName}`, ['system:nodes']) },
    'controller-manager': { server: local, ...clientProfile('system:kube-controller-manager') },
    scheduler: { server: local, ...clientProfile('system:kube-scheduler') },
  };
}

function apiServerNames(node: NodeNames): readonly string[] {
  const { nodeName, advertiseAddress, endpoint, serviceSubnet, dnsDomain = 'cluster.local', extraNames = [] } = node;
  const range = parseCidr(serviceSubnet);
  const first = range && masked(range);
  const service = first ? [printIp({ ...first, bytes: first.bytes.with(-1, (first.bytes.at(-1) ?? 0) + 1) })] : [];
  const inCluster = [
    'kubernetes',
    'kubernetes.default',
    'kubernetes.default.svc',
    `kubernetes.default.svc.${dnsDomain}`,
  ];
  const balancer = endpoint === undefined ? [] : [endpoint.replace(/:\d+$/, '')];
  return [nodeName, ...inCluster, ...service, advertiseAddress, ...balancer, ...extraNames];
}
