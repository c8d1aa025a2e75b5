// A container gets SIGTERM while the rules of nodes still send requests to its pod.
import { serverOf } from '../run/workloads.ts';
import { defineCause, defineWording, isLoss } from './cause.ts';

const words = defineWording({
  noHook: ({ name }: { name: string }) => ({
    because: `container ${name} has no preStop hook, so it stops while nodes still send requests to its pod`,
  }),
});

export const noPrestop = defineCause({
  name: 'no-prestop',
  verdict: 'finding',
  explain(symptom) {
    if (!isLoss(symptom, 'ending')) return undefined;
    const { container, path } = serverOf(symptom.workload, symptom.port);
    if (container.lifecycle?.preStop !== undefined) return undefined;
    return { field: path, ...words.noHook({ name: container.name }) };
  },
});
