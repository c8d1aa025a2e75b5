// The volume protection controller: keeps a deleted PersistentVolume while it is bound to a claim.
// Models pkg/controller/volume/pvprotection.
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { done } from '../../client/reconcile-loop.ts';
import { defineController, watchFor } from '../define-controller.ts';
import { lacksFinalizer, waitsForFinalizer, withFinalizer, withoutFinalizer } from '../shared/finalizer.ts';
import { afterWrite } from '../../client/after-write.ts';
import { nothingToDo, objectGone } from '../../client/routine-decisions.ts';
import { protectionAdded, protectionKept, protectionRemoved } from './decisions.ts';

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
    if (volume === undefined) return done(objectGone({ kind: 'volume', key: name }));
    const facts = { kind: 'volume', name, finalizer: FINALIZER } as const;
    const { name: claim = '', uid = '' } = volume.spec.claimRef ?? {};
    const isDeleted = waitsForFinalizer(volume, FINALIZER);
    if (isDeleted && volume.status.phase === 'Bound')
      return done(protectionKept({ ...facts, user: { name: claim, uid } }));
    if (!isDeleted && !lacksFinalizer(volume, FINALIZER)) return done(nothingToDo);
    const report = isDeleted ? protectionRemoved(facts) : protectionAdded(facts);
    const next = isDeleted ? withoutFinalizer(volume, FINALIZER) : withFinalizer(volume, FINALIZER);
    const written = yield* tools.client.update(ctx, persistentVolumes, next);
    return afterWrite(written, report);
  },
});

function needsChange(volume: PersistentVolume): boolean {
  return waitsForFinalizer(volume, FINALIZER) || lacksFinalizer(volume, FINALIZER);
}
