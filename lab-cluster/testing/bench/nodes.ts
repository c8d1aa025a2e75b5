// Measures the start of a cluster with its add-ons, whose kube-proxy is a pod on each node. Argument: nodes. Prints one
// line of JSON.
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { ObjectList } from '../../api/shared/requests/request.ts';
import { historyLimits } from '../../index.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { cpuSeconds } from './measure.ts';

const LIMIT_US = 3_600_000_000;

const loadedCpu = cpuSeconds();
const cluster = bootedCluster({ workers: Number(process.argv[2] ?? 1000), addons: true, ...historyLimits() });
const startCpuS = cpuSeconds() - loadedCpu;
const startVirtualS = cluster.nowUs / 1e6;
cluster.runToIdle(LIMIT_US);
const cpuS = cpuSeconds() - loadedCpu;
const peakBytes = process.resourceUsage().maxRSS * 1024;

const nodes = (cluster.read({ method: 'GET', path: '/api/v1/nodes' }).body as ObjectList<KubeNode>).items.filter(
  isReady,
);
const pods = (cluster.read({ method: 'GET', path: '/api/v1/pods' }).body as ObjectList<Pod>).items.filter(isReady);
const result = {
  readyNodes: nodes.length,
  ranges: new Set(nodes.flatMap(({ spec }) => spec.podCIDR ?? [])).size,
  nodesWithReadyPod: new Set(pods.map(({ spec }) => spec.nodeName)).size,
  startCpuS,
  startVirtualS,
  cpuS,
  virtualS: cluster.nowUs / 1e6,
  peakBytes,
};
console.log(JSON.stringify(result));

function isReady({ status }: KubeNode | Pod): boolean {
  return status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') ?? false;
}
