// The default StorageClass of minikube, of kind and of the preset cka, each with the provisioner that makes folders for
// it.
import { type Addon, NAMESPACE } from './addon.ts';

const RBAC = 'rbac.authorization.k8s.io';

export function minikubeStorage(): Addon {
  const name = 'storage-provisioner';
  const containers = [{ name, image: 'gcr.io/k8s-minikube/storage-provisioner:v5' }];
  const spec = {
    serviceAccountName: name,
    hostNetwork: true,
    nodeSelector: { 'minikube.k8s.io/primary': 'true' },
    containers,
  };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace: NAMESPACE }, spec };
  return {
    name,
    objects: [...account(name, NAMESPACE), defaultClass('standard', 'k8s.io/minikube-hostpath', 'Immediate'), pod],
  };
}

export function kindStorage(): Addon {
  return localPathProvisioner('standard');
}

/**
 * Simplified: it runs kind's image of the provisioner. Its binding has its own name, so that a user can apply Rancher's
 * manifest over it.
 */
export function localPathStorage(): Addon {
  return localPathProvisioner('local-path', 'local-path-storage');
}

function localPathProvisioner(className: string, binding?: string): Addon {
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
    ...account(name, namespace, binding),
    defaultClass(className, 'rancher.io/local-path', 'WaitForFirstConsumer'),
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace },
      spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
    },
  ];
  return { name, objects };
}

function defaultClass(name: string, provisioner: string, volumeBindingMode: string): Addon['objects'][number] {
  const metadata = { name, annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } };
  return { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata, provisioner, volumeBindingMode };
}

function account(name: string, namespace: string, binding = name): Addon['objects'] {
  const roleRef = { apiGroup: RBAC, kind: 'ClusterRole', name: 'system:persistent-volume-provisioner' };
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace } },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: { name: binding },
      roleRef,
      subjects: [{ kind: 'ServiceAccount', name, namespace }],
    },
  ];
}
