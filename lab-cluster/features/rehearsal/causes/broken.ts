// Explains all other symptoms by the answer of `why`, and by the mistake that this answer names.
import { defineCause } from './cause.ts';
import { shownMistake, fromMistake } from './evidence.ts';
import { hasFinding } from '../../../cluster/view/why/why-types.ts';

export const broken = defineCause({
  name: 'broken',
  verdict: 'finding',
  explain(symptom, run) {
    const suspects = [...(symptom.type === 'loss' ? [symptom.service] : []), ...(symptom.object === undefined ? [] : [symptom.object])];
    for (const object of suspects) {
      const mistake = shownMistake(run, object);
      // The simulated program opens only the declared ports, so a run can neither show this mistake nor prove its repair.
      if (mistake?.name === 'port-not-declared') return undefined;
      if (mistake !== undefined) return fromMistake(mistake);
      const why = run.cluster.why(run.keyOf(object));
      // In the middle of a scenario, `why` would blame any pod that is starting.
      if (why === undefined || !hasFinding(why) || (symptom.type === 'loss' && symptom.fate !== 'no-pods' && run.disturbance !== 'none'))
        continue;
      const field = why.place?.object.uid === object.metadata.uid ? why.place.path : [];
      return { object, field, because: why.because, advice: why.next };
    }
    return undefined;
  },
});
