// Lists the scheduler's plugins in the order in which they filter. A new plugin needs a file in `plugins/` and one line
// here.
// Models pkg/scheduler/apis/config/v1/default_plugins.go.
import type { SchedulerPlugin } from './framework.ts';
import { dynamicResources } from './plugins/dynamic-resources.ts';
import { imageLocality } from './plugins/image-locality.ts';
import { createInterPodAffinity, type InterPodAffinityArgs } from './plugins/inter-pod-affinity.ts';
import { createNodeAffinity, type NodeAffinityArgs } from './plugins/node-affinity.ts';
import { nodeDeclaredFeatures } from './plugins/node-declared-features.ts';
import { nodeName } from './plugins/node-name.ts';
import { nodePorts } from './plugins/node-ports.ts';
import { nodeResourcesBalancedAllocation } from './plugins/node-resources-balanced-allocation.ts';
import { createNodeResourcesFit, type NodeResourcesFitArgs } from './plugins/node-resources-fit.ts';
import { nodeUnschedulable } from './plugins/node-unschedulable.ts';
import { nodeVolumeLimits } from './plugins/node-volume-limits.ts';
import { createPodTopologySpread, type PodTopologySpreadArgs } from './plugins/pod-topology-spread.ts';
import { taintToleration } from './plugins/taint-toleration.ts';
import { volumeBinding } from './plugins/volume-binding.ts';
import { volumeRestrictions } from './plugins/volume-restrictions.ts';
import { volumeZone } from './plugins/volume-zone.ts';

/** The settings of plugins, by name. */
export interface PluginArgs {
  readonly InterPodAffinity?: InterPodAffinityArgs;
  readonly NodeAffinity?: NodeAffinityArgs;
  readonly NodeResourcesFit?: NodeResourcesFitArgs;
  readonly PodTopologySpread?: PodTopologySpreadArgs;
}

export function createPlugins(args: PluginArgs = {}): readonly SchedulerPlugin[] {
  return [
    nodeUnschedulable,
    nodeName,
    taintToleration,
    createNodeAffinity(args.NodeAffinity),
    nodePorts,
    createNodeResourcesFit(args.NodeResourcesFit),
    volumeRestrictions,
    nodeVolumeLimits,
    volumeBinding,
    volumeZone,
    createPodTopologySpread(args.PodTopologySpread),
    createInterPodAffinity(args.InterPodAffinity),
    dynamicResources,
    nodeResourcesBalancedAllocation,
    imageLocality,
    nodeDeclaredFeatures,
  ];
}
