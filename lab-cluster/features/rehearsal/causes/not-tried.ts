// The rehearsal could not try something, and the symptom says why.
import { defineCause, defineWording } from './cause.ts';
import { type Obstacle, obstacleFacts, obstacleText } from '../run/obstacles.ts';

const words = defineWording({
  hindered: ({ obstacle }: { obstacle: Obstacle }) => ({ because: obstacleText(obstacle) }),
});

export const notTried = defineCause({
  name: 'not-tried',
  verdict: 'not-judged',
  explain(symptom) {
    return symptom.type === 'untried'
      ? { facts: obstacleFacts(symptom.obstacle), ...words.hindered({ obstacle: symptom.obstacle }) }
      : undefined;
  },
});
