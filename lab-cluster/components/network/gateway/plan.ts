// Decides what a gateway controller wants: the status of each object, and the objects and the routing table of each
// proxy. It is pure.
import type { Service } from '../../../api/core/service/types.ts';
import type { Gateway, GatewayAddress, GatewayClass, GatewayStatus, ParentStatus } from '../../../api/gateway/types.ts';
import { gatewayKeyOf, PROXY_OF } from '../../../api/gateway/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { type Condition, keyOf } from '../../../api/shared/object/object.ts';
import type { RoutingTable } from '../../../unix/servers/gateway/table.ts';
import { conditionOf, type Problem, stamped } from './conditions.ts';
import type { Known, Route } from './kinds.ts';
import { attach, type CheckedListener, checkListener } from './listeners.ts';
import type { Product } from './products.ts';
import { type ProxyObjects, proxyObjects, settingsOf } from './proxy-objects.ts';
import { type ResolvedRoute, resolveRoute, tableOf } from './routes.ts';

/** The objects have their new status. */
export interface Plan {
  readonly classes: readonly GatewayClass[];
  readonly gateways: readonly Gateway[];
  readonly routes: readonly Route[];
  readonly proxies: readonly (ProxyObjects & { readonly gateway: Gateway; readonly table: RoutingTable })[];
  /** For a controller whose own pod is the proxy. */
  readonly sharedTable: RoutingTable | undefined;
}

interface Checked {
  readonly gateway: Gateway;
  readonly listeners: readonly CheckedListener[];
  readonly refusal: Problem | undefined;
  readonly objects: ProxyObjects | undefined;
  /** Why the proxy cannot be created. */
  readonly clash?: Problem;
}

export function makePlan(known: Known, product: Product, now: string): Plan {
  const classes = [...known.classes.list()].filter(({ spec }) => spec.controllerName === product.controllerName);
  const checked = new Map<string, Checked>();
  for (const gateway of known.gateways.list()) {
    const itsClass = classes.find(({ metadata }) => metadata.name === gateway.spec.gatewayClassName);
    const isDeleted = gateway.metadata.deletionTimestamp !== undefined;
    if (itsClass !== undefined && !isDeleted)
      checked.set(keyOf(gateway), checkGateway(known, product, gateway, itsClass));
  }
  const resolved = new Map<Route, ResolvedRoute>();
  const routes = [...known.routes.list()].flatMap((route) => {
    const previous = route.status?.parents ?? [];
    const own = (route.spec.parentRefs ?? []).flatMap((parentRef): readonly ParentStatus[] => {
      const parent = checked.get(gatewayKeyOf(route, parentRef) ?? '');
      if (parent === undefined) return [];
      const { invalid, unresolved } = resolved.get(route) ?? remember(resolved, route, resolveRoute(known, route));
      const conditions = [
        conditionOf('Accepted', invalid ?? attach(known, route, parentRef, parent), 'The route is accepted'),
        conditionOf('ResolvedRefs', unresolved, 'All references are resolved'),
      ];
      const before = previous.find((each) => deepEqual(each.parentRef, parentRef))?.conditions;
      return [
        { parentRef, controllerName: product.controllerName, conditions: stamped(conditions, before, route, now) },
      ];
    });
    const others = previous.filter(({ controllerName }) => controllerName !== product.controllerName);
    // The order is the same for all controllers, or they would change it in turn for ever.
    const parents = [...others, ...own].sort(
      (a, b) => Number(a.controllerName > b.controllerName) - Number(a.controllerName < b.controllerName),
    );
    return own.length === 0 && others.length === previous.length ? [] : [{ ...route, status: { parents } }];
  });
  const all = [...checked.values()];
  const served = all.flatMap(({ refusal, listeners }) => (refusal === undefined ? listeners : []));
  return {
    classes: classes.map((each) => {
      const accepted = conditionOf(
        'Accepted',
        settingsOf(known, product, each, each.spec.parametersRef).problem,
        'The class is accepted',
      );
      return { ...each, status: { conditions: stamped([accepted], each.status?.conditions, each, now) } };
    }),
    gateways: all.map((each) => ({ ...each.gateway, status: statusOf(known, product, each, now) })),
    routes,
    proxies: all.flatMap(({ gateway, objects, listeners }) =>
      objects ? [{ ...objects, gateway, table: tableOf(listeners, resolved) }] : [],
    ),
    sharedTable: product.proxies.are === 'shared' ? tableOf(served, resolved) : undefined,
  };
}

function remember<K, V>(map: Map<K, V>, key: K, value: V): V {
  map.set(key, value);
  return value;
}

function checkGateway(known: Known, product: Product, gateway: Gateway, itsClass: GatewayClass): Checked {
  const { spec } = gateway;
  const listeners = spec.listeners.map((listener) => checkListener(known, product, gateway, listener));
  const ofClass = settingsOf(known, product, itsClass, itsClass.spec.parametersRef);
  const own = settingsOf(known, product, gateway, spec.infrastructure?.parametersRef);
  const address = spec.addresses?.find(({ type = 'IPAddress' }) => type !== 'IPAddress');
  const refusal =
    ofClass.problem ??
    own.problem ??
    (address && { reason: 'UnsupportedAddress', message: `Addresses of the type ${address.type} are not supported` }) ??
    (listeners.some(({ isAccepted }) => isAccepted)
      ? undefined
      : { reason: 'ListenersNotValid', message: 'No listener is valid' });
  // A listener that waits for its certificate has its port already, so the Gateway keeps its address.
  const ports = [...new Set(listeners.filter(({ isAccepted }) => isAccepted).map(({ listener }) => listener.port))];
  const { proxies } = product;
  const hasProxy = refusal === undefined && proxies.are === 'created';
  const objects = hasProxy
    ? proxyObjects(gateway, { product, proxies }, ports, { ...ofClass.value, ...own.value })
    : undefined;
  const service = objects && known.services.get(keyOf(objects.service));
  if (service === undefined || service.metadata.annotations?.[PROXY_OF] === keyOf(gateway))
    return { gateway, listeners, refusal, objects };
  const clash = { reason: 'NoResources', message: `The name of the proxy's Service, ${keyOf(service)}, is in use` };
  return { gateway, listeners, refusal, objects: undefined, clash };
}

function statusOf(known: Known, { proxies }: Product, checked: Checked, now: string): GatewayStatus {
  const { gateway, listeners, refusal, objects } = checked;
  const service = known.services.get(
    proxies.are === 'shared' ? proxies.service : objects === undefined ? '' : keyOf(objects.service),
  );
  const addresses = service === undefined || refusal !== undefined ? [] : addressesOf(service);
  const invalid = listeners.filter(({ isServed }) => !isServed).map(({ listener }) => listener.name);
  const accepted: Condition =
    refusal === undefined && invalid.length > 0
      ? {
          type: 'Accepted',
          status: 'True',
          reason: 'ListenersNotValid',
          message: `These listeners are not valid: ${invalid.join(', ')}`,
        }
      : conditionOf('Accepted', refusal, 'The Gateway is accepted');
  const programmed = conditionOf(
    'Programmed',
    checked.clash ?? obstacleOf(known, checked, addresses),
    'The proxy serves the Gateway',
  );
  return {
    ...(addresses.length > 0 && { addresses }),
    conditions: stamped([accepted, programmed], gateway.status?.conditions, gateway, now),
    listeners: listeners.map(({ listener: { name }, supportedKinds, routes, conditions }) => {
      const before = gateway.status?.listeners?.find((each) => each.name === name)?.conditions;
      return {
        name,
        supportedKinds,
        attachedRoutes: routes.size,
        conditions: stamped(conditions, before, gateway, now),
      };
    }),
  };
}

function obstacleOf(
  known: Known,
  { refusal, listeners, objects }: Checked,
  addresses: readonly GatewayAddress[],
): Problem | undefined {
  if (refusal !== undefined) return { reason: 'Invalid', message: refusal.message };
  if (!listeners.some(({ isServed }) => isServed)) return { reason: 'Invalid', message: 'No listener is valid' };
  if (objects === undefined) return undefined;
  if (addresses.length === 0)
    return { reason: 'AddressNotAssigned', message: `Service ${keyOf(objects.service)} has no address yet` };
  const key = keyOf(objects.deployment);
  const isAvailable = (known.deployments?.get(key)?.status.availableReplicas ?? 0) > 0;
  return isAvailable ? undefined : { reason: 'NoResources', message: `Deployment ${key} has no available pod` };
}

function addressesOf({ spec, status }: Service): readonly GatewayAddress[] {
  const { externalIPs = [], type, clusterIP } = spec;
  if (externalIPs.length > 0) return externalIPs.map((value) => ({ type: 'IPAddress', value }));
  if (type !== 'LoadBalancer')
    return clusterIP === undefined || clusterIP === 'None' ? [] : [{ type: 'IPAddress', value: clusterIP }];
  return (status.loadBalancer.ingress ?? []).map(({ ip, hostname = '' }) =>
    ip === undefined ? { type: 'Hostname', value: hostname } : { type: 'IPAddress', value: ip },
  );
}
