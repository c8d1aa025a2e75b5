// Checks the listeners of a Gateway, and decides to which of them a route attaches.
import {
  GATEWAY_GROUP,
  type Gateway,
  type Listener,
  type ParentReference,
  type RouteKind,
} from '../../../api/gateway/types.ts';
import { type Condition, keyOf } from '../../../api/shared/object/object.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { coversHost } from '../../../base/text/host-names.ts';
import { ADMIN_PORT } from '../../../unix/servers/gateway/table.ts';
import type { Certificate } from '../../../unix/sockets/certificate.ts';
import { conditionOf, type Problem } from './conditions.ts';
import type { Known, Route } from './kinds.ts';
import type { Product } from './products.ts';
import { type Resolved, resolveCertificate } from './references.ts';

export interface CheckedListener {
  readonly listener: Listener;
  readonly supportedKinds: readonly RouteKind[];
  readonly conditions: readonly Condition[];
  /** The proxy opens it. */
  readonly isServed: boolean;
  readonly isAccepted: boolean;
  readonly certificates: readonly Certificate[];
  /** The attached routes, each with the host names that it shares with the listener. */
  readonly routes: Map<Route, readonly string[]>;
}

const PROTOCOLS = ['HTTP', 'HTTPS'];

export function checkListener(known: Known, product: Product, gateway: Gateway, listener: Listener): CheckedListener {
  const { kinds = [] } = listener.allowedRoutes ?? {};
  const isHttpRoute = ({ group = GATEWAY_GROUP, kind }: RouteKind): boolean =>
    group === GATEWAY_GROUP && kind === 'HTTPRoute';
  const hasRoutes = PROTOCOLS.includes(listener.protocol) && (kinds.length === 0 || kinds.some(isHttpRoute));
  const other = kinds.find((kind) => !isHttpRoute(kind));
  const wrongKind = other && {
    reason: 'InvalidRouteKinds',
    message: `The kind ${other.kind} is not supported; use HTTPRoute`,
  };
  const secrets = listener.protocol === 'HTTPS' ? certificatesOf(known, gateway, listener) : [];
  const wrongSecret = secrets.find(({ problem }) => problem !== undefined)?.problem;
  const conflict = conflictOf(gateway, listener);
  const refusal =
    refusalOf(product, listener) ?? (conflict && { reason: 'PortUnavailable', message: conflict.message });
  const obstacle = refusal ?? wrongSecret ?? (hasRoutes ? undefined : wrongKind);
  return {
    listener,
    supportedKinds: hasRoutes ? [{ group: GATEWAY_GROUP, kind: 'HTTPRoute' }] : [],
    conditions: [
      conditionOf('Accepted', refusal, 'The listener is valid'),
      conditionOf(
        'Programmed',
        obstacle && { reason: 'Invalid', message: obstacle.message },
        'The proxy is configured for the listener',
      ),
      conditionOf('ResolvedRefs', wrongSecret ?? wrongKind, 'All references are resolved'),
      conflict === undefined
        ? { type: 'Conflicted', status: 'False', reason: 'NoConflicts', message: 'The listener has no conflicts' }
        : { type: 'Conflicted', status: 'True', ...conflict },
    ],
    isServed: obstacle === undefined,
    isAccepted: refusal === undefined,
    certificates: secrets.flatMap(({ value }) => value ?? []),
    routes: new Map(),
  };
}

function certificatesOf(known: Known, gateway: Gateway, { tls }: Listener): readonly Resolved<Certificate>[] {
  const { certificateRefs = [] } = tls ?? {};
  if (certificateRefs.length > 0)
    return certificateRefs.map((reference) => resolveCertificate(known, gateway, reference));
  return [{ problem: { reason: 'InvalidCertificateRef', message: 'An HTTPS listener needs tls.certificateRefs' } }];
}

function refusalOf({ proxies }: Product, { protocol, port }: Listener): Problem | undefined {
  if (!PROTOCOLS.includes(protocol))
    return { reason: 'UnsupportedProtocol', message: `The protocol ${protocol} is not simulated; use HTTP or HTTPS` };
  if (proxies.are === 'shared' && !proxies.ports.includes(port))
    return {
      reason: 'PortUnavailable',
      message: `No entry point has the port ${port}; there are ${proxies.ports.join(', ') || 'none'}`,
    };
  return port === ADMIN_PORT
    ? { reason: 'PortUnavailable', message: `The proxy needs the port ${port} for itself` }
    : undefined;
}

function conflictOf({ spec }: Gateway, listener: Listener): Problem | undefined {
  const { port, protocol, hostname } = listener;
  const rivals = spec.listeners.filter(
    (each) => each !== listener && each.port === port && (each.protocol === 'UDP') === (protocol === 'UDP'),
  );
  const usesTls = (name: string): boolean => name === 'HTTPS' || name === 'TLS';
  const other = rivals.find((each) => each.protocol !== protocol && !(usesTls(each.protocol) && usesTls(protocol)));
  if (other !== undefined)
    return {
      reason: 'ProtocolConflict',
      message: `The listener ${other.name} uses the port ${port} for ${other.protocol}`,
    };
  const twin = rivals.find((each) => each.hostname === hostname);
  return twin && { reason: 'HostnameConflict', message: `The listener ${twin.name} has the same port and host name` };
}

/** Adds the route to the listeners that the reference selects and that allow it. Returns why, if there is none. */
export function attach(
  known: Known,
  route: Route,
  { sectionName, port }: ParentReference,
  { gateway, listeners }: { readonly gateway: Gateway; readonly listeners: readonly CheckedListener[] },
): Problem | undefined {
  const named = listeners.filter(
    ({ listener }) => (sectionName ?? listener.name) === listener.name && (port ?? listener.port) === listener.port,
  );
  const parent = `Gateway ${keyOf(gateway)}`;
  if (named.length === 0) {
    const wish = [sectionName && `the name ${sectionName}`, port && `the port ${port}`].filter(Boolean).join(' and ');
    return { reason: 'NoMatchingParent', message: `${parent} has no listener with ${wish}` };
  }
  const allowing = named.filter(
    ({ listener, supportedKinds }) => supportedKinds.length > 0 && allowsNamespace(known, gateway, listener, route),
  );
  if (allowing.length === 0)
    return {
      reason: 'NotAllowedByListeners',
      message: `No listener of ${parent} allows HTTPRoutes of the namespace ${route.metadata.namespace}`,
    };
  let isAttached = false;
  for (const { listener, routes } of allowing) {
    const hostnames = sharedHostnames(listener.hostname ?? '', route.spec.hostnames ?? []);
    if (hostnames.length === 0) continue;
    routes.set(route, hostnames);
    isAttached = true;
  }
  const served = allowing.map(({ listener }) => listener.hostname).join(', ');
  return isAttached
    ? undefined
    : {
        reason: 'NoMatchingListenerHostname',
        message: `${parent} serves only ${served}, and the route has other hostnames`,
      };
}

function allowsNamespace(
  { namespaces }: Known,
  gateway: Gateway,
  { allowedRoutes }: Listener,
  { metadata }: Route,
): boolean {
  const { from = 'Same', selector } = allowedRoutes?.namespaces ?? {};
  if (from === 'Selector')
    return (
      selector !== undefined && matchesSelector(selector, namespaces.get(metadata.namespace ?? '')?.metadata.labels)
    );
  return from === 'All' || metadata.namespace === gateway.metadata.namespace;
}

/** The names of the route that overlap with that of the listener. An empty name stands for all. */
function sharedHostnames(ofListener: string, ofRoute: readonly string[]): readonly string[] {
  return ofRoute.length === 0
    ? ['']
    : ofRoute.filter((name) => coversHost(ofListener, name) || coversHost(name, ofListener));
}
