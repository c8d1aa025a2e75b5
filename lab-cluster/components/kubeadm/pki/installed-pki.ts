// The certificates, keys and kubeconfigs of a node that a preset installed. A content is computed when a program first
// reads it.
import { secondText } from '../../../base/x509/certificate.ts';
import type { KeyPair } from '../../client/credentials/certificate-files.ts';
import { PKI } from '../installed/cluster-configuration.ts';
import { authorityTemplate, certify, templateOf, validityFrom } from './certify.ts';
import type { ClusterPki } from './cluster-pki.ts';
import { kubeconfigText } from './kubeconfig-text.ts';
import {
  AUTHORITIES,
  certificateProfiles,
  KUBERNETES_FOLDER,
  kubeconfigProfiles,
  type NodeNames,
  type Profile,
} from './profiles.ts';

export type PkiFiles = Record<
  string,
  { readonly content: () => string; readonly mode: number } | { readonly link: string }
>;

const KUBELET_PKI = '/var/lib/kubelet/pki';
const CURRENT = `${KUBELET_PKI}/kubelet-client-current.pem`;

const open = (content: () => string): PkiFiles[string] => ({ content, mode: 0o644 });
const secret = (content: () => string): PkiFiles[string] => ({ content, mode: 0o600 });

/** What every node has. */
export function kubeletPki(pki: ClusterPki, node: NodeNames): PkiFiles {
  const { renewedMs } = pki.options;
  const { kubelet: profile } = kubeconfigProfiles(node);
  const authority = (): string => pki.authority('ca').certificate;
  const client = (): KeyPair => installedPair(pki, node, 'kubelet', profile);
  const dated = `${KUBELET_PKI}/kubelet-client-${secondText(renewedMs).slice(0, 19).replace(/[T:]/g, '-')}.pem`;
  const servingKey = (): string => pki.key(`${node.nodeName}/kubelet-serving`);
  return {
    [`${PKI}/ca.crt`]: open(authority),
    [`${KUBERNETES_FOLDER}/kubelet.conf`]: secret(() =>
      kubeconfigText({
        server: profile.server,
        authority: authority(),
        userName: profile.commonName,
        user: { path: CURRENT },
      }),
    ),
    [dated]: secret(() => `${client().certificate}${client().key}`),
    [CURRENT]: { link: dated },
    [`${KUBELET_PKI}/kubelet.crt`]: open(() =>
      selfSigned(node.nodeName, servingKey(), pki.key(`${node.nodeName}/kubelet-ca`), renewedMs),
    ),
    [`${KUBELET_PKI}/kubelet.key`]: secret(servingKey),
  };
}

/**
 * What a control-plane node has in addition. Without a member of etcd it has only the files with which its API server
 * reaches etcd.
 */
export function controlPlanePki(pki: ClusterPki, node: NodeNames & { readonly hasMember: boolean }): PkiFiles {
  const files: PkiFiles = {
    [`${PKI}/sa.key`]: secret(() => pki.tokenKeys().key),
    [`${PKI}/sa.pub`]: secret(() => pki.tokenKeys().publicKey),
  };
  const pairs = [
    ...AUTHORITIES.map((name) => [name, () => pki.authority(name)] as const),
    ...Object.entries(certificateProfiles(node)).map(
      ([name, profile]) => [name, () => installedPair(pki, node, name, profile)] as const,
    ),
  ];
  for (const [name, pair] of pairs) {
    const isNeeded = node.hasMember || !name.startsWith('etcd/');
    if (isNeeded || name === 'etcd/ca') files[`${PKI}/${name}.crt`] = open(() => pair().certificate);
    if (isNeeded) files[`${PKI}/${name}.key`] = secret(() => pair().key);
  }
  for (const [name, profile] of Object.entries(kubeconfigProfiles(node))) {
    if (name === 'kubelet') continue;
    const user = (): KeyPair => installedPair(pki, node, name, profile);
    const { server, commonName: userName } = profile;
    const file = secret(() =>
      kubeconfigText({ server, authority: pki.authority('ca').certificate, userName, user: user() }),
    );
    files[`${KUBERNETES_FOLDER}/${name}.conf`] = file;
    if (name === 'admin') files['/root/.kube/config'] = file;
  }
  return files;
}

export function installedPair(pki: ClusterPki, { nodeName }: NodeNames, name: string, profile: Profile): KeyPair {
  return pki.once(`${nodeName}/${name}`, () => {
    const key = pki.key(`${nodeName}/${name}`);
    return {
      key,
      certificate: certify(
        templateOf(profile),
        key,
        validityFrom(pki.options.renewedMs),
        pki.authority(profile.authority),
      ),
    };
  });
}

/**
 * A kubelet signs its serving certificate with an authority of its own. Models client-go/util/cert
 * GenerateSelfSignedCertKey.
 */
function selfSigned(nodeName: string, key: string, authorityKey: string, dateMs: number): string {
  const seconds = Math.floor(dateMs / 1000);
  const validity = validityFrom(dateMs);
  const authority = certify(authorityTemplate(`${nodeName}-ca@${seconds}`, authorityKey), authorityKey, validity);
  const template = templateOf({ commonName: `${nodeName}@${seconds}`, uses: ['server'], names: [nodeName] });
  return `${certify(template, key, validity, { certificate: authority, key: authorityKey })}${authority}`;
}
