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
      advice:
        'Put the Namespace first: in its file, in the resources of a kustomization, or by a file name such as 00-namespace.yaml. If your tool creates it first, ignore late-namespace',
    };
  },
});
