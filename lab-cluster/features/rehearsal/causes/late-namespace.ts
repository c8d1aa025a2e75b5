// The files create a Namespace after an object in it, so kubectl fails for that object in a new cluster.
import { defineCause } from './cause.ts';

export const lateNamespace = defineCause({
  name: 'late-namespace',
  verdict: 'finding',
  explain(symptom) {
    if (symptom.type !== 'late-namespace') return undefined;
    const { kind, metadata } = symptom.first;
    return {
      because: `the first kubectl apply rejects ${kind} ${metadata.name}, which is in this namespace and comes earlier in the files`,
      advice: 'Put it first, in a folder with a name such as 00-namespace.yaml. If you or your tool create it first, ignore late-namespace',
    };
  },
});
