// A further port of a Service leads to a port that no container declares. The real program may still listen there.
import { defineCause } from './cause.ts';

export const undeclaredPort = defineCause({
  name: 'undeclared-port',
  verdict: 'not-judged',
  canBeIgnored: true,
  explain(symptom) {
    if (symptom.type !== 'closed-port' || symptom.link.state !== 'unknown') return undefined;
    return {
      field: symptom.link.path,
      because: `${symptom.link.why}, and kubelab does not know whether they listen there`,
      advice: 'Correct targetPort, or declare it as a containerPort',
    };
  },
});
