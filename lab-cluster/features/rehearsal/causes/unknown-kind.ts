// A manifest has a custom kind whose definition is not among the files.
import { isServedGroup } from '../../../api/registry.ts';
import { hasStandInDefinition, missingKind } from '../run/custom-kinds.ts';
import { defineCause, defineWording } from './cause.ts';
import { type Obstacle, obstacleFacts, obstacleText } from '../run/obstacles.ts';
import { safe } from '../../../base/text/repair-harm.ts';

const ADVICE = 'Add the files of their operator, or leave this manifest out';

const words = defineWording({
  noOperator: ({ obstacle }: { obstacle: Obstacle }) => ({ because: obstacleText(obstacle), advice: safe(ADVICE) }),
  unknownGroup: ({ group }: { group: string }) => ({ because: `the cluster does not know the kinds of ${group}`, advice: safe(ADVICE) }),
});

export const unknownKind = defineCause({
  name: 'unknown-kind',
  verdict: 'not-judged',
  explain(symptom, run) {
    if (symptom.type === 'untried' && symptom.object !== undefined && hasStandInDefinition(run, symptom.object))
      return { facts: obstacleFacts(symptom.obstacle), ...words.noOperator({ obstacle: symptom.obstacle }) };
    const { group = '', definition } = (symptom.type === 'rejected' ? missingKind(run, symptom.message) : undefined) ?? {};
    if (!group.includes('.') || isServedGroup(group) || definition !== undefined) return undefined;
    return { facts: [group], ...words.unknownGroup({ group }) };
  },
});
