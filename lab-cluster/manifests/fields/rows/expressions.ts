// The rows for the `matchExpressions` of any selector.
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Field } from '../field.ts';
import { condition } from '../words/selectors.ts';
import { below, entryOf, type PartialRow, row } from './define.ts';

const OPERATORS = {
  In: 'The label must have one of the listed values.',
  NotIn: 'The label must be missing, or have none of the listed values.',
  Exists: 'The label must be there, and its value doesn’t matter.',
  DoesNotExist: 'The label must be missing.',
  Gt: 'The label must be a number above the listed one.',
  Lt: 'The label must be a number below the listed one.',
};

/** `noun` is what the selector at `prefix` selects. */
export function expressionRows(prefix: string, actors: readonly Actor[], noun: string): readonly PartialRow[] {
  const card = (f: Field): string => `In ${f.owner}, a ${noun} meets this condition if it ${condition(f)}.`;
  return below(`${prefix}.matchExpressions[]`, [
    row('key', actors, 'card', (f) => [`Look for a ${noun} that ${condition(f)}.`, card(f)]),
    row('operator', actors, 'card', (f) => {
      const note = entryOf(OPERATORS, f.text);
      return note === undefined ? undefined : [note, card(f)];
    }),
    row('values[]', actors, 'card', (f) => [`Compare the label ${f.textAt('../key')} with ${f.text}.`, card(f)]),
  ]);
}
