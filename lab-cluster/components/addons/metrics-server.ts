// The metrics server, which answers `kubectl top` and autoscalers. Models the manifests of
// kubernetes-sigs/metrics-server v0.8.0.
import { type Addon, NAMESPACE, serviceAccount } from './addon.ts';

const name = 'metrics-server';
const labels = { 'k8s-app': name };
const RBAC = 'rbac.authorization.k8s.io/v1';
const RBAC_GROUP = 'rbac.authorization.k8s.io';
const subjects = [{ kind: 'ServiceAccount', name, namespace: NAMESPACE }];
const READ = ['get', 'list', 'watch'];

const roles: Addon['objects'] = [
  {
    apiVersion: RBAC,
    kind: 'ClusterRole',
    metadata: {
      name: 'system:aggregated-metrics-reader',
      labels: {
        ...labels,
        'rbac.authorization.k8s.io/aggregate-to-admin': 'true',
        'rbac.authorization.k8s.io/aggregate-to-edit': 'true',
        'rbac.authorization.k8s.io/aggregate-to-view': 'true',
      },
    },
    rules: [{ apiGroups: ['metrics.k8s.io'], resources: ['pods', 'nodes'], verbs: READ }],
  },
  {
    apiVersion: RBAC,
    kind: 'ClusterRole',
    metadata: { name: 'system:metrics-server', labels },
    rules: [
      { apiGroups: [''], resources: ['nodes/metrics'], verbs: ['get'] },
      { apiGroups: [''], resources: ['pods', 'nodes'], verbs: READ },
    ],
  },
  {
    apiVersion: RBAC,
    kind: 'RoleBinding',
    metadata: { name: 'metrics-server-auth-reader', namespace: NAMESPACE, labels },
    roleRef: { apiGroup: RBAC_GROUP, kind: 'Role', name: 'extension-apiserver-authentication-reader' },
    subjects,
  },
  ...[
    ['metrics-server:system:auth-delegator', 'system:auth-delegator'] as const,
    ['system:metrics-server', 'system:metrics-server'] as const,
  ].map(([binding, role]) => ({
    apiVersion: RBAC,
    kind: 'ClusterRoleBinding',
    metadata: { name: binding, labels },
    roleRef: { apiGroup: RBAC_GROUP, kind: 'ClusterRole', name: role },
    subjects,
  })),
];

const probe = (path: string): object => ({
  failureThreshold: 3,
  httpGet: { path, port: 'https', scheme: 'HTTPS' },
  periodSeconds: 10,
});

const podSpec = {
  containers: [
    {
      name,
      image: 'registry.k8s.io/metrics-server/metrics-server:v0.8.0',
      imagePullPolicy: 'IfNotPresent',
      args: [
        '--cert-dir=/tmp',
        '--secure-port=10250',
        '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
        '--kubelet-use-node-status-port',
        '--metric-resolution=15s',
      ],
      ports: [{ name: 'https', containerPort: 10_250, protocol: 'TCP' }],
      livenessProbe: probe('/livez'),
      readinessProbe: { ...probe('/readyz'), initialDelaySeconds: 20 },
      resources: { requests: { cpu: '100m', memory: '200Mi' } },
      securityContext: {
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'] },
        readOnlyRootFilesystem: true,
        runAsNonRoot: true,
        runAsUser: 1000,
        seccompProfile: { type: 'RuntimeDefault' },
      },
      volumeMounts: [{ name: 'tmp-dir', mountPath: '/tmp' }],
    },
  ],
  nodeSelector: { 'kubernetes.io/os': 'linux' },
  priorityClassName: 'system-cluster-critical',
  serviceAccountName: name,
  volumes: [{ name: 'tmp-dir', emptyDir: {} }],
};

export const metricsServer: Addon = {
  name,
  objects: [
    { ...serviceAccount(name), metadata: { name, namespace: NAMESPACE, labels } },
    ...roles,
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, namespace: NAMESPACE, labels },
      spec: {
        ports: [{ name: 'https', appProtocol: 'https', port: 443, protocol: 'TCP', targetPort: 'https' }],
        selector: labels,
      },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace: NAMESPACE, labels },
      spec: {
        selector: { matchLabels: labels },
        strategy: { rollingUpdate: { maxUnavailable: 0 } },
        template: { metadata: { labels }, spec: podSpec },
      },
    },
    {
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: { name: 'v1beta1.metrics.k8s.io', labels },
      spec: {
        group: 'metrics.k8s.io',
        groupPriorityMinimum: 100,
        insecureSkipTLSVerify: true,
        service: { name, namespace: NAMESPACE },
        version: 'v1beta1',
        versionPriority: 100,
      },
    },
  ],
};
