// A manifest has a custom kind whose definition is not among the files.
import { isServedGroup } from '../../../api/registry.ts';
import { defineCause } from './cause.ts';

export const unknownKind = defineCause({
  name: 'unknown-kind',
  verdict: 'not-judged',
  explain(symptom) {
    const [, group = ''] = symptom.type === 'rejected' ? (/no matches for kind .* in version "([^/"]+)\//.exec(symptom.message) ?? []) : [];
    if (!group.includes('.') || isServedGroup(group)) return undefined;
    return {
      because: `the cluster does not know the kinds of ${group}`,
      advice: 'Add the files of their operator, or leave this manifest out',
    };
  },
});
