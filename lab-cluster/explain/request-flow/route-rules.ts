// Words the rules of an Ingress or an HTTPRoute. Whether a controller serves them is left to the verdict.
import type { BackendReference, HttpRoute } from '../../api/gateway/types.ts';
import type { Ingress, IngressBackend } from '../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { counted, listed } from '../../base/text/phrases.ts';

const MAX_RULES = 2;

type Values = readonly { readonly name: string; readonly value: string }[];

interface RouteMatch {
  readonly path?: { readonly value?: string };
  readonly method?: string;
  readonly headers?: Values;
  readonly queryParams?: Values;
}

interface RouteRule {
  readonly matches?: readonly RouteMatch[];
  readonly filters?: readonly { readonly type: string }[];
  readonly backendRefs?: readonly BackendReference[];
}

/** Names the rules that `before` lacks, or else those that are gone. Undefined if both have the same. */
export function routeChange(
  object: KubeObject,
  before: KubeObject | undefined,
  isRemoved: boolean,
): string | undefined {
  const [rules, former] = [isRemoved ? [] : rulesOf(object), before ? rulesOf(before) : []];
  const added = rules.filter((rule) => !former.includes(rule));
  const told = added.length > 0 ? added : former.filter((rule) => !rules.includes(rule));
  if (told.length === 0) return undefined;
  const when = added.length === 0 ? 'no longer ' : before ? 'now ' : '';
  const more = told.length > MAX_RULES ? ` The change has ${counted(told.length - MAX_RULES, 'more rule')}.` : '';
  return `${object.kind} ${object.metadata.name} ${when}asks to send ${told.slice(0, MAX_RULES).join(', and ')}.${more}`;
}

function rulesOf(object: KubeObject): readonly string[] {
  return object.kind === 'Ingress' ? ingressRules(object as Ingress) : routeRules(object as HttpRoute<RouteRule>);
}

function ingressRules({ spec: { rules = [], defaultBackend } }: Ingress): readonly string[] {
  return [
    ...rules.flatMap(({ host, http }) =>
      (http?.paths ?? []).map(
        ({ path = '/', backend }) => `${host ? host + path : `${path} of any host`} to ${backendText(backend)}`,
      ),
    ),
    ...(defaultBackend ? [`requests without a rule to ${backendText(defaultBackend)}`] : []),
  ];
}

function backendText({ service, resource }: IngressBackend): string {
  return service
    ? `Service ${service.name}:${service.port?.name ?? service.port?.number}`
    : `${resource?.kind} ${resource?.name}`;
}

function routeRules({ spec: { hostnames = [], rules = [] } }: HttpRoute<RouteRule>): readonly string[] {
  return (hostnames.length > 0 ? hostnames : ['path ']).flatMap((host) =>
    rules.flatMap((rule) =>
      (rule.matches?.length ? rule.matches : [{}]).map((match) => `${host}${matchText(match)} to ${targetsText(rule)}`),
    ),
  );
}

function matchText({ path, method, headers = [], queryParams = [] }: RouteMatch): string {
  const conditions = [method ?? [], [...headers, ...queryParams].map(({ name, value }) => `${name}=${value}`)].flat();
  return `${path?.value ?? '/'}${conditions.length > 0 ? ` with ${conditions.join(', ')}` : ''}`;
}

function targetsText({ backendRefs = [], filters = [] }: RouteRule): string {
  if (backendRefs.length === 0)
    return filters.some(({ type }) => type === 'RequestRedirect') ? 'a redirect' : 'no backend';
  return listed(
    backendRefs.map(
      ({ kind = 'Service', name, port, weight = 1 }) =>
        `${kind} ${name}${port ? `:${port}` : ''}${backendRefs.length > 1 ? ` (weight ${weight})` : ''}`,
    ),
  );
}
