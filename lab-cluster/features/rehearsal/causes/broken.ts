// Explains all other symptoms by the answer of `why` and the mistake that it names, or else by the cause of the failed request.
import { failureOfTraffic } from '../../runner/answers.ts';
import type { Run } from '../run/run.ts';
import type { Symptom } from '../run/symptom.ts';
import { defineCause, type Explanation } from './cause.ts';
import { answerAbout, fromAnswer, fromFailure } from './evidence.ts';
import { hasFinding } from '../../../explain/judge/why-types.ts';

export const broken = defineCause({
  name: 'broken',
  verdict: 'finding',
  explain(symptom, run) {
    if (symptom.type === 'bad-answer') return fromFailure(symptom.failure);
    const suspects = [...(symptom.type === 'loss' ? [symptom.service] : []), ...(symptom.object === undefined ? [] : [symptom.object])];
    for (const object of suspects) {
      const answer = answerAbout(run, object);
      if (answer === undefined || !hasFinding(answer.why)) continue;
      const { mistake } = answer.ruling;
      // The simulated program opens only the declared ports, so a run can neither show this mistake nor prove its repair.
      if (mistake?.name === 'port-not-declared') return undefined;
      // In the middle of a scenario, `why` would blame any pod that is starting.
      const isPassing = symptom.type === 'loss' && symptom.fate !== 'no-pods' && run.disturbance !== 'none';
      if (mistake !== undefined || !isPassing) return fromAnswer(object, answer);
    }
    return fromRequest(symptom, run);
  },
});

/** Undisturbed traffic counts like the request of `try`, so its failure is a finding if the judge can prove its cause. */
function fromRequest(symptom: Symptom, { cluster, disturbance }: Run): Explanation | undefined {
  if (symptom.type !== 'loss' || symptom.request === undefined || disturbance !== 'none') return undefined;
  const failure = failureOfTraffic(cluster, symptom.service, symptom.request);
  return failure?.certainty === 'proven' ? fromFailure(failure) : undefined;
}
