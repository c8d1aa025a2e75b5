// The default StorageClass `standard` of minikube and of kind, each with the provisioner that makes folders for it.
import { type Addon, NAMESPACE } from './addon.ts';

const RBAC = 'rbac.authorization.k8s.io';

export function minikubeStorage(): Addon {
  const name = 'storage-provisioner';
  const containers = [{ name, image: 'gcr.io/k8s-minikube/storage-provisioner:v5' }];
  const spec = { serviceAccountName: name, hostNetwork: true, nodeSelector: { 'minikube.k8s.io/primary': 'true' }, containers };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: NAMESPACE }, spec };
  return { name, objects: [...account(name, NAMESPACE), standardClass('k8s.io/minikube-hostpath', 'Immediate'), pod] };
}

export function kindStorage(): Addon {
  const [name, namespace] = ['local-path-provisioner', 'local-path-storage'];
  const labels = { app: name };
  const spec = {
    serviceAccountName: name,
    // Simplified: the real pod lands there because it starts before the workers join.
    nodeSelector: { 'node-role.kubernetes.io/control-plane': '' },
    tolerations: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }],
    containers: [{ name, image: 'docker.io/kindest/local-path-provisioner:v20250214-acbabc1a' }],
  };
  const objects = [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
    ...account(name, namespace),
    standardClass('rancher.io/local-path', 'WaitForFirstConsumer'),
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace },
      spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
    },
  ];
  return { name, objects };
}

function standardClass(provisioner: string, volumeBindingMode: string): Addon['objects'][number] {
  const metadata = { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } };
  return { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata, provisioner, volumeBindingMode };
}

function account(name: string, namespace: string): Addon['objects'] {
  const roleRef = { apiGroup: RBAC, kind: 'ClusterRole', name: 'system:persistent-volume-provisioner' };
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace } },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name },
      roleRef,
      subjects: [{ kind: 'ServiceAccount', name, namespace }],
    },
  ];
}
