// Resolves names of the cluster domain from Services and EndpointSlices, as CoreDNS's kubernetes plugin does.
// Models the plugin's specification (kubernetes/dns, docs/specification.md), version 1.1.0.
import type { Service } from '../../api/core/service/types.ts';
import type { Endpoint, EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';

export const CLUSTER_DOMAIN = 'cluster.local';

export type DnsAnswer =
  | { readonly code: 'NOERROR'; readonly name: string; readonly addresses: readonly string[] }
  /** The name has a CNAME record for another domain (ExternalName). */
  | { readonly code: 'CNAME'; readonly name: string; readonly target: string }
  | { readonly code: 'NXDOMAIN'; readonly name: string };

/** The objects from which names are resolved. */
export interface DnsZone {
  service(namespace: string, name: string): Service | undefined;
  slices(namespace: string, name: string): readonly EndpointSlice[];
}

/** The full names that a pod's resolver tries for a name, in order. Pods have the option ndots:5. */
export function searchNames(name: string, namespace: string): readonly string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const searched = [`${namespace}.svc.${CLUSTER_DOMAIN}`, `svc.${CLUSTER_DOMAIN}`, CLUSTER_DOMAIN].map(
    (domain) => `${name}.${domain}`,
  );
  return name.split('.').length > 5 ? [name, ...searched] : [...searched, name];
}

/**
 * Resolves the addresses of Services and of the pods behind headless ones. `dns-records.ts` has all other questions.
 */
export function answerName(zone: DnsZone, name: string): DnsAnswer {
  const suffix = `.svc.${CLUSTER_DOMAIN}`;
  const labels = name.endsWith(suffix) ? name.slice(0, -suffix.length).split('.') : [];
  const [first = '', second = '', third] = labels;
  const [hostname, serviceName, namespace] = third === undefined ? [undefined, first, second] : [first, second, third];
  const service = labels.length < 2 || labels.length > 3 ? undefined : zone.service(namespace, serviceName);
  if (service === undefined) return { code: 'NXDOMAIN', name };
  const { clusterIP, type, externalName } = service.spec;
  if (hostname === undefined && type === 'ExternalName' && externalName !== undefined)
    return { code: 'CNAME', name, target: externalName };
  if (hostname === undefined && clusterIP !== undefined && clusterIP !== '' && clusterIP !== 'None') {
    return { code: 'NOERROR', name, addresses: [clusterIP] };
  }
  const addresses = endpointAddresses(
    zone.slices(namespace, serviceName),
    hostname,
    service.spec.publishNotReadyAddresses === true,
  );
  if (hostname !== undefined && addresses.length === 0) return { code: 'NXDOMAIN', name };
  return { code: 'NOERROR', name, addresses };
}

/** Addresses of a headless Service: those of its pods. */
function endpointAddresses(
  slices: readonly EndpointSlice[],
  hostname: string | undefined,
  unready: boolean,
): readonly string[] {
  const addresses = new Set<string>();
  for (const slice of slices) {
    if (slice.addressType !== 'IPv4') continue;
    for (const endpoint of slice.endpoints ?? []) {
      if (!unready && endpoint.conditions?.ready === false) continue;
      for (const address of endpoint.addresses) {
        if (hostname === undefined || endpointName(endpoint, address) === hostname) addresses.add(address);
      }
    }
  }
  return [...addresses].sort();
}

/** The first part of an endpoint's own name: its hostname, or its address with dashes. */
export function endpointName({ hostname }: Endpoint, address: string): string {
  return hostname ?? address.replaceAll('.', '-');
}
