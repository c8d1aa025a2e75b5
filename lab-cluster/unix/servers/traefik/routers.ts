// Turns each path of an Ingress into a router, and finds the router of a request. Models
// pkg/provider/kubernetes/ingress and pkg/muxer.
// Simplified: every release has the rules of 3.7. Before, a wildcard host gave a router a higher priority.
import { goRegex } from '../../../base/text/user-pattern.ts';
import { endpointsAt } from '../ingress/backends.ts';
import type { Backends, IngressBackend, IngressObject, IngressPath } from '../ingress/objects.ts';
import {
  backendScheme,
  impossibleMiddleware,
  invalidAnnotation,
  PREFIX,
  type RouterSettings,
  routerSettingsOf,
  usedEntryPoints,
} from './rules/annotations.ts';
import type { EntryPoint, IngressOptions } from './rules/options.ts';

/**
 * Why Traefik leaves out a path of an Ingress. The request then goes to the next router that matches, or gets a 404.
 */
export type SkipReason =
  | 'annotation'
  | 'no middleware'
  | 'no service'
  | 'no port'
  | 'external name'
  | 'no endpoints'
  | 'beside rules'
  | 'second default';

export interface Servers {
  readonly scheme: string;
  /** `address:port` of each ready pod. */
  readonly endpoints: readonly string[];
  /** The Service names a ServersTransport. We assume that it makes Traefik trust the pods. */
  readonly hasOwnTransport: boolean;
}

export interface Router {
  readonly ingress: IngressObject;
  readonly backend: IngressBackend;
  readonly settings: RouterSettings;
  /** Empty for all hosts. */
  readonly host: string;
  /** Undefined for a default backend. */
  readonly path: string | undefined;
  readonly matchesPath: (path: string) => boolean;
  readonly priority: number;
  readonly servers: Servers | SkipReason;
}

/** A request as routers see it. */
export interface Arrival {
  readonly entryPoint: EntryPoint;
  readonly isTls: boolean;
  /** In lower case, without the port. */
  readonly host: string;
  readonly path: string;
}

/** The highest priority comes first. */
export function routersOf(
  ingresses: readonly IngressObject[],
  backends: Backends,
  options: IngressOptions,
): readonly Router[] {
  const routers = ingresses.flatMap((ingress) => routersOfIngress(ingress, backends, options));
  const usedDefault = routers.find(({ path, servers }) => path === undefined && typeof servers !== 'string');
  const isSpare = (router: Router): boolean =>
    router.path === undefined && typeof router.servers !== 'string' && router !== usedDefault;
  return routers
    .map((router): Router => (isSpare(router) ? { ...router, servers: 'second default' } : router))
    .toSorted((a, b) => b.priority - a.priority);
}

export function matchesRule({ host, matchesPath }: Router, asked: Arrival): boolean {
  const name = asked.host.replace(/\.$/, '');
  return (host === '' || host === name || host === name.replace(/^[^.]+/, '*')) && matchesPath(asked.path);
}

/** A router with TLS gets no plain requests, and one without TLS no others. */
export function receives({ settings }: Router, { entryPoint, isTls }: Arrival): boolean {
  return usedEntryPoints(settings, [entryPoint]).length > 0 && isTls === (settings.hasTls || entryPoint.hasTls);
}

function routersOfIngress(ingress: IngressObject, backends: Backends, options: IngressOptions): readonly Router[] {
  const { annotations, namespace } = ingress.metadata;
  const { rules = [], defaultBackend } = ingress.spec;
  const settings = routerSettingsOf(annotations);
  const isInvalid = invalidAnnotation('router', annotations) !== undefined;
  const lacksMiddleware = impossibleMiddleware(annotations, options.providers) !== undefined;
  const ofIngress = lacksMiddleware ? 'no middleware' : undefined;
  const routerTo = (backend: IngressBackend, skipped: SkipReason | undefined) => ({
    ingress,
    backend,
    settings,
    servers: isInvalid ? 'annotation' : (skipped ?? ofIngress ?? serversOf(namespace, backend, backends, options)),
  });
  const ofPaths = rules.flatMap(({ host = '', http }) =>
    (http?.paths ?? []).map((place): Router => {
      const { text, matches } = pathRuleOf(place, settings, options);
      const rule = [host && `Host("${host}")`, text].filter(Boolean).join(' && ');
      const router = routerTo(place.backend, matches === undefined ? 'annotation' : undefined);
      const priority = settings.priority || rule.length;
      return { ...router, host, path: place.path ?? '/', matchesPath: matches ?? (() => true), priority };
    }),
  );
  if (defaultBackend === undefined) return ofPaths;
  const router = routerTo(defaultBackend, rules.length > 0 ? 'beside rules' : undefined);
  const hosts = rules.length === 0 ? [''] : [...new Set(rules.map(({ host = '' }) => host))];
  return [
    ...ofPaths,
    ...hosts.map((host) => ({ ...router, host, path: undefined, matchesPath: () => true, priority: -(2 ** 31) })),
  ];
}

interface PathRule {
  /** As Traefik writes it. Its length counts for the priority. */
  readonly text: string;
  /** Undefined if the matcher or its pattern is not valid. */
  readonly matches: ((path: string) => boolean) | undefined;
}

/**
 * Unlike in the specification of Ingress, the prefix /shop also matches /shopping, unless strictPrefixMatching is on.
 */
function pathRuleOf({ path = '', pathType }: IngressPath, settings: RouterSettings, options: IngressOptions): PathRule {
  if (path === '') return { text: '', matches: () => true };
  const matcher = { Exact: 'Path', Prefix: 'PathPrefix', ImplementationSpecific: settings.pathMatcher }[
    pathType ?? 'ImplementationSpecific'
  ];
  const text = `${matcher}(${JSON.stringify(path)})`;
  if (matcher === 'Path') return { text, matches: (asked) => asked === path };
  if (matcher !== 'PathPrefix') return { text, matches: matcher === 'PathRegexp' ? patternTest(path) : undefined };
  if (!options.hasStrictPrefixes || path === '/') return { text, matches: (asked) => asked.startsWith(path) };
  const folder = path.replace(/\/$/, '');
  return {
    text: `(Path("${folder}") || PathPrefix("${folder}/"))`,
    matches: (asked) => `${asked}/`.startsWith(`${folder}/`),
  };
}

function patternTest(source: string): PathRule['matches'] {
  const pattern = goRegex(source);
  return typeof pattern === 'string' ? undefined : (path) => pattern.matcher(path).find();
}

/** Models loadService. */
function serversOf(
  namespace: string,
  { service }: IngressBackend,
  backends: Backends,
  options: IngressOptions,
): Servers | SkipReason {
  const found = backends.services.get(`${namespace}/${service?.name ?? ''}`);
  if (found === undefined) return 'no service';
  if (found.spec.type === 'ExternalName' && !options.allowsExternalNames) return 'external name';
  const wanted = service?.port?.name || service?.port?.number;
  const port = found.spec.ports?.find((each) => wanted !== undefined && [each.port, each.name].includes(wanted));
  if (port === undefined) return 'no port';
  if (invalidAnnotation('service', found.metadata.annotations) !== undefined) return 'annotation';
  const endpoints = endpointsAt(backends, found, port);
  if (endpoints.length === 0 && !options.allowsEmptyServices) return 'no endpoints';
  const { annotations = {} } = found.metadata;
  return {
    scheme: backendScheme(annotations, port),
    endpoints,
    hasOwnTransport: `${PREFIX}service.serverstransport` in annotations,
  };
}
