// Measures the lab's CPU time for rollouts of 40 workloads, with the cluster view `shown`, or `hidden` after it was
// shown. It prints JSON.
import { setTimeout as sleep } from 'node:timers/promises';
import { LabHost } from '../../host/lab-host.ts';
import { nodePlatform } from '../../host/node/platform.ts';
import type { LabMethod } from '../../host/protocol.ts';
import { deploymentManifest, serviceManifest } from '../fixtures/manifests.ts';
import { cpuSeconds } from './measure.ts';

const WORKLOADS = 40;
let lastId = 0;
let pictures = 0;
const host = new LabHost(
  (message) => {
    if ('event' in message && ['picture', 'application'].includes(message.event)) pictures++;
  },
  nodePlatform,
  {},
);

/** An earlier version answers a method that it does not know with an error. */
function ask(method: LabMethod, params: object): Promise<void> {
  return host.receive({ id: ++lastId, method, params } as never);
}

async function show(on: boolean): Promise<void> {
  for (const method of ['follow', 'followApplication'] as const) await ask(method, { on });
}

await ask('start', { workers: 5 });
await show(true);
if (process.argv.includes('hidden')) await show(false);
pictures = 0;
const start = cpuSeconds();
for (let index = 0; index < WORKLOADS; index++) {
  const name = `web-${index}`;
  await ask('api', {
    method: 'POST',
    path: '/apis/apps/v1/namespaces/default/deployments',
    body: deploymentManifest(name, 5),
  });
  await ask('api', { method: 'POST', path: '/api/v1/namespaces/default/services', body: serviceManifest(name) });
  await sleep(100);
}
await sleep(8000);
console.log(JSON.stringify({ seconds: cpuSeconds() - start, pictures }));
process.exit();
