// Starts a cluster that is large enough for an application, and gives it the stand-ins.
import type { Room } from '../../manifests/project/needs/room.ts';
import { bootToIdle } from '../../cluster/boot-to-idle.ts';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { ClusterApi } from '../../cluster/inputs/cluster-api.ts';
import type { ImageDefinition } from '../../components/node/images/image-definition.ts';
import { MAX_NODE_CPUS, MAX_NODE_MEMORY_GI } from '../../components/node/node-size.ts';
import { deleteUnneededClasses, supplyNeeds } from '../runner/supply.ts';
import type { Trial } from './trial.ts';
import type { TryRequest } from './try-types.ts';

const MAX_PODS = 2000;
const MIN_WORKERS = 3;
const MAX_WORKERS = 60;
const PODS_PER_NODE = 70;

/** A text says why the files cannot be tried. */
export async function clusterFor(
  request: TryRequest,
  { images, needs, room }: Pick<Trial, 'needs'> & { readonly images: readonly ImageDefinition[]; readonly room: Room },
): Promise<{ readonly cluster: Cluster; readonly options: ClusterOptions } | string> {
  const { project, progress } = request;
  if (room.pods > MAX_PODS)
    return `error: the files ask for ${room.pods} pods, and a try takes at most ${MAX_PODS}. Name a smaller folder`;
  await progress('starting the cluster');
  // Any node holds all pods, so that none waits for room.
  const size = {
    workers: Math.min(MAX_WORKERS, Math.max(MIN_WORKERS, room.nodes, Math.ceil(room.pods / PODS_PER_NODE))),
    nodeCpus: Math.min(MAX_NODE_CPUS, 4 + Math.ceil(room.cpus)),
    nodeMemoryGi: Math.min(MAX_NODE_MEMORY_GI, 16 + Math.ceil(room.memoryMi / 1024)),
  };
  const options = { ...(request.cluster.workers === undefined && size), ...request.cluster, ...project.choice, images };
  const cluster = createCluster(options);
  if (!bootToIdle(cluster) || cluster.parts.machines.isBare)
    return 'error: this preset has no running cluster to try the files in';
  const { preset } = cluster.parts.machines;
  if (preset.names !== undefined && needs.some(({ kind, name }) => kind === 'node' || name.includes('/hostname=node-')))
    return `error: a try with the preset ${preset.name} does not support files that name a node. Use --preset kubeadm`;
  return { cluster, options };
}

export async function prepareCluster({ cluster, needs }: Pick<Trial, 'cluster' | 'needs'>): Promise<void> {
  const api = new ClusterApi(cluster);
  await deleteUnneededClasses(api, needs);
  await supplyNeeds(api, needs, cluster);
  // The pods of stand-ins start before the user's quotas and Pod Security labels could stop them.
  cluster.runToIdle(60_000_000);
}
