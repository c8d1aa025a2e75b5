// The form of a routing situation, which both the real Traefik and the simulated one are given.
import type { KubeObject } from '../../api/shared/object/object.ts';

export interface Situation {
  readonly name: string;
  /** These options follow those of `optionsOf`. */
  readonly options?: readonly string[];
  /** These classes exist in addition to `traefik` and `nginx`. The value is the controller. */
  readonly classes?: Readonly<Record<string, string>>;
  readonly ingresses: readonly ShortIngress[];
  /**
   * Each is `[METHOD] URL [to ENTRY_POINT] [with HEADER: VALUE]`. By default, HTTP goes to `web` and HTTPS to
   * `websecure`.
   */
  readonly requests: readonly string[];
  /** The answers also include the status of each Ingress, or the headers that the backend got. */
  readonly compares?: 'status' | 'headers';
}

export interface ShortIngress {
  readonly name: string;
  readonly namespace?: string;
  /** The default is `traefik`. With null, the Ingress has no ingressClassName. */
  readonly className?: string | null;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  /** Each is `[HOST][PATH] SERVICE[:PORT] [PATH_TYPE]`. The defaults are port 80 and Prefix. */
  readonly rules?: readonly string[];
  /** It is written as `SERVICE[:PORT]`. */
  readonly defaultBackend?: string;
  readonly tls?: readonly { readonly hosts?: readonly string[]; readonly secretName?: string }[];
}

export type Manifest = Omit<KubeObject, 'metadata'> & {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
  readonly [field: string]: unknown;
};

export interface Request {
  readonly method: string;
  readonly isTls: boolean;
  /** The value of the Host header, which may include a port. */
  readonly host: string;
  readonly target: string;
  readonly entryPoint: EntryPoint;
  readonly header: string | undefined;
}

export const ENTRY_POINTS = { web: 8000, websecure: 8443, traefik: 8080 } as const;
export type EntryPoint = keyof typeof ENTRY_POINTS;

export const PROVIDER = '--providers.kubernetesingress';
export const ROUTER = 'traefik.ingress.kubernetes.io/router';

/** The basic options are those of the public chart. `addressOf` says where an entry point listens. */
export function optionsOf(
  { options = [] }: Situation,
  addressOf: (entryPoint: EntryPoint) => string,
): readonly string[] {
  return [
    '--global.checknewversion=false',
    '--global.sendanonymoususage=false',
    ...(['web', 'websecure', 'traefik'] as const).map((name) => `--entryPoints.${name}.address=${addressOf(name)}/tcp`),
    '--entryPoints.websecure.http.tls=true',
    '--ping=true',
    PROVIDER,
    ...options,
  ];
}

export function parseRequest(text: string): Request {
  const match = /^(?:([A-Z]+) )?(https?):\/\/([^/]+)(\S+)(?: to (web|websecure|traefik))?(?: with (.+))?$/.exec(text);
  if (match === null) throw new Error(`cannot read the request "${text}"`);
  const [, method = 'GET', scheme, host = '', target = '', entryPoint, header] = match;
  const isTls = scheme === 'https';
  return {
    method,
    isTls,
    host,
    target,
    entryPoint: (entryPoint as EntryPoint | undefined) ?? (isTls ? 'websecure' : 'web'),
    header,
  };
}

export function ingressClass(name: string, controller: string): Manifest {
  return { apiVersion: 'networking.k8s.io/v1', kind: 'IngressClass', metadata: { name }, spec: { controller } };
}

export function objectsOf({ classes = {}, ingresses }: Situation): readonly Manifest[] {
  return [
    ...Object.entries(classes).map(([name, controller]) => ingressClass(name, controller)),
    ...ingresses.map(ingressOf),
  ];
}

function ingressOf({ className = 'traefik', rules, defaultBackend, tls, ...metadata }: ShortIngress): Manifest {
  const spec = {
    ...(className === null ? {} : { ingressClassName: className }),
    ...(rules && { rules: rules.map(ruleOf) }),
    ...(defaultBackend === undefined ? {} : { defaultBackend: backendOf(defaultBackend) }),
    ...(tls && { tls }),
  };
  return { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata: { namespace: 'default', ...metadata }, spec };
}

function ruleOf(text: string): object {
  const [place = '', backend = '', pathType = 'Prefix'] = text.split(' ');
  const [, host, path] = /^([^/]+)?(\/.*)?$/.exec(place) ?? [];
  const paths = [{ ...(path === undefined ? {} : { path }), pathType, backend: backendOf(backend) }];
  return { ...(host === undefined ? {} : { host }), http: { paths } };
}

function backendOf(text: string): object {
  const [name, port = '80'] = text.split(':');
  return { service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } } };
}
