// The rehearsal could not try something, and the symptom says why.
import { defineCause } from './cause.ts';

export const notTried = defineCause({
  name: 'not-tried',
  verdict: 'not-judged',
  explain(symptom) {
    return symptom.type === 'untried' ? { because: symptom.because } : undefined;
  },
});
