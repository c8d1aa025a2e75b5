// Which requests go to a canary, and the cookie that keeps a client at one endpoint. Models
// rootfs/etc/nginx/lua/balancer.lua.
import type { Rng } from '../../../base/sim/sim.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { digestOf } from '../../../base/text/digest.ts';
import { headerOf, type Headers } from '../../http/message.ts';
import type { HttpRequest } from '../../http/server.ts';
import { type Annotations, annotationOf, flagOf } from './rules/annotations.ts';
import type { ProxyChoice } from '../../network.ts';

/** A header decides before a cookie, and a cookie before the weight. */
export function goesToCanary(canary: Annotations, request: HttpRequest, rng: Rng): boolean {
  const { own, total } = canaryWeight(canary);
  return pinnedChoice(canary, request) ?? rng.below(total) < own;
}

/** Why a request went to the canary, or past it. */
export function canaryFacts(
  canary: Annotations,
  request: HttpRequest,
  isChosen: boolean,
): Pick<ProxyChoice, 'weight' | 'isPinned'> {
  if (pinnedChoice(canary, request) !== undefined) return { isPinned: true };
  const { own, total } = canaryWeight(canary);
  return own > 0 ? { weight: { own: isChosen ? own : total - own, total } } : {};
}

function pinnedChoice(canary: Annotations, request: HttpRequest): boolean | undefined {
  const header = headerOf(request.headers, (annotationOf(canary, 'canary-by-header') ?? '').toLowerCase());
  const wanted = annotationOf(canary, 'canary-by-header-value');
  if (wanted !== undefined && header === wanted) return true;
  const choices = [
    wanted === undefined ? header : undefined,
    cookieOf(request, annotationOf(canary, 'canary-by-cookie')),
  ];
  const choice = choices.find((value) => value === 'always' || value === 'never');
  return choice === undefined ? undefined : choice === 'always';
}

function canaryWeight(canary: Annotations): NonNullable<ProxyChoice['weight']> {
  const total = Math.min(Math.max(100, Number(annotationOf(canary, 'canary-weight-total') ?? 100)), 2 ** 30);
  return { own: Number(annotationOf(canary, 'canary-weight') ?? 0), total };
}

/** The endpoint that the client's cookie names, if it is still ready. */
export function stickyTarget(
  annotations: Annotations,
  request: HttpRequest,
  targets: readonly string[],
): string | undefined {
  const value = cookieOf(request, cookieNameOf(annotations));
  return value === undefined ? undefined : targets.find((target) => cookieValueOf(target) === value);
}

/** The header that binds the client to `target`, unless it is bound already. */
export function stickyHeaders(
  annotations: Annotations,
  request: HttpRequest,
  target: string,
  rulePath: string,
): Headers {
  const name = cookieNameOf(annotations);
  if (name === undefined || cookieOf(request, name) === cookieValueOf(target)) return [];
  const maxAge = annotationOf(annotations, 'session-cookie-max-age');
  const parts = [
    `${name}=${cookieValueOf(target)}`,
    ...(maxAge === undefined ? [] : [`Max-Age=${maxAge}`]),
    `Path=${annotationOf(annotations, 'session-cookie-path') ?? rulePath}`,
    ...(flagOf(annotations, 'session-cookie-secure') === true ? ['Secure'] : []),
    'HttpOnly',
  ];
  return [['Set-Cookie', parts.join('; ')]];
}

function cookieNameOf(annotations: Annotations): string | undefined {
  return annotationOf(annotations, 'affinity') && (annotationOf(annotations, 'session-cookie-name') ?? 'INGRESSCOOKIE');
}

function cookieValueOf(target: string): string {
  return hexOf(digestOf('md5', target));
}

function cookieOf({ headers }: HttpRequest, name: string | undefined): string | undefined {
  if (name === undefined) return undefined;
  const cookies = (headerOf(headers, 'cookie') ?? '').split(/;\s*/);
  return cookies.find((cookie) => cookie.startsWith(`${name}=`))?.slice(name.length + 1);
}
