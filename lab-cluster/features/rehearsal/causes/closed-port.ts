// A further port of a Service leads to no server.
import { defineCause } from './cause.ts';
import { fromMistake } from './evidence.ts';

export const closedPort = defineCause({
  name: 'closed-port',
  verdict: 'finding',
  explain(symptom) {
    return symptom.type === 'closed-port' && symptom.link.state === 'broken' ? fromMistake(symptom.link.mistake) : undefined;
  },
});
