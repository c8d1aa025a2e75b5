// Decides how programs on this computer begin the URL of a Service's port: from what its servers speak, else from its
// names and numbers.
import type { Service, ServicePort } from '../../api/core/service/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import type { Machine } from '../../base/sim/machine.ts';
import { containersAt } from '../../components/node/runtime/container-table.ts';
import type { ClusterParts } from '../cluster-types.ts';
import type { Visit } from '../inputs/visits.ts';

/** `other`: a browser does not speak the protocol. */
export type Scheme = 'http' | 'https' | 'other';

const HTTPS_PORTS: ReadonlySet<number> = new Set([443, 6443, 8443, 9443]);
/** Ports of well-known protocols that browsers do not speak. */
const OTHER_PORTS: ReadonlySet<number> = new Set([
  21, 22, 23, 25, 53, 110, 143, 389, 465, 587, 636, 993, 995, 1433, 1521, 1883, 2181, 2379, 3306, 4222, 5432, 5672,
  6379, 9042, 9092, 11211, 27017,
]);
const SCHEME_OF_PROTOCOL: Readonly<Record<string, Scheme>> = {
  http: 'http',
  'kubernetes.io/ws': 'http',
  https: 'https',
  'kubernetes.io/wss': 'https',
};

export function schemeOf(
  parts: Pick<ClusterParts, 'store' | 'machines'>,
  { service, port }: Pick<Visit, 'service' | 'port'>,
): Scheme {
  const found = parts.store.objectAt(`services/${service}`) as Service | undefined;
  const servicePort = found?.spec.ports?.find((each) => each.port === port) ?? { port };
  return spokenScheme(parts, service, servicePort) ?? declaredScheme(servicePort);
}

/** Undefined: no server runs yet, or its protocol is not known. */
function spokenScheme(
  { store, machines }: Pick<ClusterParts, 'store' | 'machines'>,
  service: string,
  { name }: ServicePort,
): Scheme | undefined {
  for (const { metadata, endpoints, ports } of store.listAt<EndpointSlice>('endpointslices')) {
    if (`${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}` !== service) continue;
    const port = ports?.find((each) => (each.name ?? '') === (name ?? ''))?.port ?? 0;
    for (const { addresses, nodeName } of endpoints) {
      const machine = machines.nodes.find((each) => each.name === nodeName);
      if (machine === undefined) continue;
      const scheme = schemeOfProgram(machine, addresses[0] ?? '', port);
      if (scheme !== undefined) return scheme;
    }
  }
  return undefined;
}

export function schemeAt(machine: Machine, address: string, port: number): Scheme {
  return schemeOfProgram(machine, address, port) ?? declaredScheme({ port });
}

function schemeOfProgram(machine: Machine, address: string, port: number): Scheme | undefined {
  const program = containersAt(machine, address).find((each) => each.program.ports.includes(port))?.program;
  if (program?.tlsPorts?.includes(port) === true) return 'https';
  if (program?.plainPorts?.includes(port) !== true) return undefined;
  return program.page === undefined ? 'other' : 'http';
}

function declaredScheme({ appProtocol, name = '', port, targetPort }: ServicePort): Scheme {
  if (appProtocol !== undefined) return SCHEME_OF_PROTOCOL[appProtocol.toLowerCase()] ?? 'other';
  const [, named] = /^(https?)(?:-|$)/.exec(name) ?? [];
  if (named === 'http' || named === 'https') return named;
  const numbers = [port, targetPort];
  if (numbers.some((each) => typeof each === 'number' && HTTPS_PORTS.has(each))) return 'https';
  return numbers.some((each) => typeof each === 'number' && OTHER_PORTS.has(each)) ? 'other' : 'http';
}
