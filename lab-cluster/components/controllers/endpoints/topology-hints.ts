// Spreads the endpoints of a Service over the zones in proportion to their CPUs, for the annotation
// `service.kubernetes.io/topology-mode: Auto`. Pure: it returns the hints and writes nothing.
// Models staging/src/k8s.io/endpointslice/topologycache.
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { Endpoint, EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import { conditionOf } from '../shared/conditions.ts';
import type { SlicePlan } from './endpointslice-plan.ts';

/** How much more traffic than the average an endpoint may get. */
const OVERLOAD = 0.2;
const ZONE = 'topology.kubernetes.io/zone';
const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

export type CountByZone = ReadonlyMap<string, number>;

export function wantsTopologyHints({ metadata: { annotations = {} } }: Service): boolean {
  const mode =
    annotations['service.kubernetes.io/topology-aware-hints'] ?? annotations['service.kubernetes.io/topology-mode'];
  return mode === 'Auto' || mode === 'auto';
}

/** What the shares of the zones depend on. */
export function capacityText({ metadata: { labels = {} }, status }: KubeNode): string {
  const isReady = conditionOf(status.conditions, 'Ready')?.status === 'True';
  return isReady && !(CONTROL_PLANE in labels) ? `${labels[ZONE] ?? ''} ${status.allocatable?.['cpu'] ?? '0'}` : '';
}

/**
 * The share of each zone in the CPUs of all ready nodes. Undefined if a node does not say its zone, or if there is only
 * one zone.
 */
export function zoneShares(nodes: Iterable<KubeNode>): CountByZone | undefined {
  const cpus = new Map<string, number>();
  let total = 0;
  for (const node of nodes) {
    if (capacityText(node) === '') continue;
    const zone = node.metadata.labels?.[ZONE] ?? '';
    const cpu = milliValue(node.status.allocatable?.['cpu'] ?? '0');
    if (zone === '' || cpu === 0) return undefined;
    cpus.set(zone, (cpus.get(zone) ?? 0) + cpu);
    total += cpu;
  }
  return cpus.size < 2 ? undefined : new Map([...cpus].sort().map(([zone, cpu]) => [zone, cpu / total]));
}

/** Whether a zone has so few endpoints that these get too much traffic. */
export function isOverloaded(endpoints: CountByZone, shares: CountByZone | undefined): boolean {
  if (endpoints.size === 0) return false;
  if (shares === undefined) return true;
  const total = [...endpoints.values()].reduce((sum, count) => sum + count, 0);
  return [...shares].some(([zone, share]) => (endpoints.get(zone) ?? 0) < Math.ceil((total * share) / (1 + OVERLOAD)));
}

interface Allocation {
  readonly minimum: number;
  readonly maximum: number;
  readonly desired: number;
}

/** The number of endpoints that each zone should have, or why that is impossible. */
function allocate(shares: CountByZone | undefined, endpoints: number): ReadonlyMap<string, Allocation> | string {
  if (shares === undefined)
    return 'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes';
  const counts = `(${endpoints} endpoints, ${shares.size} zones)`;
  if (shares.size > endpoints) return `Insufficient number of endpoints ${counts}`;
  const minima = [...shares].map(([zone, share]) => ({
    zone,
    share,
    minimum: Math.ceil((share * endpoints) / (1 + OVERLOAD)),
  }));
  const spare = minima.reduce((left, { minimum }) => left - minimum, endpoints);
  if (spare < 0)
    return `Unable to allocate minimum required endpoints to each zone without exceeding overload threshold ${counts}`;
  return new Map(
    minima.map(({ zone, share, minimum }) => {
      return [zone, { minimum, maximum: minimum + spare, desired: Math.max(share * endpoints, minimum) }];
    }),
  );
}

export interface HintedPlan {
  readonly plan: SlicePlan;
  /** How many endpoints serve each zone, or why there are no hints. */
  readonly result: CountByZone | string;
}

/**
 * Adds hints to the plan. `unchanged` are the slices that the plan keeps. They are updated, too, if their hints are
 * outdated.
 */
export function addTopologyHints(
  plan: SlicePlan,
  unchanged: readonly EndpointSlice[],
  shares: CountByZone | undefined,
): HintedPlan {
  const all = [...plan.create, ...plan.update, ...unchanged].flatMap(({ endpoints }) => endpoints);
  const allocations = allocate(shares, all.filter(isReady).length);
  if (typeof allocations === 'string') return { plan: removeHints(plan, unchanged), result: allocations };
  const counts = new Map<string, number>();
  const outdated = unchanged.filter((slice) => !countValidHints(slice, allocations, counts));
  const changing = [...plan.create, ...plan.update, ...outdated].flatMap(({ endpoints }) => endpoints.filter(isReady));
  if (changing.some(({ zone }) => !zone))
    return { plan: removeHints(plan, unchanged), result: 'One or more endpoints do not have a zone specified' };
  // Each endpoint serves its own zone. Then zones with too many endpoints give some to those with too few.
  const served = new Map(changing.map((endpoint) => [endpoint, endpoint.zone ?? '']));
  for (const zone of served.values()) increase(counts, zone, 1);
  moveEndpoints(served, allocations, counts);
  const hinted = (endpoint: Endpoint): Endpoint => {
    const name = served.get(endpoint);
    return name === undefined ? endpoint : { ...endpoint, hints: { forZones: [{ name }] } };
  };
  const create = plan.create.map((slice) => ({ ...slice, endpoints: slice.endpoints.map(hinted) }));
  const update = [...plan.update, ...outdated].map((slice) => ({ ...slice, endpoints: slice.endpoints.map(hinted) }));
  return { plan: { ...plan, create, update }, result: counts };
}

function removeHints(plan: SlicePlan, unchanged: readonly EndpointSlice[]): SlicePlan {
  const without = <S extends { readonly endpoints: readonly Endpoint[] }>(slice: S): S => ({
    ...slice,
    endpoints: slice.endpoints.map(({ hints: _, ...endpoint }) => endpoint),
  });
  const outdated = unchanged.filter(({ endpoints }) => endpoints.some(({ hints }) => hints !== undefined));
  return { ...plan, create: plan.create.map(without), update: [...plan.update, ...outdated].map(without) };
}

function isReady({ conditions }: Endpoint): boolean {
  return conditions?.ready === true;
}

function increase(counts: Map<string, number>, zone: string, by: number): void {
  counts.set(zone, (counts.get(zone) ?? 0) + by);
}

/**
 * Adds the hints of a slice to `counts`. Returns false, and adds nothing, if one is missing or if a zone would get too
 * many.
 */
function countValidHints(
  { endpoints }: EndpointSlice,
  allocations: ReadonlyMap<string, Allocation>,
  counts: Map<string, number>,
): boolean {
  const own = new Map<string, number>();
  for (const endpoint of endpoints) {
    if (!isReady(endpoint)) continue;
    const zones = endpoint.hints?.forZones ?? [];
    if (zones.length === 0) return false;
    for (const { name } of zones) increase(own, name, 1);
  }
  for (const [zone, count] of own)
    if (count + (counts.get(zone) ?? 0) > (allocations.get(zone)?.maximum ?? 0)) return false;
  for (const [zone, count] of own) increase(counts, zone, count);
  return true;
}

function moveEndpoints(
  served: Map<Endpoint, string>,
  allocations: ReadonlyMap<string, Allocation>,
  counts: Map<string, number>,
): void {
  const surplus = new Map([...allocations].map(([zone, { desired }]) => [zone, (counts.get(zone) ?? 0) - desired]));
  for (;;) {
    const [from, tooMany] = [...surplus].reduce((most, entry) => (entry[1] > most[1] ? entry : most), ['', 0]);
    const [to, negative] = [...surplus].reduce((least, entry) => (entry[1] < least[1] ? entry : least), ['', 0]);
    const tooFew = -negative;
    if (tooMany < 0.5 || tooFew < 0.5 || (tooMany < 1 && tooFew < 1)) return;
    surplus.set(from, tooMany - 1);
    surplus.set(to, negative + 1);
    const [moved] = [...served].find(([endpoint, zone]) => zone === from && endpoint.zone === from) ?? [];
    if (moved === undefined) continue;
    served.set(moved, to);
    increase(counts, from, -1);
    increase(counts, to, 1);
  }
}
