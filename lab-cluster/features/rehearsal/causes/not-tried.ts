// The rehearsal could not try something, and the symptom says why.
import { defineCause } from './cause.ts';
import { obstacleFacts, obstacleText } from '../run/obstacles.ts';

export const notTried = defineCause({
  name: 'not-tried',
  verdict: 'not-judged',
  explain(symptom) {
    return symptom.type === 'untried' ? { facts: obstacleFacts(symptom.obstacle), because: obstacleText(symptom.obstacle) } : undefined;
  },
});
