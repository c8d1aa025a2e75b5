// Finds the failures and mistakes of the previous version that the new one no longer has.
import { rootCauses } from '../../../cluster/observe/root-causes.ts';
import { objectNameOf } from '../../try/trial.ts';
import { isFailing, mistakesIn } from '../watch/comparison.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { idOf, isWell, namesakeIn } from '../watch/snapshot.ts';
import { titleOf } from '../watch/words.ts';

export function repairs({ before, after, previous, next, changes, steps, hide }: Observed): readonly Finding[] {
  const repaired = (object: Finding['object'], reason: string, text: string): Finding => {
    const fields = (object && changes.get(idOf(object))?.fields) ?? [];
    return { kind: 'repaired', reason, object, fields, text, timeUs: after.timeUs };
  };
  const roots = rootCauses([...before.rulings.values()].filter(isFailing), before.model).filter(({ root }) =>
    isWell(after.rulings.get(idOf(root.object))),
  );
  const working = roots.map(({ root: { object, why, ruling }, affected }) => ({
    ...repaired(
      namesakeIn(after, object),
      ruling.mistake?.name ?? 'broken',
      `${titleOf(object)} no longer has this problem: ${hide(why.short?.because ?? why.because)}.`,
    ),
    others: affected.map((each) => objectNameOf(each.object)),
  }));
  const told = new Set(roots.flatMap(({ root, affected }) => [root, ...affected].map(({ object }) => idOf(object))));
  const gone = [...after.rulings].flatMap(([id, { object }]) => {
    const [old, change] = [namesakeIn(previous, object), changes.get(id)];
    if (told.has(id) || old === undefined || change?.step?.type === 'rejected' || change?.step?.type === 'not applied') return [];
    // What it conflicts with may stay in the cluster.
    if (change?.fields.length === 0 && steps.some(({ type }) => type === 'left behind')) return [];
    const remaining = mistakesIn(after, next, object);
    const own = previous.model.mistakesOf(old).filter((mistake) => !remaining.some((each) => each.name === mistake.name));
    return [...new Map(own.map((each) => [each.name, each])).values()].map(({ name, because }) =>
      repaired(object, name, `${titleOf(object)} no longer has this problem: ${hide(because)}.`),
    );
  });
  return [...working, ...gone];
}
