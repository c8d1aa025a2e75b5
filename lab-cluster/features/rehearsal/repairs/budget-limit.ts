// Lets a budget allow exactly one eviction at a time.
import type { FieldEdit } from '../../../clients/application/model-types.ts';
import { defineRepair, editing } from './repair.ts';

export const budgetLimit = defineRepair({
  causes: ['strict-budget', 'loose-budget'],
  plan({ explanation: { object } }) {
    const edits: readonly FieldEdit[] = [
      { op: 'set', path: ['spec', 'maxUnavailable'], value: 1 },
      { op: 'remove', path: ['spec', 'minAvailable'] },
    ];
    return object && editing(object, 'Give the budget maxUnavailable: 1', edits);
  },
});
