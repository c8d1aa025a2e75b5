// Runs the filters of all plugins for a node. Places that are reserved for other pods count as taken.
// Models RunPreFilterPlugins and RunFilterPluginsWithNominatedPods of pkg/scheduler/framework/runtime/framework.go.
import type { CycleInput, Prepared, Refusal, SchedulerPlugin } from './framework.ts';
import { type NodeInfo, withoutPod, withPod } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';

export interface ActiveFilter {
  readonly plugin: SchedulerPlugin;
  readonly filter: NonNullable<SchedulerPlugin['filter']>;
  readonly state: unknown;
}

export interface Rejection {
  readonly plugin: SchedulerPlugin;
  readonly refusal: Refusal;
}

export interface PreparedFilters {
  readonly filters: readonly ActiveFilter[];
  /** Set if a plugin rejects the pod for all nodes. */
  readonly rejection?: Rejection;
  /** The only nodes to check, and the plugins that excluded all others. */
  readonly only?: { readonly names: ReadonlySet<string>; readonly plugins: readonly SchedulerPlugin[] };
}

export type FilterWatcher = (node: NodeInfo, plugin: SchedulerPlugin, refusal: Refusal | undefined) => void;

const noState: Prepared<unknown> = { state: undefined };

export function prepareFilters(plugins: readonly SchedulerPlugin[], input: CycleInput): PreparedFilters {
  const filters: ActiveFilter[] = [];
  let only: PreparedFilters['only'];
  for (const plugin of plugins) {
    const { filter, beforeFilter } = plugin;
    if (filter === undefined && beforeFilter === undefined) continue;
    const prepared = beforeFilter?.(input) ?? noState;
    if ('refusal' in prepared) return { filters, rejection: { plugin, refusal: prepared.refusal } };
    if (!('state' in prepared)) continue;
    if (filter !== undefined) filters.push({ plugin, filter, state: prepared.state });
    const names = prepared.only;
    if (names !== undefined) {
      const both = only === undefined ? names : new Set([...only.names].filter((name) => names.has(name)));
      only = { names: both, plugins: [...(only?.plugins ?? []), plugin] };
    }
  }
  return only === undefined ? { filters } : { filters, only };
}

/** The first rejection. Undefined if the node passes all filters. */
export function checkNode(
  filters: readonly ActiveFilter[],
  node: NodeInfo,
  watch?: FilterWatcher,
): Rejection | undefined {
  // This loop runs for each pod, node and plugin, so it must be fast.
  for (let i = 0; i < filters.length; i++) {
    const { plugin, filter, state } = filters[i] as ActiveFilter;
    const refusal = filter(state, node);
    if (watch !== undefined) watch(node, plugin, refusal);
    if (refusal !== undefined) return { plugin, refusal };
  }
  return undefined;
}

/**
 * The same if pods of equal or higher priority wait for places on the node. The node must pass with them, and also
 * without them, because they may never arrive and this pod could need them near.
 */
export function checkWithNominated(
  filters: readonly ActiveFilter[],
  { snapshot, pod }: CycleInput,
  node: NodeInfo,
  watch?: FilterWatcher,
): Rejection | undefined {
  if (snapshot.nominated.size > 0) {
    const rivals = rivalsOn(snapshot, node.name, pod);
    if (rivals.length > 0) {
      let crowded = { node, filters };
      for (const rival of rivals) crowded = withChange(crowded, rival, 1);
      if (checkNode(crowded.filters, crowded.node) !== undefined)
        return checkNode(crowded.filters, crowded.node, watch);
    }
  }
  return checkNode(filters, node, watch);
}

/** The pods that have reserved a place on the node, and that this pod must leave room for. */
export function rivalsOn({ nominated }: CycleInput['snapshot'], node: string, pod: PodInfo): readonly PodInfo[] {
  return (
    nominated
      .get(node)
      ?.filter((rival) => rival.priority >= pod.priority && rival.pod.metadata.uid !== pod.pod.metadata.uid) ?? []
  );
}

/** A node and the filters' states, as they would be with other pods. */
export interface Trial {
  readonly node: NodeInfo;
  readonly filters: readonly ActiveFilter[];
}

export function withChange({ node, filters }: Trial, pod: PodInfo, change: 1 | -1): Trial {
  return {
    node: change > 0 ? withPod(node, pod) : withoutPod(node, pod),
    filters: filters.map((active) => {
      const { plugin, state } = active;
      return plugin.withPod === undefined ? active : { ...active, state: plugin.withPod(state, node, pod, change) };
    }),
  };
}
