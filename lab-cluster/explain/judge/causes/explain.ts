// Goes from what a rule has observed at one object to its cause.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { unsimulatedController } from '../assumptions.ts';
import { blamedStandIn } from './invented-content.ts';
import { confirmedMistake, writtenMistake } from '../mistakes.ts';
import type { Ask, Finding, WhySource } from '../question.ts';
import { outdatedFailure } from '../revisions/update-held.ts';
import { examinedCauses } from '../wording/examined.ts';
import { explainSymptom } from './explain-symptom.ts';

export function explain(observed: Finding, object: KubeObject, source: WhySource, ask: Ask): Finding {
  const observation = awaitedController(observed, object, source) ?? observed;
  // An observation with a subject comes from another object, whose symptom has been explained already.
  const explanation = observation.subject === undefined ? explainSymptom(observation, object, source, ask) : undefined;
  const facts = { subject: object, ...observation, ...explanation?.facts };
  const confirmed = facts.mistake === undefined ? confirmedMistake(facts, object, source) : undefined;
  const mistake = facts.mistake ?? confirmed;
  const finding = {
    ...facts,
    mistake: mistake && writtenMistake(mistake, object, source),
    ...examinedCauses.explained({ observation, object, explanation, confirmed }),
  };
  // The user has nothing to correct if kubelab's own stand-in is to blame, or if the template has been corrected
  // already.
  return blamedStandIn(finding, object, source) ?? outdatedFailure(finding, object, source) ?? finding;
}

/** An object that waits for a controller which the simulation does not run has no fault. */
function awaitedController(observation: Finding, object: KubeObject, source: WhySource): Finding | undefined {
  const assumption = observation.type === 'awaits-controller' ? unsimulatedController(object, source) : undefined;
  if (assumption === undefined) return undefined;
  const words = examinedCauses.unsimulatedController({ observation, assumption });
  return { ...words, cause: 'not-simulated', assumption: assumption.name, isAssumed: true };
}
