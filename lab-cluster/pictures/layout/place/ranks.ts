// Gives each group of a flow its column, so that calls run from left to right.
import type { CardKey } from '../../diagram-types.ts';
import { cheapest, listsBy, most } from '../lists.ts';
import type { Group, Link } from './groups.ts';

/** Ways to save columns or rows. */
export interface Folding {
  /** The first workload stands in the first column, between its callers. */
  readonly stacksEntry: boolean;
  /**
   * Which workloads hang under their only caller: those of the last column, all that call nothing, or then their
   * callers too.
   */
  readonly hangs: 'none' | 'last' | 'all' | 'twice';
  /** A column with more groups passes those that call nothing to the next column. */
  readonly mostRows: number;
  /** For a narrow panel: all groups, or all that call others, stand in the first column in the order of their calls. */
  readonly stacks?: 'all' | 'callers';
}

/** A group in its column. */
export interface Stand {
  readonly group: Group;
  rank: number;
  /** The order in the first column. */
  tier: number;
  hangers?: Stand[];
  /** It stands above the Service that it calls. */
  isOverService?: boolean;
  /** Set if its Services stand above and below it. These are the ones below. */
  below?: readonly CardKey[];
}

export const TIER = { outside: 0, controller: 1, gateway: 2, route: 3, entry: 4, feeder: 5, free: 6 } as const;

const MAX_HANGERS = 2;
/** With more groups, the lines beside a stack are hard to follow. */
const MAX_STACKED = { all: 4, callers: 6 } as const;

const distinct = (links: readonly Link[], end: 'from' | 'to'): Group[] => [...new Set(links.map((link) => link[end]))];

export function standsOf(flow: readonly Group[], folding: Folding): Map<Group, Stand> {
  const stands = new Map(flow.map((group): [Group, Stand] => [group, { group, rank: 0, tier: tierOf(group) }]));
  for (const stand of stands.values()) {
    const isEntered = stand.group.in.some((link) => tierOf(link.from) === TIER.outside);
    if (stand.tier === TIER.controller && isEntered && stand.group.heads.length === 1) stand.below = [];
  }
  if (folding.stacksEntry) stackEntry(stands);
  const order = callOrder(stands);
  const position = new Map(order.map((stand, index) => [stand.group, index]));
  const rankOf = (group: Group): number => stands.get(group)?.rank ?? 0;
  const isForward = (link: Link): boolean => (position.get(link.from) ?? 0) < (position.get(link.to) ?? 0);
  for (const stand of order)
    if (stand.tier === TIER.free) stand.rank = most(stand.group.in.filter(isForward), (link) => rankOf(link.from) + 1);
  // A caller that nothing calls moves up to its targets.
  for (const stand of order.toReversed()) {
    const [out, into] = [stand.group.out.filter(isForward), stand.group.in.filter(isForward)];
    const nearest = cheapest(out, (link) => rankOf(link.to));
    if (stand.tier === TIER.free && nearest && into.length === 0)
      stand.rank = Math.max(stand.rank, rankOf(nearest.to) - 1);
  }
  if (folding.hangs === 'all' || folding.hangs === 'twice') hang(stands, 'all');
  if (folding.hangs === 'last' || folding.hangs === 'twice') hang(stands, 'last');
  if (folding.stacks)
    stack(
      order.filter(({ group }) => stands.has(group)),
      folding.stacks,
    );
  spill(stands, folding.mostRows);
  return stands;
}

function tierOf({ heads, out }: Group): number {
  const role = heads[0]?.role;
  if (role === 'outside') return TIER.outside;
  if (role === 'route') return out.some((link) => link.to.heads[0]?.role === 'route') ? TIER.gateway : TIER.route;
  return out.some((link) => link.line.role === 'routes' && link.to.heads[0]?.role === 'route')
    ? TIER.controller
    : TIER.free;
}

/** The entry is called only from the first column, or by clients such as a load generator. */
function stackEntry(stands: ReadonlyMap<Group, Stand>): void {
  const isPinned = (group: Group): boolean => tierOf(group) < TIER.entry;
  const isClient = (group: Group): boolean => group.in.length === 0 && !isPinned(group);
  const candidates = [...stands.values()].filter(({ group, tier }) => {
    const callers = distinct(group.in, 'from');
    if (tier !== TIER.free || group.heads.length > 1 || group.services.length > 2 || group.out.length === 0)
      return false;
    return (
      callers.length > 0 &&
      callers.filter(isClient).length <= 2 &&
      callers.every((each) => isPinned(each) || isClient(each))
    );
  });
  const entry = cheapest(candidates, ({ group }) => -group.out.length);
  const routes = [...stands.values()].filter(({ tier }) => tier === TIER.route);
  if (!entry || routes.length > 1) return;
  const callers = distinct(entry.group.in, 'from');
  const top = callers.find(isPinned) ?? callers[0];
  entry.tier = TIER.entry;
  for (const caller of callers) {
    const stand = stands.get(caller);
    if (stand?.tier === TIER.free) stand.tier = caller === top ? TIER.route : TIER.feeder;
  }
  const upper = new Set(
    entry.group.in.filter((link) => link.from === top || isPinned(link.from)).map((link) => link.line.to),
  );
  const hasRoomBelow = entry.group.data.size === 0;
  entry.below = entry.group.services.flatMap(({ key }) => (hasRoomBelow && !upper.has(key) ? [key] : []));
}

/** Callers come before their targets. In a cycle, the group that is reached first comes first. */
function callOrder(stands: ReadonlyMap<Group, Stand>): Stand[] {
  const weight = ({ tier, group }: Stand): number =>
    tier < TIER.free ? tier - 1e6 : group.in.length === 0 ? -1e5 : group.in.length - group.out.length;
  const roots = [...stands.values()].sort((a, b) => weight(a) - weight(b));
  const pinned = roots.filter((stand) => stand.tier < TIER.free);
  const seen = new Set(pinned);
  const finished: Stand[] = [];
  for (const root of roots) {
    if (root.tier === TIER.free && seen.has(root)) continue;
    seen.add(root);
    const path = [{ stand: root, next: 0 }];
    for (let step = path.at(-1); step; step = path.at(-1)) {
      const link = step.stand.group.out[step.next++];
      const target = link && stands.get(link.to);
      if (!link) {
        path.pop();
        if (step.stand.tier === TIER.free) finished.push(step.stand);
      } else if (target && !seen.has(target)) {
        seen.add(target);
        path.push({ stand: target, next: 0 });
      }
    }
  }
  return [...pinned, ...finished.reverse()];
}

function hang(stands: Map<Group, Stand>, which: 'all' | 'last'): void {
  const all = [...stands.values()];
  const last = most(all, (stand) => stand.rank);
  const callerOf = ({ group }: Stand): Stand | undefined =>
    group.in.length === 1 && group.in[0] ? stands.get(group.in[0].from) : undefined;
  const lone = all.filter(({ group, tier, rank }) => {
    const isLast = group.out.every((link) => !stands.has(link.to)) && (which === 'all' || rank === last);
    return isLast && group.heads.length === 1 && group.services.length <= 1 && tier === TIER.free;
  });
  const pairs = [...listsBy(lone, callerOf)].flatMap(([caller, hangers]) => {
    const canCarry =
      caller?.tier === TIER.free && caller.group.heads.length === 1 && caller.group.heads[0]?.role === 'workload';
    return caller && canCarry && hangers.length <= MAX_HANGERS ? hangers.map((stand) => ({ stand, caller })) : [];
  });
  if (which === 'last' && pairs.length < all.filter((stand) => stand.rank === last).length) return;
  for (const { stand, caller } of pairs) {
    caller.hangers = [...(caller.hangers ?? []), stand];
    stands.delete(stand.group);
  }
}

function stack(order: readonly Stand[], which: 'all' | 'callers'): void {
  const standing = new Set(order.map(({ group }) => group));
  const stacked = order.filter(
    ({ group, tier }) => which === 'all' || tier < TIER.free || group.out.some(({ to }) => standing.has(to)),
  );
  if (order.length < 2 || stacked.length > MAX_STACKED[which]) return;
  for (const stand of order) stand.rank = stacked.includes(stand) ? 0 : 1;
  for (const [index, stand] of stacked.entries()) {
    const next = stacked[index + 1];
    stand.isOverService = next !== undefined && !next.below && next.group.services.length > 0;
    if (stand.tier === TIER.free) stand.tier = TIER.feeder + (index + 1) / (stacked.length + 1);
  }
}

function spill(stands: ReadonlyMap<Group, Stand>, mostRows: number): void {
  const columns = listsBy(stands.values(), (stand) => stand.rank);
  for (let rank = 1; columns.has(rank); rank++) {
    const column = columns.get(rank) ?? [];
    if (column.length <= mostRows) continue;
    const next = columns.get(rank + 1) ?? [];
    const leaves = column.filter(({ group }) => group.out.every((link) => !stands.has(link.to)));
    const count = Math.min(
      leaves.length,
      Math.max(column.length - mostRows, Math.floor((column.length - next.length) / 2)),
      column.length - 1,
    );
    const passed = leaves.sort((a, b) => b.group.in.length - a.group.in.length).slice(leaves.length - count);
    for (const stand of passed) stand.rank++;
    if (passed.length > 0) columns.set(rank + 1, [...next, ...passed]);
  }
}
