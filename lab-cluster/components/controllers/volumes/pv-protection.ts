// The volume protection controller: keeps a deleted PersistentVolume while it is bound to a claim.
// Models pkg/controller/volume/pvprotection.
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { done, retry } from '../../client/reconcile-loop.ts';
import { defineController, watchFor } from '../define-controller.ts';
import { lacksFinalizer, waitsForFinalizer, withFinalizer, withoutFinalizer } from '../shared/finalizer.ts';

const FINALIZER = 'kubernetes.io/pv-protection';

export const pvProtectionController = defineController({
  name: 'pv-protection-controller',
  role: {
    plain: 'It keeps a deleted PersistentVolume as long as it is bound to a claim.',
    port: 'Keeps a storage yard while a customer rents it.',
    office: 'Keeps a cabinet while it has an owner.',
  },
  watches: [watchFor(persistentVolumes, (volume) => (needsChange(volume) ? [volume.metadata.name] : []))],
  workers: 1,
  *reconcile(tools, ctx, name) {
    const volume = tools.informer(persistentVolumes).get(name);
    if (volume === undefined) return done({ saw: `volume ${name} is gone`, decided: 'nothing to do' });
    const isDeleted = waitsForFinalizer(volume, FINALIZER);
    if (isDeleted && volume.status.phase === 'Bound') return done({ saw: 'it is bound to a claim', decided: 'keep it' });
    if (!isDeleted && !lacksFinalizer(volume, FINALIZER)) return done({ saw: `volume ${name} is protected`, decided: 'nothing to do' });
    const report = isDeleted
      ? { saw: 'it is bound to no claim', decided: 'remove its finalizer' }
      : { saw: `volume ${name} is not protected`, decided: 'protect it' };
    const next = isDeleted ? withoutFinalizer(volume, FINALIZER) : withFinalizer(volume, FINALIZER);
    const written = yield* tools.client.update(ctx, persistentVolumes, next);
    return written.ok ? done({ ...report, wrote: `persistentvolumes/${name}` }) : retry(written.status, report);
  },
});

function needsChange(volume: PersistentVolume): boolean {
  return waitsForFinalizer(volume, FINALIZER) || lacksFinalizer(volume, FINALIZER);
}
