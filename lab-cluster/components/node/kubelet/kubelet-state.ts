// The state of one running kubelet: its clients, its cache of the runtime's state, and a worker for each pod.
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { Pod, PodStatus } from '../../../api/core/pod/types.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Client } from '../../client/client.ts';
import type { EventRecorder } from '../../client/event-recorder.ts';
import type { Context, Micros, Sim, Timer } from '../../../base/sim/sim.ts';
import type { BackOff } from '../../client/back-off.ts';
import type { SourceRead } from '../pod-records.ts';
import type { WaitingReason } from './container-status.ts';
import type { ContainerProbes } from './container-probes.ts';
import type { ImagePuller } from './image-puller.ts';
import type { LifecycleEvents } from './lifecycle-events.ts';
import type { ObjectReader } from './object-reader.ts';
import type { KubeletOptions } from './options.ts';
import type { PassNotes } from './pass-facts.ts';
import type { PodCache } from './pod-cache.ts';
import type { PodNetworkState } from './pod-network.ts';
import { emptyMap } from './rare-map.ts';
import type { Eviction, PendingResize, ResizeInProgress, Refusal } from './refusals.ts';
import type { RuntimeClient } from './runtime-client.ts';
import type { ServiceVariables } from './service-variables.ts';
import type { KubeletConfiguration, NodeResources } from './settings.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { hasStorageLimit } from './eviction/victims.ts';

export interface Kubelet {
  readonly sim: Sim;
  readonly release: Release;
  readonly startedAtUs: Micros;
  readonly options: KubeletOptions;
  readonly settings: KubeletConfiguration;
  /** What the node has for its pods. */
  readonly allocatable: NodeResources;
  readonly client: Client;
  readonly recorder: EventRecorder;
  readonly runtime: RuntimeClient;
  readonly cache: PodCache;
  readonly reader: ObjectReader;
  readonly serviceVariables: ServiceVariables;
  readonly puller: ImagePuller;
  readonly lifecycle: LifecycleEvents;
  readonly crashBackOff: BackOff;
  /** By pod uid. */
  readonly workers: Map<string, PodWorker>;
  readonly network: PodNetworkState;
  readonly hostIp: string;
  /** The newest version of this node, as the watch shows it. */
  node: KubeNode | undefined;
  /** How many passes over pods were requested. Each start and end of a container causes one. */
  syncCount: number;
  /** Why the node takes no new pod of this kind, if it is under pressure. */
  refuse(pod: Pod): Refusal | undefined;
  /** Requests a pass over a pod. */
  sync(worker: PodWorker, ctx: Context): void;
}

/**
 * One pod's state machine, which only moves forward. `active`: containers run as specified. `stopping`: containers are
 * being stopped. `stopped`: they have ended, and the kubelet reports that and cleans up.
 */
export interface PodWorker {
  readonly uid: string;
  /** `namespace/name` */
  readonly key: string;
  /** Such limits never change. The eviction manager asks every ten seconds. */
  readonly hasStorageLimit: boolean;
  /** Its pod comes from a file of the node, or from a URL. */
  isStatic: boolean;
  /** The object that shows a static pod in the API, once it exists. */
  mirrorUid: string | undefined;
  /** The last known version. It remains after the pod is removed from the API. */
  pod: Pod;
  stage: 'active' | 'stopping' | 'stopped';
  /** The watch reported that the object is deleted. Its status is no longer reported. */
  gone: boolean;
  /** This kubelet has deleted the object. The watch event may still arrive. */
  removed: boolean;
  /** All containers have ended and none will restart. */
  ended: boolean;
  /** New resources that the node cannot give the pod yet. `pod` has the present ones. */
  resize: { readonly wanted: Pod; readonly pending: PendingResize; readonly sinceUs: number } | undefined;
  /** The containers do not have their new resources yet. */
  resizing: ResizeInProgress | undefined;
  /** Why the node cannot run the pod any longer, and how long the pod may take to end. */
  evicted: Eviction | undefined;
  /** Why a restarted kubelet stops a pod that ran before. */
  rejected: Refusal | undefined;
  admitted: boolean;
  mounted: boolean;
  mountFailures: number;
  /** Why containers could not be started, by name. */
  waiting: ReadonlyMap<string, WaitingReason>;
  /** Probes of running containers, by container id. */
  probes: ReadonlyMap<string, ContainerProbes>;
  /** The periods of the probes count from here, whenever their containers start. */
  probesSinceUs: Micros | undefined;
  /**
   * Containers that are killed because a probe failed, by id, with the event's text. They stay here until the runtime
   * removes them.
   */
  unhealthy: ReadonlyMap<string, string>;
  /** The grace period of the stop in progress. */
  graceMs: number;
  /** Only for the trace: the facts of the pass in progress, and what each container, volume and image last read. */
  notes: PassNotes | undefined;
  sources: ReadonlyMap<string, readonly SourceRead[]>;

  /** The cause of the next pass, if one is due. */
  due: Context | undefined;
  busy: boolean;
  /** True while a pass waits for a long operation that a stop may interrupt. */
  interruptible: boolean;
  /** Number of interrupted passes. A pass ends when it finds that this number has changed. */
  epoch: number;
  retry: Timer | undefined;
  /** When the pod must end, if it has an `activeDeadlineSeconds`. */
  deadline: { readonly atUs: Micros; readonly timer: Timer } | undefined;

  /** The status that the API server has. */
  reported: PodStatus;
  reportedVersion: number;
  /** The version that the watch delivered last. */
  watchedVersion: number;
  /** The status that the API server should have, while the two differ. */
  wanted: PodStatus | undefined;
  wantedCtx: Context;
  sending: boolean;
  sendFailures: number;
}

export function newWorker(pod: Pod, ctx: Context): PodWorker {
  // A pod gets a final phase only after its containers have stopped, so such a pod needs only cleanup.
  const ended = pod.status.phase === 'Succeeded' || pod.status.phase === 'Failed';
  return {
    uid: pod.metadata.uid,
    key: keyOf(pod),
    hasStorageLimit: hasStorageLimit(pod),
    pod,
    stage: ended ? 'stopped' : 'active',
    gone: false,
    removed: false,
    ended,
    isStatic: false,
    mirrorUid: undefined,
    resize: undefined,
    resizing: undefined,
    evicted: undefined,
    rejected: undefined,
    admitted: pod.status.startTime !== undefined,
    probesSinceUs: undefined,
    mounted: false,
    mountFailures: 0,
    waiting: emptyMap(),
    probes: emptyMap(),
    unhealthy: emptyMap(),
    graceMs: Number.POSITIVE_INFINITY,
    notes: undefined,
    sources: emptyMap(),
    due: undefined,
    busy: false,
    interruptible: false,
    epoch: 0,
    retry: undefined,
    deadline: undefined,
    reported: pod.status,
    reportedVersion: Number(pod.metadata.resourceVersion ?? 0),
    watchedVersion: Number(pod.metadata.resourceVersion ?? 0),
    wanted: undefined,
    wantedCtx: ctx,
    sending: false,
    sendFailures: 0,
  };
}

/** Whether the pod must stop running. */
export function mustStop(worker: PodWorker): boolean {
  const isUnwanted = worker.evicted !== undefined || worker.rejected !== undefined;
  return worker.gone || worker.ended || isUnwanted || worker.pod.metadata.deletionTimestamp !== undefined;
}

/** `pods/namespace/name`: the object name in spans. */
export function spanName(worker: PodWorker): string {
  return `pods/${worker.key}`;
}

/** `spec.containers{web}`: the part of a pod that events about a container refer to. */
export function fieldPathOf(pod: Pod, container: string): string {
  const lists = ['initContainers', 'ephemeralContainers'] as const;
  const list = lists.find((each) => pod.spec[each]?.some(({ name }) => name === container)) ?? 'containers';
  return `spec.${list}{${container}}`;
}

/** Schedules a retry, and cancels the one that was scheduled before. */
export function retryLater(
  kubelet: Kubelet,
  worker: PodWorker,
  inUs: Micros,
  background: boolean,
  act: () => void,
): void {
  worker.retry?.cancel();
  worker.retry = kubelet.sim.clock.after(inUs, background, () => {
    worker.retry = undefined;
    act();
  });
}
