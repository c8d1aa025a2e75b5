// Impersonation: with Impersonate-* headers a request acts as another user. The sender needs a permission for each header.
// Models apiserver/pkg/endpoints/filters/impersonation.
import { dns1123Label, dns1123Subdomain } from '../../../api/shared/names/names.ts';
import type { ApiRequest, UserInfo } from '../../../api/shared/requests/request.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { ANONYMOUS, AUTHENTICATED, UNAUTHENTICATED } from './authenticate.ts';
import { type Authorizers, forbiddenFor } from '../authz/authorize.ts';
import type { Access } from '../authz/access.ts';
import { requestUri } from '../request/request-uri.ts';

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

/** Returns the user to impersonate, or an error. Undefined if the request has no such headers. */
export function impersonate(request: ApiRequest, user: UserInfo, authorizers: Authorizers): Result<UserInfo> | undefined {
  const wanted = readHeaders(request.headers);
  if (wanted === undefined) return undefined;
  if (wanted.user === '') return { ok: false, status: withoutUser(request, wanted) };
  for (const access of accessesFor(wanted, user)) {
    const { decision, reason } = authorizers.authorize(access);
    if (decision !== 'allow') return { ok: false, status: forbiddenFor(access, reason) };
  }
  const { uid, extra } = wanted;
  return {
    ok: true,
    value: {
      name: wanted.user,
      groups: groupsOf(wanted),
      ...(uid === '' ? {} : { uid }),
      ...(Object.keys(extra).length === 0 ? {} : { extra }),
    },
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
  const wanted = { user: text('impersonate-user'), uid: text('impersonate-uid'), groups: listOf(headers['impersonate-group']), extra };
  // Headers with empty values ask for no impersonation.
  const isEmpty = wanted.user === '' && wanted.uid === '' && wanted.groups.length === 0 && Object.keys(extra).length === 0;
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
    account === undefined ? accessTo(user, { resource: 'users', name }) : accessTo(user, { resource: 'serviceaccounts', ...account });
  const extras = Object.entries(extra).flatMap(([key, values]) =>
    values.map((value) => accessTo(user, { group: AUTHENTICATION, resource: 'userextras', subresource: key, name: value })),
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
    groups.length === 0 && account !== undefined ? ['system:serviceaccounts', `system:serviceaccounts:${account.namespace}`] : groups;
  if (user === ANONYMOUS.name) return chosen.includes(UNAUTHENTICATED) ? chosen : [...chosen, UNAUTHENTICATED];
  return chosen.includes(AUTHENTICATED) || chosen.includes(UNAUTHENTICATED) ? chosen : [...chosen, AUTHENTICATED];
}

/** Upstream fails here with an internal error and prints its list of references as Go does. */
function withoutUser(request: ApiRequest, { groups, extra, uid }: Impersonation): Status {
  const version = `${AUTHENTICATION}/v1`;
  const references = [
    ...groups.map((group) => `{Group  ${group}    }`),
    ...Object.entries(extra).flatMap(([key, values]) => values.map((value) => `{UserExtra  ${value}  ${version}  ${key}}`)),
    ...(uid === '' ? [] : [`{UID  ${uid}  ${version}  }`]),
  ];
  const message = `Internal Server Error: ${JSON.stringify(requestUri(request))}: requested [${references.join(' ')}] without impersonating a user`;
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code: 500 };
}
