// kube-proxy on every node. Models cmd/kubeadm/app/phases/addons/proxy/manifests.go.
import { gatesYaml } from '../../api/shared/releases/gate-texts.ts';
import type { Release } from '../../api/shared/releases/release.ts';
import { type Addon, NAMESPACE, serviceAccount } from './addon.ts';

const name = 'kube-proxy';
const labels = { 'k8s-app': name };
const API_SERVER = '10.0.0.10';
const FOLDER = '/var/lib/kube-proxy';

const configuration = (release: Release): string => `apiVersion: kubeproxy.config.k8s.io/v1alpha1
bindAddress: 0.0.0.0
clientConnection:
  kubeconfig: ${FOLDER}/kubeconfig.conf
clusterCIDR: 10.244.0.0/16
${gatesYaml(release.switches)}iptables:
  minSyncPeriod: 1s
  syncPeriod: 30s
ipvs:
  scheduler: ""
  strictARP: false
kind: KubeProxyConfiguration
mode: ${release.has('ExplicitProxyMode') ? 'iptables' : '""'}
`;

const kubeconfig = (server: string): string => `apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
    server: https://${server}:6443
  name: default
contexts:
- context:
    cluster: default
    namespace: default
    user: default
  name: default
current-context: default
users:
- name: default
  user:
    tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
`;

const podSpec = ({ version }: Release): object => ({
  priorityClassName: 'system-node-critical',
  containers: [
    {
      name,
      image: `registry.k8s.io/kube-proxy:${version}`,
      imagePullPolicy: 'IfNotPresent',
      command: ['/usr/local/bin/kube-proxy', `--config=${FOLDER}/config.conf`, '--hostname-override=$(NODE_NAME)'],
      securityContext: { privileged: true },
      env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
      volumeMounts: [
        { name, mountPath: FOLDER },
        { name: 'xtables-lock', mountPath: '/run/xtables.lock', readOnly: false },
        { name: 'lib-modules', mountPath: '/lib/modules', readOnly: true },
      ],
    },
  ],
  hostNetwork: true,
  serviceAccountName: name,
  volumes: [
    { name, configMap: { name } },
    { name: 'xtables-lock', hostPath: { path: '/run/xtables.lock', type: 'FileOrCreate' } },
    { name: 'lib-modules', hostPath: { path: '/lib/modules' } },
  ],
  tolerations: [{ operator: 'Exists' }],
  nodeSelector: { 'kubernetes.io/os': 'linux' },
});

/** `server`: the address of the API server, or of the load balancer in front of several. */
export const kubeProxy = (release: Release, server = API_SERVER): Addon => ({
  name,
  objects: [
    serviceAccount(name),
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name, namespace: NAMESPACE, labels: { app: name } },
      data: { 'config.conf': configuration(release), 'kubeconfig.conf': kubeconfig(server) },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name, namespace: NAMESPACE, labels },
      spec: {
        selector: { matchLabels: labels },
        updateStrategy: { type: 'RollingUpdate' },
        template: { metadata: { labels }, spec: podSpec(release) },
      },
    },
  ],
});
