// Explains all other symptoms by the answer of `why`, and by the mistake that this answer names.
import { workloadOf } from '../../../clients/application/workload.ts';
import { defineCause } from './cause.ts';
import { shownMistake, fromMistake } from './evidence.ts';

export const broken = defineCause({
  name: 'broken',
  verdict: 'finding',
  explain(symptom, run) {
    const suspects = [...(symptom.type === 'loss' ? [symptom.service] : []), ...(symptom.object === undefined ? [] : [symptom.object])];
    for (const object of suspects) {
      const mistake = shownMistake(run, object);
      if (mistake !== undefined) return fromMistake(mistake);
      const why = run.cluster.why(run.keyOf(object));
      // In the middle of a scenario, `why` would blame any pod that is starting.
      if (why?.isProblem !== true || (symptom.type === 'loss' && symptom.fate !== 'no-pods' && run.disturbance !== 'none')) continue;
      const probe = /(liveness|readiness|startup) probe/i.exec(why.text)?.[1]?.toLowerCase();
      const statuses = run
        .podsOf({ object })
        .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]);
      const failing = statuses.find(({ ready, restartCount }) => !ready || restartCount > 0);
      const path = workloadOf(object)?.containers.find(({ container }) => container.name === failing?.name)?.path;
      return { object, field: path && probe ? [...path, `${probe}Probe`] : path, because: why.because || why.text, advice: why.next };
    }
    return undefined;
  },
});
