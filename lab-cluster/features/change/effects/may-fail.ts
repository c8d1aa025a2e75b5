// Finds the mistakes that only the new version has, and that the run has not shown to fail.
import { sharedCauseKey } from '../../../clients/application/cause-key.ts';
import type { Mistake } from '../../../clients/application/model-types.ts';
import { grouped } from '../../../clients/application/surroundings.ts';
import { nameKey, objectNameOf } from '../../try/trial.ts';
import { hadMistake, isFailing, mistakesIn } from '../watch/comparison.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { idOf } from '../watch/snapshot.ts';
import { titleOf } from '../watch/words.ts';

export function newWarnings(observed: Observed, earlier: readonly Finding[]): readonly Finding[] {
  const { after, next, hide } = observed;
  const isTold = ({ object, name }: Mistake): boolean =>
    earlier.some(
      (each) =>
        (each.reason === name || each.kind === 'fails-now' || each.kind === 'fails-at-restart') &&
        [each.object && idOf(each.object), each.at && nameKey(each.at.object), ...(each.others ?? []).map(nameKey)].includes(idOf(object)),
    );
  const mistakes = [...after.rulings.values()]
    .flatMap(({ object }) => [...new Map(mistakesIn(after, next, object).map((each) => [each.name + each.path.join(), each])).values()])
    .filter((each) => !isTold(each) && !hadMistake(each, observed));
  return [...grouped(mistakes, (each) => [sharedCauseKey(each)]).values()].map((same): Finding => {
    const { name, object, path, outcome, state, because, repair, stopsPod } = same[0] as Mistake;
    const ruled = after.rulings.get(idOf(object));
    // An older failure of the same pods hides this one.
    const fails = outcome === 'fails' && ruled !== undefined && isFailing(ruled) && stopsPod !== undefined;
    return {
      kind: fails ? 'fails-now' : 'may-fail',
      reason: name,
      object,
      fields: [path],
      others: same.flatMap((each) => (idOf(each.object) === idOf(object) ? [] : objectNameOf(each.object))),
      text: `${titleOf(object)} ${fails || outcome === 'can-hang' ? state : 'may fail'}: ${hide(because)}.`,
      advice: hide(repair.text),
      fails,
      timeUs: after.timeUs,
    };
  });
}
