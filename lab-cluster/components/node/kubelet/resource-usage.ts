// Tells the API server and the clients of the kubelet what the node's containers use.
// Models pkg/kubelet/server/stats/summary.go and pkg/kubelet/metrics/collectors/resource_metrics.go.
import type { KubeletUsage } from '../../../api/core/node/kubelet-usage.ts';
import type { Context, Exchange, Task } from '../../../base/sim/sim.ts';
import { WINDOW_US } from '../../../unix/system/usage-meter.ts';
import type { CriContainerStats } from '../runtime/cri.ts';
import type { Kubelet, PodWorker } from './kubelet-state.ts';

export function* answerUsage(kubelet: Kubelet, exchange: Exchange<unknown, KubeletUsage>): Task<void> {
  const { ctx } = exchange;
  const stats = yield* kubelet.runtime.call(ctx, 'ListContainerStats', {});
  const untilUs = Math.floor(kubelet.sim.clock.nowUs / WINDOW_US) * WINDOW_US;
  const containers = (stats.ok ? stats.value : []).map(
    ({ podUid, name, startedAtUs, lastWindowUs: cpuUs, memoryBytes }) => ({
      podUid,
      name,
      startedAtUs,
      cpuUs,
      memoryBytes,
    }),
  );
  exchange.reply({ untilUs, windowUs: WINDOW_US, containers }, ctx);
  exchange.end(ctx);
}

interface PodUsage {
  readonly worker: PodWorker;
  readonly containers: readonly CriContainerStats[];
}

function* usageOfPods(kubelet: Kubelet, ctx: Context): Task<readonly PodUsage[]> {
  const stats = yield* kubelet.runtime.call(ctx, 'ListContainerStats', {});
  const all = stats.ok ? stats.value : [];
  return [...kubelet.workers.values()].flatMap((worker) => {
    const containers = all.filter(({ podUid }) => podUid === worker.uid);
    return containers.length === 0 ? [] : [{ worker, containers }];
  });
}

/** The page `/stats/summary`. Simplified: it has only CPU and memory, and the node's own processes are missing. */
export function* summaryPage(kubelet: Kubelet, ctx: Context): Task<string> {
  const { nowUs, calendar } = kubelet.sim.clock;
  const time = calendar.timestamp(nowUs);
  const used = yield* usageOfPods(kubelet, ctx);
  const amounts = (containers: readonly CriContainerStats[]): object => {
    const { cpuUs, lastWindowUs, memoryBytes } = sumOf(containers);
    return {
      cpu: {
        time,
        usageNanoCores: Math.round((lastWindowUs * 1e9) / WINDOW_US),
        usageCoreNanoSeconds: Math.round(cpuUs * 1000),
      },
      memory: { time, usageBytes: memoryBytes, workingSetBytes: memoryBytes, rssBytes: memoryBytes },
    };
  };
  const pods = used.map(({ worker: { pod }, containers }) => ({
    podRef: { name: pod.metadata.name, namespace: pod.metadata.namespace, uid: pod.metadata.uid },
    startTime: pod.status.startTime,
    containers: containers.map((each) => ({
      name: each.name,
      startTime: calendar.timestamp(each.startedAtUs),
      ...amounts([each]),
    })),
    ...amounts(containers),
  }));
  const node = {
    nodeName: kubelet.options.nodeName,
    startTime: calendar.timestamp(0),
    ...amounts(used.flatMap(({ containers }) => containers)),
  };
  return `${JSON.stringify({ node, pods }, undefined, 1)}\n`;
}

/** The page `/metrics/resource`, which metrics servers read. */
export function* resourceMetricsPage(kubelet: Kubelet, ctx: Context): Task<string> {
  const used = yield* usageOfPods(kubelet, ctx);
  const { nowUs, calendar } = kubelet.sim.clock;
  const ms = (us: number): number => Math.floor(calendar.dateUs(us) / 1000);
  const at = ms(nowUs);
  const podLabels = ({ pod: { metadata } }: PodWorker): string =>
    `namespace="${metadata.namespace}",pod="${metadata.name}"`;
  const ofContainers = (value: (stats: CriContainerStats) => string): readonly string[] =>
    used.flatMap(({ worker, containers }) =>
      containers.map((each) => `{container="${each.name}",${podLabels(worker)}} ${value(each)}`),
    );
  const ofPods = (value: (stats: Amounts) => string): readonly string[] =>
    used.map(({ worker, containers }) => `{${podLabels(worker)}} ${value(sumOf(containers))}`);
  const node = sumOf(used.flatMap(({ containers }) => containers));
  const cpu = ({ cpuUs }: Amounts): string => `${cpuUs / 1e6} ${at}`;
  const memory = ({ memoryBytes }: Amounts): string => `${memoryBytes} ${at}`;
  return [
    metric(
      'container_cpu_usage_seconds_total',
      'counter',
      'Cumulative cpu time consumed by the container in core-seconds',
      ofContainers(cpu),
    ),
    metric(
      'container_memory_working_set_bytes',
      'gauge',
      'Current working set of the container in bytes',
      ofContainers(memory),
    ),
    metric(
      'container_start_time_seconds',
      'gauge',
      'Start time of the container since unix epoch in seconds',
      ofContainers(({ startedAtUs }) => String(ms(startedAtUs) / 1000)),
    ),
    metric('node_cpu_usage_seconds_total', 'counter', 'Cumulative cpu time consumed by the node in core-seconds', [
      ` ${cpu(node)}`,
    ]),
    metric('node_memory_working_set_bytes', 'gauge', 'Current working set of the node in bytes', [` ${memory(node)}`]),
    metric(
      'pod_cpu_usage_seconds_total',
      'counter',
      'Cumulative cpu time consumed by the pod in core-seconds',
      ofPods(cpu),
    ),
    metric('pod_memory_working_set_bytes', 'gauge', 'Current working set of the pod in bytes', ofPods(memory)),
    metric('resource_scrape_error', 'gauge', '1 if there was an error while getting container metrics, 0 otherwise', [
      ' 0',
    ]),
  ].join('');
}

type Amounts = Pick<CriContainerStats, 'cpuUs' | 'lastWindowUs' | 'memoryBytes'>;

function sumOf(containers: readonly CriContainerStats[]): Amounts {
  return containers.reduce<Amounts>(
    (sum, each) => ({
      cpuUs: sum.cpuUs + each.cpuUs,
      lastWindowUs: sum.lastWindowUs + each.lastWindowUs,
      memoryBytes: sum.memoryBytes + each.memoryBytes,
    }),
    { cpuUs: 0, lastWindowUs: 0, memoryBytes: 0 },
  );
}

function metric(name: string, type: string, help: string, samples: readonly string[]): string {
  if (samples.length === 0) return '';
  return `# HELP ${name} [STABLE] ${help}\n# TYPE ${name} ${type}\n${samples.map((sample) => `${name}${sample}\n`).join('')}`;
}
