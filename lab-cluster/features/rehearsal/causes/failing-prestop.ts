// A preStop hook fails, so SIGTERM follows at once.
import { serverOf } from '../run/workloads.ts';
import { defineCause, defineWording, isLoss } from './cause.ts';
import { eventsOf } from './evidence.ts';

const words = defineWording({
  hookFails: ({ name }: { name: string }) => ({
    because: `the preStop hook of container ${name} fails, so the container stops while it still gets requests`,
  }),
});

export const failingPrestop = defineCause({
  name: 'failing-prestop',
  verdict: 'finding',
  explain(symptom, run) {
    if (!isLoss(symptom, 'ending')) return undefined;
    const { container, path } = serverOf(symptom.workload, symptom.port);
    if (symptom.pod === undefined || eventsOf(run, [symptom.pod], 'FailedPreStopHook').length === 0) return undefined;
    return { field: [...path, 'lifecycle', 'preStop'], ...words.hookFails({ name: container.name }) };
  },
});
