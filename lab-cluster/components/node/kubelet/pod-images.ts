// Gets the images of a pod's containers and image volumes, with the pod's pull secrets.
// Models getImageVolumes of pkg/kubelet/kuberuntime/kuberuntime_manager.go.
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { WaitingReason } from './container-status.ts';
import type { ImageRequest, ImageResult } from './image-puller.ts';
import type { Kubelet, PodWorker } from './kubelet-state.ts';
import { noteSources } from './pass-notes.ts';
import { reportSandboxReady } from './pod-report.ts';
import { pullCredentials } from './pull-secrets.ts';

export interface UnpulledVolume {
  readonly name: string;
  readonly image: string;
  readonly failure: { readonly ok: false } & WaitingReason;
}

/** A stop may interrupt it. Then it returns undefined. */
export function* pullImage(
  kubelet: Kubelet,
  worker: PodWorker,
  wanted: ImageRequest['wanted'],
  ctx: Context,
): Task<ImageResult | undefined> {
  const { pod, epoch } = worker;
  worker.interruptible = true;
  const secrets = pod.spec.imagePullSecrets && (yield* pullCredentials(kubelet, pod, wanted.image, ctx));
  if (secrets) noteSources(worker, `image ${wanted.image}`, secrets.sources);
  const warnsLate = kubelet.release.has('PullSecretEventOnlyAfterFailure');
  if (!warnsLate) secrets?.warnOfMissing();
  const onDownload = (): void => {
    if (worker.epoch === epoch && kubelet.release.has('SandboxConditionBeforePull'))
      reportSandboxReady(kubelet, worker, ctx);
  };
  const result = yield* kubelet.puller.ensure(ctx, {
    pod,
    wanted,
    credentials: secrets?.credentials ?? {},
    onDownload,
  });
  if (warnsLate && !result.ok && result.reason === 'ErrImagePull') secrets?.warnOfMissing();
  if (worker.epoch !== epoch) return undefined;
  worker.interruptible = false;
  return result;
}

/** Returns the volumes whose images are missing. Only the containers that mount them cannot start. */
export function* pullVolumeImages(kubelet: Kubelet, worker: PodWorker, ctx: Context): Task<readonly UnpulledVolume[]> {
  const unpulled: UnpulledVolume[] = [];
  for (const { name, image: source } of worker.pod.spec.volumes ?? []) {
    if (source === undefined || !kubelet.release.has('ImageVolume')) continue;
    const { reference: image = '', pullPolicy: policy } = source;
    const result = yield* pullImage(kubelet, worker, { image, policy }, ctx);
    if (result === undefined) break;
    if (!result.ok) unpulled.push({ name, image, failure: result });
  }
  return unpulled;
}
