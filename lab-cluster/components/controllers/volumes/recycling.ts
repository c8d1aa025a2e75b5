// Empties a released volume with a pod that deletes its files, and makes it available again. Deprecated, but still in
// Kubernetes.
// Models recycleVolumeOperation of pkg/controller/volume/persistentvolume, and pkg/volume/util/recyclerclient.
import type { Pod } from '../../../api/core/pod/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { keyOf, type Draft } from '../../../api/shared/object/object.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { type BinderTools, podsOfClaim } from './binder-memory.ts';
import { setVolumePhase, unbind } from './binder-writes.ts';

const NAMESPACE = 'default';
const LIMIT_SECONDS = 60;
const LOOK_MS = 1000;
const SCRUB = 'test -e /scrub && rm -rf /scrub/..?* /scrub/.[!.]* /scrub/* && test -z "$(ls -A /scrub)" || exit 1';

export function* recycle(tools: BinderTools, ctx: Context, volume: PersistentVolume): Task<void> {
  const { recorder } = tools;
  const { claimRef } = volume.spec;
  const claimKey = `${claimRef?.namespace ?? ''}/${claimRef?.name ?? ''}`;
  const users = podsOfClaim(tools, claimKey).map(keyOf).sort();
  if (users.length > 0 && tools.memory.claims.get(claimKey) === undefined) {
    return recorder.event(ctx, volume, 'Normal', 'VolumeFailedRecycle', `Volume is used by pods: ${users.join(',')}`);
  }
  const isSupported = volume.spec.hostPath !== undefined || volume.spec['nfs'] !== undefined;
  const problem = isSupported ? yield* scrub(tools, ctx, volume) : 'No recycler plugin found for the volume!';
  if (problem !== undefined) {
    const failed = yield* setVolumePhase(tools, ctx, volume, 'Failed', problem);
    if (failed.ok && volume.status.phase !== 'Failed')
      recorder.event(ctx, failed.value, 'Warning', 'VolumeFailedRecycle', problem);
    return;
  }
  recorder.event(ctx, volume, 'Normal', 'VolumeRecycled', 'Volume recycled');
  yield* unbind(tools, ctx, volume);
}

/** Returns why the volume could not be emptied. */
function* scrub(tools: BinderTools, ctx: Context, volume: PersistentVolume): Task<string | undefined> {
  const { client, informer, sim } = tools;
  const pod = scrubberOf(volume);
  const created = yield* client.create(ctx, pods, pod);
  if (!created.ok && created.status.reason !== 'AlreadyExists')
    return `Recycle failed: unexpected error creating recycler pod:  ${created.status.message ?? ''}`;
  const name = `recycler-for-${volume.metadata.name}`;
  let phase: string | undefined;
  for (let waited = 0; waited <= LIMIT_SECONDS && phase !== 'Succeeded' && phase !== 'Failed'; waited++) {
    yield* sleep(sim, LOOK_MS);
    phase = informer(pods).get(`${NAMESPACE}/${name}`)?.status.phase;
  }
  yield* client.delete(ctx, pods, NAMESPACE, name);
  return phase === 'Succeeded' ? undefined : 'Recycle failed: pod failed';
}

/** Simplified: the image is busybox instead of Kubernetes' debian-base. */
function scrubberOf({ metadata, spec }: PersistentVolume): Draft<Pod> {
  const source = spec.hostPath === undefined ? { nfs: spec['nfs'] } : { hostPath: { path: spec.hostPath.path } };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `recycler-for-${metadata.name}`, namespace: NAMESPACE },
    spec: {
      activeDeadlineSeconds: LIMIT_SECONDS,
      restartPolicy: 'Never',
      volumes: [{ name: 'vol', ...source }],
      containers: [
        {
          name: 'pv-recycler',
          image: 'busybox:1.36',
          command: ['/bin/sh'],
          args: ['-c', SCRUB],
          volumeMounts: [{ name: 'vol', mountPath: '/scrub' }],
        },
      ],
    } as Pod['spec'],
  };
}
