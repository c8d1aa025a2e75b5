// Writes a kubeconfig with one cluster and one user, as kubeadm does.
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import { base64OfLatin } from '../../../base/text/base64.ts';
import type { KeyPair } from '../../client/credentials/certificate-files.ts';

export interface KubeconfigParts {
  readonly server: string;
  /** PEM. */
  readonly authority: string;
  readonly userName: string;
  /** `path`: of a file with certificate and key. */
  readonly user: KeyPair | { readonly token: string } | { readonly path: string };
  readonly clusterName?: string;
}

export function kubeconfigText({
  server,
  authority,
  userName,
  user,
  clusterName = 'kubernetes',
}: KubeconfigParts): string {
  const context = `${userName}@${clusterName}`;
  return yamlText({
    apiVersion: 'v1',
    clusters: [{ cluster: { 'certificate-authority-data': base64OfLatin(authority), server }, name: clusterName }],
    contexts: [{ context: { cluster: clusterName, user: userName }, name: context }],
    'current-context': context,
    kind: 'Config',
    users: [{ name: userName, user: fieldsOf(user) }],
  });
}

function fieldsOf(user: KubeconfigParts['user']): object {
  if ('token' in user) return user;
  if ('path' in user) return { 'client-certificate': user.path, 'client-key': user.path };
  return { 'client-certificate-data': base64OfLatin(user.certificate), 'client-key-data': base64OfLatin(user.key) };
}
