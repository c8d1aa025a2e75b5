// All pods of a workload were on the machines that died.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { defineCause, isLoss } from './cause.ts';

export const notSpread = defineCause({
  name: 'not-spread',
  verdict: 'finding',
  explain(symptom, run) {
    if (!isLoss(symptom, 'no-pods') || !run.podsOf(symptom).every(({ spec }) => run.deadNodes.has(spec.nodeName ?? ''))) return undefined;
    if (run.deadNodes.size === 0) return undefined;
    const { spec, path } = symptom.workload;
    const place = run.deadNodes.size === 1 ? 'on one node' : 'in one zone';
    const pinning = [['nodeSelector'], ['affinity', 'nodeAffinity']].find((steps) =>
      /\/(?:zone|hostname)"/.test(JSON.stringify(valueAt(spec, steps) ?? '')),
    );
    const field = spec.nodeName === undefined ? pinning : ['nodeName'];
    if (field !== undefined)
      return {
        field: [...path, 'spec', ...field],
        because: `${field.at(-1)} can keep all its pods ${place}`,
        advice: 'Allow nodes in several zones',
      };
    return { field: [...path, 'spec', 'topologySpreadConstraints'], because: `all its pods could land ${place}` };
  },
});
