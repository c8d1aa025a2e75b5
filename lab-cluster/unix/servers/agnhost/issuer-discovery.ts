// `agnhost test-service-account-issuer-discovery`: verifies a token as a third party would, with the keys that its
// issuer publishes.
import type { Task } from '../../../base/sim/sim.ts';
import { bytesOfBase64 } from '../../../base/text/base64.ts';
import { fromBase64Url } from '../../../base/text/base64url.ts';
import { bigOf } from '../../../base/x509/big-bytes.ts';
import { latin } from '../../../base/x509/der.ts';
import { rsaVerify } from '../../../base/x509/rsa.ts';
import type { Bytes, Process } from '../../program.ts';
import { SERVICE_ACCOUNT } from '../ingress/api-client.ts';
import { callUrl } from './call.ts';
import { defineSubcommand, fatal, jsonFields, log } from './subcommand.ts';

export const issuerDiscovery = defineSubcommand({
  flags: { 'token-path': '', audience: '' },
  *run(process, { 'token-path': path, audience }) {
    const token = process.files.readFile(path);
    const problem = token.ok ? yield* problemOf(process, token.value, audience) : `cannot read the token at "${path}"`;
    if (problem !== undefined) return yield* fatal(process, problem);
    yield* log(process, 'OK: the token has a valid signature, audience and date');
    return 0;
  },
});

function* problemOf(process: Process, token: Bytes, audience: Bytes): Task<Bytes | undefined> {
  const { clock } = process.system;
  const [head = '', payload = '', signature = ''] = token.split('.');
  const {
    iss,
    aud = [],
    exp = 0,
  } = jsonFields<{ iss: string; aud: readonly string[]; exp: number }>(fromBase64Url(payload) ?? '');
  if (iss === undefined) return 'the token names no issuer';
  const own = process.files.readFile(`${SERVICE_ACCOUNT}/token`);
  const headers = own.ok ? [['Authorization', `Bearer ${own.value}`] as const] : [];
  const metadata = yield* callUrl(process, `${iss}/.well-known/openid-configuration`, headers);
  const { issuer, jwks_uri: keysUrl = '' } = jsonFields<{ issuer: string; jwks_uri: string }>(metadata.text);
  if (issuer !== iss) return `${iss} does not describe itself as the issuer: ${metadata.text}`;
  const published = yield* callUrl(process, keysUrl, headers);
  const { keys } = jsonFields<{ keys: readonly { n: string }[] }>(published.text);
  if (keys === undefined) return `${keysUrl} has no keys: ${published.text}`;
  const decode = (text: string): number[] => bytesOfBase64(text.replaceAll('-', '+').replaceAll('_', '/'));
  if (!keys.some(({ n }) => rsaVerify(latin(`${head}.${payload}`), decode(signature), bigOf(decode(n)))))
    return 'no key of the issuer has signed the token';
  if (!aud.includes(audience)) return `the token is not for the audience "${audience}"`;
  return exp * 1_000_000 > clock.calendar.dateUs(clock.nowUs) ? undefined : 'the token has expired';
}
