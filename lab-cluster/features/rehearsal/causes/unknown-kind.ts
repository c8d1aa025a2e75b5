// A manifest has a custom kind whose definition is not among the files.
import { isServedGroup } from '../../../api/registry.ts';
import { hasStandInDefinition, missingKind } from '../run/custom-kinds.ts';
import { defineCause } from './cause.ts';
import { obstacleFacts, obstacleText } from '../run/obstacles.ts';

const ADVICE = 'Add the files of their operator, or leave this manifest out';

export const unknownKind = defineCause({
  name: 'unknown-kind',
  verdict: 'not-judged',
  explain(symptom, run) {
    if (symptom.type === 'untried' && symptom.object !== undefined && hasStandInDefinition(run, symptom.object))
      return { facts: obstacleFacts(symptom.obstacle), because: obstacleText(symptom.obstacle), advice: ADVICE };
    const { group = '', definition } = (symptom.type === 'rejected' ? missingKind(run, symptom.message) : undefined) ?? {};
    if (!group.includes('.') || isServedGroup(group) || definition !== undefined) return undefined;
    return {
      facts: [group],
      because: `the cluster does not know the kinds of ${group}`,
      advice: ADVICE,
    };
  },
});
