// The PersistentVolume controller: binds claims to volumes, asks provisioners for new volumes, and reclaims released
// ones.
// Models pkg/controller/volume/persistentvolume.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { storageClasses } from '../../../api/storage/storage-class/kind.ts';
import { startReconcileLoop } from '../../client/reconcile-loop.ts';
import type { Context } from '../../../base/sim/sim.ts';
import { defineController, watchWith } from '../define-controller.ts';
import { type BinderMemory, type BinderTools, createBinderMemory } from './binder-memory.ts';
import { syncClaim } from './claim-pass.ts';
import { syncVolume } from './volume-pass.ts';

export const persistentVolumeBinder = defineController<BinderMemory>({
  name: 'persistent-volume-binder',
  eventSource: 'persistentvolume-controller',
  role: {
    plain:
      'It finds or requests a PersistentVolume for each PersistentVolumeClaim, and reclaims volumes whose claim is deleted.',
    port: 'Gives each company that asks for storage a yard of the right size, and takes back the yards of those that left.',
    office: 'Hands out the cabinets, orders new ones, and clears out those whose owner has left.',
  },
  watches: [
    watchWith(persistentVolumeClaims, ({ queue, memory }: BinderTools) => ({
      add: (claim, ctx) => queue.add(keyOf(claim), ctx),
      update: (claim, _, ctx) => queue.add(keyOf(claim), ctx),
      delete(claim: PersistentVolumeClaim, ctx: Context) {
        queue.add(keyOf(claim), ctx);
        if (claim.spec.volumeName) memory.volumeQueue.add(claim.spec.volumeName, ctx);
      },
    })),
    watchWith(persistentVolumes, ({ queue, memory }: BinderTools) => ({
      add: (volume, ctx) => memory.volumeQueue.add(volume.metadata.name, ctx),
      update: (volume, _, ctx) => memory.volumeQueue.add(volume.metadata.name, ctx),
      delete(volume, ctx) {
        memory.volumeQueue.add(volume.metadata.name, ctx);
        const { claimRef } = volume.spec;
        // The claim has lost its volume.
        if (claimRef !== undefined) queue.add(`${claimRef.namespace ?? ''}/${claimRef.name ?? ''}`, ctx);
      },
    })),
    watchWith(storageClasses, ({ memory }: BinderTools) => ({ add: (_, ctx) => memory.resync.expectChange(ctx) })),
  ],
  workers: 1,
  memory: createBinderMemory,
  started(tools) {
    startReconcileLoop(tools.sim, {
      queue: tools.memory.volumeQueue,
      workers: 1,
      nameOf: (name) => `persistentvolumes/${name}`,
      reconcile: (ctx, name) => syncVolume(tools, ctx, name),
    });
  },
  reconcile: syncClaim,
});
