// What Traefik ignores: the annotations of ingress-nginx, an Ingress that its options exclude, and rules that it cannot
// use.
import type { Service } from '../../../../api/core/service/types.ts';
import { INGRESS_NGINX } from '../../../../api/networking/ingress/controllers.ts';
import type { Ingress } from '../../../../api/networking/ingress/types.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import {
  impossibleMiddleware,
  invalidAnnotation,
  type MiddlewareName,
  OWN_PROVIDER,
  PREFIX,
  routerSettingsOf,
  usedEntryPoints,
} from '../../../../unix/servers/traefik/rules/annotations.ts';
import type { EntryPoint } from '../../../../unix/servers/traefik/rules/options.ts';
import { usesHttps } from '../../entrances/entrances-of.ts';
import { defineWording } from '../../finding.ts';
import { looksLikePattern, pathsOf } from '../../ingress-controller.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule, type Rule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import { type TraefikInstallation, traefikOf } from '../../traefik.ts';
import { annotationMeantBy } from '../mistyped-annotation.ts';

type Exclusion = NonNullable<TraefikInstallation['excludedBy']>;

const PROVIDER = '--providers.kubernetesingress';
const PATH_MATCHERS = ['Path', 'PathPrefix', 'PathRegexp'];
const NONE = 'routes no requests';
const SOME = 'has a path that gets no requests';

/** How Traefik does the work of the annotations that matter most, by the beginning of their name. */
const COUNTERPARTS: readonly (readonly [RegExp, string])[] = [
  [/^(?:rewrite-target|use-regex)/, 'a plain path and a Middleware of the type stripPrefix'],
  [/^auth-/, 'a Middleware of the type basicAuth or forwardAuth'],
  [/^(?:white|allow)list-/, 'a Middleware of the type ipAllowList'],
  [/^(?:force-)?ssl-redirect/, 'a redirection of the entry point'],
  [/^backend-protocol/, 'the annotation service.serversscheme on the Service'],
];

const causes = defineWording({
  ofNginx({ names }: { names: readonly string[] }) {
    const counterpart = COUNTERPARTS.find(([pattern]) => pattern.test(names[0] ?? ''))?.[1];
    const [what, them] = names.length === 1 ? ['an annotation that has', 'it'] : ['annotations that have', 'them'];
    return {
      state: `has ${what} no effect`,
      because: `Traefik serves it, and only ingress-nginx reads ${listed(names, 3)}`,
      repair: safe(
        `Remove ${them}. If you need ${names[0]}, ${counterpart ? `use ${counterpart}` : 'look up how Traefik does that'}`,
      ),
    };
  },
  excluded: ({ by, name }: { by: Exclusion; name: string }) => ({
    state: NONE,
    because:
      by === 'provider' ? `Traefik (${name}) reads no Ingresses` : `the option ${by} of Traefik (${name}) excludes it`,
    repair: safe(
      by === 'provider'
        ? `Start Traefik with ${PROVIDER}`
        : `Make the Ingress fit ${PROVIDER}.${by}, or change that option`,
    ),
  }),
  unparsed: ({ key, meant, path }: { key: string; meant: string | undefined; path: Path }) => ({
    state: NONE,
    because: `Traefik cannot parse the annotation ${key.slice(PREFIX.length)}, and so ignores the whole Ingress`,
    repair:
      meant === undefined
        ? safe('Correct the name or the value of the annotation')
        : { ...safe(`Rename it to ${meant}`), edits: [{ op: 'rename', path, key: meant } as const] },
  }),
  unknownEntryPoint: ({ named, known }: { named: readonly string[]; known: readonly string[] }) => ({
    state: NONE,
    because: `Traefik has no entry point ${listed(named)}, only ${listed(known)}`,
    repair: safe('Write one of these names, or remove the annotation'),
  }),
  noMiddleware: ({ name, provider }: MiddlewareName) => ({
    state: NONE,
    because:
      provider === OWN_PROVIDER
        ? `the middleware ${name} names no provider that has middlewares, so Traefik ignores the Ingress`
        : `the middleware ${name} comes from the provider ${provider}, which is off, so Traefik ignores the Ingress`,
    repair:
      provider === OWN_PROVIDER
        ? safe(`For a Middleware object, write NAMESPACE-${name}@kubernetescrd`)
        : safe(`Correct the name after the @, or start Traefik with --providers.${provider}`),
  }),
  unknownMatcher: ({ matcher }: { matcher: string }) => ({
    state: SOME,
    because: `Traefik has no path matcher ${matcher}`,
    repair: safe('Write Path, PathPrefix or PathRegexp'),
  }),
  noHttps: ({ names, hasTls }: { names: readonly string[]; hasTls: boolean }) => ({
    state: 'answers no HTTPS requests',
    because: hasTls
      ? `it needs TLS, but uses only the entry point ${listed(names)}, which usually gets the requests for plain HTTP`
      : `Traefik uses spec.tls only for the certificate, and TLS is off at the entry point ${listed(names)}`,
    repair: safe(
      hasTls
        ? 'Name the entry point for HTTPS in router.entrypoints'
        : `Add the annotation ${PREFIX}router.tls: "true"`,
    ),
  }),
  unparsedService: ({ key, service }: { key: string; service: Service }) => ({
    state: SOME,
    because: `Traefik cannot parse the annotation ${key.slice(PREFIX.length)} of Service ${service.metadata.name}, and so ignores this path`,
    repair: safe('Correct the name or the value of that annotation'),
  }),
  externalName: ({ service }: { service: Service }) => ({
    state: SOME,
    because: `Service ${service.metadata.name} has the type ExternalName, and by default Traefik ignores a path that leads to such a Service`,
    repair: safe(`Start Traefik with ${PROVIDER}.allowExternalNameServices`),
  }),
  literalPattern: ({ text }: { text: string }) => ({
    state: SOME,
    because: `Traefik takes the path ${text} literally, and not as a pattern`,
    repair: safe('Write only the plain beginning of the path. It also matches all paths below it'),
  }),
  besideRules: () => ({
    state: 'never uses its default backend',
    because: 'Traefik ignores the default backend of an Ingress that has rules',
    repair: safe('Add a rule for the path /, or move defaultBackend to an Ingress without rules'),
  }),
});

function forTraefik(
  find: (ingress: Ingress, traefik: TraefikInstallation, around: Surroundings) => Iterable<Omit<Finding, 'object'>>,
) {
  return defineRule<Finding, Ingress>({
    kinds: ['Ingress'],
    find(object, around) {
      const traefik = traefikOf(object, around);
      return traefik === undefined ? [] : [...find(object, traefik, around)].map((hazard) => ({ ...hazard, object }));
    },
  });
}

export const annotationsOfNginx: Rule<Finding> = forTraefik(function* ({ metadata }) {
  const { annotationPrefix } = INGRESS_NGINX;
  const own = Object.keys(metadata.annotations ?? {}).flatMap((key) =>
    key.startsWith(annotationPrefix) ? key.slice(annotationPrefix.length) : [],
  );
  const rankOf = (name: string): number => [...COUNTERPARTS.map(([pattern]) => pattern.test(name)), true].indexOf(true);
  const names = own.toSorted((a, b) => rankOf(a) - rankOf(b));
  if (names[0] === undefined) return;
  const path = ['metadata', 'annotations', annotationPrefix + names[0]];
  yield { name: 'ingress-annotation-of-nginx', outcome: 'may-fail', path, ...causes.ofNginx({ names }) };
});

export const patternsOfTraefik: Rule<Finding> = forTraefik(function* (ingress, _, around) {
  const hasPatterns = routerSettingsOf(ingress.metadata.annotations).pathMatcher === 'PathRegexp';
  for (const { place, path } of pathsOf(ingress)) {
    const { path: text = '/', pathType } = place;
    // Traefik 2 has patterns in braces.
    if (!looksLikePattern(text) || text.includes('{') || (hasPatterns && pathType === 'ImplementationSpecific'))
      continue;
    const outcome = around.scope === 'cluster' ? 'fails' : 'may-fail';
    yield { name: 'ingress-path-is-literal', outcome, path: [...path, 'path'], ...causes.literalPattern({ text }) };
  }
});

export const ignoredByTraefik: Rule<Finding> = forTraefik(function* (
  ingress,
  { options, workload, excludedBy, isGuessed },
  around,
) {
  const { annotations, namespace } = ingress.metadata;
  const name = 'ingress-rule-ignored';
  if (excludedBy !== undefined) {
    const words = causes.excluded({ by: excludedBy, name: `${workload?.kind} ${workload?.metadata.name}` });
    // The cluster may have another controller, which the files do not show.
    return yield { name, outcome: around.scope === 'cluster' ? 'fails' : 'may-fail', path: ['spec'], ...words };
  }
  const key = invalidAnnotation('router', annotations);
  if (key !== undefined) {
    const path = ['metadata', 'annotations', key];
    return yield {
      name,
      outcome: 'fails',
      path,
      ...causes.unparsed({ key, meant: annotationMeantBy(key, around), path }),
    };
  }
  const settings = routerSettingsOf(annotations);
  if (
    workload !== undefined &&
    usedEntryPoints(settings, options.entryPoints).length === 0 &&
    settings.entryPoints.length > 0
  ) {
    const words = causes.unknownEntryPoint({
      named: settings.entryPoints,
      known: options.entryPoints.map((each) => each.name),
    });
    return yield { name, outcome: 'fails', path: ['metadata', 'annotations', `${PREFIX}router.entrypoints`], ...words };
  }
  const middleware = impossibleMiddleware(annotations, options.ingress?.providers ?? []);
  const knowsProviders = workload !== undefined && !isGuessed;
  if (middleware !== undefined && (knowsProviders || middleware.provider === OWN_PROVIDER)) {
    const path = ['metadata', 'annotations', `${PREFIX}router.middlewares`];
    return yield { name, outcome: 'fails', path, ...causes.noMiddleware(middleware) };
  }
  yield* withoutHttps(ingress, options.entryPoints);
  const { pathMatcher: matcher } = settings;
  if (
    !PATH_MATCHERS.includes(matcher) &&
    pathsOf(ingress).some(({ place }) => place.pathType === 'ImplementationSpecific')
  )
    yield {
      name,
      outcome: 'fails',
      path: ['metadata', 'annotations', `${PREFIX}router.pathmatcher`],
      ...causes.unknownMatcher({ matcher }),
    };
  for (const { place, path: at } of pathsOf(ingress)) {
    const [service] = around.named<Service>({ kind: 'Service', namespace, name: place.backend.service?.name ?? '' });
    if (service === undefined) continue;
    const path = [...at, 'backend', 'service', 'name'];
    const ofService = invalidAnnotation('service', service.metadata.annotations);
    if (ofService !== undefined)
      yield { name, outcome: 'fails', path, ...causes.unparsedService({ key: ofService, service }) };
    else if (service.spec.type === 'ExternalName' && options.ingress?.allowsExternalNames !== true)
      yield {
        name,
        outcome: workload === undefined || isGuessed ? 'may-fail' : 'fails',
        path,
        ...causes.externalName({ service }),
      };
  }
  if (ingress.spec.defaultBackend !== undefined && (ingress.spec.rules ?? []).length > 0)
    yield { name, outcome: 'may-fail', path: ['spec', 'defaultBackend'], ...causes.besideRules() };
});

/** Only its name or the port 80 suggests that an entry point is not meant for HTTPS. */
function* withoutHttps(ingress: Ingress, all: readonly EntryPoint[]): Iterable<Omit<Finding, 'object'>> {
  const settings = routerSettingsOf(ingress.metadata.annotations);
  const used = usedEntryPoints(settings, all);
  const secure = used.filter(
    ({ name, port, hasTls }) => hasTls || !(/^(?:web|http|metrics|traefik)$/.test(name) || port === 80),
  );
  const isServed = secure.some(({ hasTls }) => hasTls || settings.hasTls);
  if (isServed || !pathsOf(ingress).some(({ host }) => usesHttps(ingress, host))) return;
  const { hasTls } = settings;
  const names = (hasTls ? used : secure).map(({ name }) => name);
  const path = hasTls ? ['metadata', 'annotations', `${PREFIX}router.tls`] : ['spec'];
  // A load balancer in front of Traefik may end TLS, and pass on plain requests.
  if (names.length > 0)
    yield { name: 'ingress-rule-ignored', outcome: 'may-fail', path, ...causes.noHttps({ names, hasTls }) };
}
