// Finds the mistakes that only the new version has, and that the run has not shown to fail.
import { standInTexts } from '../../../api/shared/object/stand-in.ts';
import { sharedCauseKey } from '../../../manifests/application/cause-key.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { hadMistake, hadTrouble, isFailing, mistakesIn } from '../watch/comparison.ts';
import { isAltered } from '../watch/object-changes.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { idOf, namesakeIn } from '../watch/snapshot.ts';
import { reworded } from '../../../base/text/repair-harm.ts';
import { objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';

export function newWarnings(observed: Observed): readonly Finding[] {
  const { before, after, next, changes, hide } = observed;
  const added = [...after.rulings.values()]
    .flatMap(({ object }) => [...new Map(mistakesIn(after, next, object).map((each) => [each.name + each.path.join(), each])).values()])
    .filter((each) => !hadMistake(each, observed));
  const callers = new Set(
    added.flatMap((each) => (each.name === 'policy-blocks-call' && !callsStandIn(each, observed) ? idOf(each.object) : [])),
  );
  const mistakes = added.filter((each) => !callsStandIn(each, observed) || !callers.has(idOf(each.object)));
  return [...grouped(mistakes, (each) => [sharedCauseKey(each)]).values()].map((same): Finding => {
    const first = same[0] as Mistake;
    const { name, object, path, outcome, state, repair, stopsPod, other } = first;
    const because = callsStandIn(first, observed)
      ? `it names ${other?.metadata.name}, which the files do not create. If that is a Service, the NetworkPolicies may block calls to it`
      : first.because;
    const ruled = after.rulings.get(idOf(object));
    // An older failure of the same pods hides this one.
    const fails = outcome === 'fails' && ruled !== undefined && isFailing(ruled) && hadTrouble(ruled, observed) && stopsPod !== undefined;
    // The user's nodes still have an image that cannot be pulled here, so its old pods run.
    const isLater =
      fails && before.rulings.get(idOf(object))?.why.cause?.name === 'image-not-pulled' && !isAltered(changes.get(idOf(object)));
    return {
      kind: isLater ? 'fails-at-restart' : fails ? 'fails-now' : 'may-fail',
      reason: name,
      object,
      fields: [path],
      others: same.flatMap((each) => (idOf(each.object) === idOf(object) ? [] : objectNameOf(each.object))),
      subjects: same.map((each) => objectNameOf(each.object)),
      text: `${titleOf(object)} ${fails || outcome === 'can-hang' ? state : 'may fail'}: ${hide(because)}.${isLater ? ' This shows only when its pods restart.' : ''}`,
      provenText: `${titleOf(object)} ${state}: ${hide(because)}.`,
      advice: reworded(repair, hide(repair.text)),
      fails,
      timeUs: after.timeUs,
    };
  });
}

/** The labels of its pods are made up, and the word in the settings may not even be a host. */
function callsStandIn({ name, other }: Mistake, { next }: Observed): boolean {
  return name === 'policy-blocks-call' && other !== undefined && standInTexts(other).length > 0 && namesakeIn(next, other) === undefined;
}
