// The static pods of a control plane, as the manifests that kubeadm writes to its node.
// Models cmd/kubeadm/app/phases/controlplane/manifests.go and etcd/local.go.
// Simplified: the flags show how real components are configured. Only `--admission-control-config-file`,
// `--data-dir` and `--quota-backend-bytes` have an effect.
import { RELEASE } from '../../api/shared/requests/release.ts';
import type { Machine } from '../../base/sim/machine.ts';

interface Component {
  readonly name: string;
  readonly tag: string;
  readonly cpu: string;
  readonly memory?: string;
  readonly flags: readonly string[];
  /** The folders of the machine that it uses. */
  readonly folders: Readonly<Record<string, string>>;
  readonly probes: Probes;
}

interface Probes {
  readonly host: string;
  readonly port: number;
  readonly scheme: 'HTTP' | 'HTTPS';
  readonly liveness: string;
  readonly readiness?: string;
}

const PKI = '/etc/kubernetes/pki';
const LOCAL = '127.0.0.1';

const CERTIFICATES = { 'ca-certs': '/etc/ssl/certs', 'k8s-certs': PKI };

const ETCD_TAG = '3.6.5-0';

export const CONTROL_PLANE_IMAGES: readonly string[] = [
  imageOf({ name: 'etcd', tag: ETCD_TAG }),
  ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].map((name) => imageOf({ name, tag: RELEASE })),
];

/** `members`: the machines with a member of etcd. An API server beside a member uses only that one. */
export function controlPlaneComponents(machine: Machine, members: readonly Machine[]): readonly Component[] {
  const isStacked = members.includes(machine);
  const servers = isStacked ? [LOCAL] : members.map(({ address }) => address);
  return [...(isStacked ? [etcd(machine, members)] : []), apiServer(machine.address, servers), controllerManager, scheduler];
}

function etcd({ name: node, address }: Machine, members: readonly Machine[]): Component {
  return {
    name: 'etcd',
    tag: ETCD_TAG,
    cpu: '100m',
    memory: '100Mi',
    flags: [
      `advertise-client-urls=https://${address}:2379`,
      `cert-file=${PKI}/etcd/server.crt`,
      'client-cert-auth=true',
      'data-dir=/var/lib/etcd',
      'feature-gates=InitialCorruptCheck=true',
      `initial-advertise-peer-urls=https://${address}:2380`,
      `initial-cluster=${members.map((member) => `${member.name}=https://${member.address}:2380`).join(',')}`,
      `key-file=${PKI}/etcd/server.key`,
      `listen-client-urls=https://${LOCAL}:2379,https://${address}:2379`,
      `listen-metrics-urls=http://${LOCAL}:2381`,
      `listen-peer-urls=https://${address}:2380`,
      `name=${node}`,
      `trusted-ca-file=${PKI}/etcd/ca.crt`,
      'watch-progress-notify-interval=5s',
    ],
    folders: { 'etcd-certs': `${PKI}/etcd`, 'etcd-data': '/var/lib/etcd' },
    probes: { host: LOCAL, port: 2381, scheme: 'HTTP', liveness: '/livez', readiness: '/readyz' },
  };
}

function apiServer(address: string, etcdServers: readonly string[]): Component {
  return {
    name: 'kube-apiserver',
    tag: RELEASE,
    cpu: '250m',
    flags: [
      `advertise-address=${address}`,
      'allow-privileged=true',
      'authorization-mode=Node,RBAC',
      `client-ca-file=${PKI}/ca.crt`,
      'enable-admission-plugins=NodeRestriction',
      'enable-bootstrap-token-auth=true',
      `etcd-cafile=${PKI}/etcd/ca.crt`,
      `etcd-certfile=${PKI}/apiserver-etcd-client.crt`,
      `etcd-keyfile=${PKI}/apiserver-etcd-client.key`,
      `etcd-servers=${etcdServers.map((server) => `https://${server}:2379`).join(',')}`,
      'secure-port=6443',
      'service-account-issuer=https://kubernetes.default.svc.cluster.local',
      `service-account-key-file=${PKI}/sa.pub`,
      `service-account-signing-key-file=${PKI}/sa.key`,
      'service-cluster-ip-range=10.96.0.0/16',
      `tls-cert-file=${PKI}/apiserver.crt`,
      `tls-private-key-file=${PKI}/apiserver.key`,
    ],
    folders: CERTIFICATES,
    probes: { host: address, port: 6443, scheme: 'HTTPS', liveness: '/livez', readiness: '/readyz' },
  };
}

const controllerManager: Component = {
  name: 'kube-controller-manager',
  tag: RELEASE,
  cpu: '200m',
  flags: [
    'allocate-node-cidrs=true',
    `bind-address=${LOCAL}`,
    'cluster-cidr=10.244.0.0/16',
    `cluster-signing-cert-file=${PKI}/ca.crt`,
    `cluster-signing-key-file=${PKI}/ca.key`,
    'controllers=*,bootstrapsigner,tokencleaner',
    'kubeconfig=/etc/kubernetes/controller-manager.conf',
    'leader-elect=true',
    `root-ca-file=${PKI}/ca.crt`,
    `service-account-private-key-file=${PKI}/sa.key`,
    'service-cluster-ip-range=10.96.0.0/16',
    'use-service-account-credentials=true',
  ],
  folders: CERTIFICATES,
  probes: { host: LOCAL, port: 10257, scheme: 'HTTPS', liveness: '/healthz' },
};

const scheduler: Component = {
  name: 'kube-scheduler',
  tag: RELEASE,
  cpu: '100m',
  flags: [`bind-address=${LOCAL}`, 'kubeconfig=/etc/kubernetes/scheduler.conf', 'leader-elect=true'],
  folders: { kubeconfig: '/etc/kubernetes' },
  probes: { host: LOCAL, port: 10259, scheme: 'HTTPS', liveness: '/livez', readiness: '/readyz' },
};

function imageOf({ name, tag }: Pick<Component, 'name' | 'tag'>): string {
  return `registry.k8s.io/${name}:${tag}`;
}

export function manifestOf(component: Component): string {
  const { name, cpu, memory, flags, folders } = component;
  const volumes = Object.entries(folders);
  const mounts = volumes.map(([volume, path]) => `\n    - { mountPath: ${path}, name: ${volume} }`).join('');
  const paths = volumes.map(([volume, path]) => `\n  - { hostPath: { path: ${path}, type: DirectoryOrCreate }, name: ${volume} }`).join('');
  return `apiVersion: v1
kind: Pod
metadata:
  labels:
    component: ${name}
    tier: control-plane
  name: ${name}
  namespace: kube-system
spec:
  containers:
  - command:
    - ${name}
${flags.map((flag) => `    - --${flag}\n`).join('')}    image: ${imageOf(component)}
    imagePullPolicy: IfNotPresent
    name: ${name}
${probesOf(component.probes)}    resources:
      requests:
        cpu: ${cpu}${memory === undefined ? '' : `\n        memory: ${memory}`}
    volumeMounts:${mounts}
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  securityContext:
    seccompProfile:
      type: RuntimeDefault
  volumes:${paths}
`;
}

function probesOf({ host, port, scheme, liveness, readiness }: Probes): string {
  const probe = (name: string, path: string, rest: string): string => `    ${name}:
      httpGet: { host: ${host}, path: ${path}, port: ${port}, scheme: ${scheme} }
      ${rest}
      timeoutSeconds: 15
`;
  return [
    probe('livenessProbe', liveness, 'failureThreshold: 8\n      initialDelaySeconds: 10\n      periodSeconds: 10'),
    readiness === undefined ? '' : probe('readinessProbe', readiness, 'failureThreshold: 3\n      periodSeconds: 1'),
    probe('startupProbe', liveness, 'failureThreshold: 24\n      initialDelaySeconds: 10\n      periodSeconds: 10'),
  ].join('');
}
