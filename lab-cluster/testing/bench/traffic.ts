// Measures a cluster under steady traffic. Prints one line of JSON. Needs `--expose-gc`.
// Arguments: `cpu MINUTES` for 50 requests a second, or `heap HOURS` for one a second beside a crash loop and a
// CronJob.
import { trafficAction } from '../../cluster/traffic/traffic-action.ts';
import { historyLimits } from '../../index.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { deploymentManifest, jobManifest, serviceManifest } from '../fixtures/manifests.ts';
import { collectGarbage, cpuSeconds } from './measure.ts';

const MINUTE_US = 60_000_000;

const cluster = bootedCluster({ addons: true, ...historyLimits() });
create('/apis/apps/v1', 'deployments', deploymentManifest('web', 3));
create('/api/v1', 'services', serviceManifest('web', 'LoadBalancer'));
runMinutes(1);
const measure = process.argv[2] === 'heap' ? measureHeap : measureCpu;
console.log(JSON.stringify({ ...measure(Number(process.argv[3])), requests: cluster.parts.packets.requests.count }));

function measureCpu(minutes: number): object {
  startTraffic(50);
  const startCpuS = cpuSeconds();
  runMinutes(minutes);
  return { cpuS: cpuSeconds() - startCpuS };
}

function measureHeap(hours: number): object {
  const containers = [{ name: 'c', image: 'busybox:1.36', command: ['sh', '-c', 'echo failing; exit 1'] }];
  create('/api/v1', 'pods', { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'crash' }, spec: { containers } });
  const spec = {
    schedule: '* * * * *',
    jobTemplate: { spec: (jobManifest('tick', 'date') as { readonly spec: object }).spec },
  };
  create('/apis/batch/v1', 'cronjobs', { apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'tick' }, spec });
  startTraffic(1);
  const hourlyMiB = Array.from({ length: hours }, () => {
    runMinutes(60);
    return collectGarbage() / 2 ** 20;
  });
  return { hourlyMiB };
}

function create(api: string, plural: string, body: unknown): void {
  cluster.apply({ type: 'api', request: { method: 'POST', path: `${api}/namespaces/default/${plural}`, body } });
}

function startTraffic(perSecond: number): void {
  cluster.act(trafficAction({ action: 'start', target: 'services/default/web', perSecond }));
}

function runMinutes(minutes: number): void {
  cluster.runUntil(cluster.nowUs + minutes * MINUTE_US);
}
