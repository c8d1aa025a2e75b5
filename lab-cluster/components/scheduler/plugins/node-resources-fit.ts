// Rejects nodes without enough free resources. Prefers those that keep the most free, or the fewest, as the scoring
// strategy says.
// Models pkg/scheduler/framework/plugins/noderesources/fit.go.
import { podRequests } from '../../../api/core/pod/pod-resources.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import { type ChangeDetail, definePlugin, type Refusal, type SchedulerPlugin, type CycleInput } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import type { PodInfo } from '../pod-info.ts';
import { createResourceScorer, type ScoringStrategy } from './resource-scoring.ts';

export interface NodeResourcesFitArgs {
  readonly scoringStrategy?: ScoringStrategy;
  /** Extended resources that the filter does not check. */
  readonly ignoredResources?: readonly string[];
  /** The same for all resources whose name begins with `GROUP/`. */
  readonly ignoredResourceGroups?: readonly string[];
}

export function createNodeResourcesFit(args: NodeResourcesFitArgs = {}): SchedulerPlugin {
  const { ignoredResources = [], ignoredResourceGroups = [] } = args;
  const isIgnored = (name: string): boolean =>
    ignoredResources.includes(name) ||
    (name.includes('/') && ignoredResourceGroups.includes(name.slice(0, name.indexOf('/'))));
  return definePlugin<CycleInput, PodInfo>({
    name: 'NodeResourcesFit',
    isLocal: true,
    weight: 1,
    retriedAfter: ['node-added', 'node-changed', 'pod-removed', 'pod-resized', 'devices-changed'],
    mayHelp,
    beforeFilter: (input) => ({ state: input }),
    filter(input, node) {
      const { pod } = input;
      const fits =
        node.podCount < node.allocatablePods &&
        (pod.milliCpu === 0 || pod.milliCpu <= node.allocatableMilliCpu - node.milliCpu) &&
        (pod.memoryBytes === 0 || pod.memoryBytes <= node.allocatableMemoryBytes - node.memoryBytes) &&
        pod.others === undefined;
      return fits ? undefined : refuse(input, node, isIgnored);
    },
    explain(input, node) {
      const { cause } = refuse(input, node, isIgnored) ?? {};
      const requests = podRequests(input.pod.pod.spec);
      const resources = cause?.name === 'insufficient' ? cause.resources : [];
      return resources.map((resource) => ({
        type: 'resource',
        resource,
        requested: requests[resource] ?? 0,
        free: freeOn(node, resource),
      }));
    },
    beforeScore: ({ pod }) => ({ state: pod }),
    score: createResourceScorer(args.scoringStrategy),
  });
}

/** All insufficient resources of the node. Undefined if there are none. */
function refuse(
  { pod, devices }: CycleInput,
  node: NodeInfo,
  isIgnored: (name: string) => boolean,
): Refusal | undefined {
  const resources: string[] = [];
  let resolvable = true;
  const check = (name: string, asked: number, allocatable: number, used: number): void => {
    if (asked === 0 || asked <= allocatable - used) return;
    resources.push(name);
    // The request exceeds the whole node, so evictions would not help.
    if (asked > allocatable) resolvable = false;
  };
  check('cpu', pod.milliCpu, node.allocatableMilliCpu, node.milliCpu);
  check('memory', pod.memoryBytes, node.allocatableMemoryBytes, node.memoryBytes);
  const needsClaim = (name: string): boolean => devices?.extended.has(name) === true && !node.allocatableOthers[name];
  for (const name in pod.others)
    if (!isIgnored(name) && !needsClaim(name))
      check(name, pod.others[name] ?? 0, node.allocatableOthers[name] ?? 0, node.others[name] ?? 0);
  const isFull = node.podCount >= node.allocatablePods;
  if (!isFull && resources.length === 0) return undefined;
  const reasons = [...(isFull ? ['Too many pods'] : []), ...resources.map((name) => `Insufficient ${name}`)];
  return { reasons, cause: { name: 'insufficient', resources }, resolvable };
}

/** The thousandths of a resource that no pod on the node has requested. */
function freeOn(node: NodeInfo, resource: string): number {
  if (resource === 'cpu') return node.allocatableMilliCpu - node.milliCpu;
  if (resource === 'memory') return (node.allocatableMemoryBytes - node.memoryBytes) * 1000;
  return (node.allocatableOthers[resource] ?? 0) - (node.others[resource] ?? 0);
}

/** Any removed pod may help. A node helps if the pod fits when it is empty, and if it has more than before. */
function mayHelp(waiting: Pod, { change, node, pod }: ChangeDetail): boolean {
  if (change === 'pod-removed') return true;
  const requests = podRequests(waiting.spec);
  if (change === 'devices-changed') return Object.keys(requests).some((name) => name.includes('/'));
  if (change === 'pod-resized') {
    const [before, after] = [pod?.before, pod?.after].map((each) => (each === undefined ? {} : podRequests(each.spec)));
    return Object.keys(requests).some((name) => (after?.[name] ?? 0) < (before?.[name] ?? 0));
  }
  const allocatable = node?.after?.status.allocatable ?? {};
  for (const name in requests) if ((requests[name] ?? 0) > milliValue(allocatable[name])) return false;
  if (node?.before === undefined) return true;
  const previous = node.before.status.allocatable ?? {};
  return ['pods', ...Object.keys(requests)].some((name) => milliValue(allocatable[name]) > milliValue(previous[name]));
}
