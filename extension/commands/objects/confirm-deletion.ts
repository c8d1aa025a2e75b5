// Asks the user before a deletion if the cluster would also delete dependent objects, and names them.
import type { ObjectRef } from '../../../lab-cluster/clients/kubectl/resources.ts';
import { resourceByPlural } from '../../kube/resources.ts';
import type { App } from '../../app.ts';
import type { Question } from '../../notifications.ts';
import { findDependents } from '../../kube/dependents.ts';
import { placeOf } from './object-place.ts';

/** A dialog with more lines than this does not fit on a small screen. */
const maxNamed = 8;

/** Returns false if the user cancels. `source`: the file that describes the objects. */
export async function confirmDeletion(app: App, refs: readonly ObjectRef[], source?: string): Promise<boolean> {
  const dependents = await findDependents(app.store, refs);
  return dependents.length === 0 || app.confirm(deletionQuestion(refs, dependents, source));
}

/** It always asks, because one Enter too many picks the first object of a list. */
export async function confirmPickedDeletion(app: App, ref: ObjectRef): Promise<boolean> {
  return app.confirm(deletionQuestion([ref], await findDependents(app.store, [ref])));
}

export function deletionQuestion(
  refs: readonly ObjectRef[],
  dependents: readonly ObjectRef[],
  source?: string,
): Question {
  const [only] = refs;
  const isOne = only !== undefined && refs.length === 1;
  const what = isOne ? title(only) : `${refs.length} objects`;
  const named = dependents.slice(0, maxNamed).map(title);
  const more = dependents.length > maxNamed ? [`and ${dependents.length - maxNamed} more`] : [];
  const where = isOne ? [`It will be removed from ${placeOf(only)}.`] : [];
  const along = dependents.length === 0 ? [] : [`Deleted along with ${isOne ? 'it' : 'them'}:`, ...named, ...more];
  return {
    message: `Delete ${what}${isOne || source === undefined ? '' : ` of ${source}`}?`,
    detail: [...where, ...along].join('\n'),
    action: isOne ? `Delete ${kindOf(only)}` : `Delete ${refs.length} Objects`,
  };
}

function title(ref: ObjectRef): string {
  return `${kindOf(ref)} ${ref.name}`;
}

function kindOf({ plural }: ObjectRef): string {
  return resourceByPlural(plural)?.kind ?? plural;
}
