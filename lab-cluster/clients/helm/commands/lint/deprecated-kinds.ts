// The old versions of kinds about which `helm lint` warns. Simplified: kinds that charts do not create, such as
// reviews, are missing.

/** The version and its kinds, the minor releases that deprecated and removed them, and the version to use. */
const DEPRECATED: readonly (readonly [string, string, number, number | undefined, string])[] = [
  ['extensions/v1beta1', 'Deployment DaemonSet ReplicaSet', 8, 16, 'apps/v1'],
  ['extensions/v1beta1', 'NetworkPolicy', 9, 16, 'networking.k8s.io/v1'],
  ['extensions/v1beta1', 'Ingress', 14, 22, 'networking.k8s.io/v1'],
  ['apps/v1beta1', 'Deployment StatefulSet', 8, 16, 'apps/v1'],
  ['apps/v1beta2', 'Deployment StatefulSet DaemonSet ReplicaSet', 9, 16, 'apps/v1'],
  ['networking.k8s.io/v1beta1', 'Ingress', 19, 22, 'networking.k8s.io/v1'],
  ['networking.k8s.io/v1beta1', 'IngressClass', 19, 22, 'networking.k8s.io/v1 IngressClassList'],
  ['policy/v1beta1', 'PodDisruptionBudget', 21, 25, 'policy/v1'],
  ['batch/v1beta1', 'CronJob', 21, 25, 'batch/v1'],
  [
    'rbac.authorization.k8s.io/v1beta1',
    'Role ClusterRole RoleBinding ClusterRoleBinding',
    17,
    22,
    'rbac.authorization.k8s.io/v1',
  ],
  [
    'admissionregistration.k8s.io/v1beta1',
    'MutatingWebhookConfiguration ValidatingWebhookConfiguration',
    16,
    22,
    'admissionregistration.k8s.io/v1',
  ],
  ['storage.k8s.io/v1beta1', 'StorageClass CSIDriver', 19, 22, 'storage.k8s.io/v1'],
  ['scheduling.k8s.io/v1beta1', 'PriorityClass', 14, 22, 'scheduling.k8s.io/v1'],
  ['discovery.k8s.io/v1beta1', 'EndpointSlice', 21, 25, 'discovery.k8s.io/v1'],
  ['v1', 'Endpoints', 33, undefined, 'discovery.k8s.io/v1 EndpointSlice'],
];

export function deprecationOf(apiVersion: string, kind: string, kubeMinor: number): string | undefined {
  const row = DEPRECATED.find(
    ([version, kinds, since]) => version === apiVersion && kinds.split(' ').includes(kind) && kubeMinor >= since,
  );
  if (row === undefined) return undefined;
  const [, , since, removed, successor] = row;
  const end = removed === undefined ? '' : `, unavailable in v1.${removed}+`;
  return `${apiVersion} ${kind} is deprecated in v1.${since}+${end}; use ${successor.includes(' ') ? successor : `${successor} ${kind}`}`;
}
