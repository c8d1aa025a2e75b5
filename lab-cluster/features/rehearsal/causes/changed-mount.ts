// An upgrade changes the mount of a claim, and no marker file shows whether data is lost.
import { defineCause, defineWording } from './cause.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';

const words = defineWording({
  changed: ({
    container,
    claim,
    path,
    next,
    isReplaced,
    owner,
  }: {
    container: string;
    claim: string | undefined;
    path: string;
    next: KubeObject | undefined;
    isReplaced: boolean;
    owner: string;
  }) => {
    const version = next && isReplaced ? `has ${next.kind} ${next.metadata.name} instead, which ` : '';
    const now = next ? `${version}does not mount the same data there for writing` : 'has no running container that clearly replaces it';
    return {
      because: `its container ${container} had the claim ${claim} in ${path}, and this version ${now}`,
      advice: safe(`Keep the claim, its subPath and its mountPath the same. If the change is intended, ignore changed-mount:${owner}`),
    };
  },
});

export const changedMount = defineCause({
  name: 'changed-mount',
  verdict: 'not-judged',
  canBeIgnored: true,
  explain(symptom) {
    if (symptom.type !== 'mount-changed') return undefined;
    const { container, claim, path, next, isReplaced } = symptom;
    return {
      facts: [container, claim, path],
      ...words.changed({ container, claim, path, next, isReplaced, owner: symptom.object.metadata.name }),
    };
  },
});
