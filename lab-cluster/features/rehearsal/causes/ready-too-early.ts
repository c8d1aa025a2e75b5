// A new pod counts as ready before its program has opened the port.
import { lastingStatuses } from '../../../api/core/pod/readiness.ts';
import { serverOf } from '../run/workloads.ts';
import { defineCause, defineWording, isLoss } from './cause.ts';

const words = defineWording({
  noProbe: ({ name }: { name: string }) => ({
    because: `container ${name} has no readiness probe, so a new pod gets requests before its program listens`,
  }),
  earlyProbe: ({ name, port }: { name: string; port: number | undefined }) => ({
    because: `the readiness probe of container ${name} passes before port ${port} is open`,
  }),
});

export const readyTooEarly = defineCause({
  name: 'ready-too-early',
  verdict: 'finding',
  explain(symptom, run) {
    if (!isLoss(symptom, 'closed') || run.disturbance === 'none') return undefined;
    const { container, path } = serverOf(symptom.workload, symptom.port);
    const status = symptom.pod && lastingStatuses(symptom.pod).find(({ name }) => name === container.name);
    if ((status?.restartCount ?? 0) > 0) return undefined;
    if (container.readinessProbe === undefined) return { field: path, ...words.noProbe({ name: container.name }) };
    return { field: [...path, 'readinessProbe'], ...words.earlyProbe({ name: container.name, port: symptom.port }) };
  },
});
