// An upgrade changes the mount of a claim, and no marker file shows whether data is lost.
import { defineCause } from './cause.ts';

export const changedMount = defineCause({
  name: 'changed-mount',
  verdict: 'not-judged',
  canBeIgnored: true,
  explain(symptom) {
    if (symptom.type !== 'mount-changed') return undefined;
    const { container, claim, path, next, isReplaced } = symptom;
    const version = next && isReplaced ? `has ${next.kind} ${next.metadata.name} instead, which ` : '';
    const now = next ? `${version}does not mount the same data there for writing` : 'has no running container that clearly replaces it';
    return {
      facts: [container, claim, path],
      because: `its container ${container} had the claim ${claim} in ${path}, and this version ${now}`,
      advice: `Keep the claim, its subPath and its mountPath the same. If the change is intended, ignore changed-mount:${symptom.object.metadata.name}`,
    };
  },
});
