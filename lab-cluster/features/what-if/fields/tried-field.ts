// Describes a changed field for the result: its values as text, and the dangers that no run can show.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { ChangedField } from '../../../pictures/inside/what-if/change-types.ts';
import type { ChangeFacts } from '../result/shared-words.ts';
import type { TriedChange } from '../scenario.ts';
import { type Field, type FieldKind, fieldName, NONE, shownValue } from './field.ts';

type Values = Pick<ChangedField, 'before' | 'after'>;

/** A run cannot show what these guard against, unless it happens. */
const SAFEGUARDS: Partial<Record<FieldKind, string>> = {
  readinessProbe: 'A pod now counts as ready even if it cannot answer.',
  livenessProbe: 'Nothing restarts a program that hangs now.',
  startupProbe: 'The other probes no longer wait for a slow start.',
  preStop: 'Nothing delays SIGTERM now.',
  'limits.memory': 'The container has no memory limit of its own now.',
};

export function triedField(field: Field, change: ChangedField): TriedChange {
  const { kind, object, path } = field;
  const value = change.after === undefined ? NONE : field.show(change.after);
  const edit = editOf(change);
  return {
    fields: [{ object: change.object, path, name: fieldName(field), before: shownValue(field), after: value }],
    changes: edit === 'none' ? [] : [change],
    facts: {
      kind,
      edit,
      value,
      risk: riskOf(object.kind, kind, change),
      raisesMemoryLimit: raisesMemoryLimit(kind, change),
    },
  };
}

function editOf({ before, after }: Values): ChangeFacts['edit'] {
  if (deepEqual(before, after)) return 'none';
  if (before === undefined) return 'added';
  return after === undefined ? 'removed' : 'changed';
}

export function raisesMemoryLimit(field: FieldKind, { before, after }: Values): boolean {
  return field === 'limits.memory' && limitOf(after) > limitOf(before);
}

/** A sentence, or empty. */
export function riskOf(kind: string, field: FieldKind, { before, after }: Values): string {
  if (after === undefined) return before === undefined ? '' : (SAFEGUARDS[field] ?? '');
  if (field === 'grace period' && Number(after) < Number(before))
    return after === 0
      ? 'A pod now vanishes while its program still runs.'
      : 'A program has less time to finish its work.';
  const endsRecreate =
    field === 'strategy' && valueAt(before, ['type']) === 'Recreate' && valueAt(after, ['type']) !== 'Recreate';
  if (endsRecreate) return 'Old and new pods now run together, which their data must allow.';
  if (field === 'limits.memory' && limitOf(after) < limitOf(before))
    return 'The real program may need more memory than it uses here.';
  const addsMembers = kind === 'StatefulSet' && field === 'replicas' && Number(after) > Number(before);
  return addsMembers ? 'Kubernetes copies no data between the pods.' : '';
}

function limitOf(value: unknown): number {
  return typeof value === 'string' ? milliValue(value) : Infinity;
}
