// Reads what Ingresses lead to: Services, their endpoints, and the Secrets with certificates. All ingress controllers
// use it.
import type { Task } from '../../../base/sim/sim.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { type Certificate, readCertificate } from '../../sockets/certificate.ts';
import type { ApiClient } from './api-client.ts';
import {
  type Backends,
  type EndpointsObject,
  keyOf,
  type SecretObject,
  type ServiceObject,
  type ServicePort,
  type SliceObject,
} from './objects.ts';

export const SERVICE_LABEL = 'kubernetes.io/service-name';

/** Undefined: the API server does not answer, or forbids it. */
export function* list<T>(api: ApiClient, path: string): Task<readonly T[] | undefined> {
  const { status, body } = yield* api.ask('GET', path);
  return status === 200 ? (body as { readonly items: readonly T[] }).items : undefined;
}

/** Reads the Endpoints of all Services, as older controllers do, and returns each subset as a slice. */
export function* listEndpointsAsSlices(api: ApiClient): Task<readonly SliceObject[] | undefined> {
  const all = yield* list<EndpointsObject>(api, '/api/v1/endpoints');
  return all?.flatMap(({ metadata, subsets = [] }) =>
    subsets.map(({ addresses = [], ports = [] }) => ({
      metadata: { ...metadata, labels: { [SERVICE_LABEL]: metadata.name } },
      ports,
      endpoints: addresses.map(({ ip }) => ({ addresses: [ip] })),
    })),
  );
}

export function backendsOf(
  services: readonly ServiceObject[],
  all: readonly SliceObject[],
  secrets: readonly SecretObject[],
): Backends {
  const slices = new Map<string, SliceObject[]>();
  for (const slice of all) {
    const key = `${slice.metadata.namespace}/${slice.metadata.labels?.[SERVICE_LABEL] ?? ''}`;
    slices.set(key, [...(slices.get(key) ?? []), slice]);
  }
  return {
    services: new Map(services.map((service) => [keyOf(service), service])),
    slices,
    certificates: certificatesIn(secrets),
    secrets: new Map(secrets.map((secret) => [keyOf(secret), secret])),
  };
}

/** `address:port` of each ready endpoint behind this port of the Service. */
export function endpointsAt({ slices }: Backends, service: ServiceObject, port: ServicePort): readonly string[] {
  if (service.spec.type === 'ExternalName') return [`${service.spec.externalName ?? ''}:${port.port}`];
  return (slices.get(keyOf(service)) ?? []).flatMap(({ ports, endpoints }) => {
    const target = ports?.find((each) => (each.name ?? '') === (port.name ?? ''))?.port;
    if (target === undefined) return [];
    return (endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready !== false)
      .map(({ addresses }) => `${addresses[0]}:${target}`);
  });
}

function certificatesIn(secrets: readonly SecretObject[]): ReadonlyMap<string, Certificate> {
  const certificates = new Map<string, Certificate>();
  for (const secret of secrets) {
    const certificate = readCertificate(latinOfBase64(secret.data?.['tls.crt'] ?? ''));
    if (certificate !== undefined && secret.data?.['tls.key']) certificates.set(keyOf(secret), certificate);
  }
  return certificates;
}
