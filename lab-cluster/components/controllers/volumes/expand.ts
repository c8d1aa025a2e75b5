// The expand controller: says that a claim with a larger request waits for its driver. No driver is left inside the
// controller manager.
// Models pkg/controller/volume/expand.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { compareQuantities } from '../../../api/shared/quantities/quantity.ts';
import { done } from '../../client/reconcile-loop.ts';
import { defineController, watchWith, type Tools } from '../define-controller.ts';
import { nothingToDo } from '../../client/routine-decisions.ts';
import { expansionNoticed } from './decisions.ts';

export const expandController = defineController({
  name: 'expand-controller',
  eventSource: 'volume_expand',
  role: {
    plain: 'It notices when a bound PersistentVolumeClaim asks for more space.',
    port: 'Notes which companies want a larger yard.',
    office: 'Passes on requests for larger cabinets.',
  },
  watches: [
    watchWith(persistentVolumeClaims, ({ queue }: Tools) => ({
      update(claim: PersistentVolumeClaim, previous: PersistentVolumeClaim, ctx) {
        const grows = compareQuantities(requestOf(claim), requestOf(previous)) > 0;
        if (grows && claim.status.phase === 'Bound')
          queue.add(`${claim.metadata.namespace ?? ''}/${claim.metadata.name}`, ctx);
      },
    })),
  ],
  *reconcile(tools, ctx, key) {
    const claim = tools.informer(persistentVolumeClaims).get(key);
    if (claim === undefined || compareQuantities(requestOf(claim), claim.status.capacity?.['storage'] ?? '0') <= 0)
      return done(nothingToDo);
    tools.recorder.event(
      ctx,
      claim,
      'Normal',
      'ExternalExpanding',
      'waiting for an external controller to expand this PVC',
    );
    return done(expansionNoticed({ key, size: requestOf(claim) }));
  },
});

function requestOf({ spec }: PersistentVolumeClaim): string {
  return spec.resources?.requests?.['storage'] ?? '0';
}
