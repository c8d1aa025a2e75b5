// Completes an order: its way into the cluster, and what it asks the server. It only reads.
import type { Service } from '../../../api/core/service/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { PacketOrder } from '../../../components/network/packet-walk-types.ts';
import { cannot, type Planned, senderText } from '../../../components/network/request.ts';
import type { WalkEnd } from '../../../components/network/walk-words.ts';
import { changedWalk } from '../../../components/network/worded-walk.ts';
import { entrancesOf } from '../../../manifests/application/entrances/entrances-of.ts';
import { parseUrl, type Url } from '../../../unix/http/url.ts';
import { senderOf } from '../outside-ports.ts';
import { type Scheme, schemeOf } from '../service-scheme.ts';
import { enterAnyRule, withTarget } from './order-target.ts';
import { addressWay, objectWay, type OrderWay, proxyWay, type WayParts } from './order-way.ts';

const USUAL_PORTS = { http: 80, https: 443, other: 0 };

export interface OrderPlan extends OrderWay {
  readonly order: PacketOrder;
  /** Undefined: it depends on the server that the packet reaches. */
  readonly scheme: Scheme | undefined;
  /** The Host header. */
  readonly authority: string;
  readonly path: string;
}

type Draft = OrderWay & { readonly order: PacketOrder; readonly scheme?: Scheme | undefined };

export function planOfOrder(parts: WayParts, given: PacketOrder): OrderPlan {
  const url = given.url === undefined ? undefined : parseUrl(given.url);
  const written = (['http', 'https'] as const).find((each) => each === url?.scheme);
  const isValid = given.url === undefined || written !== undefined;
  const targeted = withTarget(parts, { ...given, ...(written && { scheme: written }) }, url);
  const draft = isValid ? draftOf(parts, targeted, url) : unsendable(given, 'this address', { type: 'badUrl' });
  const { order } = draft;
  const scheme = order.scheme ?? draft.scheme;
  const path = (url?.target ?? order.path ?? '/').replaceAll(/[^!-~\p{Cs}]+/gu, encodeURI);
  return { ...draft, scheme, authority: url?.authority ?? order.host ?? authorityOf(draft, scheme), path };
}

function draftOf(parts: WayParts, order: PacketOrder, url: Url | undefined): Draft {
  const { entrance, service, toPod } = order;
  if (entrance !== undefined) return routeDraft(parts, order, entrance, url);
  if (url !== undefined && (service ?? toPod) === undefined) return { order, ...addressWay(parts, order, url) };
  const port =
    order.port ?? (parts.store.objectAt(`services/${service}`) as Service | undefined)?.spec.ports?.[0]?.port ?? 80;
  return {
    order,
    ...objectWay(parts, order),
    scheme: service === undefined ? undefined : schemeOf(parts, { service, port }),
  };
}

function routeDraft(parts: WayParts, given: PacketOrder, key: string, url: Url | undefined): Draft {
  const [plural = '', ...names] = key.split('/');
  const route = parts.store.objectAt(key);
  if (route === undefined)
    return unsendable(given, names.join('/'), { type: 'noTarget', plural, key: names.join('/') });
  const rules = entrancesOf(route).map(({ request }) => request);
  const ofHost = rules.filter(({ host }) => host === (given.host ?? host));
  const ofPath = ofHost.filter(({ path }) => path === (given.path ?? path));
  const rule = ofPath.find(({ method, headers }) => (method ?? headers) === undefined) ?? ofPath[0] ?? ofHost[0];
  const order = url === undefined ? { ...rule, ...given } : given;
  const entered = enterAnyRule(parts, route);
  if (typeof entered === 'string') return unsendable(order, keyOf(route), { type: 'noController', route: key });
  const { entry, urls } = entered;
  const usual = urls.find(({ scheme }) => scheme === (order.scheme ?? scheme));
  const scheme = order.scheme ?? (usual?.scheme === 'https' ? 'https' : 'http');
  const writtenPort =
    url?.authority === url?.host ? undefined : entry.spec.ports?.find(({ port }) => port === url?.port)?.port;
  const way = proxyWay(parts, order, entry, order.port ?? writtenPort ?? usual?.port ?? USUAL_PORTS[scheme]);
  // Without a host of its own, a route has that of its listener.
  const host = route.kind === 'Ingress' || usual?.host === entry.metadata.name ? undefined : usual?.host;
  const title = `Request to ${route.kind} ${keyOf(route)} from ${senderText(way.planned.ok ? way.planned.request.from : senderOf(parts, order))}`;
  return {
    ...way,
    planned: withTitle(way.planned, title),
    scheme,
    order: { ...(host !== undefined && { host }), ...order },
  };
}

function withTitle(planned: Planned, title: string): Planned {
  return planned.ok
    ? { ok: true, request: { ...planned.request, title } }
    : { ok: false, walk: changedWalk(planned.walk, { title }) };
}

function unsendable(order: PacketOrder, name: string, end: WalkEnd): Draft {
  return { order, planned: cannot({ title: `Request to ${name}`, target: { kind: 'host', name } }, end) };
}

function authorityOf({ planned, service, detour }: Draft, scheme: Scheme = 'http'): string {
  const name = service?.split('/').reverse().join('.');
  if (!planned.ok) return name ?? planned.walk.target?.name.split('/').at(-1) ?? '';
  const { to, port, from } = planned.request;
  const host = detour === 'internal' || from.kind === 'pod' ? (name ?? to) : to;
  return port === USUAL_PORTS[scheme] ? host : `${host}:${port}`;
}
