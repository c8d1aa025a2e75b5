// Reads the Ingresses that belong to a controller, and the Services and endpoints behind them.
import type { Task } from '../../../base/sim/sim.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { type Certificate, readCertificate } from '../../sockets/certificate.ts';
import type { ApiClient } from './api-client.ts';
import {
  type IngressBackend,
  type IngressClassObject,
  type IngressObject,
  type IngressState,
  keyOf,
  type SecretObject,
  type ServiceObject,
  type SliceObject,
} from './objects.ts';

/** The options that select Ingresses. */
export interface ClassOptions {
  /** --controller-class: what `spec.controller` of an IngressClass says. */
  readonly controller: string;
  /** --ingress-class: the value of the old annotation. */
  readonly name: string;
  /** --watch-ingress-without-class */
  readonly takesUnclassed: boolean;
}

const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';
const SERVICE_LABEL = 'kubernetes.io/service-name';

/** Undefined: the API server does not answer, or forbids it. */
export function* readState(api: ApiClient, options: ClassOptions): Task<IngressState | undefined> {
  const ingresses = yield* list<IngressObject>(api, '/apis/networking.k8s.io/v1/ingresses');
  if (ingresses === undefined) return undefined;
  const classes = (yield* list<IngressClassObject>(api, '/apis/networking.k8s.io/v1/ingressclasses')) ?? [];
  const own = new Set(classes.filter(({ spec }) => spec.controller === options.controller).map(({ metadata }) => metadata.name));
  const chosen = ingresses.filter((ingress) => isOwn(ingress, own, options));
  if (chosen.length === 0) return { ingresses: [], services: new Map(), slices: new Map(), certificates: new Map() };
  const services = (yield* list<ServiceObject>(api, '/api/v1/services')) ?? [];
  const slices = new Map<string, SliceObject[]>();
  for (const slice of (yield* list<SliceObject>(api, '/apis/discovery.k8s.io/v1/endpointslices')) ?? []) {
    const key = `${slice.metadata.namespace}/${slice.metadata.labels?.[SERVICE_LABEL] ?? ''}`;
    slices.set(key, [...(slices.get(key) ?? []), slice]);
  }
  const certificates = yield* readCertificates(api, chosen);
  return { ingresses: chosen, services: new Map(services.map((service) => [keyOf(service), service])), slices, certificates };
}

function* readCertificates(api: ApiClient, ingresses: readonly IngressObject[]): Task<ReadonlyMap<string, Certificate>> {
  const named = new Set(
    ingresses.flatMap(({ metadata, spec }) => (spec.tls ?? []).map(({ secretName = '' }) => `${metadata.namespace}/${secretName}`)),
  );
  const secrets = named.size === 0 ? [] : ((yield* list<SecretObject>(api, '/api/v1/secrets')) ?? []);
  const certificates = new Map<string, Certificate>();
  for (const secret of secrets) {
    const certificate = named.has(keyOf(secret)) ? readCertificate(latinOfBase64(secret.data?.['tls.crt'] ?? '')) : undefined;
    if (certificate !== undefined && secret.data?.['tls.key']) certificates.set(keyOf(secret), certificate);
  }
  return certificates;
}

function* list<T>(api: ApiClient, path: string): Task<readonly T[] | undefined> {
  const { status, body } = yield* api.ask('GET', path);
  return status === 200 ? (body as { readonly items: readonly T[] }).items : undefined;
}

function isOwn({ metadata, spec }: IngressObject, classes: ReadonlySet<string>, { name, takesUnclassed }: ClassOptions): boolean {
  const old = metadata.annotations?.[CLASS_ANNOTATION];
  if (old !== undefined) return old === name;
  return spec.ingressClassName === undefined ? takesUnclassed : classes.has(spec.ingressClassName);
}

/** `address:port` of each ready endpoint. Undefined: there is no such Service or port. */
export function endpointsOf(state: IngressState, namespace: string, { service }: IngressBackend): readonly string[] | undefined {
  const found = state.services.get(`${namespace}/${service?.name ?? ''}`);
  const port = found?.spec.ports?.find((each) =>
    service?.port?.name === undefined ? each.port === service?.port?.number : each.name === service.port.name,
  );
  if (found === undefined || port === undefined) return undefined;
  if (found.spec.type === 'ExternalName') return [`${found.spec.externalName ?? ''}:${port.port}`];
  return (state.slices.get(keyOf(found)) ?? []).flatMap(({ ports, endpoints }) => {
    const target = ports?.find((each) => (each.name ?? '') === (port.name ?? ''))?.port;
    if (target === undefined) return [];
    return (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).map(({ addresses }) => `${addresses[0]}:${target}`);
  });
}
