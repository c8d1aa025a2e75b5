// Resolves what Gateways and routes name: Services and Secrets. Those of another namespace need a ReferenceGrant there.
import { type BackendReference, GATEWAY_GROUP, type Gateway, type Reference } from '../../../api/gateway/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { type Certificate, readCertificate } from '../../../unix/sockets/certificate.ts';
import type { Problem } from './conditions.ts';
import type { Known, Route } from './kinds.ts';

export type Resolved<T> =
  { readonly value: T; readonly problem?: undefined } | { readonly value?: undefined; readonly problem: Problem };

/** `address:port` of each ready pod. */
export function resolveBackend(known: Known, route: Route, reference: BackendReference): Resolved<readonly string[]> {
  const { group = '', kind = 'Service', namespace = route.metadata.namespace, name } = reference;
  if (group !== '' || kind !== 'Service')
    return refused('InvalidKind', `Backend ${name} is a ${kindName(group, kind)}, but must be a Service`);
  const key = `${namespace}/${name}`;
  const problem = missingGrant(known, route, { ...reference, kind });
  if (problem !== undefined) return { problem };
  const service = known.services.get(key);
  if (service === undefined) return refused('BackendNotFound', `Service ${key} does not exist`);
  // Such a Service could send the requests anywhere, so the specification advises against it.
  if (service.spec.type === 'ExternalName')
    return refused('UnsupportedValue', `Service ${key} is of type ExternalName`);
  const ports = (service.spec.ports ?? []).filter(({ protocol = 'TCP' }) => protocol === 'TCP');
  const port = ports.find((each) => each.port === reference.port);
  if (port === undefined) {
    const others = ports.map((each) => each.port).join(', ') || 'none';
    return refused('BackendNotFound', `Service ${key} has no TCP port ${reference.port}; it has ${others}`);
  }
  const endpoints = known.slicesOf(key).flatMap((slice) => {
    const target = slice.ports?.find((each) => (each.name ?? '') === (port.name ?? ''))?.port;
    if (typeof target !== 'number' || slice.addressType !== 'IPv4') return [];
    return (slice.endpoints ?? [])
      .filter(({ conditions }) => conditions?.ready !== false)
      .map(({ addresses }) => `${addresses[0]}:${target}`);
  });
  return { value: [...new Set(endpoints)].sort() };
}

/** Simplified: it does not check that the key belongs to the certificate. */
export function resolveCertificate(known: Known, gateway: Gateway, reference: Reference): Resolved<Certificate> {
  const { group = '', kind = 'Secret', namespace = gateway.metadata.namespace, name } = reference;
  const invalid = (message: string): Resolved<never> => refused('InvalidCertificateRef', message);
  if (group !== '' || kind !== 'Secret')
    return invalid(`Certificate ${name} is a ${kindName(group, kind)}, but must be a Secret`);
  const problem = missingGrant(known, gateway, { ...reference, kind });
  if (problem !== undefined) return { problem };
  const secret = known.secrets.get(`${namespace}/${name}`);
  if (secret === undefined) return invalid(`Secret ${namespace}/${name} does not exist`);
  const value = readCertificate(latinOfBase64(secret.data?.['tls.crt']));
  if (value !== undefined && secret.data?.['tls.key']) return { value };
  return invalid(`Secret ${namespace}/${name} must have a certificate in tls.crt and its key in tls.key`);
}

function missingGrant({ grants }: Known, user: KubeObject, { kind, namespace, name }: Reference): Problem | undefined {
  const own = user.metadata.namespace;
  if (namespace === undefined || namespace === own) return undefined;
  const isGranted = [...grants.list()].some(
    ({ metadata, spec }) =>
      metadata.namespace === namespace &&
      spec.from.some((from) => from.group === GATEWAY_GROUP && from.kind === user.kind && from.namespace === own) &&
      spec.to.some((to) => to.group === '' && to.kind === kind && (to.name ?? name) === name),
  );
  const message = `No ReferenceGrant in the namespace ${namespace} lets ${user.kind}s of ${own} use the ${kind} ${name}`;
  return isGranted ? undefined : { reason: 'RefNotPermitted', message };
}

export function kindName(group: string, kind: string): string {
  return group === '' ? kind : `${kind}.${group}`;
}

function refused(reason: string, message: string): Resolved<never> {
  return { problem: { reason, message } };
}
