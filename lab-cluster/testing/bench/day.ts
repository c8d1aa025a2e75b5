// Measures a virtual day in which a cluster with kube-system and 30 pods has no work. Arguments: nodes, hours. Prints
// one line of JSON.
import { historyLimits } from '../../index.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { deploymentManifest } from '../fixtures/manifests.ts';
import { cpuSeconds } from './measure.ts';

const HOUR_US = 3_600_000_000;

const cluster = bootedCluster({ workers: Number(process.argv[2] ?? 3), addons: true, ...historyLimits() });
const request = {
  method: 'POST',
  path: '/apis/apps/v1/namespaces/default/deployments',
  body: deploymentManifest('web', 30),
} as const;
cluster.apply({ type: 'api', request });
cluster.runToIdle(HOUR_US);
const { revision, eventCount } = cluster;
const startCpuS = cpuSeconds();
cluster.runUntil(cluster.nowUs + Number(process.argv[3] ?? 24) * HOUR_US);
const counts = { writes: cluster.revision - revision, events: cluster.eventCount - eventCount };
console.log(JSON.stringify({ cpuS: cpuSeconds() - startCpuS, ...counts, hash: cluster.traceHash }));
