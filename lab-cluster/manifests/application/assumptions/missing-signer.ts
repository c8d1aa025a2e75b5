// A pod can wait for a certificate from a signer. The simulation has no such signer, so nothing can record its work.
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { clusterAssumptions } from './wording/cluster.ts';

export const missingSigner = defineRule<Assumption>({
  kinds: kindsWithPods,
  *find(object) {
    const { spec, path = [] } = workloadOf(object) ?? {};
    for (const [index, { projected }] of (spec?.volumes ?? []).entries())
      for (const { podCertificate: source } of projected?.sources ?? []) {
        if (source === undefined) continue;
        const words = clusterAssumptions.signer({ signerName: source.signerName, keyType: source.keyType });
        yield { name: 'unknown-files', about: 'setting', object, path: [...path, 'spec', 'volumes', index], ...words };
      }
  },
});
