// Builds the picture of a cluster at one time from the stored objects and running processes. Unchanged objects give the
// identical rows again, so delta.ts can compare rows by identity.
import { isPodActive, isPodReady, podCondition } from '../../api/core/pod/readiness.ts';
import type { Release } from '../../api/shared/releases/release.ts';
import type { ReplicaSet } from '../../api/apps/replica-set/kind.ts';
import type { CronJob } from '../../api/batch/cron-job/types.ts';
import type { Job } from '../../api/batch/job/types.ts';
import type { KubeEvent } from '../../api/core/event/types.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import { type KubeObject, controllerOf } from '../../api/shared/object/object.ts';
import { type PodWarning, podWarningOf } from './pod-warning.ts';
import { jobRows } from './job-row.ts';
import { type Unready, type Workload, countUnready, loopRow } from './loop-row.ts';
import { type NodeLoad, addLoad, emptyLoad, nodeRow } from './node-row.ts';
import type { EtcdMemberRow, EtcdStatus } from './etcd-types.ts';
import type { ClusterPicture, ComponentRow, LoopRow } from './picture-types.ts';
import { podRow } from './pod-row.ts';
import { podVersions } from './pod-version.ts';
import { readyByService, serviceRow } from './service-row.ts';
import { type OwnerIndex, ownerIndex, workloadOf } from './workload.ts';
import { changesSinceCreation } from '../judge/revisions/pod-revision.ts';
import { listsBy } from '../../pictures/layout/lists.ts';

/** The objects at one revision, sorted by key, with data that is not in etcd: running processes and etcd members. */
export interface PictureInput {
  readonly revision: number;
  readonly timeUs: number;
  /** That of the API server, which decides the status of a pod in `kubectl get`. */
  readonly release?: Release;
  readonly components: readonly ComponentRow[];
  readonly etcd: readonly EtcdMemberRow[];
  readonly etcdStatus: EtcdStatus;
  readonly namespaces: Iterable<KubeObject>;
  readonly nodes: Iterable<KubeNode>;
  readonly pods: Iterable<Pod>;
  /** Without ReplicaSets. */
  readonly workloads: Iterable<Workload>;
  readonly replicaSets: Iterable<ReplicaSet>;
  readonly jobs: Iterable<Job>;
  readonly cronJobs: Iterable<CronJob>;
  readonly services: Iterable<Service>;
  readonly endpointSlices: Iterable<EndpointSlice>;
  /** Read only while a running pod is not ready: there are several events for each pod. */
  readonly events: () => Iterable<KubeEvent>;
}

export function buildPicture(input: PictureInput): ClusterPicture {
  const owners = ownerIndex(input.replicaSets, input.jobs);
  const unready = new Map<string, Unready>();
  const loads = new Map<string, NodeLoad>();
  const stored = [...input.pods];
  const warnings = stored.some(mayHaveWarning) ? podWarnings(input.events()) : NONE;
  const workloads = [...input.workloads];
  const workloadOfPod = stored.map((pod) => workloadOf(pod, owners));
  const versions = podVersions(stored, workloadOfPod, { workloads, replicaSets: owners.ReplicaSet.values() });
  const pods = stored.map((pod, index) => {
    const row = podRow(pod, workloadOfPod[index] ?? '', warnings.get(pod.metadata.uid), versions[index], input.release);
    countUnready(unready, row, pod.status.phase === 'Failed');
    if (row.node !== '') addLoad(loadOf(loads, row.node), pod);
    return row;
  });
  const ready = readyByService(input.endpointSlices);
  return {
    revision: input.revision,
    timeUs: input.timeUs,
    components: input.components,
    etcd: input.etcd,
    etcdStatus: input.etcdStatus,
    namespaces: [...input.namespaces].map(({ metadata }) => metadata.name),
    nodes: [...input.nodes].map((node) => nodeRow(node, loads.get(node.metadata.name) ?? emptyLoad())),
    pods,
    loops: [...loopsOf(workloads, owners, stored, unready), ...jobRows(owners.Job.values(), input.cronJobs, unready)],
    services: [...input.services].map((service) =>
      serviceRow(service, ready.get(`${service.metadata.namespace}/${service.metadata.name}`) ?? 0),
    ),
  };
}

const NONE: ReadonlyMap<string, PodWarning> = new Map();

function mayHaveWarning(pod: Pod): boolean {
  const isCreating =
    pod.status.phase === 'Pending' && podCondition(pod, 'PodReadyToStartContainers')?.status === 'False';
  return (
    (pod.status.phase === 'Running' || isCreating) && pod.metadata.deletionTimestamp === undefined && !isPodReady(pod)
  );
}

/** By the UID of the pod. */
function podWarnings(events: Iterable<KubeEvent>): ReadonlyMap<string, PodWarning> {
  const warnings = new Map<string, PodWarning>();
  for (const event of events) {
    const { uid } = event.involvedObject;
    const failed = podWarningOf(event);
    if (uid !== undefined && failed !== undefined) warnings.set(uid, failed);
  }
  return warnings;
}

function loadOf(loads: Map<string, NodeLoad>, node: string): NodeLoad {
  let load = loads.get(node);
  if (load === undefined) {
    load = emptyLoad();
    loads.set(node, load);
  }
  return load;
}

/** The loops of all workloads that want a number of running pods, except ReplicaSets that have an owner. */
function loopsOf(
  workloads: readonly Workload[],
  owners: OwnerIndex,
  pods: readonly Pod[],
  unready: ReadonlyMap<string, Unready>,
): readonly LoopRow[] {
  const all = [...workloads, ...[...owners.ReplicaSet.values()].filter((set) => controllerOf(set) === undefined)];
  const edited = withEditedTemplates(all, pods);
  return all.map((workload) => loopRow(workload, unready, edited));
}

/** The ReplicaSets and ReplicationControllers with a pod that lacks their template. No status counts those pods. */
function withEditedTemplates(workloads: readonly Workload[], pods: readonly Pod[]): ReadonlySet<Workload> {
  const sets = workloads.filter(({ kind }) => kind === 'ReplicaSet' || kind === 'ReplicationController');
  if (sets.length === 0) return new Set();
  const owned = listsBy(pods.filter(isPodActive), (pod) => controllerOf(pod)?.uid);
  return new Set(sets.filter((set) => owned.get(set.metadata.uid)?.some((pod) => changesSinceCreation(pod, set))));
}
