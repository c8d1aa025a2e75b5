// Finds the object that an order is for, if it gives only a URL or an entrance. So no hosts file is needed.
import type { Service } from '../../../api/core/service/types.ts';
import type { HttpRoute } from '../../../api/gateway/types.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { coversHost } from '../../../base/text/host-names.ts';
import { CLUSTER_DOMAIN, searchNames } from '../../../components/network/dns.ts';
import type { PacketOrder } from '../../../components/network/packet-walk-types.ts';
import type { Url } from '../../../unix/http/url.ts';
import type { ClusterParts } from '../../cluster-types.ts';
import { enterTarget } from '../../traffic/traffic-plan.ts';
import { ROUTE_PLURALS } from './request-ends.ts';

type Parts = Pick<ClusterParts, 'store' | 'machines' | 'application'>;

/** In the result, `entrance` is an Ingress or a route. A pod resolves the host of a URL itself. */
export function withTarget(parts: Parts, given: PacketOrder, url: Url | undefined): PacketOrder {
  const { entrance, ...order } = given;
  if (entrance?.startsWith('services/') === true) return { ...order, service: entrance.slice('services/'.length) };
  if (url === undefined || (entrance ?? order.service ?? order.toPod ?? order.fromPod) !== undefined) return given;
  const route = routeFor(parts, url.host);
  if (route !== undefined) return { ...order, entrance: route };
  const names = searchNames(url.host, 'default');
  const isNamed = ({ metadata, spec }: Service): boolean =>
    spec.clusterIP === url.host || names.includes(`${metadata.name}.${metadata.namespace}.svc.${CLUSTER_DOMAIN}`);
  const service = parts.store.listAt<Service>('services').find(isNamed);
  // A real client outside the cluster cannot use such an address, even if the Service has another one.
  const isUsable = order.browser !== undefined || (service?.spec.type === 'ClusterIP' && order.fromNode === undefined);
  return service !== undefined && isUsable ? { ...order, service: keyOf(service), port: url.port } : order;
}

/**
 * Steady traffic skips the rules that need a header, a method or a pattern. They have the same listener as the others.
 */
export function enterAnyRule(parts: Parts, route: KubeObject): ReturnType<typeof enterTarget> {
  const matchingAll =
    route.kind === 'HTTPRoute' ? { ...route, spec: { ...(route as HttpRoute).spec, rules: [{}] } } : route;
  return enterTarget(parts, matchingAll, { action: 'start' });
}

function routeFor(parts: Parts, host: string): string | undefined {
  const routes = Object.values(ROUTE_PLURALS).flatMap((plural) =>
    parts.store.listAt(plural).map((route) => ({ key: `${plural}/${keyOf(route)}`, hosts: hostsOf(parts, route) })),
  );
  const exact = routes.find(({ hosts }) => hosts.includes(host));
  return (exact ?? routes.find(({ hosts }) => hosts.some((each) => coversHost(each, host))))?.key;
}

/** A route without host names has that of its listener. */
function hostsOf(parts: Parts, route: KubeObject): readonly string[] {
  if (route.kind === 'Ingress') return (route as Ingress).spec.rules?.flatMap(({ host }) => host || []) ?? [];
  const { hostnames = [] } = (route as HttpRoute).spec;
  if (hostnames.length > 0) return hostnames;
  const entered = enterAnyRule(parts, route);
  return typeof entered === 'string' ? [] : entered.urls.map(({ host }) => host);
}
