// Names the changes whose consequences the simulation cannot show.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { isNamed } from '../../../manifests/project/release.ts';
import { objectNameOf } from '../../../manifests/application/object-names.ts';
import { hooksOf } from '../../runner/hooks.ts';
import { hasActingOperator } from '../watch/custom-kinds.ts';
import { editedFields, isAltered, type ObjectChange } from '../watch/object-changes.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { titlesOf, toolOf } from '../watch/words.ts';

export function unjudgedChanges(observed: Observed): readonly Finding[] {
  const groups = grouped(observed.changes, ([, change]) => [obstacleTo(change, observed) ?? []].flat());
  const ofObjects = [...groups].map(([obstacle, same]): Finding => {
    const [object, ...others] = same.map(
      ([, { after, before, next, previous }]) => (after ?? before ?? next ?? previous) as KubeObject,
    );
    const text = `What follows from the change to ${titlesOf(same.map(([, { name }]) => name))} is unknown: ${obstacle}.`;
    return { kind: 'not-judged', reason: 'outside-simulation', object, others: others.map(objectNameOf), text };
  });
  return [...ofObjects, ...unnamedManifests(observed)];
}

/** `changes` has only the objects with a name. */
function unnamedManifests({ steps, previous }: Observed): readonly Finding[] {
  const old = previous.release.parts.flatMap(({ manifests }) => manifests);
  const text =
    'A manifest without a name, kind or apiVersion changes, and the simulated cluster rejects both versions.';
  return steps
    .filter((step) => step.type === 'rejected' && step.isShared)
    .filter(
      ({ manifest }) => manifest !== undefined && !isNamed(manifest) && !old.some((each) => deepEqual(each, manifest)),
    )
    .map(({ path }) => ({ kind: 'not-judged', reason: 'still-invalid', object: undefined, text, part: path }));
}

function altersBehaviour(change: ObjectChange): boolean {
  return (
    change.previous === undefined ||
    change.next === undefined ||
    editedFields(change).some((field) => !field.includes('metadata'))
  );
}

function obstacleTo(change: ObjectChange, { before, after }: Observed): string | undefined {
  const { step, next } = change;
  if (change.hasHiddenEdit) return 'a later manifest with the same name overwrites the edited one';
  if (step?.type === 'not judged') return `kubelab does not model the option ${step.option.name} of ${toolOf(step)}`;
  if (step?.type === 'hook')
    return step.result === 'excused' && altersBehaviour(change)
      ? 'the simulation cannot run this hook to its end'
      : undefined;
  if (step?.type === 'rejected')
    return step.isShared && altersBehaviour(change) ? 'the simulated cluster rejects both versions' : undefined;
  const isWritten = step !== undefined || isAltered(change) || change.fields.length > 0;
  if (!isWritten && next !== undefined && hooksOf(next) === undefined && altersBehaviour(change))
    return 'it was not applied in the simulation';
  const object = change.after ?? change.before;
  if (object === undefined || !hasActingOperator(object)) return undefined;
  const isOnlyStored = (change.after ? after : before).model
    .assumptionsOf(object)
    .some(({ name }) => name === 'only-stored');
  return isAltered(change) && isOnlyStored ? 'kubelab does not run the operator' : undefined;
}
