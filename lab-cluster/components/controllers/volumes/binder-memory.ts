// What the parts of the controller that binds volumes share: the newest versions of claims and volumes, and its running
// operations.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { storageClassOf } from '../../../api/storage/storage-class-name.ts';
import { storageClasses } from '../../../api/storage/storage-class/kind.ts';
import { LatestVersions } from '../../client/latest-versions.ts';
import { createWorkQueue, type WorkQueue } from '../../client/work-queue.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { BY_CLAIM, indexPodsByClaim } from './claim-use.ts';
import type { Tools } from '../define-controller.ts';
import { Resync } from './resync.ts';

/** The controller's main queue has the claims. Each queue has one worker, so that no two claims get one volume. */
export interface BinderMemory {
  readonly claims: LatestVersions<PersistentVolumeClaim>;
  readonly volumes: LatestVersions<PersistentVolume>;
  readonly volumeQueue: WorkQueue;
  /** Repeats the passes over claims. */
  readonly resync: Resync;
  readonly volumeResync: Resync;
  /** The names of the operations that run beside the workers. */
  readonly running: Set<string>;
}

export type BinderTools = Tools<BinderMemory>;

const BY_OWNER = 'volumes-by-claim-or-class';

export function createBinderMemory(tools: Tools): BinderMemory {
  const volumes = tools.informer(persistentVolumes);
  volumes.addIndex(BY_OWNER, (volume) => [ownerOf(volume)]);
  indexPodsByClaim(tools.informer(pods));
  tools.informer(storageClasses);
  const volumeQueue = createWorkQueue(tools.sim);
  return {
    claims: new LatestVersions(tools.informer(persistentVolumeClaims)),
    volumes: new LatestVersions(volumes),
    volumeQueue,
    resync: new Resync(tools.sim, (key, ctx) => tools.queue.add(key, ctx)),
    volumeResync: new Resync(tools.sim, (name, ctx) => volumeQueue.add(name, ctx)),
    running: new Set(),
  };
}

/** The volumes that a claim can get: those reserved for it, and free ones of its class. */
export function candidatesFor(
  { informer, memory }: BinderTools,
  claim: PersistentVolumeClaim,
): readonly PersistentVolume[] {
  const known = informer(persistentVolumes);
  const reserved = known.byIndex(BY_OWNER, `claim ${keyOf(claim)}`);
  const free = known.byIndex(BY_OWNER, `class ${storageClassOf(claim)}`);
  return [...reserved, ...free].map((volume) => memory.volumes.newer(volume));
}

function ownerOf(volume: PersistentVolume): string {
  const { claimRef } = volume.spec;
  return claimRef === undefined
    ? `class ${storageClassOf(volume)}`
    : `claim ${claimRef.namespace ?? ''}/${claimRef.name ?? ''}`;
}

/** The active pods that refer to a claim. */
export function podsOfClaim({ informer }: BinderTools, claimKey: string) {
  return informer(pods)
    .byIndex(BY_CLAIM, claimKey)
    .filter((pod) => !isPodTerminal(pod));
}

/** Runs an operation beside the workers, unless it runs already. */
export function runOnce(
  { sim, memory }: BinderTools,
  name: string,
  ctx: Context,
  operation: (ctx: Context) => Task<void>,
): void {
  if (memory.running.has(name)) return;
  memory.running.add(name);
  sim.spawn(
    (function* (): Task<void> {
      yield* operation(ctx);
      memory.running.delete(name);
    })(),
  );
}
