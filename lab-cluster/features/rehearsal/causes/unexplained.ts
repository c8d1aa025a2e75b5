// No other cause fits. The simulation itself may be the reason, so this is neither a finding nor a pass.
import { defineCause, defineWording } from './cause.ts';
import type { Symptom } from '../run/symptom.ts';

const words = defineWording({
  noCause: ({ symptom }: { symptom: Symptom }) => {
    const seen =
      symptom.type === 'loss'
        ? `requests to Service ${symptom.service.metadata.name} ${symptom.isRace ? 'can fail' : 'failed'} (${symptom.failure})`
        : 'its pods did not settle';
    return { because: `${seen}, and kubelab has not found the cause` };
  },
});

export const unexplained = defineCause({
  name: 'unexplained',
  verdict: 'not-judged',
  explain(symptom) {
    return words.noCause({ symptom });
  },
});
