// Finds the containers of some workloads, each with what the kubelet and the runtime have recorded about it.
import { restartsAfter } from '../../../api/core/pod/spec/restart-rules.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import {
  type ExitRecord,
  type PodRecord,
  type ProbeKind,
  type ProbeRecord,
  podRecords,
} from '../../../components/node/pod-records.ts';
import { systemsOf } from '../../../components/node/runtime/container-systems.ts';
import { type ContainerRecord, containerTable } from '../../../components/node/runtime/container-table.ts';
import { type PlacedContainer, workloadOf } from '../../../manifests/application/workload.ts';
import type { Sleep } from '../../../unix/system/running-process.ts';
import { storeKeyOf } from '../waiting.ts';

export interface WatchedContainer {
  /** The top owner of the pod. */
  readonly workload: KubeObject;
  readonly pod: Pod;
  /** The container in the pod's spec. */
  readonly placed: PlacedContainer;
  /** Oldest first. */
  readonly records: readonly PodRecord[];
  readonly running: ContainerRecord | undefined;
  readonly sleeps: readonly Sleep[];
}

/** `keys` can name a Job of a CronJob, to leave out its other Jobs. Pods that are being deleted don't count. */
export function watchedContainers(cluster: Cluster, keys: readonly string[]): readonly WatchedContainer[] {
  const { application, kernel, machines } = cluster.parts;
  const { around } = application.at();
  const wanted = new Set(keys);
  const running = new Map<string, Pick<WatchedContainer, 'running' | 'sleeps'>>();
  for (const machine of machines.nodes) {
    for (const record of containerTable(machine).containers.values()) {
      if (record.state !== 'running') continue;
      running.set(`${record.podUid}/${record.name}`, {
        running: record,
        sleeps: systemsOf(machine).get(record.id)?.sleeps ?? [],
      });
    }
  }
  return around.ofKind<Pod>('Pod').flatMap((pod) => {
    const { uid, deletionTimestamp } = pod.metadata;
    const workload = around.topOwner(pod);
    const isWanted = wanted.has(storeKeyOf(cluster, workload)) || wanted.has(jobKeyOf(pod));
    if (!isWanted || deletionTimestamp !== undefined) return [];
    const all = podRecords(kernel, uid);
    return (workloadOf(pod)?.containers ?? []).map((placed) => {
      const { name } = placed.container;
      const records = all.filter((record) => record.name === name);
      return { workload, pod, placed, records, running: undefined, sleeps: [], ...running.get(`${uid}/${name}`) };
    });
  });
}

export function exitsOf({ records }: WatchedContainer): readonly ExitRecord[] {
  return records.filter((record) => record.kind === 'exit');
}

/** The results of a probe since the container last started, oldest first. */
export function probeResults({ records, running }: WatchedContainer, probe: ProbeKind): readonly ProbeRecord[] {
  const results = records.filter((record) => record.kind === 'probe');
  return results.filter((each) => each.probe === probe && each.atUs >= (running?.startedAtUs ?? Infinity));
}

/** Whether the kubelet starts the container again even after exit code 0. */
export function mustKeepRunning({ pod, placed }: WatchedContainer): boolean {
  if (placed.role === 'init') return false;
  return placed.role === 'sidecar' ? pod.spec.restartPolicy === 'Always' : restartsAfter(pod.spec, placed.container, 0);
}

/** The kubelet forgets the back-off of a container that has run for so long. */
const LONG_RUN_US = 600_000_000;

/**
 * A program that has finished after a long run, such as `sleep 3600`, is restarted at once. Its author may well accept
 * that.
 */
export function lateExitOf(container: WatchedContainer): ExitRecord | undefined {
  const exit = exitsOf(container).at(-1);
  if (exit === undefined || !mustKeepRunning(container)) return undefined;
  const hasFinished = exit.exitCode === 0 && !exit.wasStopped;
  return hasFinished && exit.ranUs >= LONG_RUN_US ? exit : undefined;
}

function jobKeyOf(pod: Pod): string {
  const owner = controllerOf(pod);
  return owner?.kind === 'Job' ? `jobs/${pod.metadata.namespace}/${owner.name}` : '';
}
