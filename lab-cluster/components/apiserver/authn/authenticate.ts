// Finds out which user sent a request: the user of a client certificate, the owner of a bearer token, or an anonymous
// user.
// Models apiserver/pkg/authentication and pkg/serviceaccount/{claims,legacy}.go.
import { aggregate } from '../../../api/shared/errors/aggregate.ts';
import { unauthorized } from '../../../api/shared/errors/status-errors.ts';
import { goList, goQuote } from '../../../api/shared/errors/field-errors.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { secrets } from '../../../api/core/secret/kind.ts';
import { serviceAccounts } from '../../../api/core/service-account/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import type { ApiRequest, UserInfo } from '../../../api/shared/requests/request.ts';
import {
  accountUserName,
  isLegacy,
  type LegacyClaims,
  secondsSinceEpoch,
  type TokenClaims,
  type TokenRef,
} from '../../../api/core/service-account/token.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { encodeBase64 } from '../../../base/text/base64.ts';
import { bootstrapUser } from './bootstrap-token.ts';
import { credentialIdOf } from './tokens.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { Server } from '../server-state.ts';

export const ANONYMOUS: UserInfo = { name: 'system:anonymous', groups: ['system:unauthenticated'] };
export const AUTHENTICATED = 'system:authenticated';
export const UNAUTHENTICATED = 'system:unauthenticated';
/**
 * The allowed difference between clocks. Tokens, and the objects they are bound to, count as valid for this much
 * longer.
 */
const LEEWAY_SECONDS = 60;
const INVALID_TOKEN = 'invalid bearer token';
const EXTRA_SPACE = 'the provided Authorization header contains extra space before the bearer token, and is ignored';

/** Receives remarks about a token, beside its user. */
export interface TokenNotes {
  /** Sends a warning to the client. */
  warn(text: string): void;
  /** Adds an annotation to the audit log. */
  annotate(key: string, value: string): void;
}

/**
 * Accepts the user that the transport has authenticated, as with a client certificate. Otherwise a bearer token must be
 * valid. Requests without a token are anonymous, but an unknown certificate is rejected.
 */
export function authenticate(request: ApiRequest, server: Server, notes: TokenNotes): Result<UserInfo> {
  const { acceptsCertificates, allowsAnonymous } = server.settings;
  if (isUser(request.user)) {
    // The server itself and service accounts use tokens.
    const isAccepted = acceptsCertificates || /^system:(?:apiserver$|serviceaccount:)/.test(request.user.name);
    return isAccepted ? { ok: true, value: withGroup(request.user) } : { ok: false, status: unauthorized() };
  }
  const token = bearerToken(request.headers?.['authorization'], (text) => notes.warn(text));
  if (token === undefined)
    return request.hasUnknownCertificate === true || !allowsAnonymous
      ? { ok: false, status: unauthorized() }
      : { ok: true, value: ANONYMOUS };
  const found = authenticateToken(server, token, [server.settings.issuer], notes);
  return typeof found === 'string' ? { ok: false, status: unauthorized() } : { ok: true, value: found.user };
}

/** Models apiserver/pkg/authentication/request/bearertoken. */
function bearerToken(header: unknown, warn: (text: string) => void): string | undefined {
  if (typeof header !== 'string') return undefined;
  const [scheme = '', token = '', ...more] = header.trim().split(' ');
  if (scheme.toLowerCase() !== 'bearer') return undefined;
  if (token === '' && more.length > 0) warn(EXTRA_SPACE);
  return token === '' ? undefined : token;
}

interface TokenBearer {
  readonly user: UserInfo;
  readonly audiences: readonly string[];
}

/**
 * Returns the token's user and the audiences for which it is valid, or an error. A token becomes invalid when its
 * account, or the object it is bound to, is deleted.
 */
export function authenticateToken(
  server: Server,
  token: string,
  audiences: readonly string[],
  notes: TokenNotes,
): TokenBearer | string {
  const { staticTokens, acceptsBootstrapTokens, issuer } = server.settings;
  const bearer = staticTokens.get(token) ?? (acceptsBootstrapTokens ? bootstrapUser(server, token) : undefined);
  if (bearer !== undefined && audiences.includes(issuer))
    return { user: { ...bearer, groups: [...bearer.groups, AUTHENTICATED] }, audiences: [issuer] };
  const claims = server.tokens.read(token);
  if (claims === undefined) return INVALID_TOKEN;
  if (isLegacy(claims)) return legacyUser(server, token, claims, { audiences, notes }) ?? INVALID_TOKEN;
  const shared = audiences.filter((audience) => claims.aud.includes(audience));
  const problem =
    shared.length === 0
      ? `token audiences ${goList(claims.aud)} is invalid for the target audiences ${goList(audiences)}`
      : problemOf(server, claims);
  if (problem === undefined) {
    noteStaleness(server, claims, notes);
    return { user: userOf(claims), audiences: shared };
  }
  // Upstream asks two authenticators and joins their errors. The one for the server's own tokens only says that the
  // token is invalid.
  return aggregate([INVALID_TOKEN, problem]);
}

/** Models pkg/serviceaccount/claims.go Validate. */
function problemOf(server: Server, claims: TokenClaims): string | undefined {
  const { namespace, serviceaccount, pod, secret, node } = claims['kubernetes.io'];
  if (secondsSinceEpoch(server.sim.clock) - LEEWAY_SECONDS > claims.exp) return 'service account token has expired';
  return (
    accountProblem(server, namespace, serviceaccount) ??
    boundProblem(server, secrets, namespace, secret) ??
    boundProblem(server, pods, namespace, pod) ??
    // A pod's token names its node for information only.
    (pod === undefined ? boundProblem(server, nodes, undefined, node) : undefined)
  );
}

/**
 * Kubelets request tokens for an hour, but get them for a year. The audit log notes use after the hour, because the
 * longer validity is temporary.
 */
function noteStaleness(
  server: Server,
  { sub, 'kubernetes.io': { warnafter = 0 } }: TokenClaims,
  { annotate }: TokenNotes,
): void {
  const lateSeconds = secondsSinceEpoch(server.sim.clock) - warnafter;
  if (warnafter === 0 || lateSeconds <= 0) return;
  annotate('authentication.k8s.io/stale-token', `subject: ${sub}, seconds after warning threshold: ${lateSeconds}`);
}

function accountProblem(server: Server, namespace: string, { name, uid }: TokenRef): string | undefined {
  const kind = serviceAccounts;
  const account = server.cache.get(kind, registryKey(kind, namespace, name));
  if (account === undefined) return `serviceaccounts ${goQuote(name)} not found`;
  if (account.metadata.uid !== uid)
    return `service account UID (${account.metadata.uid}) does not match claim (${uid})`;
  return isGone(server, account) ? `service account ${namespace}/${name} has been deleted` : undefined;
}

const INVALIDATED = 'service account token has been invalidated';

function boundProblem(
  server: Server,
  kind: Kind,
  namespace: string | undefined,
  ref: TokenRef | undefined,
): string | undefined {
  if (ref === undefined) return undefined;
  const object = server.cache.get(kind, registryKey(kind, namespace, ref.name));
  if (object === undefined) return INVALIDATED;
  const { uid } = object.metadata;
  const what = kind.singular;
  if (uid !== ref.uid) return `${what} UID (${uid}) does not match service account ${what} ref claim (${ref.uid})`;
  return isGone(server, object) ? INVALIDATED : undefined;
}

/** Tokens stay valid for a short time after a deletion starts, so that a terminating pod can still use its token. */
function isGone(server: Server, { metadata: { deletionTimestamp } }: KubeObject): boolean {
  if (deletionTimestamp === undefined) return false;
  const { nowUs, calendar } = server.sim.clock;
  return calendar.instantOf(deletionTimestamp) + LEEWAY_SECONDS * 1_000_000 <= nowUs;
}

function userOf(claims: TokenClaims): UserInfo {
  const { namespace, serviceaccount, pod, node } = claims['kubernetes.io'];
  const one = (key: string, value: string | undefined): Record<string, readonly string[]> =>
    value === undefined ? {} : { [`authentication.kubernetes.io/${key}`]: [value] };
  const extra = {
    ...one('credential-id', credentialIdOf(claims.jti)),
    ...one('node-name', node?.name),
    ...one('node-uid', node?.uid),
    ...one('pod-name', pod?.name),
    ...one('pod-uid', pod?.uid),
  };
  return { ...accountUser(namespace, serviceaccount), extra };
}

function accountUser(namespace: string, { name, uid }: TokenRef): UserInfo {
  return {
    name: accountUserName(namespace, name),
    uid,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, AUTHENTICATED],
  };
}

const INVALID_SINCE = 'kubernetes.io/legacy-token-invalid-since';
const AUTO_GENERATED =
  'Use tokens from the TokenRequest API or manually created secret-based tokens instead of auto-generated secret-based tokens.';

interface TokenContext {
  readonly audiences: readonly string[];
  readonly notes: TokenNotes;
}

/**
 * Returns the user of a legacy token. It is valid as long as its Secret contains it, and only for the API server,
 * because it names no audience.
 * Simplified: the Secret gets no label with the date of the token's last use.
 */
function legacyUser(
  server: Server,
  token: string,
  claims: LegacyClaims,
  { audiences, notes }: TokenContext,
): TokenBearer | undefined {
  notes.annotate('authentication.k8s.io/legacy-token', claims.sub);
  if (!audiences.includes(server.settings.issuer)) return undefined;
  const namespace = claims['kubernetes.io/serviceaccount/namespace'];
  const key = registryKey(secrets, namespace, claims['kubernetes.io/serviceaccount/secret.name']);
  const secret = server.cache.get(secrets, key);
  if (secret?.metadata.deletionTimestamp !== undefined || secret?.data?.['token'] !== encodeBase64(token))
    return undefined;
  const account = {
    name: claims['kubernetes.io/serviceaccount/service-account.name'],
    uid: claims['kubernetes.io/serviceaccount/service-account.uid'],
  };
  if (accountProblem(server, namespace, account) !== undefined) return undefined;
  const { name } = secret.metadata;
  if ((secret.metadata.labels?.[INVALID_SINCE] ?? '') !== '') {
    notes.annotate('authentication.k8s.io/legacy-token-invalidated', `${name}/${namespace}`);
    return undefined;
  }
  const isAutoGenerated = secretsOf(server, namespace, account.name).includes(name);
  if (isAutoGenerated) notes.warn(AUTO_GENERATED);
  notes.annotate(`authentication.k8s.io/legacy-token-${isAutoGenerated ? 'autogenerated' : 'manual'}-secret`, name);
  return { user: accountUser(namespace, account), audiences: [server.settings.issuer] };
}

/** The Secrets that a service account lists. */
function secretsOf(server: Server, namespace: string, account: string): readonly string[] {
  const found = server.cache.get(serviceAccounts, registryKey(serviceAccounts, namespace, account));
  return (found?.secrets ?? []).map(({ name = '' }) => name);
}

function isUser(user: unknown): user is UserInfo {
  if (typeof user !== 'object' || user === null) return false;
  const { name, groups }: Partial<UserInfo> = user;
  return typeof name === 'string' && name !== '' && Array.isArray(groups);
}

const grouped = new WeakMap<UserInfo, UserInfo>();

/** Returns the same object for the same user, because authorisers use it as a cache key. */
function withGroup(user: UserInfo): UserInfo {
  if (user.groups.includes(AUTHENTICATED) || user.name === ANONYMOUS.name) return user;
  let complete = grouped.get(user);
  if (complete === undefined) grouped.set(user, (complete = { ...user, groups: [...user.groups, AUTHENTICATED] }));
  return complete;
}
