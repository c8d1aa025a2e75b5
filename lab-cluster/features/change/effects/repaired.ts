// Finds the failures and mistakes of the previous version that the new one no longer has.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { rootCauses } from '../../../cluster/observe/root-causes.ts';
import { autoscalersOf } from '../../../manifests/application/hazards/reading/replicas.ts';
import { objectsBehind } from '../../../manifests/application/links/objects-behind.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import type { Reason } from '../change-types.ts';
import { isFailing, mistakesIn } from '../watch/comparison.ts';
import { isEdited } from '../watch/object-changes.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { idOf, isWell, namesakeIn } from '../watch/snapshot.ts';
import { stopsUnit } from './writes/rejected.ts';

export function repairs({ before, after, previous, next, changes, steps }: Observed): readonly Finding[] {
  const repaired = (object: Finding['object'], reason: Reason, text: string): Finding => {
    const fields = (object && changes.get(idOf(object))?.fields) ?? [];
    return { kind: 'repaired', reason, object, fields, text, timeUs: after.timeUs };
  };
  // A name that still leads nowhere only looks less like a typo.
  const isStillOpen = (mistake: Mistake | undefined): boolean => {
    const change = mistake?.name.startsWith('missing-') ? changes.get(idOf(mistake.object)) : undefined;
    if (change?.after === undefined || isEdited(change)) return false;
    const links = after.model
      .linksOf(change.after)
      .filter(({ path }) => path.slice(0, 2).join() === mistake?.path.slice(0, 2).join());
    return links.every(({ targets }) => targets.length === 0);
  };
  const roots = rootCauses([...before.rulings.values()].filter(isFailing), before.model).filter(
    ({ root }) => isWell(after.rulings.get(idOf(root.object))) && !isStillOpen(root.ruling.mistake),
  );
  const working = roots.map(({ root: { object, why, ruling }, affected }) => ({
    ...repaired(
      namesakeIn(after, object),
      ruling.mistake?.name ?? 'broken',
      `${titleOf(object)} no longer has this problem: ${why.short?.because ?? why.because}.`,
    ),
    others: affected.map((each) => objectNameOf(each.object)),
  }));
  const told = new Set(roots.flatMap(({ root, affected }) => [root, ...affected].map(({ object }) => idOf(object))));
  const hasBroken = (object: KubeObject): boolean =>
    isWell(before.rulings.get(idOf(object))) && !isWell(after.rulings.get(idOf(object)));
  const gone = [...after.rulings].flatMap(([id, { object }]) => {
    const [old, change] = [namesakeIn(previous, object), changes.get(id)];
    if (told.has(id) || old === undefined || change?.step?.type === 'rejected' || change?.step?.type === 'not applied')
      return [];
    // What it conflicts with may stay in the cluster.
    if (change?.fields.length === 0 && steps.some((step) => step.type === 'left behind' || stopsUnit(step))) return [];
    // A new failure can hide an old mistake: if no pod answers, a Service no longer has only some that don't.
    if (change?.fields.length === 0 && objectsBehind(object, after.model).some(hasBroken)) return [];
    const remaining = mistakesIn(after, next, object);
    // The rule is silent at the autoscaler's maximum, where each apply still resets the count.
    const stillResets = ({ name }: Mistake): boolean =>
      name === 'replicas-beside-autoscaler' &&
      valueAt(change?.next, ['spec', 'replicas']) !== undefined &&
      autoscalersOf(object, after.model.around).length > 0;
    const own = previous.model
      .mistakesOf(old)
      .filter(
        (mistake) =>
          !remaining.some((each) => each.name === mistake.name) && !isStillOpen(mistake) && !stillResets(mistake),
      );
    return [...new Map(own.map((each) => [each.name, each])).values()].map(({ name, because }) =>
      repaired(object, name, `${titleOf(object)} no longer has this problem: ${because}.`),
    );
  });
  return [...working, ...gone];
}
