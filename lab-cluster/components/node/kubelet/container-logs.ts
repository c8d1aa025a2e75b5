// Serves container logs to the API server: once, or as a stream until the container ends.
// Models GetKubeletContainerLogs of pkg/kubelet/kubelet_pods.go and ReadLogs of pkg/kubelet/kuberuntime/logs.
import type { KubeletLogAnswer, KubeletLogRequest, LogQuery } from '../../../api/core/pod/kubelet-log.ts';
import type { ContainerStatus } from '../../../api/core/pod/types.ts';
import type { Calendar } from '../../../base/sim/calendar.ts';
import type { Context, Exchange, Micros, Timer } from '../../../base/sim/sim.ts';
import { loggedBetween } from '../runtime/container-output.ts';
import { type ContainerRecord, containerTable } from '../runtime/container-table.ts';
import { joinLog, type LogChunk, tailOf } from '../runtime/log-chunks.ts';
import { bareId, restoredLog } from '../runtime/restored-logs.ts';
import type { Kubelet, PodWorker } from './kubelet-state.ts';

/** How often the kubelet looks for new lines of a log that a client follows. */
const POLL_US = 500_000;

export type LogExchange = Exchange<unknown, KubeletLogAnswer, { readonly text: string }>;

export function answerLogs(kubelet: Kubelet, request: KubeletLogRequest, exchange: LogExchange): void {
  const { query } = request;
  const { ctx } = exchange;
  const found = locate(kubelet, request);
  const record = typeof found === 'string' ? undefined : recordOf(kubelet, found.id);
  const restored = typeof found === 'string' ? undefined : restoredLog(kubelet.sim.machine, found.id);
  if (typeof found === 'string' || (record === undefined && restored === undefined)) {
    exchange.reply(
      { code: 400, text: typeof found === 'string' ? found : `unable to retrieve container logs for ${found.id}` },
      ctx,
    );
    return exchange.end(ctx);
  }
  const follows = query.follow && record?.state === 'running';
  const untilUs = lastReadableUs(kubelet, follows);
  const text = logText(kubelet, { record, restored }, request, untilUs);
  exchange.reply({ code: 200, text }, ctx);
  const full = query.limitBytes !== undefined && text.length >= query.limitBytes;
  if (!follows || full) return exchange.end(ctx);
  follow(kubelet, exchange, request, {
    id: found.id,
    seenUs: untilUs,
    left: (query.limitBytes ?? Number.POSITIVE_INFINITY) - text.length,
  });
}

/** Finds the container that has the log, or says why there is no log. Models validateContainerLogStatus. */
function locate(
  kubelet: Kubelet,
  { namespace, pod, container, query }: KubeletLogRequest,
): { readonly id: string } | string {
  const worker = workerOf(kubelet, `${namespace}/${pod}`);
  if (worker === undefined) return `pod "${pod}" cannot be found - no logs available`;
  const status = statusOf(worker, container);
  const named = `container "${container}" in pod "${pod}"`;
  if (status === undefined) return `${named} is not available`;
  const { waiting, running, terminated } = status.state ?? {};
  const last = status.lastState?.terminated;
  const before = idOf(last?.containerID);
  if (query.previous) return before ?? `previous terminated ${named} not found`;
  if (running !== undefined) return idOf(status.containerID) ?? `${named} is not available`;
  if (terminated !== undefined) return idOf(terminated.containerID) ?? before ?? `${named} is terminated`;
  if (last !== undefined) return before ?? `${named} is terminated`;
  if (waiting === undefined) return `${named} is waiting to start - no logs yet`;
  return `${named} is waiting to start: ${WAITS[waiting.reason ?? ''] ?? waiting.reason ?? ''}`;
}

const WAITS: Readonly<Record<string, string>> = {
  ErrImagePull: "image can't be pulled",
  ImagePullBackOff: 'trying and failing to pull image',
};

function workerOf(kubelet: Kubelet, key: string): PodWorker | undefined {
  const known = [...kubelet.workers.values()].filter((worker) => worker.key === key);
  return known.find(({ gone }) => !gone) ?? known.at(-1);
}

function statusOf({ wanted, reported }: PodWorker, name: string): ContainerStatus | undefined {
  const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = wanted ?? reported;
  return [...containerStatuses, ...initContainerStatuses, ...ephemeralContainerStatuses].find(
    (status) => status.name === name,
  );
}

function idOf(containerId: string | undefined): { readonly id: string } | undefined {
  return containerId === undefined || containerId === '' ? undefined : { id: bareId(containerId) };
}

function recordOf(kubelet: Kubelet, id: string): ContainerRecord | undefined {
  return containerTable(kubelet.sim.machine).containers.get(id);
}

/** A client that follows a log gets the lines of this instant later, because more of them may come. */
function lastReadableUs({ sim }: Kubelet, follows: boolean): Micros {
  return follows ? sim.clock.nowUs - 1 : sim.clock.nowUs;
}

/** A container from before a reload has only restored lines, and one that continues its run has both. */
interface Log {
  readonly record: ContainerRecord | undefined;
  readonly restored: readonly LogChunk[] | undefined;
}

function logText(
  { sim }: Kubelet,
  { record, restored = [] }: Log,
  { pod, query }: KubeletLogRequest,
  untilUs: Micros,
): string {
  const { nowUs, calendar } = sim.clock;
  const since = query.sinceUs ?? (query.sinceSeconds === undefined ? 0 : nowUs - query.sinceSeconds * 1_000_000);
  const fromUs = Math.max(0, since) - 1;
  const logged =
    record === undefined
      ? []
      : loggedBetween(containerTable(sim.machine), record, { name: pod, calendar }, fromUs, untilUs);
  const lines = [...restored.filter(({ atUs }) => atUs > fromUs), ...logged];
  const kept = query.tailLines === undefined ? lines : tailOf(lines, query.tailLines);
  return textOf(kept, calendar, query).slice(0, query.limitBytes);
}

function textOf(lines: readonly LogChunk[], calendar: Calendar, { timestamps }: LogQuery): string {
  const stamp = (atUs: Micros): string => `${calendar.microTimestamp(atUs).slice(0, -1)}000Z `;
  return joinLog(lines, timestamps ? stamp : undefined);
}

interface FollowState {
  readonly id: string;
  /** Lines up to this time are sent. */
  seenUs: Micros;
  /** Bytes that may still be sent. */
  left: number;
}

/** Sends new lines at intervals. Stops when the container ends or is removed. */
function follow(kubelet: Kubelet, exchange: LogExchange, { pod, query }: KubeletLogRequest, state: FollowState): void {
  const { clock } = kubelet.sim;
  const routine: Context = { span: exchange.ctx.span, background: true };
  const table = containerTable(kubelet.sim.machine);
  let timer: Timer | undefined;
  const poll = (): void => {
    const record = recordOf(kubelet, state.id);
    const untilUs = lastReadableUs(kubelet, record?.state === 'running');
    const { calendar } = clock;
    const lines =
      record === undefined ? [] : loggedBetween(table, record, { name: pod, calendar }, state.seenUs, untilUs);
    state.seenUs = untilUs;
    const text = textOf(lines, clock.calendar, query).slice(0, state.left);
    state.left -= text.length;
    if (text !== '') exchange.send({ text }, routine);
    if (record?.state === 'running' && state.left > 0) timer = clock.after(POLL_US, true, poll);
    else exchange.end(routine);
  };
  timer = clock.after(POLL_US, true, poll);
  exchange.onClose(() => timer?.cancel());
}
