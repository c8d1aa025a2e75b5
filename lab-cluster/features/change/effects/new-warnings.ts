// Finds the new warnings that no run asks about: those about a later update, and those that need what only the cluster
// has.
import { standInTexts } from '../../../api/shared/object/stand-in.ts';
import { reworded } from '../../../base/text/repair-harm.ts';
import { sharedCauseKey } from '../../../manifests/application/cause-key.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { questionTypeOf } from '../../runner/result/file-question.ts';
import { hadMistake, mistakesIn } from '../watch/comparison.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { namesakeIn } from '../watch/snapshot.ts';

export function newWarnings(observed: Observed): readonly Finding[] {
  const { after, next } = observed;
  const added = [...after.rulings.values()]
    .flatMap(({ object }) => mistakesIn(after, next, object))
    .filter((each) => !isAskedByRun(each, observed) && !hadMistake(each, observed));
  return [...grouped(added, (each) => [sharedCauseKey(each)]).values()].map((same): Finding => {
    const first = same[0] as Mistake;
    const { name, object, path, outcome, state, repair } = first;
    const because = reasonOf(first, observed);
    const subjects = same.map((each) => objectNameOf(each.object));
    return {
      kind: 'may-fail',
      reason: name,
      object,
      fields: [path],
      others: subjects.filter((each) => each.name !== object.metadata.name),
      subjects,
      text: `${titleOf(object)} ${outcome === 'can-hang' ? state : 'may fail'}: ${because}.`,
      provenText: `${titleOf(object)} ${state}: ${because}.`,
      // Without its edits, which can have the value of a Secret.
      advice: reworded(repair, repair.text),
      isQuestion: questionTypeOf(first) !== undefined,
      timeUs: after.timeUs,
    };
  });
}

/** A run reads the files. It doesn't see the objects that the tool leaves behind, or the labels of stand-ins. */
function isAskedByRun(mistake: Mistake, { next }: Observed): boolean {
  const written = namesakeIn(next, mistake.object);
  const isInFiles = written !== undefined && next.model.mistakesOf(written).some(({ name }) => name === mistake.name);
  return isInFiles && questionTypeOf(mistake) !== undefined;
}

function reasonOf({ name, other, because }: Mistake, { next }: Observed): string {
  const isStandIn = other !== undefined && standInTexts(other).length > 0 && namesakeIn(next, other) === undefined;
  if (name !== 'policy-blocks-call' || !isStandIn) return because;
  // The labels of its pods are made up, and the word in the settings may not even be a host.
  return `it names ${other.metadata.name}, which the files do not create. If that is a Service, the NetworkPolicies may block calls to it`;
}
