// No controller replaces a Pod that the user has created directly.
import { defineCause } from './cause.ts';

export const barePod = defineCause({
  name: 'bare-pod',
  verdict: 'finding',
  explain(symptom, run) {
    if (symptom.object?.kind !== 'Pod' || run.disturbance === 'none' || symptom.type === 'not-evicted') return undefined;
    if (symptom.type === 'stuck' && symptom.isHook) return undefined;
    return { because: 'no controller replaces a Pod that is deleted, evicted or lost with its node', advice: 'Use a Deployment' };
  },
});
