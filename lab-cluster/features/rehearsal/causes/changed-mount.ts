// An upgrade changes the mount of a claim, and no marker file shows whether data is lost.
import { defineCause } from './cause.ts';

export const changedMount = defineCause({
  name: 'changed-mount',
  verdict: 'not-judged',
  canBeIgnored: true,
  explain(symptom) {
    if (symptom.type !== 'mount-changed') return undefined;
    return {
      because: symptom.because,
      advice: `Keep the claim, its subPath and its mountPath the same. If the change is intended, ignore changed-mount:${symptom.object.metadata.name}`,
    };
  },
});
