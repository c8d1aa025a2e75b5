// Warns of a changed immutable field in an object whose old manifest a new cluster rejects. The user's cluster may have it anyway.
import { editedFields } from '../watch/object-changes.ts';
import { objectNameOf } from '../../try/trial.ts';
import { grouped } from '../../../clients/application/surroundings.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { titlesOf } from '../watch/words.ts';

/** Only those that can hardly be the reason for the rejection themselves. */
const FIXED: ReadonlyMap<string, string> = new Map([
  ['Secret', 'type'],
  ['PersistentVolumeClaim', 'spec.storageClassName'],
  ['StatefulSet', 'spec.serviceName'],
  ['StorageClass', 'provisioner'],
]);

export function fixedFieldsOfInvalid({ changes }: Observed): readonly Finding[] {
  const found = [...changes.values()].flatMap((change) => {
    const { previous, before, step, name } = change;
    const field = FIXED.get(name.kind);
    if (field === undefined || before !== undefined || step?.type !== 'created' || valueAt(previous, field.split('.')) === undefined)
      return [];
    return editedFields(change).some((path) => path.join('.') === field) ? [{ field, object: step.after }] : [];
  });
  return [...grouped(found, ({ field }) => [field])].map(([field, same]) => {
    const objects = same.map(({ object }) => object);
    return {
      kind: 'may-fail',
      reason: 'immutable-field',
      object: objects[0],
      others: objects.slice(1).map(objectNameOf),
      fields: [field.split('.')],
      text: `The change to ${titlesOf(objects)} is rejected if your cluster has the old version: ${field} cannot change once the object exists. Here, the old manifest alone was not valid.`,
      advice: 'Keep the old value, or delete the object first',
    };
  });
}
