// No controller replaces a Pod that the user has created directly.
import { defineCause, defineWording } from './cause.ts';
import { safe } from '../../../base/text/repair-harm.ts';

const words = defineWording({
  noController: () => ({
    because: 'no controller replaces a Pod that is deleted, evicted or lost with its node',
    advice: safe('Use a Deployment'),
  }),
});

export const barePod = defineCause({
  name: 'bare-pod',
  verdict: 'finding',
  explain(symptom, run) {
    if (symptom.object?.kind !== 'Pod' || run.disturbance === 'none' || symptom.type === 'not-evicted') return undefined;
    if (symptom.type === 'stuck' && symptom.isHook) return undefined;
    return words.noController();
  },
});
