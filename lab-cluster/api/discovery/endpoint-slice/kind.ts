// EndpointSlice: up to 100 of the addresses behind a Service, so that a change rewrites only a part of them.
import { defineKind, type Kind } from '../../kind.ts';
import { warningsOfIps } from '../../shared/addresses/ip.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration } from '../../shared/object/generation-and-status.ts';
import { writable } from '../../shared/object/writable.ts';
import type { EndpointSlice } from './types.ts';
import { validateEndpointSlice, validateEndpointSliceUpdate } from './validate.ts';

const SHOWN = 3;

export const endpointSlices: Kind<EndpointSlice> = defineKind<EndpointSlice>({
  group: 'discovery.k8s.io',
  version: 'v1',
  kind: 'EndpointSlice',
  plural: 'endpointslices',
  singular: 'endpointslice',
  shortNames: [],
  categories: [],
  namespaced: true,
  subresources: [],
  setDefaults: (slice) => {
    // Upstream prints an empty list of ports as null, and always prints `conditions`.
    const ports = writable((slice.ports ??= null));
    for (const endpoint of writable((slice.endpoints ??= []))) endpoint.conditions ??= {};
    for (const port of ports ?? []) {
      port.name ??= '';
      port.protocol ??= 'TCP';
    }
  },
  prepareForCreate: (slice) => {
    beginGeneration(slice);
    dropTopology(slice);
  },
  prepareForUpdate: (next, previous) => {
    const sameEndpoints = deepEqual(next.endpoints, previous.endpoints);
    const same =
      sameEndpoints &&
      deepEqual(next.ports, previous.ports) &&
      next.addressType === previous.addressType &&
      deepEqual(next.metadata.labels, previous.metadata.labels);
    countGeneration(next, previous, !same);
    if (!sameEndpoints) dropTopology(next);
  },
  validate: validateEndpointSlice,
  validateUpdate: validateEndpointSliceUpdate,
  warnings: warningsOfEndpointSlice,
  columns: [
    nameColumn,
    column('AddressType', 'IPv4, IPv6 or FQDN. A slice has only one type of address.', (slice) => slice.addressType),
    column('Ports', 'The ports of all addresses in this slice.', printedPorts),
    column('Endpoints', 'The first three addresses.', printedAddresses),
    ageColumn,
  ],
});

/** Removes the topology labels of v1beta1. The server shows stored ones but does not accept new ones. */
function dropTopology(slice: EndpointSlice): void {
  for (const endpoint of writable(slice).endpoints) delete endpoint.deprecatedTopology;
}

/** Models printers/internalversion formatDiscoveryPorts. */
function printedPorts(slice: EndpointSlice): string {
  return shortened((slice.ports ?? []).map(({ port, name }) => (port === undefined ? (name ?? '*') : String(port))));
}

function printedAddresses(slice: EndpointSlice): string {
  return shortened((slice.endpoints ?? []).flatMap((endpoint) => endpoint.addresses ?? []));
}

function shortened(items: readonly string[]): string {
  const text = items.slice(0, SHOWN).join(',');
  return items.length > SHOWN ? `${text} + ${items.length - SHOWN} more...` : text || '<unset>';
}

const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by';
const BUILT_IN_CONTROLLERS = ['endpointslice-controller.k8s.io', 'endpointslicemirroring-controller.k8s.io'];

function warningsOfEndpointSlice(slice: EndpointSlice, previous?: EndpointSlice): readonly string[] {
  const { metadata, addressType, endpoints } = slice;
  const warnings =
    previous === undefined && addressType === 'FQDN' ? ['spec.addressType: FQDN endpoints are deprecated'] : [];
  if (BUILT_IN_CONTROLLERS.includes(metadata.labels?.[MANAGED_BY] ?? '')) return warnings;
  return [
    ...warnings,
    ...endpoints.flatMap(({ addresses = [] }, index) => warningsOfIps(`endpoints[${index}].addresses`, addresses)),
  ];
}
