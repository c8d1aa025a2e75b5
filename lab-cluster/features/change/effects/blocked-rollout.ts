// Finds the rollouts that ended here, and that can hang with the user's nodes and disks. The change starts them, so an old risk counts.
import { fieldsBelow } from '../../forecast/changed-fields.ts';
import { mistakesIn } from '../watch/comparison.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { hasRolledOut } from '../watch/settling.ts';
import { idOf } from '../watch/snapshot.ts';
import { titleOf } from '../watch/words.ts';

export function blockedRollouts({ changes, after, next, hide }: Observed, earlier: readonly Finding[]): readonly Finding[] {
  return [...changes.values()].flatMap(({ after: object, fields, step }): readonly Finding[] => {
    if (object?.kind !== 'Deployment' || step?.type !== 'updated' || fieldsBelow(fields, 'spec', 'template').length === 0) return [];
    const risk = mistakesIn(after, next, object).find(({ name }) => name === 'disk-blocks-update' || name === 'no-room-for-update');
    if (
      risk === undefined ||
      !hasRolledOut(object) ||
      earlier.some((each) => each.reason === risk.name && each.object && idOf(each.object) === idOf(object))
    )
      return [];
    const text = `${titleOf(object)} can hang in this rollout, as in each of its updates: ${hide(risk.because)}.`;
    return [{ kind: 'may-fail', reason: risk.name, object, fields: [risk.path], text, advice: risk.repair.text }];
  });
}
