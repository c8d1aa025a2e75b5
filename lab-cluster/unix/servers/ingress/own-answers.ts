// The requests that nginx answers itself because of an annotation: redirects, limits and checks of the client.
// Models the order of nginx's phases in rootfs/etc/nginx/template/nginx.tmpl.
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { cidrContains, isSameIp, parseCidr, parseIp } from '../../../base/text/ip.ts';
import { headerOf } from '../../http/message.ts';
import { demandedBy, type HttpRequest, type HttpResponse } from '../../http/server.ts';
import { isPreflight } from './cors.ts';
import { errorPage } from './error-page.ts';
import type { IngressObject, IngressState } from './objects.ts';
import { isRedirected } from './routes.ts';
import { type Annotations, annotationOf, invalidAnnotations, itemsOf } from './rules/annotations.ts';
import { authSecretOf, fitsHash, usersOf } from './rules/passwords.ts';

export interface Visit {
  readonly request: HttpRequest;
  readonly host: string;
  readonly isPlain: boolean;
}

const DEFAULT_BODY_SIZE = '1m';

/** Undefined: the request goes to the backend. */
export function ownAnswer(
  state: IngressState,
  ingress: IngressObject,
  { request, host, isPlain }: Visit,
): HttpResponse | undefined {
  const { annotations } = ingress.metadata;
  const root = annotationOf(annotations, 'app-root');
  if (root?.startsWith('/') === true && request.path === '/')
    return redirect(302, `${isPlain ? 'http' : 'https'}://${headerOf(request.headers, 'host') ?? host}${root}`);
  if (request.body.length > maxBodyBytes(annotations)) return demandedBy('body size', errorPage(413));
  if (denialOf(state, ingress) !== undefined) return demandedBy('annotation', errorPage(503));
  if (isPreflight(annotations, request)) return { status: 204 };
  const moved = redirectOf(annotations);
  if (moved !== undefined) return moved;
  if (isPlain && isRedirected(ingress, host)) return redirect(308, `https://${host}${request.target}`);
  return accessRefusal(state, ingress, request);
}

/** Why all paths of the Ingress answer 503, as the controller logs it. */
export function denialOf({ secrets, settings }: IngressState, { metadata }: IngressObject): string | undefined {
  const { annotations, namespace } = metadata;
  const [invalid] = invalidAnnotations(annotations).find(([, { onInvalid }]) => onInvalid === 'denies') ?? [];
  if (invalid !== undefined) return `annotation ${invalid} contains invalid value`;
  const wanted = authSecretOf(annotations);
  if (wanted === undefined) return undefined;
  if (wanted.name === '') return 'error reading secret name from annotation: ingress rule without annotations';
  if ((wanted.namespace ?? namespace) !== namespace && !settings.allowsOtherNamespaces)
    return 'cross namespace usage of secrets is not allowed';
  const key = `${wanted.namespace ?? namespace}/${wanted.name}`;
  const secret = secrets.get(key);
  if (secret === undefined)
    return `unexpected error reading secret ${key}: no object matching key "${key}" in local store`;
  return usersOf(annotations, secret.data) === undefined
    ? `the secret ${wanted.name} does not contain a key with value auth`
    : undefined;
}

function maxBodyBytes(annotations: Annotations): number {
  const size = (annotationOf(annotations, 'proxy-body-size') ?? DEFAULT_BODY_SIZE).toLowerCase();
  return Number.parseInt(size, 10) * 1024 ** ('kmg'.indexOf(size.slice(-1)) + 1) || Number.POSITIVE_INFINITY;
}

function redirectOf(annotations: Annotations): HttpResponse | undefined {
  for (const [name, usual, highest] of [
    ['temporal-redirect', 302, 307] as const,
    ['permanent-redirect', 301, 308] as const,
  ]) {
    const location = annotationOf(annotations, name);
    const code = Number(annotationOf(annotations, `${name}-code`));
    if (location !== undefined) return redirect(code >= 300 && code <= highest ? code : usual, location);
  }
  return undefined;
}

function redirect(status: number, location: string): HttpResponse {
  return withHeader(errorPage(status), 'Location', location);
}

function withHeader(response: HttpResponse, name: string, value: string): HttpResponse {
  return { ...response, headers: [...(response.headers ?? []), [name, value]] };
}

function accessRefusal(state: IngressState, ingress: IngressObject, request: HttpRequest): HttpResponse | undefined {
  const { annotations } = ingress.metadata;
  const address = request.client.replace(/:\d+$/, '');
  const allowed =
    annotationOf(annotations, 'allowlist-source-range') ?? annotationOf(annotations, 'whitelist-source-range');
  const isBlocked =
    hasAddress(annotationOf(annotations, 'denylist-source-range'), address) ||
    (allowed !== undefined && !hasAddress(allowed, address));
  const asksPassword = annotationOf(annotations, 'auth-type') === 'basic';
  const needsOnlyOne = asksPassword && annotationOf(annotations, 'satisfy') === 'any';
  if (isBlocked && !needsOnlyOne) return demandedBy('client address', errorPage(403));
  if (!asksPassword || (needsOnlyOne && allowed !== undefined && !isBlocked) || hasPassword(state, ingress, request))
    return undefined;
  return withHeader(
    demandedBy('password', errorPage(401)),
    'WWW-Authenticate',
    `Basic realm="${annotationOf(annotations, 'auth-realm') ?? ''}"`,
  );
}

function hasAddress(ranges: string | undefined, address: string): boolean {
  const ip = parseIp(address);
  if (ranges === undefined || ip === undefined) return false;
  return itemsOf(ranges).some((item) => {
    const [range, single] = [parseCidr(item), parseIp(item)];
    return range === undefined ? single !== undefined && isSameIp(single, ip) : cidrContains(range, ip);
  });
}

function hasPassword({ secrets }: IngressState, { metadata }: IngressObject, { headers }: HttpRequest): boolean {
  const { namespace = metadata.namespace, name = '' } = authSecretOf(metadata.annotations) ?? {};
  const credentials = latinOfBase64(/^Basic +(\S+)/i.exec(headerOf(headers, 'authorization') ?? '')?.[1]);
  const [, user = '', password = ''] = /^([^:]*):(.*)$/s.exec(credentials) ?? [];
  const hash = usersOf(metadata.annotations, secrets.get(`${namespace}/${name}`)?.data)?.get(user);
  return hash !== undefined && fitsHash(password, hash);
}
