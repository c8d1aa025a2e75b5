// The user as which a component of the cluster sends its requests: a service account in kube-system.
import type { UserInfo } from '../../api/shared/requests/request.ts';

export function componentUser(account: string): UserInfo {
  return {
    name: `system:serviceaccount:kube-system:${account}`,
    groups: ['system:serviceaccounts', 'system:serviceaccounts:kube-system', 'system:authenticated'],
  };
}
