// Whole objects for an empty document, in VS Code's snippet syntax. With the proposed words, the API server accepts
// each of them.

export interface ObjectSnippet {
  readonly name: string;
  readonly purpose: string;
  readonly body: string;
}

/** In the texts below, `<1:web>` is the snippet's placeholder `${1:web}`. */
function snippet(name: string, purpose: string, ...objects: readonly string[]): ObjectSnippet {
  return {
    name,
    purpose,
    body: `${objects.join('\n---\n').replace(/<(\d:[^>]*)>/g, (_, inner: string) => `\${${inner}}`)}\n`,
  };
}

function object(apiVersion: string, kind: string, name: string, fields = ''): string {
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: <1:${name}>${fields}`;
}

function indented(text: string, spaces: number): string {
  return text.replaceAll('\n', `\n${' '.repeat(spaces)}`);
}

const server = `
containers:
  - name: <1:web>
    image: <2:nginx:1.27>
    ports:
      - containerPort: <3:80>`;

const selectorAndTemplate = `
  selector:
    matchLabels:
      app: <1:web>
  template:
    metadata:
      labels:
        app: <1:web>
    spec:${indented(server, 6)}`;

const replicated = `\nspec:\n  replicas: <4:2>${selectorAndTemplate}`;

const job = `
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: <1:hello>
          image: <2:busybox:1.36>
          command: ["sh", "-c", "<3:echo hello>"]`;

const service = `
  selector:
    app: <1:web>
  ports:
    - port: 80
      targetPort: <3:80>`;

const claimTemplate = `
          volumeMounts:
            - name: data
              mountPath: <5:/data>
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: <6:1Gi>`;

const ingress = `
spec:
  rules:
    - host: <2:web.example.com>
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: <3:web>
                port:
                  number: <4:80>`;

const networkPolicy = `
spec:
  podSelector:
    matchLabels:
      app: <2:web>
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: <3:client>
      ports:
        - port: <4:80>`;

const autoscaler = `
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: <1:web>
  minReplicas: <2:1>
  maxReplicas: <3:5>
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: <4:50>`;

const limits = `
spec:
  limits:
    - type: Container
      defaultRequest:
        cpu: <2:100m>
        memory: <3:64Mi>
      default:
        cpu: <4:500m>
        memory: <5:256Mi>`;

const rbac = 'rbac.authorization.k8s.io';
const rules = '\nrules:\n  - apiGroups: [""]\n    resources: [<2:pods>]\n    verbs: [<3:get, list, watch>]';
const claim = '\nspec:\n  accessModes: [ReadWriteOnce]\n  resources:\n    requests:\n      storage: <2:1Gi>';
const volume =
  '\nspec:\n  capacity:\n    storage: <2:1Gi>\n  accessModes: [ReadWriteOnce]\n  hostPath:\n    path: <3:/mnt/data>';
const budget = '\nspec:\n  maxUnavailable: <2:1>\n  selector:\n    matchLabels:\n      app: <1:web>';
const storageClass = '\nprovisioner: <2:kubernetes.io/no-provisioner>\nvolumeBindingMode: WaitForFirstConsumer';

function binding(kind: string): string {
  return `
roleRef:
  apiGroup: ${rbac}
  kind: ${kind}
  name: <2:pod-reader>
subjects:
  - kind: ServiceAccount
    name: <3:default>
    namespace: <4:default>`;
}

const deployment = object('apps/v1', 'Deployment', 'web', replicated);
const plainService = object('v1', 'Service', 'web', `\nspec:${service}`);

const definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: <1:widgets>.<2:example.com>
spec:
  group: <2:example.com>
  scope: Namespaced
  names:
    plural: <1:widgets>
    kind: <3:Widget>
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [<4:size>]
              properties:
                <4:size>:
                  type: <5:integer>`;

export const objectSnippets: readonly ObjectSnippet[] = [
  snippet('Deployment', 'keeps copies of a pod running', deployment),
  snippet('Deployment and Service', 'an application with an address', deployment, plainService),
  snippet(
    'Pod',
    'runs containers on one node',
    object('v1', 'Pod', 'web', `\n  labels:\n    app: <1:web>\nspec:${indented(server, 2)}`),
  ),
  snippet('Service', 'one address for several pods', plainService),
  snippet('ConfigMap', 'settings for pods', object('v1', 'ConfigMap', 'settings', '\ndata:\n  <2:COLOR>: "<3:blue>"')),
  snippet(
    'Secret',
    'passwords and keys for pods',
    object('v1', 'Secret', 'login', '\nstringData:\n  <2:password>: "<3:change-me>"'),
  ),
  snippet('Ingress', 'routes HTTP requests to Services', object('networking.k8s.io/v1', 'Ingress', 'web', ingress)),
  snippet('Job', 'runs a pod until it succeeds', object('batch/v1', 'Job', 'hello', job)),
  snippet(
    'CronJob',
    'starts Jobs on a schedule',
    object('batch/v1', 'CronJob', 'hello', `\nspec:\n  schedule: "<4:*/5 * * * *>"\n  jobTemplate:${indented(job, 4)}`),
  ),
  snippet(
    'StatefulSet',
    'pods with lasting names and disks',
    object(
      'apps/v1',
      'StatefulSet',
      'web',
      `\nspec:\n  serviceName: <1:web>\n  replicas: <4:2>${selectorAndTemplate}${claimTemplate}`,
    ),
    object('v1', 'Service', 'web', `\nspec:\n  clusterIP: None${service}`),
  ),
  snippet('DaemonSet', 'one pod on each node', object('apps/v1', 'DaemonSet', 'web', `\nspec:${selectorAndTemplate}`)),
  snippet('ReplicaSet', 'copies of a pod, without rollouts', object('apps/v1', 'ReplicaSet', 'web', replicated)),
  snippet('PersistentVolumeClaim', 'asks for a disk', object('v1', 'PersistentVolumeClaim', 'data', claim)),
  snippet('PersistentVolume', 'offers a folder of a node', object('v1', 'PersistentVolume', 'data', volume)),
  snippet('StorageClass', 'a type of disk', object('storage.k8s.io/v1', 'StorageClass', 'local', storageClass)),
  snippet('Namespace', 'a group of objects', object('v1', 'Namespace', 'team')),
  snippet('ServiceAccount', 'an identity for pods', object('v1', 'ServiceAccount', 'app')),
  snippet('Role', 'permissions in one namespace', object(`${rbac}/v1`, 'Role', 'pod-reader', rules)),
  snippet(
    'RoleBinding',
    'grants a role in one namespace',
    object(`${rbac}/v1`, 'RoleBinding', 'read-pods', binding('Role')),
  ),
  snippet('ClusterRole', 'permissions for any namespace', object(`${rbac}/v1`, 'ClusterRole', 'pod-reader', rules)),
  snippet(
    'ClusterRoleBinding',
    'grants a role everywhere',
    object(`${rbac}/v1`, 'ClusterRoleBinding', 'read-pods', binding('ClusterRole')),
  ),
  snippet(
    'NetworkPolicy',
    'limits who can reach pods',
    object('networking.k8s.io/v1', 'NetworkPolicy', 'allow-client', networkPolicy),
  ),
  snippet(
    'HorizontalPodAutoscaler',
    'scales a workload by load',
    object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', autoscaler),
  ),
  snippet('PodDisruptionBudget', 'limits evictions', object('policy/v1', 'PodDisruptionBudget', 'web', budget)),
  snippet(
    'ResourceQuota',
    'limits a namespace',
    object('v1', 'ResourceQuota', 'quota', '\nspec:\n  hard:\n    pods: "<2:10>"'),
  ),
  snippet('LimitRange', 'default requests and limits', object('v1', 'LimitRange', 'defaults', limits)),
  snippet(
    'PriorityClass',
    'ranks pods for the scheduler',
    object('scheduling.k8s.io/v1', 'PriorityClass', 'high', '\nvalue: <2:1000>'),
  ),
  snippet('CustomResourceDefinition', 'adds a kind to the API', definition),
];

/** The text that a snippet inserts if the user changes no placeholder. */
export function proposedText(body: string): string {
  return body.replace(/\\([$}\\])|\$\{\d+:|\}/g, '$1');
}

const NAME_PLACEHOLDER = /\$\{1:([^}]*)\}/g;

export function proposedName(body: string): string {
  return [...body.matchAll(NAME_PLACEHOLDER)][0]?.[1] ?? '';
}

/** The same text with another name, wherever the snippet repeats it. */
export function namedText(body: string, name: string): string {
  return proposedText(body.replace(NAME_PLACEHOLDER, () => name));
}
