// A preStop hook runs a program or calls a path whose duration the simulation does not know.
import { serverOf } from '../run/workloads.ts';
import { defineCause, isLoss } from './cause.ts';
import { preStopSeconds } from './evidence.ts';

export const unknownPrestop = defineCause({
  name: 'unknown-prestop',
  verdict: 'not-judged',
  explain(symptom) {
    if (!isLoss(symptom, 'ending')) return undefined;
    const { container, path } = serverOf(symptom.workload, symptom.port);
    if (preStopSeconds(container) !== undefined) return undefined;
    const because = `requests are lost unless the preStop hook of container ${container.name} waits, and kubelab does not know how long it takes`;
    return { field: [...path, 'lifecycle', 'preStop'], because, advice: 'Begin the hook with a sleep' };
  },
});
