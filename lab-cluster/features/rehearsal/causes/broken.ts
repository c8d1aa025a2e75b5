// Explains all other symptoms by the answer of `why`, and by the mistake that this answer names.
import { defineCause } from './cause.ts';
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
    return undefined;
  },
});
