// Carries the authorities of a cluster to a new control-plane node, in the Secret kubeadm-certs. Models
// cmd/kubeadm/app/phases/copycerts.
// Simplified: the files are encrypted and signed with HMAC-SHA256, and not with AES-GCM.
import { secrets } from '../../../api/core/secret/kind.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { base64OfLatin, latinOfBase64 } from '../../../base/text/base64.ts';
import { fromByteArray, toByteArray } from '../../../base/text/byte-text.ts';
import { hmacSha256Of } from '../../../base/text/digest.ts';
import { NAMESPACE } from '../../addons/addon.ts';
import { type Api, must } from '../api.ts';
import type { ClusterConfiguration } from '../installed/cluster-configuration.ts';
import { readersOf, tokenHolders } from '../installed/cluster-objects.ts';
import { type Call, fail } from '../subcommand.ts';
import { newToken, storeToken } from './tokens.ts';

const SECRET = { name: 'kubeadm-certs', namespace: NAMESPACE };
const BLOCK = 32;

/** The key in the Secret, and the path. */
export function sharedFiles({
  certificatesDir,
  etcd: { external },
}: ClusterConfiguration): readonly (readonly [string, string])[] {
  const pairs = ['ca', 'front-proxy-ca', ...(external === undefined ? ['etcd/ca'] : [])].flatMap((name) => [
    `${name}.crt`,
    `${name}.key`,
  ]);
  const own = [...pairs, 'sa.key', 'sa.pub'].map(
    (file) => [file.replace('/', '-'), `${certificatesDir}/${file}`] as const,
  );
  if (external === undefined) return own;
  return [
    ...own,
    ['external-etcd-ca.crt', external.caFile],
    ['external-etcd.crt', external.certFile],
    ['external-etcd.key', external.keyFile],
  ];
}

/** The Secret belongs to a token that expires after two hours. */
export function* uploadCertificates(call: Call, api: Api, cluster: ClusterConfiguration, key: string): Task<void> {
  yield* call.say('[upload-certs] Storing the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace');
  const files = sharedFiles(cluster).map(([name, path]) => {
    const text = call.readFile(path) ?? fail(`error uploading certs: open ${path}: no such file or directory`);
    const tag = signed(key, text);
    return [name, base64OfLatin(`${tag}${masked(key, tag, text)}`)] as const;
  });
  const description = 'Proxy for managing TTL for the kubeadm-certs secret';
  const owner = yield* storeToken(call, api, { token: newToken(call), ttl: '2h', description, usages: [], groups: [] });
  const ownerReferences = [
    { apiVersion: 'v1', kind: 'Secret', name: owner?.metadata.name, uid: owner?.metadata.uid, controller: true },
  ];
  const metadata = { ...SECRET, ownerReferences };
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata, data: Object.fromEntries(files) };
  yield* api.put([secret, ...readersOf('kubeadm:kubeadm-certs', 'secrets', SECRET, [tokenHolders])]);
}

export function* downloadCertificates(call: Call, api: Api, cluster: ClusterConfiguration, key: string): Task<void> {
  yield* call.say(
    '[download-certs] Downloading the certificates in Secret "kubeadm-certs" in the "kube-system" Namespace',
  );
  const answer = yield* api.get(secrets, NAMESPACE, SECRET.name);
  const failure = 'error downloading certs: error downloading the secret';
  if (!answer.ok && answer.code === 404)
    fail(
      `${failure}: Secret "kubeadm-certs" was not found in the "kube-system" Namespace. This Secret might have expired. Please, run \`kubeadm init phase upload-certs --upload-certs\` on a control plane to generate a new one`,
    );
  const { data } = must(answer, failure);
  const files = sharedFiles(cluster).map(([name, path]) => {
    const sealed = latinOfBase64(data?.[name]);
    const tag = sealed.slice(0, BLOCK);
    const text = masked(key, tag, sealed.slice(BLOCK));
    if (signed(key, text) !== tag)
      fail(
        'error downloading certs: error decoding secret data with provided key: cipher: message authentication failed',
      );
    return { path, text };
  });
  yield* call.say(`[download-certs] Saving the certificates to the folder: "${cluster.certificatesDir}"`);
  for (const { path, text } of files) call.writeFile(path, text, path.endsWith('.crt') ? 0o644 : 0o600);
}

function signed(key: string, text: string): string {
  return fromByteArray(hmacSha256Of([...toByteArray(key.toLowerCase())], [...toByteArray(text)]));
}

/** Applied twice, it gives the text again. */
function masked(key: string, tag: string, text: string): string {
  const stream = Array.from({ length: Math.ceil(text.length / BLOCK) }, (_, block) =>
    signed(key, `${tag}${block}`),
  ).join('');
  return fromByteArray(toByteArray(text).map((byte, at) => byte ^ stream.charCodeAt(at)));
}
