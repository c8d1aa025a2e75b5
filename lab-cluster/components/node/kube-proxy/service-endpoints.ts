// Lists the endpoints of a Service port from its EndpointSlices, and selects those that receive traffic.
// Models pkg/proxy/endpointslicecache.go and pkg/proxy/topology.go.
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import type { Protocol } from '../../../base/sim/netfilter.ts';

export interface ProxyEndpoint {
  readonly address: string;
  readonly port: number;
  /** `address:port`, as in rules and their comments. */
  readonly text: string;
  readonly nodeName: string;
  readonly ready: boolean;
  /** The pod is terminating but still serves. Used only when no endpoint is ready. */
  readonly servingTerminating: boolean;
  /** Hints: the nodes and zones whose traffic it should get. */
  readonly forNodes: readonly string[];
  readonly forZones: readonly string[];
}

/** The endpoints of one Service port, without duplicates, sorted by `text`. */
export function endpointsOf(
  slices: readonly EndpointSlice[],
  portName: string,
  protocol: Protocol,
): readonly ProxyEndpoint[] {
  const found = new Map<string, ProxyEndpoint>();
  for (const slice of slices) {
    if (slice.addressType !== 'IPv4') continue;
    for (const slicePort of slice.ports ?? []) {
      const { port } = slicePort;
      if (port === undefined || (slicePort.name ?? '') !== portName) continue;
      if ((slicePort.protocol ?? 'TCP').toLowerCase() !== protocol) continue;
      for (const { addresses, conditions = {}, nodeName = '', hints = {} } of slice.endpoints ?? []) {
        const [address] = addresses;
        if (address === undefined) continue;
        const ready = conditions.ready ?? true;
        const servingTerminating = (conditions.serving ?? ready) && conditions.terminating === true;
        const text = `${address}:${port}`;
        const forNodes = (hints.forNodes ?? []).map(({ name }) => name);
        const forZones = (hints.forZones ?? []).map(({ name }) => name);
        found.set(text, { address, port, text, nodeName, ready, servingTerminating, forNodes, forZones });
      }
    }
  }
  return [...found.values()].sort((a, b) => (a.text < b.text ? -1 : 1));
}

/**
 * The endpoints for the traffic of a node: those with a hint for this node, else those with a hint for its zone, else
 * all usable ones. Hints count only if every ready endpoint has one.
 */
export function nearest(endpoints: readonly ProxyEndpoint[], nodeName: string, zone: string): readonly ProxyEndpoint[] {
  const ready = endpoints.filter((endpoint) => endpoint.ready);
  return hinted(ready, 'forNodes', nodeName) ?? hinted(ready, 'forZones', zone) ?? usable(endpoints);
}

function hinted(
  ready: readonly ProxyEndpoint[],
  hints: 'forNodes' | 'forZones',
  name: string,
): readonly ProxyEndpoint[] | undefined {
  if (ready.some((endpoint) => endpoint[hints].length === 0)) return undefined;
  const chosen = ready.filter((endpoint) => endpoint[hints].includes(name));
  return chosen.length === 0 ? undefined : chosen;
}

const withHints = new WeakMap<EndpointSlice, boolean>();

/** Cached, because every node asks for the same slices. */
export function hasHints(slice: EndpointSlice): boolean {
  const known = withHints.get(slice);
  if (known !== undefined) return known;
  const found = (slice.endpoints ?? []).some(({ hints }) => hints !== undefined);
  withHints.set(slice, found);
  return found;
}

/** The ready endpoints. If there are none, those that still serve while their pods terminate. */
export function usable(endpoints: readonly ProxyEndpoint[]): readonly ProxyEndpoint[] {
  const ready = endpoints.filter((endpoint) => endpoint.ready);
  return ready.length > 0 ? ready : endpoints.filter((endpoint) => endpoint.servingTerminating);
}

const counts = new WeakMap<EndpointSlice, number>();

/** Number of ready endpoints of a slice. Cached, because every node counts the same slices. */
export function readyCount(slice: EndpointSlice): number {
  const known = counts.get(slice);
  if (known !== undefined) return known;
  let count = 0;
  for (const endpoint of slice.endpoints ?? []) if (endpoint.conditions?.ready ?? true) count++;
  counts.set(slice, count);
  return count;
}
