// Creates and verifies service account tokens, which are JSON Web Tokens. API server and token controller use the same
// key.
// Models pkg/serviceaccount/{jwt,claims,legacy}.go.
// The RSA key (RS256) is derived from a text, which `tokenKey` returns. Inside the simulation tokens are not verified,
// so the key is computed only when a token leaves the cluster or comes from outside.
import { slot } from '../../../base/sim/machine.ts';
import type { Now, Sim } from '../../../base/sim/sim.ts';
import { sha256Of } from '../../../base/text/digest.ts';
import { latin } from '../../../base/x509/der.ts';
import { remembered } from '../../../base/text/remembered.ts';
import { modulusBytes, type RsaKey, rsaKeyFrom, rsaPublicKeyDer, rsaSign, rsaVerify } from '../../../base/x509/rsa.ts';
import { base64Of, bytesOfBase64 } from '../../../base/text/base64.ts';
import { base64Url, fromBase64Url } from '../../../base/text/base64url.ts';

export const ISSUER = 'https://kubernetes.default.svc.cluster.local';
const LEGACY_ISSUER = 'kubernetes/serviceaccount';
/** The slot on the control plane's disk that holds the key. Kubeadm has it in sa.key. */
export const KEY_SLOT = 'pki/sa.key';
export const TOKEN_ALGORITHM = 'RS256';
/** 256 bytes in base64 without padding. */
const SIGNATURE_LENGTH = 342;

export interface TokenRef {
  readonly name: string;
  readonly uid: string;
}

/** The service account of a token, and the objects with whose deletion the token ends. */
export interface TokenSubject {
  readonly namespace: string;
  readonly serviceAccount: TokenRef;
  readonly pod?: TokenRef;
  readonly secret?: TokenRef;
  readonly node?: TokenRef;
}

export interface TokenClaims {
  readonly aud: readonly string[];
  readonly exp: number;
  readonly iat: number;
  readonly iss: string;
  readonly jti: string;
  readonly 'kubernetes.io': {
    readonly namespace: string;
    readonly node?: TokenRef;
    readonly pod?: TokenRef;
    readonly secret?: TokenRef;
    readonly serviceaccount: TokenRef;
    readonly warnafter?: number;
  };
  readonly nbf: number;
  readonly sub: string;
}

/** The claims of tokens in Secrets, which never expire. */
export interface LegacyClaims {
  readonly iss: string;
  readonly 'kubernetes.io/serviceaccount/namespace': string;
  readonly 'kubernetes.io/serviceaccount/secret.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.name': string;
  readonly 'kubernetes.io/serviceaccount/service-account.uid': string;
  readonly sub: string;
}

/**
 * Without the cluster's secret, the key follows from the seed, and stays on the machine's disk for a restarted server.
 */
export function tokenKey({ machine, rng }: Sim, secret: string | undefined): string {
  // Drawn in both cases, so that a seed gives the same names and UIDs with and without a secret.
  const ofSeed = slot(machine.disk, KEY_SLOT, () => rng.uuid());
  return secret === undefined ? ofSeed : `${secret}/${KEY_SLOT}`;
}

export function accountUserName(namespace: string, name: string): string {
  return `system:serviceaccount:${namespace}:${name}`;
}

export function legacyClaims(namespace: string, secretName: string, account: TokenRef): LegacyClaims {
  return {
    iss: LEGACY_ISSUER,
    'kubernetes.io/serviceaccount/namespace': namespace,
    'kubernetes.io/serviceaccount/secret.name': secretName,
    'kubernetes.io/serviceaccount/service-account.name': account.name,
    'kubernetes.io/serviceaccount/service-account.uid': account.uid,
    sub: accountUserName(namespace, account.name),
  };
}

const MAX_RECENT_TOKENS = 256;
/** By their signed part, which names the key. The runs of a rehearsal sign the same tokens again. */
const recentTokens = new Map<string, string>();

export function signToken(key: string, claims: TokenClaims | LegacyClaims): string {
  const { rsa, id } = signingKey(key);
  const body = `${base64Url(`{"alg":"${TOKEN_ALGORITHM}","kid":"${id}"}`)}.${base64Url(JSON.stringify(claims))}`;
  const token = recentTokens.get(body) ?? `${body}.${urlSafe(rsaSign(latin(body), rsa))}`;
  if (recentTokens.size >= MAX_RECENT_TOKENS) recentTokens.clear();
  recentTokens.set(body, token);
  return token;
}

/** The claims of a token that was signed with this key. Undefined for any other text. */
export function readToken(key: string, token: string): TokenClaims | LegacyClaims | undefined {
  const [head, payload, signed, ...more] = token.split('.');
  if (head === undefined || payload === undefined || signed?.length !== SIGNATURE_LENGTH || more.length > 0)
    return undefined;
  const header = fromBase64Url(head);
  if (header?.startsWith(`{"alg":"${TOKEN_ALGORITHM}"`) !== true) return undefined;
  const signature = bytesOfBase64(signed.replaceAll('-', '+').replaceAll('_', '/'));
  if (urlSafe(signature) !== signed || !rsaVerify(latin(`${head}.${payload}`), signature, signingKey(key).rsa.modulus))
    return undefined;
  const text = fromBase64Url(payload);
  // The signature is valid, so this code wrote the payload, and its type is known.
  return text === undefined ? undefined : (JSON.parse(text) as TokenClaims | LegacyClaims);
}

/** The public key, with which clients can verify tokens. */
export function publicKeySet(key: string): object {
  const { rsa, id } = signingKey(key);
  return {
    keys: [{ use: 'sig', kty: 'RSA', kid: id, alg: TOKEN_ALGORITHM, n: urlSafe(modulusBytes(rsa)), e: 'AQAB' }],
  };
}

export function isLegacy(claims: TokenClaims | LegacyClaims): claims is LegacyClaims {
  return claims.iss === LEGACY_ISSUER;
}

/** Seconds since 1970 on the lab's calendar. */
export function secondsSinceEpoch({ nowUs, calendar }: Now): number {
  return Math.floor(calendar.dateUs(nowUs) / 1_000_000);
}

interface SigningKey {
  readonly rsa: RsaKey;
  /** Identifies the key by the digest of its public part. */
  readonly id: string;
}

const signingKey = remembered((text): SigningKey => {
  const rsa = rsaKeyFrom(text);
  return { rsa, id: urlSafe([...sha256Of(rsaPublicKeyDer(rsa))]) };
});

function urlSafe(bytes: readonly number[]): string {
  return base64Of(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}
