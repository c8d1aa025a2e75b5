// Creates the kubeconfig of a server: a cluster, its administrator, and the context for both.
import { encodeBase64 } from '../../../base/text/base64.ts';
import type { KeyPair } from './certificates.ts';

interface Contents {
  readonly server: string;
  /** The authority's certificate. */
  readonly authority: string;
  readonly admin: KeyPair;
}

/** The names of the three entries. The user is not `kubernetes-admin`, because kubeadm uses that name. */
export function entryNames(cluster = 'kubelab'): {
  readonly cluster: string;
  readonly context: string;
  readonly user: string;
} {
  return { cluster, context: `kubernetes-admin@${cluster}`, user: `${cluster}-admin` };
}

export function kubeconfig({ server, authority, admin }: Contents): string {
  const { cluster, context, user } = entryNames();
  return `apiVersion: v1
kind: Config
clusters:
- name: ${cluster}
  cluster:
    server: ${server}
    certificate-authority-data: ${encodeBase64(authority)}
contexts:
- name: ${context}
  context:
    cluster: ${cluster}
    user: ${user}
current-context: ${context}
preferences: {}
users:
- name: ${user}
  user:
    client-certificate-data: ${encodeBase64(admin.certificate)}
    client-key-data: ${encodeBase64(admin.key)}
`;
}
