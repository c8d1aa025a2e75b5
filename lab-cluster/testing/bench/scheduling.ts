// Measures how many pods the scheduler places for each second of CPU time. Arguments: pods, nodes. Prints one line of
// JSON. It measures the queue, the snapshot, the decision and the cache, without an API server.
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { createKernel } from '../../base/sim/kernel.ts';
import type { Context } from '../../base/sim/sim.ts';
import { SchedulerCache } from '../../components/scheduler/cache.ts';
import { decide } from '../../components/scheduler/cycle.ts';
import { defaultProfile } from '../../components/scheduler/profile.ts';
import { SchedulingQueue } from '../../components/scheduler/queue.ts';
import { TemplateMemos } from '../../components/scheduler/template-memo.ts';
import { cpuSeconds } from './measure.ts';

const PODS_PER_DEPLOYMENT = 100;
const ZONES = 3;
const ctx: Context = { span: 0, background: false };

const podCount = Number(process.argv[2] ?? 5000);
const nodeCount = Number(process.argv[3] ?? 1000);

function nodeOf(index: number): KubeNode {
  const name = `node-${index}`;
  const allocatable = { cpu: '4', memory: '8Gi', pods: '110' };
  const labels = { 'kubernetes.io/hostname': name, 'topology.kubernetes.io/zone': `zone-${index % ZONES}` };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, uid: name, resourceVersion: '1', creationTimestamp: '', labels },
    spec: {},
    status: { allocatable, capacity: allocatable },
  };
}

function podOf(index: number): Pod {
  const name = `pod-${index}`;
  const labels = { app: `web-${Math.floor(index / PODS_PER_DEPLOYMENT)}` };
  const resources = { requests: { cpu: '100m', memory: '128Mi' } };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: 'default',
      uid: name,
      resourceVersion: '1',
      creationTimestamp: '',
      generation: 1,
      labels,
    },
    spec: { containers: [{ name: 'c', image: 'nginx:1.27', resources }] },
    status: {},
  };
}

/** Places all pods on empty nodes. Returns the number of nodes that got pods. */
function placePods(queue: SchedulingQueue): number {
  const cache = new SchedulerCache();
  for (let i = 0; i < nodeCount; i++) cache.putNode(nodeOf(i));
  for (let i = 0; i < podCount; i++) queue.put(podOf(i), ctx);
  const used = new Set<string>();
  const memos = new TemplateMemos(cache.placed);
  let startIndex = 0;
  let draw = 0;
  for (let queued = queue.take(); queued !== undefined; queued = queue.take()) {
    const pod = cache.podInfo(queued.pod);
    const siblings = { matchLabels: pod.shape.labels };
    const rest = { claims: undefined, nominatedNode: '', namespaces: new Map(), budgets: [] };
    draw = (draw + 0.618) % 1;
    const input = { snapshot: cache.snapshot(), pod, siblings, startIndex, draw, ...rest };
    const { chosen, evaluated } = decide(defaultProfile, input, undefined, memos);
    startIndex = (startIndex + evaluated) % nodeCount;
    cache.putPod(queued.pod, chosen);
    used.add(chosen);
  }
  return used.size;
}

const kernel = createKernel({ seed: 1 });
kernel.start(kernel.machine('m', '10.0.0.1'), {
  name: 'scheduler',
  run: (sim) => {
    const queue = new SchedulingQueue(sim, () => {});
    const startCpu = cpuSeconds();
    const usedNodes = placePods(queue);
    const cpuS = cpuSeconds() - startCpu;
    console.log(JSON.stringify({ pods: podCount, nodes: nodeCount, usedNodes, cpuS, podsPerS: podCount / cpuS }));
  },
});
