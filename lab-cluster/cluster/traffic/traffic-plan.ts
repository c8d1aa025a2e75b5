// Decides where steady traffic for a Service, Ingress, Gateway or route enters, and which URLs it asks for. It only
// reads.
import type { Workload } from '../../manifests/application/workload.ts';
import type { Surroundings } from '../../manifests/application/surroundings.ts';
import { usesHttps } from '../../manifests/application/entrances/entrances-of.ts';
import { servingController, workloadsOfController } from '../../manifests/application/ingress-controller.ts';
import { controllerToInstall, INGRESS_CONTROLLERS } from '../../api/networking/ingress/controllers.ts';
import { answerAt, listeningOf, runningContainers } from '../../manifests/application/listening.ts';
import { selectionOf } from '../../manifests/application/selection.ts';
import type { Service, ServicePort } from '../../api/core/service/types.ts';
import {
  GATEWAY_GROUP,
  type Gateway,
  gatewayKeyOf,
  type HttpRoute,
  type Listener,
  PROXY_OF,
} from '../../api/gateway/types.ts';
import type { Ingress } from '../../api/networking/ingress/types.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import { matchesLabels } from '../../api/shared/selectors/selector.ts';
import { coversHost } from '../../base/text/host-names.ts';
import { type SteadyUrl, steadyUrlText } from '../../unix/http/steady-request.ts';
import type { RouteMatch } from '../../unix/servers/gateway/table.ts';
import type { ClusterParts } from '../cluster-types.ts';
import type { Visit } from '../inputs/visits.ts';
import { outsidePorts } from '../observe/outside-ports.ts';
import { schemeOf } from '../observe/service-scheme.ts';
import type { TrafficOrder } from './traffic-types.ts';
import { adviceSentence, safe } from '../../base/text/repair-harm.ts';

const MAX_URLS = 8;

type Parts = Pick<ClusterParts, 'store' | 'machines' | 'application'>;
type Route = HttpRoute<{ readonly matches?: readonly RouteMatch[] }>;

export interface TrafficPlan {
  /** The Service to which the client connects: the target itself, or that of its proxy. */
  readonly entry: Service;
  /** Their ports are those of `entry`. */
  readonly urls: readonly SteadyUrl[];
  /** For each URL, where a client outside the cluster connects. Undefined if such a client cannot reach `entry`. */
  readonly outside: readonly Visit['to'][] | undefined;
}

type Entered = Omit<TrafficPlan, 'outside'>;

/** Returns a sentence if no client could send requests to the object. */
export function planTraffic(parts: Parts, target: KubeObject, order: TrafficOrder): TrafficPlan | string {
  const entered = enterTarget(parts, target, order);
  if (typeof entered === 'string') return entered;
  const all = entered.urls.map((url) => ({ ...url, path: order.path ?? url.path }));
  const urls = [...new Map(all.map((url) => [steadyUrlText(url), url])).values()].slice(0, MAX_URLS);
  if (urls.length === 0) return `${target.kind} ${target.metadata.name} has no rule that a plain GET request matches.`;
  const open = outsidePorts(parts).filter(({ service }) => service === keyOf(entered.entry));
  const outside = urls.flatMap((url) => open.find(({ port }) => port === url.port)?.to ?? []);
  return { entry: entered.entry, urls, outside: outside.length === urls.length ? outside : undefined };
}

/** Returns a sentence if the object has no Service through which requests enter. */
export function enterTarget(parts: Parts, target: KubeObject, order: TrafficOrder): Entered | string {
  const { kind, apiVersion } = target;
  if (kind === 'Service' && apiVersion === 'v1') return enterPorts(parts, target as Service, order);
  if (order.port !== undefined) return `The port can be chosen only for a Service, not for the kind ${kind}.`;
  if (kind === 'Ingress') return enterIngress(parts, target as Ingress);
  const isOfGateways = apiVersion.startsWith(`${GATEWAY_GROUP}/`);
  if (isOfGateways && kind === 'HTTPRoute') return enterRoute(parts, target as Route);
  if (isOfGateways && kind === 'Gateway') {
    const routes = parts.store.listAt<Route>(`httproutes.${GATEWAY_GROUP}`);
    return enterGateway(parts, target as Gateway, routes);
  }
  return `Traffic goes to a Service, an Ingress, a Gateway or an HTTPRoute, not to the kind ${kind}.`;
}

function enterPorts(parts: Parts, entry: Service, { port, morePorts = [] }: TrafficOrder): Entered | string {
  const first = enterService(parts, entry, port);
  if (typeof first === 'string') return first;
  const all = [first, ...morePorts.slice(0, MAX_URLS).map((each) => enterService(parts, entry, each))];
  return { entry, urls: all.flatMap((each) => (typeof each === 'string' ? [] : each.urls)) };
}

function enterService(parts: Parts, entry: Service, wanted: number | undefined): Entered | string {
  const { ports = [], clusterIP } = entry.spec;
  const found = ports.find(({ port, protocol = 'TCP' }) => protocol === 'TCP' && port === (wanted ?? port));
  if (found === undefined)
    return `Service ${entry.metadata.name} has no TCP port${wanted === undefined ? '' : ` ${wanted}`}.`;
  const scheme = schemeOf(parts, { service: keyOf(entry), port: found.port });
  const port = clusterIP === 'None' ? podPortOf(entry, found, parts.application.at().around) : found.port;
  return { entry, urls: [{ scheme: scheme === 'other' ? 'tcp' : scheme, host: entry.metadata.name, port, path: '/' }] };
}

/**
 * Clients of a headless Service connect directly to its pods, at a port of their own choice. So if the pods have other
 * ports than the targetPort, the requests go to one of those.
 */
function podPortOf({ metadata, spec }: Service, { port, targetPort }: ServicePort, around: Surroundings): number {
  if (typeof targetPort !== 'number') return port;
  const { selector: matchLabels = {} } = spec;
  if (Object.keys(matchLabels).length === 0) return targetPort;
  const servers = selectionOf(metadata.namespace, { matchLabels }, around).samples;
  const lacksTarget = (server: Workload): boolean =>
    ['closed', 'undeclared'].includes(answerAt(server, targetPort, around).is);
  if (!servers.every(lacksTarget)) return targetPort;
  const open = servers.flatMap((server) =>
    runningContainers(server).flatMap((placed) => listeningOf(server, placed, around).ports),
  );
  return open.includes(port) ? port : (open[0] ?? targetPort);
}

function enterIngress({ store, application }: Parts, ingress: Ingress): Entered | string {
  const { metadata, spec, status } = ingress;
  const services = store.listAt<Service>('services');
  // The controller writes the address only after some seconds, and never while its load balancer is pending.
  const entry =
    serviceAt(services, status?.loadBalancer?.ingress?.[0]?.ip) ?? controllerService(ingress, application.at().around);
  if (entry === undefined) {
    const advice = safe(`Install ${controllerToInstall(ingress)?.name ?? 'the controller of its class'} first`);
    return `No controller serves Ingress ${metadata.name}, so it has no address. ${adviceSentence(advice)}`;
  }
  const urlOf = (rule: string | undefined, path = '/'): SteadyUrl => {
    const host = hostFor(rule, entry);
    const isSecure = usesHttps(ingress, host);
    // The plain beginning of a regular expression.
    return {
      scheme: isSecure ? 'https' : 'http',
      host,
      port: isSecure ? 443 : 80,
      path: /^\/[\w/%~-]*(?:\.\w+)*/.exec(path)?.[0] ?? '/',
    };
  };
  const urls = (spec.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? [{ path: '/' }]).map(({ path }) => urlOf(host, path)),
  );
  return { entry, urls: urls.length === 0 ? [urlOf(undefined)] : urls };
}

/** An Ingress of another class goes to any controller, whose 404 then shows the mistake. */
function controllerService(ingress: Ingress, around: Surroundings): Service | undefined {
  const controllers = [servingController(ingress, around) ?? [], INGRESS_CONTROLLERS].flat();
  const workloads = controllers.flatMap((each) => workloadsOfController(each, around));
  const selects = ({ metadata, spec: { selector, ports = [] } }: Service, { object, labels }: Workload): boolean =>
    metadata.namespace === object.metadata.namespace &&
    matchesLabels(selector, labels) &&
    ports.some(({ port }) => port === 80);
  return workloads.flatMap((workload) =>
    around.ofKind<Service>('Service').filter((service) => selects(service, workload)),
  )[0];
}

function enterRoute(parts: Parts, route: Route): Entered | string {
  const gateways = (route.spec.parentRefs ?? []).flatMap(
    (parent) => parts.store.objectAt(`gateways.${GATEWAY_GROUP}/${gatewayKeyOf(route, parent)}`) ?? [],
  );
  const entered = gateways.map((gateway) => enterGateway(parts, gateway as Gateway, [route]));
  return (
    entered.find((each) => typeof each !== 'string') ??
    entered[0] ??
    `HTTPRoute ${route.metadata.name} names no Gateway that exists.`
  );
}

function enterGateway({ store }: Parts, gateway: Gateway, routes: readonly Route[]): Entered | string {
  const services = store.listAt<Service>('services');
  const own = services.find(({ metadata }) => metadata.annotations?.[PROXY_OF] === keyOf(gateway));
  const entry = own ?? serviceAt(services, gateway.status?.addresses?.[0]?.value);
  if (entry === undefined) return `No controller serves Gateway ${gateway.metadata.name}, so it has no address.`;
  const urls = routes.flatMap((route) => {
    const listener = listenerOf(gateway, route);
    if (listener === undefined) return [];
    const scheme = listener.protocol === 'HTTPS' ? 'https' : 'http';
    const ports = entry.spec.ports ?? [];
    const port =
      ports.find((each) => [each.port, each.targetPort].includes(listener.port))?.port ??
      (scheme === 'http' ? 80 : 443);
    const host = hostFor(route.spec.hostnames?.[0] ?? listener.hostname, entry);
    return pathsOf(route).map((path) => ({ scheme, host, port, path }) as const);
  });
  return { entry, urls };
}

function listenerOf(gateway: Gateway, route: Route): Listener | undefined {
  const parents = (route.spec.parentRefs ?? []).filter((parent) => gatewayKeyOf(route, parent) === keyOf(gateway));
  const listeners = gateway.spec.listeners.filter(
    ({ name, port, protocol }) =>
      protocol.startsWith('HTTP') &&
      parents.some((parent) => (parent.sectionName ?? name) === name && (parent.port ?? port) === port),
  );
  const [host] = route.spec.hostnames ?? [];
  return (
    listeners.find(({ hostname }) => host === undefined || hostname === undefined || coversHost(hostname, host)) ??
    listeners[0]
  );
}

function pathsOf({ spec: { rules = [{}] } }: Route): readonly string[] {
  return rules
    .flatMap(({ matches = [] }): readonly RouteMatch[] => (matches.length === 0 ? [{}] : matches))
    .filter(
      ({ method = 'GET', headers = [], queryParams = [] }) =>
        method === 'GET' && headers.length + queryParams.length === 0,
    )
    .flatMap(({ path }) => (path?.type === 'RegularExpression' ? [] : [path?.value ?? '/']));
}

function serviceAt(services: readonly Service[], address: string | undefined): Service | undefined {
  return services.find(({ spec, status }) =>
    [spec.clusterIP, ...(status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip)].some(
      (each) => each !== undefined && each === address,
    ),
  );
}

/** A rule without a host matches every name. */
function hostFor(rule: string | undefined, { metadata }: Service): string {
  return rule?.replace('*', 'www') || metadata.name;
}
