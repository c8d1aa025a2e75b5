// Reads the box of a workload, or of an autoscaler with the workload that it scales.
import type { HorizontalPodAutoscaler } from '../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { keyOf } from '../../api/shared/object/object.ts';
import { autoscalerRecords } from '../../components/controllers/pod-autoscaler/autoscaler-records.ts';
import { workloadBoxOf } from '../../explain/boxes/workload/workload-box.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import type { WorkloadBox } from '../../pictures/inside/workload/workload-types.ts';
import type { Cluster } from '../cluster-types.ts';
import { loadPeriods, moreLoad } from '../traffic/workload-load.ts';
import { workloadSource } from './workload-source.ts';
import type { TimeWindow } from '../../explain/boxes/workload/workload-source.ts';
import { podLives } from '../../explain/boxes/workload/pod-lives.ts';
import { requestsTo } from '../../explain/boxes/workload/workload-requests.ts';
import { type CompleteWalk, shownRecord } from './observe-request.ts';
import type { RecordedCall } from '../../components/network/record/record-types.ts';

const AUTOSCALERS = 'horizontalpodautoscalers';

export function workloadBox(
  cluster: Cluster,
  address: BoxAddress,
  timeUs?: number,
  window?: TimeWindow,
): WorkloadBox | undefined {
  const { parts } = cluster;
  const named = workloadSource(cluster, address.name, timeUs);
  if (named === undefined) return undefined;
  const autoscaler = named
    .list<HorizontalPodAutoscaler>(AUTOSCALERS)
    .find((each) => [objectOf(each), targetOf(each)].includes(address.name));
  if (autoscaler === undefined) return workloadBoxOf({ ...named, window }, address, undefined);
  const target = targetOf(autoscaler);
  const source = target === address.name ? named : (workloadSource(cluster, target, timeUs) ?? named);
  return workloadBoxOf({ ...source, window }, address, {
    object: objectOf(autoscaler),
    autoscaler,
    records: autoscalerRecords(parts.kernel, autoscaler.metadata.uid),
    loads: loadPeriods(parts.machines).filter((load) => load.target === target),
    moreLoad:
      source.object === target && source.workload.apiVersion === 'apps/v1' ? moreLoad(parts, target) : undefined,
  });
}

/** Of equal failures, only the first and the newest have a path. */
export function failedWalkNear(cluster: Cluster, object: string, nearUs: number): CompleteWalk | undefined {
  const source = workloadSource(cluster, object, nearUs);
  const requests = source ? requestsTo(source, podLives(source)) : [];
  const failuresUs = new Set(requests.filter(({ hasFailed }) => hasFailed).map(({ atUs }) => atUs));
  const hasOne = ({ request, calls }: RecordedCall): boolean => failuresUs.has(request.startUs) || calls.some(hasOne);
  const distanceOf = ({ request }: RecordedCall): number => Math.abs(request.startUs - nearUs);
  const { failed, newestFailed, ofUsers } = cluster.parts.packets.requests.records;
  const [nearest] = [...failed, ...newestFailed, ...ofUsers]
    .filter(({ first }) => hasOne(first))
    .sort((a, b) => distanceOf(a.first) - distanceOf(b.first));
  return nearest && shownRecord(cluster, nearest);
}

function objectOf(autoscaler: HorizontalPodAutoscaler): string {
  return `${AUTOSCALERS}/${keyOf(autoscaler)}`;
}

function targetOf({ metadata, spec: { scaleTargetRef } }: HorizontalPodAutoscaler): string {
  return `${scaleTargetRef.kind.toLowerCase()}s/${metadata.namespace}/${scaleTargetRef.name}`;
}
