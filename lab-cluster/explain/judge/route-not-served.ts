// Why does an HTTPRoute not answer? Its Gateway is missing, refuses it or does not work, or a backend is invalid or does not answer.
import {
  type Gateway,
  GATEWAY_GROUP,
  type GatewayClass,
  gatewayKeyOf,
  type HttpRoute,
  type ParentReference,
} from '../../api/gateway/types.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import { isAboutRequest } from './call-cause.ts';
import { isCurrent, isOfGatewayApi, unseen } from './gateway-not-programmed.ts';
import { type Ask, defineQuestion, type Finding, type WhySource } from './question.ts';
import { routeCauses } from './wording/route-not-served.ts';

export const routeNotServed = defineQuestion<HttpRoute>({
  kinds: ['HTTPRoute'],
  cause: 'route-rejected',
  answer(route, source, ask) {
    if (!isOfGatewayApi(route)) return undefined;
    const { parentRefs = [] } = route.spec;
    if (parentRefs.length === 0) return routeCauses.noParent();
    for (const parent of parentRefs) {
      const found = parentFinding(route, parent, source, ask);
      if (found !== undefined)
        return found.isPartial !== true && found.cause !== 'controller-pending' && parentRefs.length > 1
          ? { ...found, ...routeCauses.oneParentFails({ found, parentName: parent.name }) }
          : found;
    }
    return backendFinding(route, source, ask);
  },
});

function parentFinding(route: HttpRoute, parent: ParentReference, source: WhySource, ask: Ask): Finding | undefined {
  const key = gatewayKeyOf(route, parent);
  if (key === undefined) return { ...routeCauses.otherParentKind({ parentName: parent.name }), cause: 'not-simulated', isAssumed: true };
  const gateways = source.list<Gateway>(`gateways.${GATEWAY_GROUP}`);
  const gateway = gateways.find((each) => keyOf(each) === key);
  // The model names a Gateway that is missing.
  if (gateway === undefined) return undefined;
  const { conditions = [] } = route.status?.parents?.find(({ parentRef }) => deepEqual(parentRef, parent)) ?? {};
  const fault = isCurrent(route, conditions) ? conditions.find(({ status }) => status === 'False') : undefined;
  if (fault !== undefined) return { ...routeCauses.rejected({ fault }), isPartial: fault.type !== 'Accepted' };
  const found = usesOnlyWorkingListener(gateway, parent) ? undefined : ask(gateway);
  if (found !== undefined) {
    const isPartial = found.isPartial === true && parent.sectionName === undefined;
    return { ...found, ...routeCauses.gatewayFails({ found, isPartial, parentName: parent.name }), isPartial };
  }
  if (isCurrent(route, conditions)) return undefined;
  const classes = source.list<GatewayClass>(`gatewayclasses.${GATEWAY_GROUP}`);
  return unseen(classes.find(({ metadata }) => metadata.name === gateway.spec.gatewayClassName)?.spec.controllerName ?? '');
}

/** Then the faults of other listeners do not concern the route. */
function usesOnlyWorkingListener({ status }: Gateway, { sectionName }: ParentReference): boolean {
  const listener = status?.listeners?.find(({ name }) => name === sectionName);
  return [status, listener].every((each) => each?.conditions?.some(({ type, status: value }) => type === 'Programmed' && value === 'True'));
}

function backendFinding({ metadata, spec }: HttpRoute, source: WhySource, ask: Ask): Finding | undefined {
  for (const { name, namespace = metadata.namespace, weight } of (spec.rules ?? []).flatMap(({ backendRefs = [] }) => backendRefs)) {
    const service = weight === 0 ? undefined : source.list<KubeObject>('services', namespace).find((each) => each.metadata.name === name);
    const found = service && ask(service);
    if (found !== undefined && !isAboutRequest(found)) return { ...found, ...routeCauses.backendFails({ found, name }) };
  }
  return undefined;
}
