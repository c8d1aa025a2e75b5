// Measures a cluster as `kubelab run` makes it, until all pods of its Deployments are ready. Arguments: pods, nodes.
// Prints one line of JSON. Its progress goes to standard error, so that a run that ends early has a result, too.
import type { ObjectList } from '../../api/shared/requests/request.ts';
import { historyLimits, type KubeObject, MAX_POD_LIMIT } from '../../index.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { deploymentManifest } from '../fixtures/manifests.ts';
import { cpuSeconds } from './measure.ts';

const PODS_PER_DEPLOYMENT = 100;
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const STEP_US = 60_000_000;
const LIMIT_US = 6 * 3_600_000_000;

const pods = Number(process.argv[2] ?? 150_000);
const workers = Number(process.argv[3] ?? 5000);
const cluster = bootedCluster({ workers, addons: true, podLimit: MAX_POD_LIMIT, ...historyLimits(16) });
for (let index = 0; index < pods / PODS_PER_DEPLOYMENT; index++) {
  const body = deploymentManifest(`web-${index}`, PODS_PER_DEPLOYMENT);
  cluster.apply({ type: 'api', request: { method: 'POST', path: DEPLOYMENTS, body } });
}
let result = figures();
while (result.ready < pods && cluster.nowUs < LIMIT_US) {
  console.error(JSON.stringify(result));
  cluster.runUntil(cluster.nowUs + STEP_US);
  result = figures();
}
console.log(JSON.stringify(result));

function figures(): Record<'ready' | 'virtualS' | 'cpuS' | 'peakBytes' | 'heapBytes', number> {
  type Deployment = KubeObject & { readonly status?: { readonly readyReplicas?: number } };
  const { items } = cluster.read({ method: 'GET', path: DEPLOYMENTS }).body as ObjectList<Deployment>;
  return {
    ready: items.reduce((sum, { status }) => sum + (status?.readyReplicas ?? 0), 0),
    virtualS: cluster.nowUs / 1e6,
    cpuS: cpuSeconds(),
    peakBytes: process.resourceUsage().maxRSS * 1024,
    heapBytes: process.memoryUsage().heapUsed,
  };
}
