// Lists the entrances of one object, each with a request that it matches. Pure.
import type { Service } from '../../../api/core/service/types.ts';
import type { HttpRoute } from '../../../api/gateway/types.ts';
import type { Ingress, IngressBackend } from '../../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { coversHost } from '../../../base/text/host-names.ts';
import type { Entrance, EntranceRequest } from '../../../pictures/request/entrance-types.ts';
import { routerSettingsOf } from '../../../unix/servers/traefik/rules/annotations.ts';
import { exampleOf } from './pattern-example.ts';

interface TextMatch {
  readonly type?: string;
  readonly name?: string;
  readonly value?: string;
}

interface RouteMatch {
  readonly path?: TextMatch;
  readonly method?: string;
  readonly headers?: readonly TextMatch[];
  readonly queryParams?: readonly TextMatch[];
}

type Route = HttpRoute<{
  readonly matches?: readonly RouteMatch[];
  readonly backendRefs?: readonly { readonly name: string }[];
}>;
type Rule = Omit<Entrance, 'object'>;

const NGINX = 'nginx.ingress.kubernetes.io/';

/** `object` is a stored one. Other kinds have no entrances. */
export function entrancesOf(object: KubeObject): readonly Entrance[] {
  const { kind, apiVersion, metadata } = object;
  const listed = (plural: string, rules: readonly Rule[]): readonly Entrance[] =>
    rules.map((rule) => ({ object: `${plural}/${metadata.namespace ?? 'default'}/${metadata.name}`, ...rule }));
  if (kind === 'Service' && apiVersion === 'v1') return listed('services', portsOf(object as Service));
  if (kind === 'Ingress' && apiVersion === 'networking.k8s.io/v1')
    return listed('ingresses', ingressRules(object as Ingress));
  const isRoute = kind === 'HTTPRoute' && apiVersion.startsWith('gateway.networking.k8s.io/');
  return isRoute ? listed('httproutes.gateway.networking.k8s.io', routeRules(object as Route)) : [];
}

function portsOf({ spec: { ports = [] } }: Service): readonly Rule[] {
  // Headless and ExternalName Services need no ports.
  if (ports.length === 0) return [{ label: 'port 80', detail: '', canOpen: true, request: { port: 80 } }];
  return ports.map(({ port, name = '', protocol = 'TCP' }) => ({
    label: protocol === 'TCP' ? `port ${port}` : `port ${port}/${protocol}`,
    detail: name,
    canOpen: protocol === 'TCP',
    request: { port },
  }));
}

/** Whether a client should use HTTPS: the host has a certificate, or Traefik's annotations allow nothing else. */
export function usesHttps({ metadata, spec }: Ingress, host: string): boolean {
  const { hasTls, entryPoints } = routerSettingsOf(metadata.annotations);
  if (hasTls) return true;
  if (entryPoints.length === 1 && /^web(?:secure)?$/.test(entryPoints.join())) return entryPoints[0] === 'websecure';
  return (spec.tls ?? []).some(({ hosts = [] }) => hosts.some((each) => coversHost(each, host)));
}

function ingressRules(ingress: Ingress): readonly Rule[] {
  const { annotations = {} } = ingress.metadata;
  const { rules = [], defaultBackend } = ingress.spec;
  const hasPatterns =
    annotations[`${NGINX}use-regex`] === 'true' ||
    `${NGINX}rewrite-target` in annotations ||
    routerSettingsOf(annotations).pathMatcher === 'PathRegexp';
  const ruleOf = (label: string, written: string, path: string, backend: IngressBackend | undefined): Rule => {
    const host = exampleHost(
      written,
      rules.map((rule) => rule.host),
    );
    const scheme = usesHttps(ingress, host) ? 'https' : 'http';
    return {
      label,
      detail: backend?.service?.name ?? '',
      canOpen: true,
      request: { scheme, ...(host !== '' && { host }), path },
    };
  };
  const own = rules.flatMap(({ host = '', http }) => {
    if (http === undefined) return [ruleOf(`${host}/`, host, '/', defaultBackend)];
    return http.paths.map(({ path = '', backend }) =>
      ruleOf(host + (path || '/'), host, withSlash(hasPatterns ? exampleOf(path) : path), backend),
    );
  });
  if (defaultBackend === undefined) return own;
  // Beside rules, ingress-nginx uses the default backend only for their hosts, and for the paths that they leave.
  const hosts = rules.length === 0 ? [''] : rules.map(({ host = '' }) => host);
  const free = hosts.find((host) => !own.some(({ label }) => label === `${host}/`));
  return free === undefined ? own : [...own, ruleOf('default backend', free, '/', defaultBackend)];
}

function routeRules({ spec: { hostnames = [], rules = [{}] } }: Route): readonly Rule[] {
  return (hostnames.length === 0 ? [''] : hostnames).flatMap((host) =>
    rules.flatMap(({ matches = [], backendRefs = [] }) =>
      (matches.length === 0 ? [{}] : matches).map((match) => ({
        label: matchLabel(host, match),
        detail: backendRefs.map(({ name }) => name).join(', '),
        canOpen: true,
        request: { ...(host !== '' && { host: exampleHost(host, hostnames) }), ...requestFor(match) },
      })),
    ),
  );
}

function matchLabel(host: string, { path, method, headers = [], queryParams = [] }: RouteMatch): string {
  const query = queryParams.map(({ name, value }) => `${name}=${value}`).join('&');
  const address = host + (path?.value ?? '/') + (query && `?${query}`);
  return [method ?? [], address, headers.map(({ name, value }) => `[${name}: ${value}]`)].flat().join(' ');
}

function requestFor({ path = {}, method, headers = [], queryParams = [] }: RouteMatch): EntranceRequest {
  const query = queryParams
    .map((each) => [each.name ?? '', matchingText(each)].map(encodeURIComponent).join('='))
    .join('&');
  return {
    path: withSlash(matchingText(path)) + (query && `?${query}`),
    ...(method !== undefined && { method }),
    ...(headers.length > 0 && { headers: headers.map((each) => [each.name ?? '', matchingText(each)] as const) }),
  };
}

function matchingText({ type, value = '' }: TextMatch): string {
  return type === 'RegularExpression' ? exampleOf(value) : value;
}

function withSlash(path: string): string {
  return path.startsWith('/') ? path : `/${path}`;
}

/** A wildcard gets a name that has no rule of its own. */
function exampleHost(written: string, taken: readonly (string | undefined)[]): string {
  const usual = written.replace('*', 'www');
  return taken.includes(usual) ? written.replace('*', 'any-name') : usual;
}
