// The rule that an Ingress controller or the proxy of a Gateway chose for a call.
import { GATEWAY_GROUP, type HttpRoute } from '../../../api/gateway/types.ts';
import type { Ingress } from '../../../api/networking/ingress/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { coversHost } from '../../../base/text/host-names.ts';
import type { ForwardedPath, PathRoute } from '../../../pictures/request/request-types.ts';
import { ignoredRewriteOf, missingRewriteGroup } from '../../judge/request/annotations.ts';
import { brief } from '../wording.ts';
import { type CallFacts, ownCalls, withoutSecrets } from './call-facts.ts';
import { podsAround } from './candidates.ts';
import { selectorOf } from './stations.ts';

const PLURALS = { Ingress: 'ingresses', HTTPRoute: `httproutes.${GATEWAY_GROUP}` };

interface RouteRule {
  readonly matches?: readonly { readonly path?: { readonly value?: string } }[];
  readonly backendRefs?: readonly { readonly name: string; readonly namespace?: string; readonly weight?: number }[];
}

type Rule = Pick<PathRoute, 'host' | 'path' | 'backends'>;

/** `suspect`: the object that the judge names. If no rule matched, it may be the nearest route. */
export function routeOf(call: CallFacts, suspect: string | undefined): PathRoute | undefined {
  const { request, backend, source } = call;
  const { choice, loss } = request;
  if (loss?.type === 'noController') return unmatched(call, loss.route);
  if (choice === undefined) return undefined;
  if (choice.route === undefined) return unmatched(call, suspect);
  const object = `${PLURALS[choice.route.kind]}/${choice.route.key}`;
  const service = source.backendOf(request);
  const only =
    service === undefined ? [] : [{ service: `services/${service}`, weight: choice.weight?.own, isChosen: true }];
  return {
    object,
    isMatched: true,
    ...(choice.route.kind === 'Ingress' && choice.match === undefined && service !== undefined && { isDefault: true }),
    host: ofAskedHost(call, rulesIn(call, object))?.host ?? '',
    path: choice.match?.path ?? '',
    backends: weighted(call, object) ?? only,
    forwarded: forwardedPath(call, object),
    selector: backend && selectorOf(backend),
    pods: unusablePods(call),
  };
}

function forwardedPath(call: CallFacts, object: string): ForwardedPath | undefined {
  const { request, source } = call;
  const { asked, match, sentPath } = request.choice ?? {};
  if (sentPath === undefined || ownCalls(call).length === 0) return undefined;
  const isRewritten = sentPath !== asked?.path;
  const hasPrefix = /^\/\w/.test(match?.path ?? '');
  if (!isRewritten && !hasPrefix) return undefined;
  const route = source.objectAt(object, request.startUs);
  const missingGroup = isRewritten ? missingRewriteGroup(route, match?.path) : undefined;
  return {
    path: brief(withoutSecrets(call, sentPath)),
    isRewritten,
    ignoredRewrite: ignoredRewriteOf(route),
    missingGroup,
  };
}

/** Undefined if the proxy called a pod, or had another reason not to than the lack of a ready one. */
function unusablePods(call: CallFacts): PathRoute['pods'] {
  const { backend, request } = call;
  if (backend === undefined || ownCalls(call).length > 0 || !request.result?.failure) return undefined;
  const pods = podsAround(call, backend, undefined);
  return pods.some(({ role }) => role === 'candidate') ? undefined : pods;
}

/** The Services that the proxy could have chosen instead, by their weights. */
export function rivalBackends(proxy: CallFacts): CallFacts['services'] {
  const backends = weighted(proxy, `${PLURALS.HTTPRoute}/${proxy.request.choice?.route?.key}`) ?? [];
  const keys = backends.flatMap(({ service, weight, isChosen }) => (isChosen || weight === 0 ? [] : [service]));
  return proxy.services.filter((service) => keys.includes(`services/${keyOf(service)}`));
}

function unmatched(call: CallFacts, object = ''): PathRoute {
  const rules = rulesIn(call, object);
  const nearest = ofAskedHost(call, rules) ?? rules[0];
  return nearest === undefined
    ? { isMatched: false, host: '', path: '', backends: [] }
    : { object, isMatched: false, ...nearest };
}

function ofAskedHost({ request, walk }: CallFacts, rules: readonly Rule[]): Rule | undefined {
  const { host: asked = '', path = '' } = request.choice?.asked ?? walk.sent ?? {};
  const sharedLength = (rule: Rule): number =>
    `${rule.path}\n`.split('').findIndex((letter, index) => letter !== path[index]);
  const sorted = rules.toSorted((one, other) => sharedLength(other) - sharedLength(one));
  return sorted.find(({ host }) => host === asked) ?? sorted.find(({ host }) => host === '' || coversHost(host, asked));
}

function rulesIn({ source, request }: CallFacts, object: string): readonly Rule[] {
  const stored = source.objectAt(object, request.startUs);
  const backends = (name: string | undefined, namespace = stored?.metadata.namespace): Rule['backends'] =>
    name === undefined ? [] : [{ service: `services/${namespace}/${name}`, isChosen: false }];
  if (stored?.kind === 'Ingress') {
    const { rules = [] } = (stored as Ingress).spec;
    return rules.flatMap(({ host = '', http }) =>
      (http?.paths ?? []).map(({ path = '/', backend }) => ({ host, path, backends: backends(backend.service?.name) })),
    );
  }
  if (stored?.kind !== 'HTTPRoute') return [];
  const { hostnames = [''], rules = [] } = (stored as HttpRoute<RouteRule>).spec;
  return hostnames.flatMap((host) =>
    rules.map(({ matches, backendRefs = [] }) => ({
      host,
      path: matches?.[0]?.path?.value ?? '/',
      backends: backendRefs.flatMap(({ name, namespace }) => backends(name, namespace)),
    })),
  );
}

/** Undefined unless the rule of an HTTPRoute has several backends. */
function weighted(
  { source, request: { choice, startUs } }: CallFacts,
  object: string,
): PathRoute['backends'] | undefined {
  const place = choice?.backend;
  if (typeof place !== 'object') return undefined;
  const route = source.objectAt<HttpRoute<RouteRule>>(object, startUs);
  const references = route?.spec.rules?.[place.rule]?.backendRefs ?? [];
  if (references.length < 2) return undefined;
  return references.map(({ name, namespace = route?.metadata.namespace, weight = 1 }, index) => ({
    service: `services/${namespace}/${name}`,
    weight,
    isChosen: index === place.index,
  }));
}
