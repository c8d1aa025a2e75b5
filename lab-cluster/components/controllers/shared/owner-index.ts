// Indexes objects by their controller, to find a controller's objects and orphans without a full search.
import { type KubeObject, controllerOf } from '../../../api/shared/object/object.ts';
import type { Informer } from '../../client/informer-types.ts';

const index = 'controller';

/** `ownedBy` and `orphansIn` need this index. Call it before the informer starts, in a controller's `memory`. */
export function indexByController<T extends KubeObject>(informer: Informer<T>): void {
  informer.addIndex(index, (object) => {
    const owner = controllerOf(object);
    return [owner === undefined ? `orphan/${object.metadata.namespace ?? ''}` : owner.uid];
  });
}

/** The objects that the controller with this uid owns. */
export function ownedBy<T extends KubeObject>(informer: Informer<T>, ownerUid: string): readonly T[] {
  return informer.byIndex(index, ownerUid);
}

export function orphansIn<T extends KubeObject>(informer: Informer<T>, namespace: string | undefined): readonly T[] {
  return informer.byIndex(index, `orphan/${namespace ?? ''}`);
}
