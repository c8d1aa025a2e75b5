// The files create a Namespace after an object in it, so kubectl fails for that object in a new cluster.
import { defineCause, defineWording } from './cause.ts';
import { safe } from '../../../base/text/repair-harm.ts';

const words = defineWording({
  comesLater: ({ kind, name }: { kind: string; name: string }) => ({
    because: `the first kubectl apply rejects ${kind} ${name}, which is in this namespace and comes earlier in the files`,
    advice: safe(
      'Put the Namespace first: in its file, in the resources of a kustomization, or by a file name such as 00-namespace.yaml. If your tool creates it first, ignore late-namespace',
    ),
  }),
});

export const lateNamespace = defineCause({
  name: 'late-namespace',
  verdict: 'finding',
  explain(symptom) {
    if (symptom.type !== 'late-namespace') return undefined;
    const { kind, metadata } = symptom.first;
    return words.comesLater({ kind, name: metadata.name });
  },
});
