// A preStop hook runs a program or calls a path whose duration the simulation does not know.
import { serverOf } from '../run/workloads.ts';
import { defineCause, defineWording, isLoss } from './cause.ts';
import { preStopSeconds } from './evidence.ts';
import { safe } from '../../../base/text/repair-harm.ts';

const words = defineWording({
  unknownDuration: ({ name }: { name: string }) => ({
    because: `requests are lost unless the preStop hook of container ${name} waits, and kubelab does not know how long it takes`,
    advice: safe('Begin the hook with a sleep'),
  }),
});

export const unknownPrestop = defineCause({
  name: 'unknown-prestop',
  verdict: 'not-judged',
  explain(symptom) {
    if (!isLoss(symptom, 'ending')) return undefined;
    const { container, path } = serverOf(symptom.workload, symptom.port);
    if (preStopSeconds(container) !== undefined) return undefined;
    return { field: [...path, 'lifecycle', 'preStop'], ...words.unknownDuration({ name: container.name }) };
  },
});
