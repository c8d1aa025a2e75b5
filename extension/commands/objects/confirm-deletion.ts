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
  const [only, another] = refs;
  if (only !== undefined && another === undefined) {
    return {
      message: `Delete ${title(only)}?`,
      detail: [`It will be removed from ${placeOf(only)}.`, ...dependentLines('it', dependents)].join('\n'),
      action: `Delete ${kindOf(only)}`,
    };
  }
  const ofSource = source === undefined ? '' : ` of ${source}`;
  return {
    message: `Delete ${refs.length} objects${ofSource}?`,
    detail: dependentLines('them', dependents).join('\n'),
    action: `Delete ${refs.length} Objects`,
  };
}

function dependentLines(owners: 'it' | 'them', dependents: readonly ObjectRef[]): readonly string[] {
  if (dependents.length === 0) return [];
  const lines = [`Deleted along with ${owners}:`, ...dependents.slice(0, maxNamed).map(title)];
  if (dependents.length > maxNamed) lines.push(`and ${dependents.length - maxNamed} more`);
  return lines;
}

function title(ref: ObjectRef): string {
  return `${kindOf(ref)} ${ref.name}`;
}

function kindOf({ plural }: ObjectRef): string {
  return resourceByPlural(plural)?.kind ?? plural;
}
