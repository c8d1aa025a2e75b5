// Why does a Gateway or an HTTPRoute not work? It has no controller, a listener or a backend is invalid, or its proxy
// has no pod.
import {
  type Gateway,
  GATEWAY_GROUP,
  type GatewayClass,
  gatewayKeyOf,
  type HttpRoute,
  type ParentReference,
  PROXY_OF,
} from '../../../../api/gateway/types.ts';
import { deepEqual } from '../../../../api/shared/object/equal-and-clone.ts';
import { type Condition, keyOf, type KubeObject } from '../../../../api/shared/object/object.ts';
import { isAboutRequest } from '../../call-cause.ts';
import { type Ask, defineQuestion, type Finding, type WhySource } from '../../question.ts';
import { routingCauses } from '../../wording/routing.ts';
import { failingPart } from '../../wording/shared.ts';

export const gatewayNotProgrammed = defineQuestion<Gateway | GatewayClass>({
  kinds: ['Gateway', 'GatewayClass'],
  cause: 'gateway-invalid',
  answer(object, source, ask) {
    // Istio has another kind with the name Gateway.
    if (!isOfGatewayApi(object)) return undefined;
    if (object.kind === 'GatewayClass') return classFinding(object as GatewayClass);
    const gateway = object as Gateway;
    const itsClass = classOf(gateway, source);
    // The model names a class that is missing.
    if (itsClass === undefined) return undefined;
    const found = classFinding(itsClass);
    if (found !== undefined) return failingPart('routesNone', itsClass, found);
    if (!isCurrent(gateway, gateway.status?.conditions)) return unseen(itsClass.spec.controllerName);
    return listenerFinding(gateway) ?? proxyFinding(gateway, source, ask);
  },
});

export function isOfGatewayApi(object: KubeObject): boolean {
  return object.apiVersion.startsWith(`${GATEWAY_GROUP}/`) && 'spec' in object;
}

function classOf({ spec }: Gateway, source: WhySource): GatewayClass | undefined {
  return source
    .list<GatewayClass>(`gatewayclasses.${GATEWAY_GROUP}`)
    .find(({ metadata }) => metadata.name === spec.gatewayClassName);
}

function isCurrent({ metadata }: KubeObject, conditions: readonly Condition[] = []): boolean {
  return conditions.some(({ observedGeneration }) => observedGeneration === metadata.generation);
}

function unseen(controllerName: string): Finding {
  return { ...routingCauses.unseen({ controllerName }), cause: 'controller-pending' };
}

function classFinding({ spec, status }: GatewayClass): Finding | undefined {
  const accepted = status?.conditions?.find(({ type }) => type === 'Accepted');
  if (accepted?.status === 'True') return undefined;
  if (accepted?.status === 'False') return routingCauses.conditionFalse({ effect: 'notAccepted', fault: accepted });
  return { ...routingCauses.classUnclaimed(spec), cause: 'no-controller', type: 'awaits-controller' };
}

function listenerFinding({ spec, status }: Gateway): Finding | undefined {
  const { listeners = [] } = status ?? {};
  const faults = listeners.flatMap(({ name, conditions }) => {
    const fault = conditions.find(
      ({ type, status: value }) => (type === 'Accepted' || type === 'ResolvedRefs') && value === 'False',
    );
    return fault === undefined ? [] : [{ name, fault }];
  });
  const [first] = faults;
  if (first === undefined) return undefined;
  const isUnsimulated =
    first.fault.reason === 'UnsupportedProtocol' &&
    spec.listeners.some(({ name, protocol }) => name === first.name && ['TCP', 'TLS', 'UDP'].includes(protocol));
  const isPartial = faults.length < listeners.length;
  return {
    ...routingCauses.conditionFalse({
      effect: isPartial ? 'partlyWorks' : 'routesNone',
      listener: first.name,
      fault: first.fault,
    }),
    ...(isPartial && { type: 'partial' }),
    cause: isUnsimulated ? 'not-simulated' : 'gateway-invalid',
  };
}

/** What the Gateway's own conditions say, with the cause in the proxy's Service or Deployment. */
function proxyFinding(gateway: Gateway, source: WhySource, ask: Ask): Finding | undefined {
  const fault = gateway.status?.conditions?.find(({ status }) => status === 'False');
  if (fault === undefined) return undefined;
  const parts = source.list<KubeObject>(fault.reason === 'AddressNotAssigned' ? 'services' : 'deployments');
  const part = parts.find(({ metadata }) => metadata.annotations?.[PROXY_OF] === keyOf(gateway));
  const found = part && ask(part);
  if (part !== undefined && found !== undefined) return { ...found, ...routingCauses.proxyFails({ found, part }) };
  const isUnderWay = ['Pending', 'AddressNotAssigned', 'NoResources'].includes(fault.reason ?? '');
  return {
    ...routingCauses.conditionFalse({ effect: 'routesNone', fault }),
    ...(isUnderWay && { cause: 'controller-pending' }),
  };
}

export const routeNotServed = defineQuestion<HttpRoute>({
  kinds: ['HTTPRoute'],
  cause: 'route-rejected',
  answer(route, source, ask) {
    if (!isOfGatewayApi(route)) return undefined;
    const { parentRefs = [] } = route.spec;
    if (parentRefs.length === 0) return routingCauses.noParent();
    for (const parent of parentRefs) {
      const found = parentFinding(route, parent, source, ask);
      if (found === undefined) continue;
      const hasOthers = parentRefs.length > 1 && found.type !== 'partial' && found.cause !== 'controller-pending';
      return hasOthers ? { ...found, ...routingCauses.oneParentFails({ found, name: parent.name }) } : found;
    }
    return backendFinding(route, source, ask);
  },
});

function parentFinding(route: HttpRoute, parent: ParentReference, source: WhySource, ask: Ask): Finding | undefined {
  const key = gatewayKeyOf(route, parent);
  if (key === undefined)
    return { ...routingCauses.otherParentKind({ name: parent.name }), cause: 'not-simulated', isAssumed: true };
  const gateways = source.list<Gateway>(`gateways.${GATEWAY_GROUP}`);
  const gateway = gateways.find((each) => keyOf(each) === key);
  // The model names a Gateway that is missing.
  if (gateway === undefined) return undefined;
  const { conditions = [] } = route.status?.parents?.find(({ parentRef }) => deepEqual(parentRef, parent)) ?? {};
  const fault = isCurrent(route, conditions) ? conditions.find(({ status }) => status === 'False') : undefined;
  if (fault?.type === 'Accepted') return routingCauses.conditionFalse({ effect: 'receivesNone', fault });
  if (fault !== undefined) return { ...routingCauses.conditionFalse({ effect: 'answers500', fault }), type: 'partial' };
  const found = usesOnlyWorkingListener(gateway, parent) ? undefined : ask(gateway);
  if (found === undefined)
    return isCurrent(route, conditions) ? undefined : unseen(classOf(gateway, source)?.spec.controllerName ?? '');
  if (found.type !== 'partial') return failingPart('receivesNone', gateway, found);
  if (parent.sectionName === undefined) return failingPart('partlyWorks', gateway, found);
  return { ...failingPart('receivesNone', gateway, found), type: undefined };
}

/** Then the faults of other listeners do not concern the route. */
function usesOnlyWorkingListener({ status }: Gateway, { sectionName }: ParentReference): boolean {
  const listener = status?.listeners?.find(({ name }) => name === sectionName);
  return [status, listener].every((each) =>
    each?.conditions?.some(({ type, status: value }) => type === 'Programmed' && value === 'True'),
  );
}

function backendFinding({ metadata, spec }: HttpRoute, source: WhySource, ask: Ask): Finding | undefined {
  const used = (spec.rules ?? []).flatMap(({ backendRefs = [] }) => backendRefs).filter(({ weight }) => weight !== 0);
  for (const { kind = 'Service', namespace = metadata.namespace, name } of used) {
    const [backend] = source.application().around.named({ kind, namespace, name });
    const found = backend && ask(backend);
    if (backend && found && !isAboutRequest(found)) return failingPart('backendFails', backend, found);
  }
  return undefined;
}
