// Updates mounted ConfigMaps, Secrets and fields of the pod. Upstream does it in each pass over the pod, once a minute
// or after a change.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Volume, VolumeProjection } from '../../../api/core/pod/spec/volume.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { type Kubelet, mustStop, type PodWorker } from './kubelet-state.ts';
import { periodMs } from './settings.ts';
import { mountVolumes } from './volumes.ts';

/** Upstream watches the objects. Here pods of a node that update at the same time share a read. */
const MAX_AGE_US = 5_000_000;
/** The ConfigMap with the certificate of the API server, which every pod has and which does not change. */
const ROOT_CERTIFICATE = 'kube-root-ca.crt';

/** Begins the updates, if the pod has volumes that can change. */
export function keepVolumesFresh(kubelet: Kubelet, worker: PodWorker, { span }: Context): void {
  if (!worker.pod.spec.volumes?.some(canChange)) return;
  const ctx: Context = { span, background: true };
  const update = (): void => {
    if (mustStop(worker) || worker.stage !== 'active') return;
    kubelet.sim.spawn(refresh(kubelet, worker, ctx));
    schedule();
  };
  const syncUs = periodMs(kubelet.settings.syncFrequency) * 1000;
  // A pass comes up to half a period later.
  const schedule = (): void =>
    void kubelet.sim.clock.after(syncUs + kubelet.sim.rng.below(Math.min(syncUs / 2, 2 ** 31)), true, update);
  schedule();
}

/** Updates the volumes at once if the labels or annotations have changed. */
export function volumesFollowPod(kubelet: Kubelet, worker: PodWorker, previous: Pod, ctx: Context): void {
  const { labels, annotations } = worker.pod.metadata;
  if (!worker.mounted || !worker.pod.spec.volumes?.some(canChange)) return;
  if (deepEqual(labels, previous.metadata.labels) && deepEqual(annotations, previous.metadata.annotations)) return;
  kubelet.sim.spawn(refresh(kubelet, worker, ctx));
}

/** An error leaves a volume as it was. */
function* refresh(kubelet: Kubelet, { pod }: PodWorker, ctx: Context): Task<void> {
  yield* mountVolumes(ctx, kubelet, pod, MAX_AGE_US);
}

function canChange({ configMap, secret, downwardAPI, projected, persistentVolumeClaim }: Volume): boolean {
  const isVariable = (source: VolumeProjection): boolean =>
    (source.secret ?? source.clusterTrustBundle ?? source.podCertificate) !== undefined ||
    (source.configMap !== undefined && source.configMap.name !== ROOT_CERTIFICATE) ||
    source.downwardAPI?.items?.some(({ fieldRef }) =>
      /^metadata\.(?:labels|annotations)/.test(fieldRef?.fieldPath ?? ''),
    ) === true;
  if (persistentVolumeClaim !== undefined) return true;
  return (
    configMap !== undefined ||
    secret !== undefined ||
    downwardAPI !== undefined ||
    projected?.sources?.some(isVariable) === true
  );
}
