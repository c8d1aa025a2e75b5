// What a What if is about: the workload or pod of an open box, in the time that its lanes show.
import type { Service } from '../../api/core/service/types.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { boxOf } from '../../cluster/observe/observe-box.ts';
import { workloadSource } from '../../cluster/observe/workload-source.ts';
import { autoscalerOf } from '../../cluster/traffic/workload-load.ts';
import { podLives } from '../../explain/boxes/workload/pod-lives.ts';
import { requestsTo, servicesBefore, type WorkloadRequest } from '../../explain/boxes/workload/workload-requests.ts';
import type { TimeWindow } from '../../explain/boxes/workload/workload-source.ts';
import type { Why } from '../../explain/judge/why-types.ts';
import { type Workload, workloadOf } from '../../manifests/application/workload.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import type { PodBox } from '../../pictures/inside/pod-types.ts';
import type { Field } from './fields/field.ts';
import { podFields, type Server } from './fields/pod-fields.ts';
import { storedKey } from './fields/typed-change.ts';
import { workloadFields } from './fields/workload-fields.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { podChart } from '../../explain/boxes/workload/pod-chart.ts';

/** The workload or pod that the lanes show. */
export interface LaneSubject {
  /** `plural/namespace/name` of the workload, or of a pod without one. */
  readonly key: string;
  readonly object: KubeObject;
  /** A moment at which it existed. */
  readonly atUs: number;
  /** Only on the card of a pod. */
  readonly pod: PodBox | undefined;
  /** Its key, if the lanes show its readings. */
  readonly autoscaler: string | undefined;
}

export interface WhatIfSubject extends LaneSubject {
  readonly window: TimeWindow;
  readonly fields: readonly Field[];
  readonly service: Service | undefined;
  /** Those in the window. */
  readonly requests: readonly WorkloadRequest[];
  readonly why: Why | undefined;
  /** The lanes show pods of several templates. */
  readonly hasRollout: boolean;
}

/** Throws an error in a drill or an exam, and for a box without fields. */
export function subjectOf(cluster: Cluster, address: BoxAddress, timeUs: number | undefined): WhatIfSubject {
  const box = boxOf(cluster, address, timeUs);
  if (box?.kind !== 'pod' && box?.kind !== 'workload') throw new Error('What if needs a workload or a pod.');
  const pod = box.kind === 'pod' ? box : undefined;
  const shownKey = box.kind === 'pod' ? box.manifest : box.object;
  const last = cluster.parts.store
    .versionsOf(shownKey)
    .findLast((each) => each.value !== undefined && each.timeUs <= box.atUs);
  const shown = last?.value && workloadOf(last.value);
  if (last === undefined || shown === undefined)
    throw new Error(`The cluster has no record of ${box.title} at this moment.`);
  const model = cluster.parts.application.at(timeUs);
  // A CronJob writes its Jobs, so the user's field is there.
  const workload = workloadOf(model.around.topOwner(shown.object)) ?? shown;
  const { object } = workload;
  const key = storedKey(object);
  if (key !== shownKey && pod === undefined) return subjectOf(cluster, { kind: 'workload', name: key }, timeUs);
  const [fromUs, toUs] =
    box.kind === 'pod' ? [box.history.fromUs, box.history.untilUs] : [box.lanes.fromUs, box.lanes.toUs];
  const source = workloadSource(cluster, key, timeUs) ?? workloadSource(cluster, key, last.timeUs);
  const lives = source ? podLives(source) : [];
  const service = source && servicesBefore(source, lives).find(isForClients);
  const ownFields = pod === undefined ? workloadFields(object, autoscalerOf(cluster.parts, object)) : [];
  const steps = source ? podChart(source, lives, [], { fromUs, toUs }).steps : [];
  const autoscaler = box.kind === 'workload' && box.lanes.lanes.some(({ gauge }) => gauge) ? box.autoscaler : undefined;
  return {
    ...{ autoscaler, atUs: box.atUs, key, object, pod, service },
    window: { fromUs: Math.floor(fromUs), toUs: Math.min(Math.ceil(toUs), cluster.nowUs) },
    fields: [...ownFields, ...podFields(workload, serverBehind(cluster, workload, service))],
    requests: source ? requestsTo(source, lives).filter(({ atUs }) => atUs >= fromUs && atUs <= toUs) : [],
    why: cluster.why(pod === undefined ? key : `pods/${pod.address.name}`, timeUs),
    hasRollout: steps.some(({ counts }) => counts.old + counts['old-unready'] > 0),
  };
}

export function failedAtPod({ history }: PodBox): number {
  return history.requests.reduce((sum, { result, count }) => sum + (result === 'answered' ? 0 : count), 0);
}

/** A Service that lists unready pods is for their peers. */
export function isForClients(service: Service): boolean {
  return service.spec.publishNotReadyAddresses !== true && targetPortOf(service) !== undefined;
}

function targetPortOf(service: Service | undefined): number | string | undefined {
  return service?.spec.ports?.find(({ protocol = 'TCP' }) => protocol === 'TCP')?.targetPort;
}

function serverBehind({ parts }: Cluster, { spec: { containers } }: Workload, service: Service | undefined): Server {
  const target = targetPortOf(service);
  const declared = containers.flatMap((container) => (container.ports ?? []).map((port) => ({ container, ...port })));
  const found = declared.find(
    ({ name, containerPort }) => target === undefined || target === name || target === containerPort,
  );
  const container = found?.container ?? containers[0];
  const image = parts.images.find(container?.image ?? '');
  const known =
    image !== undefined && 'definition' in image && !image.definition.isUnlisted ? image.definition : undefined;
  const port = found?.containerPort ?? (typeof target === 'number' ? target : known?.ports?.[0]);
  const isUsualPort = known?.ports?.[0] === port && container?.command === undefined;
  return {
    container: container?.name ?? '',
    port,
    hasPage: isUsualPort && known?.protocol === 'http' && !known.hasAssumedPages,
  };
}
