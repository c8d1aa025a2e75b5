// All pods of a workload were on the machines that died.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { defineCause, defineWording, isLoss } from './cause.ts';
import { safe } from '../../../base/text/repair-harm.ts';

const words = defineWording({
  pinned: ({ rule, deadNodes }: { rule: string | undefined; deadNodes: number }) => {
    const place = deadNodes === 1 ? 'on one node' : 'in one zone';
    return { because: `${rule} can keep all its pods ${place}`, advice: safe('Allow nodes in several zones') };
  },
  together: ({ deadNodes }: { deadNodes: number }) => {
    const place = deadNodes === 1 ? 'on one node' : 'in one zone';
    return { because: `all its pods could land ${place}` };
  },
});

export const notSpread = defineCause({
  name: 'not-spread',
  verdict: 'finding',
  explain(symptom, run) {
    if (!isLoss(symptom, 'no-pods') || !run.podsOf(symptom).every(({ spec }) => run.deadNodes.has(spec.nodeName ?? ''))) return undefined;
    if (run.deadNodes.size === 0) return undefined;
    const { spec, path } = symptom.workload;
    const pinning = [['nodeSelector'], ['affinity', 'nodeAffinity']].find((steps) =>
      /\/(?:zone|hostname)"/.test(JSON.stringify(valueAt(spec, steps) ?? '')),
    );
    const field = spec.nodeName === undefined ? pinning : ['nodeName'];
    if (field !== undefined)
      return { field: [...path, 'spec', ...field], ...words.pinned({ rule: field.at(-1), deadNodes: run.deadNodes.size }) };
    return { field: [...path, 'spec', 'topologySpreadConstraints'], ...words.together({ deadNodes: run.deadNodes.size }) };
  },
});
