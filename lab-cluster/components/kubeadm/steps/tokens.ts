// Creates bootstrap tokens, and writes the command with which a machine joins. Models
// cmd/kubeadm/app/phases/bootstraptoken.
import { EXAMPLE_TOKEN, TOKEN_TYPE } from '../../../api/core/secret/bootstrap-token.ts';
import { secrets } from '../../../api/core/secret/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { sha256 } from '../../../base/text/digest.ts';
import { secondText } from '../../../base/x509/certificate.ts';
import { NAMESPACE } from '../../addons/addon.ts';
import type { Credentials } from '../../client/credentials/kubeconfig.ts';
import type { Api } from '../api.ts';
import { millisOf, type TokenOrder } from '../configuration/node-configuration.ts';
import { dateMsOf } from '../pki-phases.ts';
import { publicKeyPins } from '../pki/certify.ts';
import { clusterPkiOf } from '../pki/cluster-pki.ts';
import { type Call, fail } from '../subcommand.ts';

/** The seed of a cluster is no secret, and a token opens its real port. So the cluster's secret goes into it. */
function secretBytes({ sim }: Call): Uint8Array {
  return sha256(`${clusterPkiOf(sim.machine).options.keySecret ?? ''}/token/${sim.rng.uuid()}`);
}

export function newToken(call: Call): string {
  const letters = Array.from(secretBytes(call), (byte) => (byte % 36).toString(36)).join('');
  return `${letters.slice(0, 6)}.${letters.slice(6, 22)}`;
}

export function newCertificateKey(call: Call): string {
  return hexOf(secretBytes(call));
}

/** `order.token` must be given. */
export function* storeToken(
  call: Call,
  api: Api,
  order: TokenOrder,
  { mustBeNew } = { mustBeNew: false },
): Task<KubeObject | undefined> {
  const { token, ttl, description = '', usages, groups } = order;
  const [id = '', secret = ''] = token.split('.');
  const name = `bootstrap-token-${id}`;
  if (mustBeNew && (yield* api.get(secrets, NAMESPACE, name)).ok) fail(`a token with id "${id}" already exists`);
  if (token === EXAMPLE_TOKEN)
    yield* call.warn(
      'kubelab: everyone knows this example token, and it also opens the port of this cluster on your computer',
    );
  const stringData = {
    'token-id': id,
    'token-secret': secret,
    ...(description !== '' && { description }),
    ...(millisOf(ttl) > 0 && { expiration: secondText(dateMsOf(call) + millisOf(ttl)) }),
    ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
    ...(groups.length > 0 && { 'auth-extra-groups': groups.join(',') }),
  };
  return yield* api.put([
    { apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace: NAMESPACE }, type: TOKEN_TYPE, stringData },
  ]);
}

/** Its parts are printed in one line or in several. */
export function joinCommand({ server, authority }: Credentials, token: string): readonly string[] {
  const pins = publicKeyPins(authority).map((pin) => `--discovery-token-ca-cert-hash ${pin}`);
  return [`kubeadm join ${server.replace('https://', '')} --token ${token}`, pins.join(' ')];
}
