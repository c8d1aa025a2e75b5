// What allowed a request, or what no rule allows, and the words for both.
import type { Access } from './access.ts';

export type Permission =
  | { readonly by: 'masters' | 'AlwaysAllow' | 'Node' }
  | {
      readonly by: 'RBAC';
      readonly binding: {
        readonly kind: string;
        readonly name: string;
        readonly uid: string;
        readonly revision: number;
      };
      readonly role: { readonly kind: string; readonly name: string };
      /** Set if the binding names a group of the user. */
      readonly group: string | undefined;
    };

/** The rights of the cluster's administrator, which allow everything. */
export function isAdministrator(permission: Permission): boolean {
  return permission.by === 'RBAC'
    ? permission.role.name === 'cluster-admin' &&
        /^(?:kubeadm:cluster-admins|system:masters)$/.test(permission.group ?? '')
    : permission.by === 'masters';
}

export function permissionText(permission: Permission, user: string): string {
  switch (permission.by) {
    case 'masters':
      return 'group system:masters may do everything';
    case 'AlwaysAllow':
      return 'the mode AlwaysAllow allows every request';
    case 'Node':
      return 'a kubelet may do this for its own node';
    case 'RBAC': {
      const { binding, role, group } = permission;
      return `${binding.kind} ${binding.name} gives ${group === undefined ? userText(user) : `group ${group}`} the ${role.kind} ${role.name}`;
    }
  }
}

export function denialText(access: Access): string {
  return `no role allows ${userText(access.user.name)} to ${accessText(access)}`;
}

/** `list pods in namespace default` */
export function accessText({ verb, isResource, path, resource, subresource, namespace, name }: Access): string {
  if (!isResource) return `${verb} ${path}`;
  const what = `${resource}${subresource && `/${subresource}`}${name && ` "${name}"`}`;
  return `${verb} ${what} ${namespace === '' ? 'at the cluster scope' : `in namespace ${namespace}`}`;
}

export function userText(user: string): string {
  return user.replace(
    /^system:serviceaccount:([^:]+):/,
    (_, namespace) => `ServiceAccount ${namespace === 'default' ? '' : `${namespace}/`}`,
  );
}
