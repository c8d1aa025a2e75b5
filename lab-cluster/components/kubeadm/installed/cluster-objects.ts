// The objects that kubeadm leaves in a cluster: its configuration, that of the kubelets, cluster-info, and the rights
// for joining.
import { EXCLUDE_FROM_BALANCERS } from '../../../api/core/node/labels.ts';
import { CLUSTER_INFO } from '../../../api/core/secret/bootstrap-token.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import { base64OfLatin } from '../../../base/text/base64.ts';
import { type Addon, NAMESPACE } from '../../addons/addon.ts';
import type { ClusterConfiguration } from './cluster-configuration.ts';

export type Objects = Addon['objects'];

export const TOKEN_HOLDERS = 'system:bootstrappers:kubeadm:default-node-token';
export const CONTROL_PLANE_ROLE = 'node-role.kubernetes.io/control-plane';
export const CONTROL_PLANE_LABELS = { [CONTROL_PLANE_ROLE]: '', [EXCLUDE_FROM_BALANCERS]: '' };
export const CONTROL_PLANE_TAINTS = [{ key: CONTROL_PLANE_ROLE, effect: 'NoSchedule' }] as const;

const RBAC = 'rbac.authorization.k8s.io';
const apiVersion = `${RBAC}/v1`;
const NODES = 'system:nodes';
const CERTIFICATES = 'system:certificates.k8s.io:certificatesigningrequests';

const group = (name: string): object => ({ apiGroup: RBAC, kind: 'Group', name });

export function configurationObjects(cluster: ClusterConfiguration): Objects {
  const metadata = { name: 'kubeadm-config', namespace: NAMESPACE };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { ClusterConfiguration: yamlText(cluster) } },
    ...readersOf('kubeadm:nodes-kubeadm-config', 'configmaps', metadata, [group(TOKEN_HOLDERS), group(NODES)]),
  ];
}

export function kubeletObjects(kubelet: string): Objects {
  const metadata = { name: 'kubelet-config', namespace: NAMESPACE };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { kubelet } },
    ...readersOf('kubeadm:kubelet-config', 'configmaps', metadata, [group(NODES), group(TOKEN_HOLDERS)]),
  ];
}

/** A token lets a new kubelet ask for a certificate, and the request is approved. */
export function joiningRights(kubeadm: Release): Objects {
  const binding = (name: string, role: string, members: string): Objects[number] => ({
    apiVersion,
    kind: 'ClusterRoleBinding',
    metadata: { name: `kubeadm:${name}` },
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: role },
    subjects: [group(members)],
  });
  const rules = [{ apiGroups: [''], resources: ['nodes'], verbs: ['get'] }];
  const subjects = [{ apiGroup: RBAC, kind: 'User', name: 'kube-apiserver-kubelet-client' }];
  return [
    { apiVersion, kind: 'ClusterRole', metadata: { name: 'kubeadm:get-nodes' }, rules },
    binding('get-nodes', 'kubeadm:get-nodes', TOKEN_HOLDERS),
    binding('kubelet-bootstrap', 'system:node-bootstrapper', TOKEN_HOLDERS),
    binding('node-autoapprove-bootstrap', `${CERTIFICATES}:nodeclient`, TOKEN_HOLDERS),
    binding('node-autoapprove-certificate-rotation', `${CERTIFICATES}:selfnodeclient`, NODES),
    ...(kubeadm.has('KubeadmKubeletClientRole')
      ? [{ ...binding('apiserver-kubelet-client', 'system:kubelet-api-admin', ''), subjects }]
      : []),
  ];
}

/** Everyone may read it, also without credentials. */
export function clusterInfoObjects(server: string, authority: string): Objects {
  const metadata = { name: CLUSTER_INFO, namespace: 'kube-public' };
  const clusters = [{ cluster: { 'certificate-authority-data': base64OfLatin(authority), server }, name: '' }];
  const kubeconfig = yamlText({
    apiVersion: 'v1',
    clusters,
    contexts: null,
    'current-context': '',
    kind: 'Config',
    users: null,
  });
  const anonymous = { apiGroup: RBAC, kind: 'User', name: 'system:anonymous' };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { kubeconfig } },
    ...readersOf('kubeadm:bootstrap-signer-clusterinfo', 'configmaps', metadata, [anonymous]),
  ];
}

/** A Role and its binding, with which the subjects may get one object. */
export function readersOf(
  name: string,
  resource: string,
  object: { name: string; namespace: string },
  subjects: readonly object[],
): Objects {
  const metadata = { name, namespace: object.namespace };
  return [
    {
      apiVersion,
      kind: 'Role',
      metadata,
      rules: [{ apiGroups: [''], resourceNames: [object.name], resources: [resource], verbs: ['get'] }],
    },
    { apiVersion, kind: 'RoleBinding', metadata, roleRef: { apiGroup: RBAC, kind: 'Role', name }, subjects },
  ];
}

export const tokenHolders = group(TOKEN_HOLDERS);
