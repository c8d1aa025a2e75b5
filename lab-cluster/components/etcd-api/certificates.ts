// The certificates that kubeadm creates for etcd and its clients. Simplified: a file holds a description instead of X.509, and the
// simulated etcdctl compares the descriptions.
import { base64Of, latinOfBase64 } from '../../base/text/base64.ts';
import { utf8Bytes } from '../../base/text/utf8.ts';

export const ETCD_PKI = '/etc/kubernetes/pki/etcd';
export const ETCD_CA = 'etcd-ca';
const NOTE = 'kubelab simulates this file for ';

/** By path. A machine without a member has only what its API server needs. */
export function certificateFiles(place: { readonly hasMember: boolean }): Readonly<Record<string, string>> {
  const pair = (path: string, owner: string): Record<string, string> => ({
    [`${path}.crt`]: pem('CERTIFICATE', owner),
    [`${path}.key`]: pem('RSA PRIVATE KEY', owner),
  });
  const own = ['server', 'peer', 'healthcheck-client'].map((name) => pair(`${ETCD_PKI}/${name}`, `etcd-${name}`));
  return Object.assign(
    { [`${ETCD_PKI}/ca.crt`]: pem('CERTIFICATE', ETCD_CA), ...pair('/etc/kubernetes/pki/apiserver-etcd-client', 'apiserver-etcd-client') },
    ...(place.hasMember ? [pair(`${ETCD_PKI}/ca`, ETCD_CA), ...own] : []),
  ) as Record<string, string>;
}

function pem(label: string, owner: string): string {
  return `-----BEGIN ${label}-----\n${base64Of(utf8Bytes(NOTE + owner)).replace(/.{64}(?=.)/g, '$&\n')}\n-----END ${label}-----\n`;
}

/** Whose certificate or key the file is. Empty for one that etcd's authority has not signed; undefined if it has no such PEM block. */
export function ownerOf(file: string, label: 'CERTIFICATE' | 'PRIVATE KEY'): string | undefined {
  const body = new RegExp(`-----BEGIN [A-Z ]*${label}-----([\\w+/=\\s]+)-----END`).exec(file)?.[1];
  if (body === undefined) return undefined;
  const text = latinOfBase64(body.replace(/\s/g, ''));
  return text.startsWith(NOTE) ? text.slice(NOTE.length) : '';
}
