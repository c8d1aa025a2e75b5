// Why did an ingress controller or the proxy of a Gateway answer by itself? No rule matched, or the rule has no
// backend.
import { controllerIn } from '../../../api/networking/ingress/controllers.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isBelow } from '../../../api/shared/schema/field-path.ts';
import { coversHost } from '../../../base/text/host-names.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { brief, say, strong } from '../../request-flow/wording.ts';
import { cite, kindAndName, observed, unlessSecret } from './citations.ts';
import { withoutEndpoint } from './endpoints.ts';
import { backendOf, chosenRoute, type FailedCall, objectNamed } from './failed-call.ts';
import { mistakenRoute, unservedRoute } from './judge-entrance.ts';
import type { Reason } from './reason.ts';
import { coversPath, type RouteRule, routeRules } from './route-rules.ts';
import { staleRules } from './services.ts';

const NO_RULE = { type: 'no-rule', station: 'route', blames: 'request' } as const;

export function unrouted(call: FailedCall): Reason | undefined {
  const route = chosenRoute(call);
  if (route !== undefined) return withoutBackend(call, route);
  const reason = withoutRule(call);
  return (reason.type === 'no-rule' ? customRoute(call) : undefined) ?? reason;
}

/** The real controller also reads routes of its own kind, so it may have a rule for the request. */
function customRoute({ receiver, around }: FailedCall): Reason | undefined {
  const kind = controllerIn(receiver?.spec.containers)?.customRoute;
  const [object] = kind === undefined ? [] : around.objects.filter((each) => each.kind === kind);
  return (
    object && {
      type: 'unknown',
      station: 'route',
      blames: 'unknown',
      object,
      label: `${kind} not simulated`,
      detail: `no Ingress matches; kubelab ignores ${kindAndName(object)}`,
      because: say`no Ingress matches, and kubelab ${strong(`does not simulate ${kindAndName(object)}`)}, which may match on a real cluster`,
      advice: safe('Send the request to the Service, or write the rule as an Ingress'),
    }
  );
}

function withoutRule(call: FailedCall): Reason {
  const { request, around, source, receiver } = call;
  const { host = '', path = '/' } = request.choice?.asked ?? {};
  const controller = controllerIn(receiver?.spec.containers);
  const isOfGateways =
    controller === undefined ||
    (controller.servesGateways && around.ofKind('Ingress').length === 0 && around.ofKind('HTTPRoute').length > 0);
  const kind = isOfGateways ? 'HTTPRoute' : 'Ingress';
  const rules = routeRules(around).filter(({ object }) => object.kind === kind);
  if (rules.length === 0)
    return {
      ...NO_RULE,
      label: 'no rule',
      detail: `no ${kind} has a rule`,
      because: say`the proxy works, but ${strong(`no ${kind}`)} gives it a rule`,
    };
  const named = rules.filter((rule) => rule.host !== '' && coversHost(rule.host, host));
  const ofHost = named.length > 0 ? named : rules.filter((rule) => rule.host === '');
  const fitting = ofHost.find((rule) => coversPath(rule, path));
  const nearest = fitting ?? ofHost.find((rule) => path.startsWith(rule.path)) ?? ofHost[0];
  if (nearest === undefined) return otherHost(unlessSecret(call, host), rules);
  const { object, demands } = nearest;
  if (fitting !== undefined && demands.length === 0) return unservedRoute(object, source);
  const paths = listed([...new Set(ofHost.map((rule) => (rule.isExact ? `${rule.path} (Exact)` : rule.path)))], 3);
  if (fitting !== undefined)
    return {
      ...NO_RULE,
      object,
      label: 'no rule matches',
      detail: `the rule also matches on ${listed(demands)}`,
      because: say`the rule of ${kindAndName(object)} for this path also matches on ${strong(listed(demands))}`,
    };
  const shown = unlessSecret(call, path);
  const isBelowExact = nearest.isExact && path.startsWith(nearest.path);
  return {
    ...NO_RULE,
    object,
    label: 'no rule for this path',
    detail: `asked for ${shown}, rules have ${paths}`,
    because: say`no rule matches the path ${strong(shown)}. This host has ${strong(paths)}`,
    fields: [observed('The request has', 'path', shown), cite(object, nearest.pathField, nearest.path)],
    advice: safe(
      isBelowExact
        ? 'An Exact path matches nothing below it. Use a prefix, or add a rule'
        : 'Use one of these paths, or add a rule',
    ),
  };
}

export function otherHost(host: string, rules: readonly RouteRule[]): Reason {
  const hosts = [...new Set(rules.map((rule) => rule.host))];
  const near = nearestName(host, hosts);
  const rule = rules.find((each) => each.host === near) ?? rules[0];
  const known = near ?? listed(hosts, 2);
  return {
    ...NO_RULE,
    object: rule?.object,
    label: 'no rule for this host',
    detail: `asked for ${brief(host)}, rules have ${known}`,
    because: say`no rule matches the host ${strong(brief(host))}. The rules have ${strong(known)}`,
    fields: [observed('The request has', 'host', brief(host)), rule && cite(rule.object, rule.hostField, rule.host)],
    advice: safe('Use the host of a rule. The proxy reads it from the Host header'),
  };
}

/** The model has a link for the backend, and for the ReferenceGrant that it needs. */
function withoutBackend(call: FailedCall, route: KubeObject): Reason | undefined {
  const { source, around } = call;
  const backend = backendOf(call);
  const links = source.application().linksOf(route);
  const own = links.filter(({ role, wants }) => role === 'routes' && `${wants.namespace}/${wants.name}` === backend);
  const isOfBackend = ({ path }: Mistake): boolean => own.some((link) => isBelow(path, link.path.slice(0, -1)));
  const mistake = links.flatMap((link) => (link.state === 'broken' ? [link.mistake] : [])).find(isOfBackend);
  if (mistake?.name === 'missing-service')
    return { ...mistakenRoute(mistake, source), type: mistake.name, label: 'no such Service' };
  if (mistake?.name === 'missing-service-port')
    return { ...mistakenRoute(mistake, source), type: mistake.name, label: 'no such port' };
  if (mistake !== undefined) return mistakenRoute(mistake, source);
  const service = objectNamed<Service>('Service', backend, around);
  if (service === undefined || service.spec.type === 'ExternalName') return undefined;
  return { ...(withoutEndpoint(call, service) ?? staleRules(call, service)), station: 'route' };
}
