// Finds the failures and mistakes of the previous version that the new one no longer has.
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { rootCauses } from '../../../cluster/observe/root-causes.ts';
import { objectNameOf } from '../../try/trial.ts';
import { isFailing, mistakesIn } from '../watch/comparison.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { idOf, isWell, namesakeIn } from '../watch/snapshot.ts';
import { titleOf } from '../watch/words.ts';
import { stopsUnit } from './rejected.ts';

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
    if (change?.fields.length === 0 && steps.some((step) => step.type === 'left behind' || stopsUnit(step))) return [];
    const remaining = mistakesIn(after, next, object);
    // A name that still leads nowhere only looks less like a typo.
    const isStillOpen = (field: Path): boolean =>
      change?.fields.length === 0 && after.model.linksOf(object).some(({ path, targets }) => path[0] === field[0] && targets.length === 0);
    const own = previous.model
      .mistakesOf(old)
      .filter(({ name, path }) => !remaining.some((each) => each.name === name) && !(name.startsWith('missing-') && isStillOpen(path)));
    return [...new Map(own.map((each) => [each.name, each])).values()].map(({ name, because }) =>
      repaired(object, name, `${titleOf(object)} no longer has this problem: ${hide(because)}.`),
    );
  });
  return [...working, ...gone];
}
