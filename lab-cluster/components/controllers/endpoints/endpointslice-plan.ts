// Distributes a Service's endpoints over slices of at most 100, and changes as few slices as possible. Pure: it writes
// nothing.
// Models staging/src/k8s.io/endpointslice/reconciler.go.
import type { Endpoint, EndpointSlice, EndpointSlicePort } from '../../../api/discovery/endpoint-slice/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';

/** Endpoints with the same ports, which can therefore be in the same slice. */
export interface PortGroup {
  readonly ports: readonly EndpointSlicePort[];
  readonly endpoints: readonly Endpoint[];
}

export interface SlicePlan {
  readonly create: readonly { readonly ports: readonly EndpointSlicePort[]; readonly endpoints: readonly Endpoint[] }[];
  readonly update: readonly EndpointSlice[];
  readonly remove: readonly EndpointSlice[];
}

const endpointsPerSlice = 100;

interface PlanRules {
  /** Whether a slice needs an update even if its endpoints are correct. */
  readonly isStale: (slice: EndpointSlice) => boolean;
  /**
   * `keep`: another step adds hints, so present endpoints keep theirs. `replace`: the hints of `groups` are the correct
   * ones.
   */
  readonly hints: 'keep' | 'replace';
}

export function planSlices(
  existing: readonly EndpointSlice[],
  groups: readonly PortGroup[],
  rules: PlanRules,
): SlicePlan {
  const create: SlicePlan['create'][number][] = [];
  const update: EndpointSlice[] = [];
  const remove: EndpointSlice[] = [];
  const unused = new Set(existing);
  for (const group of groups) {
    const own = existing.filter((slice) => unused.has(slice) && deepEqual(slice.ports ?? [], group.ports));
    for (const slice of own) unused.delete(slice);
    fit(own, group, rules, { create, update, remove });
  }
  for (const slice of unused) remove.push(slice);
  return keepPlaceholder(existing, reuseSlices({ create, update, remove }));
}

interface MutablePlan {
  readonly create: SlicePlan['create'][number][];
  readonly update: EndpointSlice[];
  readonly remove: EndpointSlice[];
}

function fit(
  slices: readonly EndpointSlice[],
  { ports, endpoints }: PortGroup,
  { isStale, hints }: PlanRules,
  plan: MutablePlan,
): void {
  const wanted = new Map(endpoints.map((endpoint) => [identityOf(endpoint), endpoint]));
  const kept = slices.map((slice) => {
    let changed = isStale(slice);
    const present: Endpoint[] = [];
    for (const endpoint of slice.endpoints) {
      const identity = identityOf(endpoint);
      const next = wanted.get(identity);
      wanted.delete(identity);
      const same =
        next !== undefined &&
        sameEndpoint(next, endpoint) &&
        (hints === 'keep' || sameHints(next.hints, endpoint.hints));
      if (!same) changed = true;
      if (next !== undefined) present.push(same ? endpoint : next);
    }
    return { slice, present, changed };
  });
  const left = [...wanted.values()];
  // New endpoints go into slices that change anyway, then into the fullest slice with room for all the others, then
  // into new slices.
  for (const entry of kept) {
    if (!entry.changed || entry.present.length === 0) continue;
    entry.present.push(...left.splice(0, endpointsPerSlice - entry.present.length));
  }
  if (left.length > 0) {
    const roomy = kept
      .filter((entry) => entry.present.length > 0 || entry.slice.endpoints.length === 0)
      .filter((entry) => entry.present.length + left.length <= endpointsPerSlice)
      .sort((one, other) => other.present.length - one.present.length)[0];
    if (roomy !== undefined) {
      roomy.present.push(...left.splice(0));
      roomy.changed = true;
    }
  }
  for (const { slice, present, changed } of kept) {
    if (!changed) continue;
    if (present.length === 0) plan.remove.push(slice);
    else plan.update.push({ ...slice, endpoints: present });
  }
  while (left.length > 0) plan.create.push({ ports, endpoints: left.splice(0, endpointsPerSlice) });
}

/** Reuses slices that would be deleted for new ones, so that clients see one change instead of two. */
function reuseSlices({ create, update, remove }: MutablePlan): MutablePlan {
  while (create.length > 0 && remove.length > 0) {
    const fresh = create.pop();
    const spare = remove.shift();
    if (fresh !== undefined && spare !== undefined) update.push({ ...spare, ...fresh });
  }
  return { create, update, remove };
}

/**
 * A Service without endpoints keeps one empty slice. It tells clients that there are none, not that they are unknown.
 */
function keepPlaceholder(existing: readonly EndpointSlice[], plan: MutablePlan): SlicePlan {
  const remaining = existing.length - plan.remove.length + plan.create.length;
  if (remaining > 0) return plan;
  const [last] = plan.remove;
  if (last === undefined) return { ...plan, create: [{ ports: [], endpoints: [] }] };
  const empty: EndpointSlice = { ...last, endpoints: [], ports: [] };
  const unchanged = last.endpoints.length === 0 && (last.ports ?? []).length === 0;
  return { create: [], update: unchanged ? plan.update : [...plan.update, empty], remove: plan.remove.slice(1) };
}

/** Endpoints of the same pod are the same endpoint. */
function identityOf(endpoint: Endpoint): string {
  return endpoint.targetRef?.uid ?? endpoint.addresses[0] ?? '';
}

/** Compares only the fields that this controller sets, which is faster than a full comparison. */
function sameEndpoint(one: Endpoint, other: Endpoint): boolean {
  if (one === other) return true;
  return (
    one.addresses[0] === other.addresses[0] &&
    one.conditions?.ready === other.conditions?.ready &&
    one.conditions?.serving === other.conditions?.serving &&
    one.conditions?.terminating === other.conditions?.terminating &&
    one.nodeName === other.nodeName &&
    one.zone === other.zone &&
    one.hostname === other.hostname &&
    one.targetRef?.uid === other.targetRef?.uid
  );
}

function sameHints(one: Endpoint['hints'], other: Endpoint['hints']): boolean {
  return one === other || deepEqual(one, other);
}
