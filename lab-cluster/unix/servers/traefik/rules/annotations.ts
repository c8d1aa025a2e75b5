// What the annotations of an Ingress or a Service tell Traefik. Models pkg/provider/kubernetes/ingress/annotations.go.
import type { IgnoredSettings } from '../../../unsimulated.ts';
import { PREFIX as NGINX_PREFIX } from '../../ingress/rules/annotations.ts';
import { type EntryPoint, itemsOf } from './options.ts';

export const PREFIX = 'traefik.ingress.kubernetes.io/';

type Annotations = Readonly<Record<string, string>> | undefined;

export interface RouterSettings {
  /** Empty for the default ones. */
  readonly entryPoints: readonly string[];
  /** The routers accept only HTTPS. */
  readonly hasTls: boolean;
  /** 0 if the length of the rule decides. */
  readonly priority: number;
  /** For paths of the type ImplementationSpecific. */
  readonly pathMatcher: string;
}

export interface MiddlewareName {
  readonly name: string;
  readonly provider: string;
}

export const OWN_PROVIDER = 'kubernetes';
const BOOLEAN = /^(?:[01tf]|true|false)$/i;
const NUMBER = /^[-+]?\d+$/;
const ANY = /(?:)/;

/** The names that Traefik knows below `router.` of an Ingress and `service.` of a Service, and their values. */
const NAMES: Readonly<Record<'router' | 'service', readonly (readonly [name: RegExp, value: RegExp])[]>> = {
  router: [
    [/^(?:entrypoints|middlewares|pathmatcher|rulesyntax|observability\.traceverbosity)$/, ANY],
    [/^tls(?:\.(?:certresolver|options|domains\.\d+\.(?:main|sans)))?$/, ANY],
    [/^observability\.(?:accesslogs|metrics|tracing)$/, BOOLEAN],
    [/^priority$/, NUMBER],
  ],
  service: [
    [/^(?:serversscheme|serverstransport|middlewares|sticky(?:\.cookie(?:\.\w+)?)?)$/, ANY],
    [/^(?:passhostheader|nativelb|nodeportlb)$/, BOOLEAN],
  ],
};

const SIMULATED = /^router\.(?:entrypoints|pathmatcher|priority|tls|observability\..*)$/;

export function routerSettingsOf(annotations: Annotations): RouterSettings {
  const values = ownValues(annotations);
  const tls = values.get('router.tls');
  return {
    entryPoints: itemsOf(values.get('router.entrypoints')),
    hasTls:
      tls === undefined
        ? [...values.keys()].some((name) => name.startsWith('router.tls.'))
        : tls.toLowerCase() === 'true',
    priority: Number(values.get('router.priority') ?? 0),
    pathMatcher: values.get('router.pathmatcher') || 'PathPrefix',
  };
}

/**
 * The key of an annotation that Traefik cannot parse. It then ignores the whole Ingress, or every path to the Service.
 */
export function invalidAnnotation(section: keyof typeof NAMES, annotations: Annotations = {}): string | undefined {
  const start = `${PREFIX}${section}.`;
  const isValid = (name: string, value: string): boolean =>
    NAMES[section].some(([known, valid]) => known.test(name) && valid.test(value));
  return Object.entries(annotations).find(
    ([key, value]) => key.startsWith(start) && !isValid(key.slice(start.length).toLowerCase(), value),
  )?.[0];
}

/**
 * The first middleware of an Ingress that cannot exist, because its provider is off. Traefik then leaves out the
 * routers of that Ingress. A name without `@` belongs to the provider of Ingresses, which has no middlewares.
 * Simplified: one from a file may always exist, because a stand-in for Traefik lacks the files of the real
 * installation.
 */
export function impossibleMiddleware(
  annotations: Annotations,
  providers: readonly string[],
): MiddlewareName | undefined {
  return itemsOf(ownValues(annotations).get('router.middlewares'))
    .map((written): MiddlewareName => {
      const [name = '', provider = OWN_PROVIDER] = written.split('@');
      return { name, provider };
    })
    .find(({ provider }) => !['internal', 'file', ...providers].includes(provider.replace(/^plugin-.*/, 'plugin')));
}

function isSimulated(key: string): boolean {
  return key.startsWith(PREFIX) && SIMULATED.test(key.slice(PREFIX.length).toLowerCase());
}

/**
 * Annotations for ingress-nginx don't count, because the real Traefik ignores them too. Both stop at an invalid one.
 */
export function ignoredByTraefik(annotations: Annotations = {}): IgnoredSettings {
  const invalid = invalidAnnotation('router', annotations);
  const isIgnored = (key: string): boolean => !key.startsWith(NGINX_PREFIX) && !isSimulated(key) && key !== invalid;
  return { annotations: Object.keys(annotations).filter(isIgnored) };
}

/** The entry points at which the routers of an Ingress receive requests. */
export function usedEntryPoints(
  { entryPoints: named }: RouterSettings,
  all: readonly EntryPoint[],
): readonly EntryPoint[] {
  return all.filter(({ name, isDefault }) =>
    named.length === 0 ? isDefault : named.some((each) => each.toLowerCase() === name),
  );
}

/** Traefik speaks HTTPS to a Service's port 443, and to a port whose name begins with https. */
export function backendScheme(
  annotations: Annotations,
  { name = '', port }: { readonly name?: string; readonly port: number },
): string {
  return (
    ownValues(annotations).get('service.serversscheme') || (port === 443 || name.startsWith('https') ? 'https' : 'http')
  );
}

function ownValues(annotations: Annotations = {}): ReadonlyMap<string, string> {
  const own = Object.entries(annotations).filter(([key]) => key.startsWith(PREFIX));
  return new Map(own.map(([key, value]) => [key.slice(PREFIX.length).toLowerCase(), value]));
}
