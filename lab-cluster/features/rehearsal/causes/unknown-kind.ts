// A manifest has a custom kind whose definition is not among the files.
import { isServedGroup } from '../../../api/registry.ts';
import { missingKind } from '../run/custom-kinds.ts';
import { defineCause } from './cause.ts';

export const unknownKind = defineCause({
  name: 'unknown-kind',
  verdict: 'not-judged',
  explain(symptom, run) {
    const { group = '', definition } = (symptom.type === 'rejected' ? missingKind(run, symptom.message) : undefined) ?? {};
    if (!group.includes('.') || isServedGroup(group) || definition !== undefined) return undefined;
    return {
      because: `the cluster does not know the kinds of ${group}`,
      advice: 'Add the files of their operator, or leave this manifest out',
    };
  },
});
