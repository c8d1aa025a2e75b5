// Takes out the effects that rest on a value that kubelab has made up, and asks for that value instead.
import type { ObjectName } from '../../../manifests/application/model-types.ts';
import { objectNameOf } from '../../../manifests/application/object-names.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import type { MadeUpValue } from '../../../manifests/project/values/made-up-uses.ts';
import { requestFor } from '../../../manifests/project/values/made-up.ts';
import { isOnLine, madeUpValuesOf, unjudgedText } from '../../try/made-up-causes.ts';
import type { ChangeEffect, EnvironmentReport, NotJudged } from '../change-types.ts';
import type { Sides } from './needs.ts';

export function withoutMadeUpEffects(
  all: readonly ChangeEffect[],
  sides: Sides,
): Pick<EnvironmentReport, 'effects' | 'notJudged' | 'assumptions'> {
  const judged = all.map((effect) => ({ effect, value: valueBehind(effect, sides) }));
  const effects = judged.flatMap(({ effect, value }) => (value === undefined ? [effect] : []));
  const failures = grouped(judged, ({ effect, value }) =>
    value === undefined || effect.kind === 'may-fail' ? [] : [value.name],
  );
  const notJudged = [...failures.values()].map((same): NotJudged => {
    const [{ effect, value }] = same as [{ effect: ChangeEffect; value: MadeUpValue }];
    const objects = same.flatMap(({ effect: { object, subjects = [] } }) => [object ?? [], subjects].flat());
    return {
      text: `${unjudgedText(value, objects)} ${requestFor(value).advice}.`,
      objects,
      place: effect.place,
      madeUp: value,
    };
  });
  const inNames = effects.flatMap(({ object }) => (object && madeUpValuesOf(sides.next).inNameOf(object)) ?? []);
  const inWarnings = judged.flatMap(({ value }) => value ?? []);
  const assumptions = [...inNames, ...inWarnings]
    .filter(({ name }) => !failures.has(name))
    .map((value) => `${requestFor(value).lack}, so your objects may differ. ${requestFor(value).advice}.`);
  return { effects, notJudged, assumptions: [...new Set(assumptions)] };
}

/** One line of the config answers all that ask for the same value. */
export function oncePerValue(all: readonly NotJudged[]): readonly NotJudged[] {
  const byValue = grouped(all, ({ madeUp }) => (madeUp === undefined ? [] : [madeUp.name]));
  return all.flatMap((each) => {
    const same = each.madeUp && byValue.get(each.madeUp.name);
    if (same === undefined) return [each];
    return same[0] === each ? [{ ...each, objects: same.flatMap(({ objects }) => objects) }] : [];
  });
}

function valueBehind(
  { kind, reason, object, place, fails, isLogin }: ChangeEffect,
  sides: Sides,
): MadeUpValue | undefined {
  const { next } = sides;
  if (object === undefined) return undefined;
  if (!next.release.objects.some((each) => next.release.isManifestOf(each, object)))
    return valueBehindRemoval(object, sides);
  // An immutable field has changed in the files, whatever the value is.
  if ((!fails && kind !== 'may-fail') || reason === 'immutable-field') return undefined;
  const isAt = isOnLine(next, place?.side === 'next' ? place : undefined);
  return madeUpValuesOf(next).behind({ name: reason, object, isRejection: kind === 'rejected', isLogin, isAt });
}

/** With the real value, the object that seems to be gone may be one of the new version. */
function valueBehindRemoval(object: ObjectName, { previous, next }: Sides): MadeUpValue | undefined {
  const successors = next.release.objects.filter(({ kind }) => kind === object.kind).map(objectNameOf);
  const ofPrevious = successors.map((successor) => madeUpValuesOf(previous).behindName(successor, object));
  return madeUpValuesOf(next).behindName(object) ?? ofPrevious.find(Boolean);
}
