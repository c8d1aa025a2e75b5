// Impersonation: with Impersonate-* headers a request acts as another user. The sender needs a permission for each
// header. Constrained impersonation has other verbs, and also needs a permission for what the request does.
// Models apiserver/pkg/endpoints/filters/impersonation.
import { dns1123Label, dns1123Subdomain } from '../../../api/shared/names/names.ts';
import type { ApiRequest, UserInfo } from '../../../api/shared/requests/request.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { ANONYMOUS, AUTHENTICATED, UNAUTHENTICATED } from './authenticate.ts';
import { type Authorizers, forbiddenFor, MASTERS } from '../authz/authorize.ts';
import { type Access, accessOf } from '../authz/access.ts';
import { requestUri } from '../request/request-uri.ts';
import type { Call } from '../call.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { badRequest } from '../../../api/shared/errors/status-errors.ts';

const EXTRA_PREFIX = 'impersonate-extra-';
const AUTHENTICATION = 'authentication.k8s.io';
const ACCOUNT = /^system:serviceaccount:([^:]+):([^:]+)$/;

/**
 * Returns the service account that a user name stands for. Undefined if no account could have this name. Models
 * serviceaccount.SplitUsername.
 */
function accountOf(user: string): { readonly namespace: string; readonly name: string } | undefined {
  const [, namespace = '', name = ''] = ACCOUNT.exec(user) ?? [];
  const isOne = namespace !== '' && dns1123Label(namespace).length === 0 && dns1123Subdomain(name).length === 0;
  return isOne ? { namespace, name } : undefined;
}

interface Impersonation {
  readonly user: string;
  readonly uid: string;
  readonly groups: readonly string[];
  readonly extra: Readonly<Record<string, readonly string[]>>;
}

export interface Acting {
  readonly user: UserInfo;
  /** The verb that allowed a constrained impersonation. */
  readonly constraint?: string;
}

/** Returns the user to impersonate, or an error. Undefined if the request has no such headers. */
export function impersonate(
  { request, route, user, release }: Call,
  authorizers: Authorizers,
): Result<Acting> | undefined {
  const wanted = readHeaders(request.headers);
  if (wanted === undefined) return undefined;
  const isConstrained = release.has('ConstrainedImpersonation');
  if (wanted.user === '')
    return { ok: false, status: isConstrained ? withoutName(wanted) : withoutUser(request, wanted) };
  const parts = accessesFor(wanted, user);
  const node = nodeNamed(wanted.user);
  // Simplified: upstream first tries the mode that last worked for this user, and may report the error of that mode.
  let first: Status | undefined;
  for (const mode of isConstrained ? modesFor(wanted, user) : []) {
    const action = accessOf(request, route, user);
    const constraint = `impersonate:${mode}`;
    const asNode = node === undefined ? {} : { resource: 'nodes', name: mode === 'associated-node' ? '*' : node };
    const identity = parts.map((part) => ({ ...part, ...asNode, verb: constraint, group: AUTHENTICATION }));
    const refused = refusalOf([{ ...action, verb: `impersonate-on:${mode}:${action.verb}` }, ...identity], authorizers);
    if (refused === undefined)
      return {
        ok: true,
        value: { user: userOf(node === undefined ? wanted : { ...wanted, groups: ['system:nodes'] }), constraint },
      };
    first ??= refused;
  }
  const refused = refusalOf(parts, authorizers);
  return refused === undefined
    ? { ok: true, value: { user: userOf(wanted) } }
    : { ok: false, status: first ?? refused };
}

function nodeNamed(user: string): string | undefined {
  const [, name = ''] = /^system:node:(.+)$/.exec(user) ?? [];
  return dns1123Subdomain(name).length === 0 ? name : undefined;
}

/** The kinds of constrained impersonation that can give this identity. */
function modesFor({ user, uid, groups, extra }: Impersonation, sender: UserInfo): readonly string[] {
  const node = nodeNamed(user);
  if (node === undefined && accountOf(user) === undefined) return ['user-info'];
  if (uid !== '' || groups.length + Object.keys(extra).length > 0) return [];
  if (node === undefined) return ['serviceaccount'];
  const isOwnNode =
    accountOf(sender.name) !== undefined && sender.extra?.['authentication.kubernetes.io/node-name']?.join() === node;
  return isOwnNode ? ['associated-node', 'arbitrary-node'] : ['arbitrary-node'];
}

function refusalOf(accesses: readonly Access[], authorizers: Authorizers): Status | undefined {
  for (const access of accesses) {
    const excluded = access.verb === 'impersonate:user-info' ? exclusionOf(access) : undefined;
    if (excluded !== undefined) return excluded;
    const { decision, reason } = authorizers.authorize(access);
    if (decision !== 'allow') return forbiddenFor(access, reason);
  }
  return undefined;
}

/** What no role can grant with a constrained verb. */
function exclusionOf(access: Access): Status | undefined {
  const { resource, subresource: key, name } = access;
  if (resource === 'groups' && (name === '' || name === MASTERS))
    return forbiddenFor(access, `impersonating the ${name || 'empty string'} group is not allowed`);
  if (resource !== 'userextras') return undefined;
  const refused = (why: string): Status =>
    forbiddenFor({ ...access, subresource: '', name: '' }, `impersonating ${why}`);
  if (/^[a-z0-9.-]+\/[^A-Z]+$/.test(key))
    return name === '' ? refused('the empty string value in extra is not allowed') : undefined;
  return refused(
    `an invalid key in extra is not allowed: extra.key: Invalid value: ${goQuote(key)}: must be a domain-prefixed path (such as "acme.io/foo")`,
  );
}

function userOf(wanted: Impersonation): UserInfo {
  const { user: name, uid, extra } = wanted;
  return {
    name,
    groups: groupsOf(wanted),
    ...(uid === '' ? {} : { uid }),
    ...(Object.keys(extra).length === 0 ? {} : { extra }),
  };
}

function readHeaders(headers: ApiRequest['headers']): Impersonation | undefined {
  if (headers === undefined) return undefined;
  let extra: Record<string, readonly string[]> | undefined;
  for (const name in headers) {
    if (!name.startsWith('impersonate-')) continue;
    extra ??= {};
    if (name.startsWith(EXTRA_PREFIX)) extra[unescaped(name.slice(EXTRA_PREFIX.length))] = listOf(headers[name]);
  }
  if (extra === undefined) return undefined;
  const text = (name: string): string => listOf(headers[name])[0] ?? '';
  const wanted = {
    user: text('impersonate-user'),
    uid: text('impersonate-uid'),
    groups: listOf(headers['impersonate-group']),
    extra,
  };
  // Headers with empty values ask for no impersonation.
  const isEmpty =
    wanted.user === '' && wanted.uid === '' && wanted.groups.length === 0 && Object.keys(extra).length === 0;
  return isEmpty ? undefined : wanted;
}

/** A repeated header is a list. Commas inside a value are part of it. */
function listOf(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return Array.isArray(value) ? value.filter((one) => typeof one === 'string') : [];
}

/** Header names are not case-sensitive, but escaped characters in them are. */
function unescaped(text: string): string {
  const lower = text.toLowerCase();
  try {
    return decodeURIComponent(lower);
  } catch {
    // Invalid escapes stay as they are, like upstream.
    return lower;
  }
}

function accessesFor({ user: name, uid, groups, extra }: Impersonation, user: UserInfo): Access[] {
  const account = accountOf(name);
  const first =
    account === undefined
      ? accessTo(user, { resource: 'users', name })
      : accessTo(user, { resource: 'serviceaccounts', ...account });
  const extras = Object.entries(extra).flatMap(([key, values]) =>
    values.map((value) =>
      accessTo(user, { group: AUTHENTICATION, resource: 'userextras', subresource: key, name: value }),
    ),
  );
  return [
    first,
    ...groups.map((group) => accessTo(user, { resource: 'groups', name: group })),
    ...extras,
    ...(uid === '' ? [] : [accessTo(user, { group: AUTHENTICATION, resource: 'uids', name: uid })]),
  ];
}

function accessTo(user: UserInfo, target: Partial<Access> & Pick<Access, 'resource' | 'name'>): Access {
  return {
    user,
    verb: 'impersonate',
    isResource: true,
    group: target.group ?? '',
    resource: target.resource,
    subresource: target.subresource ?? '',
    namespace: target.namespace ?? '',
    name: target.name,
    path: '',
    fieldSelector: '',
  };
}

/** A service account without requested groups gets those that every account has. */
function groupsOf({ user, groups }: Impersonation): readonly string[] {
  const account = accountOf(user);
  const chosen =
    groups.length === 0 && account !== undefined
      ? ['system:serviceaccounts', `system:serviceaccounts:${account.namespace}`]
      : groups;
  if (user === ANONYMOUS.name) return chosen.includes(UNAUTHENTICATED) ? chosen : [...chosen, UNAUTHENTICATED];
  return chosen.includes(AUTHENTICATED) || chosen.includes(UNAUTHENTICATED) ? chosen : [...chosen, AUTHENTICATED];
}

/** Upstream fails here with an internal error and prints its list of references as Go does. */
function withoutUser(request: ApiRequest, { groups, extra, uid }: Impersonation): Status {
  const version = `${AUTHENTICATION}/v1`;
  const references = [
    ...groups.map((group) => `{Group  ${group}    }`),
    ...Object.entries(extra).flatMap(([key, values]) =>
      values.map((value) => `{UserExtra  ${value}  ${version}  ${key}}`),
    ),
    ...(uid === '' ? [] : [`{UID  ${uid}  ${version}  }`]),
  ];
  const message = `Internal Server Error: ${JSON.stringify(requestUri(request))}: requested [${references.join(' ')}] without impersonating a user`;
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 500 };
}

function withoutName({ groups, extra, uid }: Impersonation): Status {
  const literal = (parts: readonly string[]): string => (parts.length === 0 ? '(nil)' : `{${parts.join(', ')}}`);
  const list = (texts: readonly string[]): string => `[]string${literal(texts.map(goQuote))}`;
  const extras = literal(Object.entries(extra).map(([key, values]) => `${goQuote(key)}:${list(values)}`));
  const fields = `Name:"", UID:${goQuote(uid)}, Groups:${list(groups)}, Extra:map[string][]string${extras}`;
  return badRequest(`requested &user.DefaultInfo{${fields}} without impersonating a user name`);
}
