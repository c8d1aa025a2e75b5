// Finds the updates that the user's cluster may reject, although the simulated one has accepted them or never got them.
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { objectOfValidManifest } from '../../../../manifests/application/manifest-object.ts';
import { itemsAt } from '../../../../manifests/project/release.ts';
import { hooksOf } from '../../../runner/hooks.ts';
import { hasPinned, immutableFields, pinnedFields } from '../../watch/fixed-fields.ts';
import { isEdited, type ObjectChange } from '../../watch/object-changes.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { namesakeIn, survivesIn } from '../../watch/snapshot.ts';
import { fieldsText } from '../../watch/words.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';

type Risk = Omit<Finding, 'kind' | 'object'> | undefined;

export function possibleRejections(observed: Observed): readonly Finding[] {
  return [...observed.changes.values()].flatMap((change) => {
    const { next: object, step } = change;
    if (
      object === undefined ||
      hooksOf(object) !== undefined ||
      (step?.type === 'rejected' && !step.isShared) ||
      !isEdited(change)
    )
      return [];
    const risks = [untriedUpdate, pinnedValue, droppedVersion].flatMap((rule) => rule(change, observed) ?? []);
    return risks.map(
      (risk): Finding => ({
        ...risk,
        kind: 'may-fail',
        object: change.after ?? namesakeIn(observed.next, object) ?? object,
        text: `${titleOf(object)} ${risk.text}`,
      }),
    );
  });
}

function untriedUpdate({ previous, next, before, step }: ObjectChange, observed: Observed): Risk {
  if (previous === undefined || next === undefined) return undefined;
  const isInvalid = before === undefined && namesakeIn(observed.previous, previous) === undefined;
  const isBlocked = step?.type === 'not applied' && (step.why === 'earlier failure' || step.why === 'dependency');
  if (!isInvalid && !isBlocked && step !== undefined && step.type !== 'not judged' && step.type !== 'rejected')
    return undefined;
  const { release } = observed.cluster.parts.store;
  const [old, wanted] = [previous, next].map((each) => objectOfValidManifest(each, release));
  // An earlier, valid version cannot have lacked a required field.
  const fields = (old && wanted ? immutableFields(old, wanted, release) : []).filter(
    (field) => !isInvalid || valueAt(old, field.slice(0, 2)) !== undefined,
  );
  if (fields.length === 0) return undefined;
  const when = isInvalid ? 'if your cluster has it from an earlier, valid version' : 'when it is updated in place';
  const text = `can be rejected ${when}: ${fieldsText(wanted, fields)} cannot change once the object exists.`;
  return { reason: 'immutable-field', fields, text };
}

function pinnedValue({ before }: ObjectChange, observed: Observed): Risk {
  const [old, next] =
    before && survivesIn(observed.after, before)
      ? [observed.previous, observed.next].map((side) => namesakeIn(side, before))
      : [];
  if (old === undefined || next === undefined) return undefined;
  const isSame = (field: Path): boolean =>
    valueAt(before, field) === valueAt(next, field) && hasPinned(observed.previous, next, field);
  const fields = pinnedFields(old, next).filter((field) => !isSame(field));
  if (fields.length === 0) return undefined;
  const text = `now sets ${fieldsText(next, fields)}, which cannot change once the object exists. Unless your cluster has chosen the same value, it is rejected, or deleted by a forced update.`;
  return { reason: 'immutable-field', fields, text, advice: safe('Compare it with the object in your cluster') };
}

function droppedVersion({ name, previous, next, step }: ObjectChange): Risk {
  if (name.kind !== 'CustomResourceDefinition' || step?.type !== 'updated') return undefined;
  const field = ['spec', 'versions'];
  const [had = [], has = []] = [previous, next].map((each) =>
    itemsAt(each, field).map((version) => String(valueAt(version, ['name']))),
  );
  const gone = had.filter((version) => !has.includes(version));
  if (gone.length === 0) return undefined;
  const text = `drops ${listed(gone)}. It is rejected if your cluster still lists that in status.storedVersions.`;
  return { reason: 'version-dropped', fields: [field], text, advice: safe('Migrate the stored objects first') };
}
