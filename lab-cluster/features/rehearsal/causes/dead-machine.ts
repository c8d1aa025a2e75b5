// Kubernetes and load balancers need time to notice that a machine has died.
import { defineCause, defineWording } from './cause.ts';

const words = defineWording({
  undetected: () => ({ because: 'a dead node still gets requests until its failure is detected' }),
});

export const deadMachine = defineCause({
  name: 'dead-machine',
  verdict: 'unavoidable',
  explain(symptom) {
    return symptom.type === 'loss' && symptom.fate === 'dead-machine' ? words.undetected() : undefined;
  },
});
