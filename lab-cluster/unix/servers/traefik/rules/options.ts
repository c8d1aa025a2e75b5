// The options with which Traefik starts. Its documentation calls them the install configuration, and formerly the
// static one.
import { scanFlags } from '../../../../base/text/flags.ts';

/**
 * The value of each option, by its name in lower case: `entrypoints.web.address`. An option without a value has `true`.
 */
export type OptionValues = ReadonlyMap<string, string>;

/** A port on which Traefik listens. */
export interface EntryPoint {
  readonly name: string;
  readonly port: number;
  /** An Ingress that names no entry point uses this one. */
  readonly isDefault: boolean;
  /** All its routers need TLS. */
  readonly hasTls: boolean;
  readonly redirect?: Redirect | undefined;
}

export interface Redirect {
  readonly scheme: string;
  readonly port: number;
  readonly isPermanent: boolean;
}

/** The options of the provider kubernetesIngress. */
export interface IngressOptions {
  /** If it is set, Traefik serves only this class, and no Ingress without a class. */
  readonly className: string;
  /** Empty for all namespaces. */
  readonly namespaces: readonly string[];
  readonly labelSelector: string;
  readonly readsClusterObjects: boolean;
  readonly readsClasses: boolean;
  readonly allowsEmptyServices: boolean;
  readonly allowsExternalNames: boolean;
  readonly hasStrictPrefixes: boolean;
  readonly published: Published | undefined;
  /** The names of the other providers that are on, in lower case. A middleware comes from one of them. */
  readonly providers: readonly string[];
}

/** Where the address in the status of an Ingress comes from. */
export type Published =
  | { readonly from: 'service'; readonly key: string }
  | { readonly from: 'options'; readonly ip: string | undefined; readonly hostname: string | undefined };

export interface TraefikOptions {
  readonly entryPoints: readonly EntryPoint[];
  /** Undefined if Traefik does not read Ingresses. */
  readonly ingress: IngressOptions | undefined;
  readonly servesGateways: boolean;
  /** The names of the entry points that have Traefik's own pages. */
  readonly pages: Readonly<Record<'ping' | 'metrics' | 'dashboard', string | undefined>>;
  readonly verifiesBackends: boolean;
  readonly writesAccessLog: boolean;
  /** The given options that can change an answer, and that have no effect here. */
  readonly unsimulated: readonly string[];
}

const INGRESS = 'providers.kubernetesingress';
/** The entry point of Traefik's own pages. It opens by itself if one of them needs it. */
const INTERNAL = { name: 'traefik', port: 8080, isDefault: false, hasTls: false };
const UNSIMULATED =
  /^(?:providers\.(?:file|kubernetesingressnginx)(?=\.|$)|entrypoints\.[^.]+\.(?:http\.middlewares|proxyprotocol)|providers\.kubernetesingress\.nativelbbydefault)/;

/** Reads `--name=value`, `--name value` and `--name`. */
export function valuesOfFlags(argv: readonly string[]): OptionValues {
  const values = new Map<string, string>();
  const tokens = [
    ...scanFlags(argv, { style: 'go', find: (written) => written.replace(/^-+/, ''), valueKind: () => 'optional' }),
  ];
  for (const [index, token] of tokens.entries()) {
    const next = tokens[index + 1];
    if (token.type === 'flag')
      values.set(token.flag.toLowerCase(), token.value ?? (next?.type === 'operand' ? next.word : 'true'));
  }
  return values;
}

/** Models SetEffectiveConfiguration of pkg/config/static. */
export function traefikOptionsOf(values: OptionValues): TraefikOptions {
  const pages = {
    ping: isOn(values, 'ping') ? (values.get('ping.entrypoint') ?? INTERNAL.name) : undefined,
    metrics: isOn(values, 'metrics.prometheus')
      ? (values.get('metrics.prometheus.entrypoint') ?? INTERNAL.name)
      : undefined,
    dashboard: isOn(values, 'api.insecure') ? INTERNAL.name : undefined,
  };
  const entryPoints = entryPointsOf(values);
  const lacksInternal =
    Object.values(pages).includes(INTERNAL.name) && !entryPoints.some(({ name }) => name === INTERNAL.name);
  const unsimulated = [...values.keys()].flatMap((name) =>
    values.get(name) === 'false' ? [] : (UNSIMULATED.exec(name)?.[0] ?? []),
  );
  return {
    entryPoints: lacksInternal ? [...entryPoints, INTERNAL] : entryPoints,
    ingress: isOn(values, INGRESS) ? ingressOptionsOf(values) : undefined,
    servesGateways: isOn(values, 'providers.kubernetesgateway'),
    pages,
    verifiesBackends: !isOn(values, 'serverstransport.insecureskipverify'),
    writesAccessLog: isOn(values, 'accesslog'),
    unsimulated: [...new Set(unsimulated)],
  };
}

export function itemsOf(list = ''): readonly string[] {
  return list.split(',').flatMap((item) => item.trim() || []);
}

/** Any option of a section switches the section on. */
function isOn(values: OptionValues, name: string): boolean {
  const own = values.get(name);
  return own === undefined
    ? [...values.keys()].some((each) => each.startsWith(`${name}.`))
    : /^(?:1|t|true)$/i.test(own);
}

function entryPointsOf(values: OptionValues): readonly EntryPoint[] {
  const written = [...values].flatMap(([option, address]) => {
    const name = /^entrypoints\.([^.]+)\.address$/.exec(option)?.[1];
    const port = portOf(address);
    return name === undefined || port === undefined ? [] : [{ name, port }];
  });
  const all = written.length === 0 ? [{ name: 'http', port: 80 }] : written;
  const marked = all.filter(({ name }) => isOn(values, `entrypoints.${name}.asdefault`));
  return all.map((each) => ({
    ...each,
    isDefault: each.name !== INTERNAL.name && (marked.length === 0 || marked.includes(each)),
    hasTls: isOn(values, `entrypoints.${each.name}.http.tls`),
    redirect: redirectOf(values, `entrypoints.${each.name}.http.redirections.entrypoint`),
  }));
}

/**
 * The target is a port, or the name of an entry point. In the second case, the client gets the pod's port, and not the
 * Service's.
 */
function redirectOf(values: OptionValues, section: string): Redirect | undefined {
  const to = values.get(`${section}.to`) ?? '';
  const port = portOf(to) ?? portOf(values.get(`entrypoints.${to.toLowerCase()}.address`) ?? '');
  if (port === undefined) return undefined;
  return {
    port,
    scheme: values.get(`${section}.scheme`) ?? 'https',
    isPermanent: values.get(`${section}.permanent`) !== 'false',
  };
}

/** Undefined for an address of UDP. */
function portOf(address: string): number | undefined {
  const port = Number(/:(\d+)(?:\/tcp)?$/i.exec(address)?.[1]);
  return port > 0 && port < 65_536 ? port : undefined;
}

function ingressOptionsOf(values: OptionValues): IngressOptions {
  const has = (name: string): boolean => isOn(values, `${INGRESS}.${name}`);
  const readsClusterObjects = !has('disableclusterscoperesources');
  return {
    className: values.get(`${INGRESS}.ingressclass`) ?? '',
    namespaces: itemsOf(values.get(`${INGRESS}.namespaces`)),
    labelSelector: values.get(`${INGRESS}.labelselector`) ?? '',
    readsClusterObjects,
    readsClasses: readsClusterObjects && !has('disableingressclasslookup'),
    allowsEmptyServices: has('allowemptyservices'),
    allowsExternalNames: has('allowexternalnameservices'),
    hasStrictPrefixes: has('strictprefixmatching'),
    published: endpointOf(values),
    providers: providersOf(values),
  };
}

function providersOf(values: OptionValues): readonly string[] {
  const named = [...values.keys()].flatMap((option) => /^providers\.([^.]+)/.exec(option)?.[1] ?? []);
  return [...new Set(named)].filter((name) => `providers.${name}` !== INGRESS && isOn(values, `providers.${name}`));
}

function endpointOf(values: OptionValues): Published | undefined {
  const [key, ip, hostname] = ['publishedservice', 'ip', 'hostname'].map((name) =>
    values.get(`${INGRESS}.ingressendpoint.${name}`),
  );
  if (key) return { from: 'service', key };
  return ip || hostname ? { from: 'options', ip, hostname } : undefined;
}
