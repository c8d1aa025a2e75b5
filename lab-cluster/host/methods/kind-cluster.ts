// The methods with which the editor does what `kind create cluster` does.
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { DEFAULT_PRESET, defaultWorkers } from '../../cluster/presets/registry.ts';
import { loadLocalClusters } from '../../features/computer/local-clusters/load-local-clusters.ts';
import { TerminalFeed } from '../terminal-feed.ts';
import { optional, text } from './checks.ts';
import { defineMethod } from './method.ts';

const params = { configuration: optional(text) };

/**
 * Undefined if minikube or kind has made the running cluster, or if it cannot be replaced. Fails for an invalid
 * configuration.
 */
export const offerKindCluster = defineMethod({
  name: 'offerKindCluster',
  params,
  run(lab, { configuration }) {
    const owner = lab.feature(TerminalFeed).createOwner?.();
    if (owner === undefined || owner.neededBy !== undefined || owner.options.local !== undefined) return undefined;
    const { kindPlan, usersObjects } = loadLocalClusters();
    return {
      notes: kindPlan(owner.options, configuration).notes,
      lost: [...usersObjects(lab.cluster), ...choicesIn(lab.cluster, owner.options)],
    };
  },
});

/** What the user has chosen for the cluster itself. */
function choicesIn(
  { parts }: Cluster,
  { preset = DEFAULT_PRESET.name, workers = defaultWorkers(preset) }: ClusterOptions,
): readonly string[] {
  return [
    ...(preset === DEFAULT_PRESET.name ? [] : [`the preset ${preset}`]),
    ...(parts.machines.workers.length === workers ? [] : ['the nodes that you chose']),
  ];
}

/** Returns the name of the bookmark for the earlier cluster. */
export const createKindCluster = defineMethod({
  name: 'createKindCluster',
  params,
  async run(lab, { configuration }) {
    const owner = lab.feature(TerminalFeed).createOwner?.();
    return await owner?.replace(loadLocalClusters().kindPlan(owner.options, configuration).options);
  },
});
