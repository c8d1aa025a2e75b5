// How a new machine learns the cluster's address and authority, and why it may trust them. Models
// cmd/kubeadm/app/discovery.
import { configMaps } from '../../../api/core/config-map/kind.ts';
import { CLUSTER_INFO, SIGNATURE_PREFIX, signatureOf } from '../../../api/core/secret/bootstrap-token.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { type Credentials, NO_CREDENTIALS } from '../../client/credentials/kubeconfig.ts';
import { Api, must, notYet, waitFor } from '../api.ts';
import { type JoinConfiguration, millisOf } from '../configuration/node-configuration.ts';
import { publicKeyPins } from '../pki/certify.ts';
import { type Call, fail } from '../subcommand.ts';

const FAILURE = "couldn't validate the identity of the API Server";

/** The credentials have the token with which the kubelet asks for its certificate. */
export function* discover(call: Call, { discovery, timeouts }: JoinConfiguration): Task<Credentials> {
  const { bootstrapToken = {}, file, tlsBootstrapToken = '' } = discovery;
  if (file !== undefined) {
    const { kubeConfigPath: path = '' } = file;
    return credentialsIn(
      call.readFile(path) ?? fail(`${FAILURE}: open ${path}: no such file or directory`),
      tlsBootstrapToken,
    );
  }
  const { apiServerEndpoint, token = '', caCertHashes = [] } = bootstrapToken;
  for (const pin of caCertHashes) checkPin(pin);
  const [id = '', secret = ''] = token.split('.');
  const anonymous = new Api(call, { ...NO_CREDENTIALS, server: `https://${apiServerEndpoint}`, isInsecure: true });
  const signed = yield* waitFor(call, millisOf(timeouts.discovery), function* () {
    const map = yield* anonymous.get(configMaps, 'kube-public', CLUSTER_INFO);
    if (!map.ok) return notYet(`failed to request the cluster-info ConfigMap: ${map.problem}`);
    const isSigned = map.value.data?.[`${SIGNATURE_PREFIX}${id}`] !== undefined;
    return isSigned ? map : notYet(`could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`);
  });
  const { data = {} } = must(signed, FAILURE);
  const kubeconfig = data['kubeconfig'] ?? '';
  if (data[`${SIGNATURE_PREFIX}${id}`] !== signatureOf(kubeconfig, id, secret))
    fail(`${FAILURE}: failed to verify JWS signature of received cluster info object, can't trust this API Server`);
  const credentials = credentialsIn(kubeconfig, tlsBootstrapToken);
  const pins = publicKeyPins(credentials.authority);
  if (caCertHashes.length > 0 && !caCertHashes.some((pin) => pins.includes(pin.toLowerCase())))
    fail(
      `${FAILURE}: cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${pins.join(':')}" are pinned`,
    );
  return credentials;
}

function checkPin(pin: string): void {
  const [format, hash] = pin.split(':');
  const invalid = (why: string): never => fail(`${FAILURE}: invalid discovery token CA certificate hash: ${why}`);
  if (hash === undefined) invalid('invalid hash, expected "format:hex-value". Known format(s) are: sha256');
  else if (format?.toLowerCase() !== 'sha256') invalid(`unknown hash function "${format}"`);
  else if (hash.length !== 64)
    invalid(`invalid hash "${pin}", expected a 32 byte SHA-256 hash, found ${hash.length >> 1} bytes`);
}

/** Such a kubeconfig has one cluster, and needs no context. */
function credentialsIn(kubeconfig: string, token: string): Credentials {
  const field = (name: string): string =>
    new RegExp(`^ +${name}: (\\S+)`, 'm').exec(kubeconfig)?.[1] ??
    fail(`${FAILURE}: the kubeconfig of the cluster has no ${name}`);
  return {
    ...NO_CREDENTIALS,
    server: field('server'),
    authority: latinOfBase64(field('certificate-authority-data')),
    token,
  };
}
