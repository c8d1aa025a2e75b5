// Measures the CPU time of running containers for each virtual minute: none, idle servers, and scripts that loop.
// Arguments: the case, pods, nodes, virtual minutes. Prints one line of JSON. Each case has its own process, because
// the code that one leaves compiled, and its garbage, change the next.
import { bootedCluster } from '../fixtures/boot.ts';
import { deploymentManifest } from '../fixtures/manifests.ts';
import { collectGarbage, cpuSeconds } from './measure.ts';

const MINUTE_US = 60_000_000;
/** An idle minute takes only milliseconds, so a few of them would mostly measure the garbage of the start. */
const IDLE_MINUTES = 100;
const [pods = 1000, nodes = 20, minutes = 5] = process.argv.slice(3).map(Number);

const loop = { command: ['sh', '-c', 'while true; do date; sleep 5; done'] };
const cases: Readonly<Record<string, () => number>> = {
  empty: () => cpuPerMinute(undefined, IDLE_MINUTES),
  nginx: () => cpuPerMinute(deployment('nginx', {}), IDLE_MINUTES),
  loops: () => cpuPerMinute(deployment('busybox', loop), minutes),
};
console.log(JSON.stringify({ cpuS: cases[process.argv[2] ?? '']?.() }));

function deployment(image: string, container: object): unknown {
  const manifest = structuredClone(deploymentManifest('web', pods, image)) as {
    readonly spec: { readonly template: { readonly spec: { readonly containers: object[] } } };
  };
  Object.assign(manifest.spec.template.spec.containers[0] ?? {}, container);
  return manifest;
}

/** CPU seconds for a virtual minute, after all pods have started. */
function cpuPerMinute(body: unknown, measuredMinutes: number): number {
  const cluster = bootedCluster({ workers: nodes });
  const path = '/apis/apps/v1/namespaces/default/deployments';
  if (body !== undefined) cluster.apply({ type: 'api', request: { method: 'POST', path, body } });
  cluster.runUntil(cluster.nowUs + 3 * MINUTE_US);
  if (body !== undefined) {
    const { status } = cluster.objectAt('deployments/default/web') as {
      readonly status?: { readonly readyReplicas?: number };
    };
    if (status?.readyReplicas !== pods) throw new Error(`${status?.readyReplicas ?? 0} of ${pods} pods are Ready`);
  }
  collectGarbage();
  const before = cpuSeconds();
  cluster.runUntil(cluster.nowUs + measuredMinutes * MINUTE_US);
  return (cpuSeconds() - before) / measuredMinutes;
}
